/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-thresholds-private.h"

#include "safeguard-citation-private.h"
#include "safeguard-topics-private.h"

/**
 * SafeguardLevel:
 *
 * A level of need as an area's arrangements name it, such as "Safeguarding
 * concerns". Immutable; may be shared between threads.
 *
 * Since: 1.0
 */
struct _SafeguardLevel
{
  GObject parent_instance;

  int number;
  char *id;
  char *name;
  char *duty;
  GListModel *citations;
  SafeguardLevelTexts texts;
  gboolean needs_enquiry;
};

const char *const safeguard_grade_ids[]
    = {"universal", "early-help", "targeted-help", "child-in-need", "child-protection", NULL};

G_DEFINE_FINAL_TYPE (SafeguardLevel, safeguard_level, G_TYPE_OBJECT)

static void
safeguard_level_finalize (GObject *object)
{
  SafeguardLevel *self = SAFEGUARD_LEVEL (object);

  g_free (self->id);
  g_free (self->name);
  g_free (self->duty);
  g_free (self->texts.says);
  g_strfreev (self->texts.reasons);
  g_free (self->texts.note);
  g_free (self->texts.assessment);
  g_free (self->texts.route.id);
  g_free (self->texts.route.name);
  g_clear_object (&self->texts.route.citations);
  g_clear_object (&self->citations);

  G_OBJECT_CLASS (safeguard_level_parent_class)->finalize (object);
}

static void
safeguard_level_class_init (SafeguardLevelClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_level_finalize;
}

static void
safeguard_level_init (SafeguardLevel *self)
{
}

SafeguardLevel *
safeguard_level_new (
    int number, const char *id, const char *name, const char *duty, GListModel *citations)
{
  SafeguardLevel *self = g_object_new (SAFEGUARD_TYPE_LEVEL, NULL);

  self->number = number;
  self->id = g_strdup (id);
  self->name = g_strdup (name);
  self->duty = g_strdup (duty);
  self->citations = citations;

  return self;
}

SafeguardLevelTexts *
safeguard_level_peek_texts (SafeguardLevel *self)
{
  return &self->texts;
}

gboolean
safeguard_level_needs_enquiry (SafeguardLevel *self)
{
  return self->needs_enquiry;
}

void
safeguard_level_set_needs_enquiry (SafeguardLevel *self, gboolean needs_enquiry)
{
  self->needs_enquiry = needs_enquiry;
}

/**
 * safeguard_level_get_number:
 * @self: a level
 *
 * Gets the number of the level; a higher number means greater need.
 *
 * Returns: the number, from 1, or 0 for a suggested level that has no local number
 *
 * Since: 1.0
 */
int
safeguard_level_get_number (SafeguardLevel *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL (self), 0);

  return self->number;
}

/**
 * safeguard_level_get_id:
 * @self: a level
 *
 * Gets the name that programs use.
 *
 * Returns: (transfer none): the id, such as "safeguarding-concerns"
 *
 * Since: 1.0
 */
const char *
safeguard_level_get_id (SafeguardLevel *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL (self), NULL);

  return self->id;
}

/**
 * safeguard_level_get_name:
 * @self: a level
 *
 * Gets the name that the document gives the level.
 *
 * Returns: (transfer none): the name, such as "Safeguarding concerns"
 *
 * Since: 1.0
 */
const char *
safeguard_level_get_name (SafeguardLevel *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL (self), NULL);

  return self->name;
}

/**
 * safeguard_level_get_citations:
 * @self: a level
 *
 * Gets where the document describes the level.
 *
 * Returns: (transfer none): a list of [class@Citation]
 *
 * Since: 1.0
 */
GListModel *
safeguard_level_get_citations (SafeguardLevel *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL (self), NULL);

  return self->citations;
}

/**
 * safeguard_level_get_duty:
 * @self: a level
 *
 * Gets which of the duties that hold in any area the level carries in this one.
 *
 * Returns: (transfer none) (nullable): the id of a [class@Duty], or %NULL where
 *   the arrangements tie the level to none, or to more than one
 *
 * Since: 1.1
 */
const char *
safeguard_level_get_duty (SafeguardLevel *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL (self), NULL);

  return self->duty;
}

/**
 * safeguard_level_get_response:
 * @self: a level
 *
 * Gets the response that a suggested level stands for: "universal", "early-help",
 * "targeted-help", "child-in-need" or "child-protection".
 *
 * Returns: (transfer none) (nullable): the response, or %NULL for any other level
 *
 * Since: 1.4
 */
const char *
safeguard_level_get_response (SafeguardLevel *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL (self), NULL);

  return safeguard_grade_to_id (self->texts.grade);
}

/**
 * safeguard_level_get_basis:
 * @self: a level
 *
 * Gets whose level this is. For a suggested level, gets whose indicator or pattern led to it.
 *
 * Returns: the basis
 *
 * Since: 1.4
 */
SafeguardBasis
safeguard_level_get_basis (SafeguardLevel *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL (self), SAFEGUARD_BASIS_MODEL);

  return safeguard_citations_get_basis (self->citations, SAFEGUARD_BASIS_LOCAL);
}

/**
 * safeguard_level_get_reasons:
 * @self: a level
 *
 * Gets the reasons for a suggested level, the most serious first. Other levels have none.
 *
 * Returns: (transfer none) (array zero-terminated=1): the reasons
 *
 * Since: 1.4
 */
const char *const *
safeguard_level_get_reasons (SafeguardLevel *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL (self), NULL);

  static const char *const none[] = {NULL};

  return self->texts.reasons != NULL ? (const char *const *)self->texts.reasons : none;
}
