/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-concern-private.h"
#include "safeguard-encoding-private.h"

/**
 * SafeguardJudgement:
 *
 * What a professional decided: a level, or a duty and the signs of harm that were
 * weighed for it, with who, when and why. It stands beside what the rules say;
 * neither overwrites the other.
 *
 * Immutable; may be shared between threads. The reason is the caller's text: it
 * goes into the result of a ruling, never into findings, logs or errors.
 *
 * Since: 1.0
 */
struct _SafeguardJudgement
{
  GObject parent_instance;

  int level;    /* 0: a duty, or a level with no number */
  char *duty;   /* NULL: it names a level */
  char **signs; /* those that were weighed; never NULL */
  char *by;
  SafeguardMoment when;
  char *when_text;
  char *reason;
  SafeguardLevel *chosen; /* or NULL */
};

G_DEFINE_FINAL_TYPE (SafeguardJudgement, safeguard_judgement, G_TYPE_OBJECT)

static void
safeguard_judgement_finalize (GObject *object)
{
  SafeguardJudgement *self = SAFEGUARD_JUDGEMENT (object);

  g_free (self->duty);
  g_strfreev (self->signs);
  g_free (self->by);
  g_free (self->when_text);
  g_free (self->reason);
  g_clear_object (&self->chosen);

  G_OBJECT_CLASS (safeguard_judgement_parent_class)->finalize (object);
}

static void
safeguard_judgement_class_init (SafeguardJudgementClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_judgement_finalize;
}

static void
safeguard_judgement_init (SafeguardJudgement *self)
{
}

/* A program may give text that is not UTF-8. (transfer full) */
static char *
repair (const char *text)
{
  return text != NULL ? safeguard_encoding_salvage (text, strlen (text)) : NULL;
}

SafeguardJudgement *
safeguard_judgement_new (int level,
                         const char *duty,
                         const char *const *signs,
                         const char *by,
                         const SafeguardMoment *when,
                         const char *reason)
{
  static const char *const none[] = {NULL};
  SafeguardJudgement *self = g_object_new (SAFEGUARD_TYPE_JUDGEMENT, NULL);

  self->level = level;
  self->duty = g_strdup (duty);
  self->signs = g_strdupv ((char **)(signs != NULL ? signs : none));
  self->by = repair (by);
  self->when = *when;
  self->when_text = safeguard_moment_to_iso (when);
  self->reason = repair (reason);

  return self;
}

const SafeguardMoment *
safeguard_judgement_peek_when (SafeguardJudgement *self)
{
  return &self->when;
}

void
safeguard_judgement_set_chosen (SafeguardJudgement *self, SafeguardLevel *level)
{
  g_set_object (&self->chosen, level);
}

SafeguardLevel *
safeguard_judgement_peek_chosen (SafeguardJudgement *self)
{
  return self->chosen;
}

/**
 * safeguard_judgement_get_level:
 * @self: a judgement
 *
 * Gets the level that the professional decided on.
 *
 * Returns: the number of the level, from 1; or 0 if a duty was named, or if the level has no
 *   number under the current rules
 *
 * Since: 1.0
 */
int
safeguard_judgement_get_level (SafeguardJudgement *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JUDGEMENT (self), 0);

  return self->level;
}

/**
 * safeguard_judgement_get_duty:
 * @self: a judgement
 *
 * Gets the duty that the professional decided on.
 *
 * Returns: (transfer none) (nullable): its id, such as "early-help"; %NULL if a
 *   level was named
 *
 * Since: 1.2
 */
const char *
safeguard_judgement_get_duty (SafeguardJudgement *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JUDGEMENT (self), NULL);

  return self->duty;
}

/**
 * safeguard_judgement_get_signs:
 * @self: a judgement
 *
 * Gets the signs of harm that were weighed.
 *
 * Returns: (transfer none) (array zero-terminated=1): the ids of the facts
 *
 * Since: 1.2
 */
const char *const *
safeguard_judgement_get_signs (SafeguardJudgement *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JUDGEMENT (self), NULL);

  return (const char *const *)self->signs;
}

/**
 * safeguard_judgement_get_by:
 * @self: a judgement
 *
 * Gets who decided.
 *
 * Returns: (transfer none): a role or an id, as it was recorded
 *
 * Since: 1.0
 */
const char *
safeguard_judgement_get_by (SafeguardJudgement *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JUDGEMENT (self), NULL);

  return self->by;
}

/**
 * safeguard_judgement_get_when_text:
 * @self: a judgement
 *
 * Gets when it was decided.
 *
 * Returns: (transfer none): a day or a time in London, in ISO 8601
 *
 * Since: 1.0
 */
const char *
safeguard_judgement_get_when_text (SafeguardJudgement *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JUDGEMENT (self), NULL);

  return self->when_text;
}

/**
 * safeguard_judgement_get_reason:
 * @self: a judgement
 *
 * Gets why.
 *
 * Returns: (transfer none): the reason, as it was recorded
 *
 * Since: 1.0
 */
const char *
safeguard_judgement_get_reason (SafeguardJudgement *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JUDGEMENT (self), NULL);

  return self->reason;
}

/**
 * safeguard_judgement_get_level_name:
 * @self: a judgement
 *
 * Gets the name that the level had when it was chosen.
 *
 * Returns: (transfer none) (nullable): the name, or %NULL for a decision on a duty
 *
 * Since: 1.4
 */
const char *
safeguard_judgement_get_level_name (SafeguardJudgement *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JUDGEMENT (self), NULL);

  return self->chosen != NULL ? safeguard_level_get_name (self->chosen) : NULL;
}
