/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* One duty towards a child, and the choice of its wording and steps for a case. */
#include "safeguard-duty-list-private.h"
#include "safeguard-duty-step-private.h"

/**
 * SafeguardDuty:
 *
 * A duty towards a child that applies throughout England, such as making enquiries under
 * section 47. It gives the action, who is responsible and the timescale.
 *
 * Immutable; may be shared between threads.
 *
 * Since: 1.1
 */
struct _SafeguardDuty
{
  GObject parent_instance;

  char *id;
  char *name;
  SafeguardUrgency urgency;
  SafeguardDutyTexts texts; /* owned */
  GPtrArray *steps;         /* of SafeguardDutyStep, or NULL */
  char **clocks;
  GListModel *citations;
  gboolean stays;
  SafeguardDuty *told[SAFEGUARD_DUTY_VARIANT_REFERRED + 1]; /* NULL for the usual wording */
  GPtrArray *cases;                                         /* of Case, or NULL */
};

/* A wording that depends on the facts. */
typedef struct
{
  SafeguardDecisionTable *when;
  SafeguardDuty *told;
} Case;

G_DEFINE_FINAL_TYPE (SafeguardDuty, safeguard_duty, G_TYPE_OBJECT)

static void
case_free (Case *one)
{
  safeguard_table_free (one->when);
  g_object_unref (one->told);
  g_free (one);
}

static void
safeguard_duty_finalize (GObject *object)
{
  SafeguardDuty *self = SAFEGUARD_DUTY (object);

  g_free (self->id);
  g_free (self->name);
  g_free ((char *)self->texts.headline);
  g_free ((char *)self->texts.brief);
  g_free ((char *)self->texts.act);
  g_free ((char *)self->texts.who);
  g_free ((char *)self->texts.by);
  g_free ((char *)self->texts.agreement);
  g_free ((char *)self->texts.family);
  g_free ((char *)self->texts.why);
  g_clear_pointer (&self->steps, g_ptr_array_unref);
  g_clear_pointer (&self->cases, g_ptr_array_unref);
  for (guint i = 0; i < G_N_ELEMENTS (self->told); i++)
    g_clear_object (&self->told[i]);
  g_strfreev (self->clocks);
  g_clear_object (&self->citations);

  G_OBJECT_CLASS (safeguard_duty_parent_class)->finalize (object);
}

static void
safeguard_duty_class_init (SafeguardDutyClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_duty_finalize;
}

static void
safeguard_duty_init (SafeguardDuty *self)
{
}

SafeguardDuty *
safeguard_duty_new (const char *id,
                    const char *name,
                    SafeguardUrgency urgency,
                    const SafeguardDutyTexts *texts,
                    GPtrArray *steps)
{
  SafeguardDuty *self = g_object_new (SAFEGUARD_TYPE_DUTY, NULL);

  self->id = g_strdup (id);
  self->name = g_strdup (name);
  self->urgency = urgency;
  self->steps = steps != NULL ? g_ptr_array_ref (steps) : NULL;
  self->texts = (SafeguardDutyTexts){
      .headline = g_strdup (texts->headline),
      .brief = g_strdup (texts->brief),
      .act = g_strdup (texts->act),
      .who = g_strdup (texts->who),
      .by = g_strdup (texts->by),
      .agreement = g_strdup (texts->agreement),
      .family = g_strdup (texts->family),
      .why = g_strdup (texts->why),
      .tell_family = texts->tell_family,
      .service = texts->service,
  };

  return self;
}

static const char *
first_of (const char *text, const char *other)
{
  return text != NULL ? text : other;
}

SafeguardDuty *
safeguard_duty_new_reworded (SafeguardDuty *self,
                             SafeguardUrgency urgency,
                             const SafeguardDutyTexts *texts,
                             GPtrArray *steps)
{
  const SafeguardDutyTexts *own = &self->texts;
  const SafeguardDutyTexts all = {
      .headline = first_of (texts->headline, own->headline),
      .brief = first_of (texts->brief, own->brief),
      .act = first_of (texts->act, own->act),
      .who = first_of (texts->who, own->who),
      .by = first_of (texts->by, own->by),
      .agreement = first_of (texts->agreement, own->agreement),
      .family = first_of (texts->family, own->family),
      .why = first_of (texts->why, own->why),
      .tell_family = texts->tell_family != SAFEGUARD_TELL_FAMILY_NOT_STATED ? texts->tell_family
                                                                            : own->tell_family,
      .service = texts->service != SAFEGUARD_EMERGENCY_SERVICE_NONE ? texts->service : own->service,
  };
  SafeguardDuty *other = safeguard_duty_new (
      self->id, self->name, urgency != SAFEGUARD_URGENCY_UNKNOWN ? urgency : self->urgency, &all,
      steps != NULL ? steps : self->steps);

  other->clocks = g_strdupv (self->clocks);
  other->citations = self->citations != NULL ? g_object_ref (self->citations) : NULL;
  other->stays = self->stays;

  return other;
}

void
safeguard_duty_take_citations (SafeguardDuty *self, GListModel *citations)
{
  self->citations = citations;
}

void
safeguard_duty_take_clocks (SafeguardDuty *self, char **clocks)
{
  self->clocks = clocks;
}

const char *const *
safeguard_duty_peek_clocks (SafeguardDuty *self)
{
  return (const char *const *)self->clocks;
}

gboolean
safeguard_duty_stays (SafeguardDuty *self)
{
  return self->stays;
}

void
safeguard_duty_set_stays (SafeguardDuty *self, gboolean stays)
{
  self->stays = stays;
}

void
safeguard_duty_take_variant (SafeguardDuty *self, SafeguardDutyVariant how, SafeguardDuty *told)
{
  g_clear_object (&self->told[how]);
  self->told[how] = told;
}

void
safeguard_duty_take_case (SafeguardDuty *self, SafeguardDecisionTable *when, SafeguardDuty *told)
{
  Case *one = g_new (Case, 1);

  *one = (Case){when, told};
  if (self->cases == NULL)
    self->cases = g_ptr_array_new_with_free_func ((GDestroyNotify)case_free);
  g_ptr_array_add (self->cases, one);
}

SafeguardDuty *
safeguard_duty_peek_variant (SafeguardDuty *self, SafeguardDutyVariant how)
{
  return self->told[how];
}

SafeguardDuty *
safeguard_duty_peek_case (SafeguardDuty *self, guint index, SafeguardDecisionTable **when)
{
  if (self->cases == NULL || index >= self->cases->len)
    return NULL;

  const Case *one = self->cases->pdata[index];

  *when = one->when;

  return one->told;
}

static SafeguardDuty *
find_case (SafeguardDuty *self, const SafeguardFacts *known)
{
  SafeguardDuty *found = NULL;

  for (guint i = 0; self->cases != NULL && i < self->cases->len; i++)
    {
      const Case *one = g_ptr_array_index (self->cases, i);

      if ((found == NULL || one->told->urgency > found->urgency)
          && safeguard_table_is_met (one->when, known))
        found = one->told;
    }

  return found;
}

SafeguardDuty *
safeguard_duty_choose_variant (SafeguardDuty *self,
                               const SafeguardFacts *known,
                               SafeguardDutyVariant how)
{
  SafeguardDuty *found = find_case (self, known);

  if (found != NULL && found->told[how] != NULL)
    return found->told[how];
  if (self->told[how] != NULL)
    return self->told[how];

  return found != NULL ? found : self;
}

static gboolean
is_for_now (const SafeguardDutyStep *step)
{
  return step->urgency == SAFEGUARD_URGENCY_NOW;
}

/* One call to children's social care covers every sign. */
static gboolean
covers_step (gconstpointer a, gconstpointer b)
{
  const SafeguardDutyStep *step = a, *other = b;

  return g_str_equal (step->id, other->id) || (step->contacts && other->contacts);
}

static gpointer
copy_step (gconstpointer step, gpointer unused)
{
  return g_atomic_rc_box_acquire ((gpointer)step);
}

static void
keep_steps_of (SafeguardDuty **told, SafeguardDuty *other)
{
  for (guint i = 0; other != *told && other->steps != NULL && i < other->steps->len; i++)
    {
      const SafeguardDutyStep *step = other->steps->pdata[i];

      if (!(is_for_now (step) || step->anywhere)
          || g_ptr_array_find_with_equal_func ((*told)->steps, step, covers_step, NULL))
        continue;

      g_autoptr (SafeguardDuty) before = *told;
      g_autoptr (GPtrArray) steps = g_ptr_array_copy (before->steps, copy_step, NULL);
      guint place = 0;

      while (place < steps->len
             && (is_for_now (steps->pdata[place])
                 || ((SafeguardDutyStep *)steps->pdata[place])->contacts))
        place++;
      g_ptr_array_insert (steps, (int)place, copy_step (step, NULL));
      *told = safeguard_duty_new_reworded (before, before->urgency, &before->texts, steps);
    }
}

void
safeguard_duty_keep_urgent_steps (SafeguardDuty **told,
                                  SafeguardDuty *duty,
                                  const SafeguardFacts *known,
                                  SafeguardDutyVariant how)
{
  if (duty == NULL || (*told)->steps == NULL)
    return;
  if (duty->told[how] != NULL)
    keep_steps_of (told, safeguard_duty_choose_variant (duty, known, how));
  else
    for (guint i = 0; duty->cases != NULL && i < duty->cases->len; i++)
      {
        const Case *one = duty->cases->pdata[i];

        if (safeguard_table_is_met (one->when, known))
          keep_steps_of (told, one->told);
      }
}

SafeguardUrgency
safeguard_duty_peek_urgency (SafeguardDuty *self)
{
  return self->urgency;
}

const GPtrArray *
safeguard_duty_peek_steps (SafeguardDuty *self)
{
  return self->steps;
}

const SafeguardDutyTexts *
safeguard_duty_peek_texts (SafeguardDuty *self)
{
  return &self->texts;
}

/**
 * safeguard_duty_get_id:
 * @self: a duty
 *
 * Gets the id of the duty. Later versions may add more ids.
 *
 * Returns: (transfer none): "immediate-protection", "section-47", "medical-help",
 *   "suspected-harm", "possible-harm", "section-17", "early-help" or "universal"
 *
 * Since: 1.1
 */
const char *
safeguard_duty_get_id (SafeguardDuty *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DUTY (self), NULL);

  return self->id;
}

/**
 * safeguard_duty_get_name:
 * @self: a duty
 *
 * Gets the display name of the duty.
 *
 * Returns: (transfer none): the name, such as "Child in need (section 17)"
 *
 * Since: 1.1
 */
const char *
safeguard_duty_get_name (SafeguardDuty *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DUTY (self), NULL);

  return self->name;
}

/**
 * safeguard_duty_get_act:
 * @self: a duty
 *
 * Gets the action that the duty requires.
 *
 * Returns: (transfer none) (nullable): a sentence, or %NULL if the source has none
 *
 * Since: 1.1
 */
const char *
safeguard_duty_get_act (SafeguardDuty *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DUTY (self), NULL);

  return self->texts.act;
}

/**
 * safeguard_duty_get_who:
 * @self: a duty
 *
 * Gets who is responsible for the duty.
 *
 * Returns: (transfer none) (nullable): a role, or %NULL if the source names none
 *
 * Since: 1.1
 */
const char *
safeguard_duty_get_who (SafeguardDuty *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DUTY (self), NULL);

  return self->texts.who;
}

/**
 * safeguard_duty_get_by:
 * @self: a duty
 *
 * Gets the timescale as text for display. For due dates, use [method@Ruling.get_clocks].
 *
 * Returns: (transfer none) (nullable): the timescale, or %NULL if the source sets none
 *
 * Since: 1.1
 */
const char *
safeguard_duty_get_by (SafeguardDuty *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DUTY (self), NULL);

  return self->texts.by;
}

/**
 * safeguard_duty_get_agreement:
 * @self: a duty
 *
 * Gets advice on whether the family needs to consent to the service. Consent is never needed to
 * share a concern.
 *
 * Returns: (transfer none) (nullable): the advice, or %NULL if the source gives none
 *
 * Since: 1.1
 */
const char *
safeguard_duty_get_agreement (SafeguardDuty *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DUTY (self), NULL);

  return self->texts.agreement;
}

/**
 * safeguard_duty_get_citations:
 * @self: a duty
 *
 * Gets the law and guidance that set out the duty.
 *
 * Returns: (transfer none): a list of [class@Citation]
 *
 * Since: 1.1
 */
GListModel *
safeguard_duty_get_citations (SafeguardDuty *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DUTY (self), NULL);

  return self->citations;
}
