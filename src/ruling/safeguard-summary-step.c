/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* One step of a summary: the action, who is responsible, the due date and who to contact. */
#include "safeguard-summary-step-private.h"
#include "safeguard-duty-step-private.h"

/**
 * SafeguardSummaryStep:
 *
 * One step in a [class@Summary]: the action, who is responsible, the due date and who to
 * contact.
 *
 * Immutable; may be shared between threads.
 *
 * Since: 1.2
 */
G_DEFINE_FINAL_TYPE (SafeguardSummaryStep, safeguard_summary_step, G_TYPE_OBJECT)

static void
safeguard_summary_step_finalize (GObject *object)
{
  SafeguardSummaryStep *self = SAFEGUARD_SUMMARY_STEP (object);

  g_free (self->act);
  g_free (self->who);
  g_free (self->by);
  g_free (self->contact);
  g_free (self->age);
  g_free (self->after_headline);
  g_free (self->rule);
  g_free (self->event);
  g_clear_object (&self->clock);
  g_clear_object (&self->citations);
  g_free (self->checklist_id);
  g_clear_pointer (&self->source.step, safeguard_duty_step_unref);
  g_strfreev (self->source.facts);
  g_free (self->source.done);
  g_free (self->headline_date.left);

  G_OBJECT_CLASS (safeguard_summary_step_parent_class)->finalize (object);
}

enum
{
  PROP_ACT = 1,
  PROP_WHO,
  PROP_BY,
  PROP_DUE_DAY,
  PROP_CONTACT,
  PROP_CHECKLIST_ID,
};

static void
safeguard_summary_step_get_property (GObject *object, guint id, GValue *value, GParamSpec *spec)
{
  SafeguardSummaryStep *self = SAFEGUARD_SUMMARY_STEP (object);

  switch (id)
    {
    case PROP_ACT:
      g_value_set_string (value, safeguard_summary_step_get_act (self));
      break;
    case PROP_WHO:
      g_value_set_string (value, safeguard_summary_step_get_who (self));
      break;
    case PROP_BY:
      g_value_set_string (value, safeguard_summary_step_get_by (self));
      break;
    case PROP_DUE_DAY:
      g_value_take_boxed (value, safeguard_summary_step_get_due_day (self));
      break;
    case PROP_CONTACT:
      g_value_set_string (value, safeguard_summary_step_get_contact (self));
      break;
    case PROP_CHECKLIST_ID:
      g_value_set_string (value, safeguard_summary_step_get_checklist_id (self));
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, id, spec);
    }
}

static void
safeguard_summary_step_class_init (SafeguardSummaryStepClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GParamFlags flags = G_PARAM_READABLE | G_PARAM_STATIC_STRINGS;

  object_class->finalize = safeguard_summary_step_finalize;
  object_class->get_property = safeguard_summary_step_get_property;

  /**
   * SafeguardSummaryStep:act:
   *
   * The action to take, as a sentence.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_ACT,
                                   g_param_spec_string ("act", NULL, NULL, NULL, flags));
  /**
   * SafeguardSummaryStep:who:
   *
   * Who is responsible, or %NULL.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_WHO,
                                   g_param_spec_string ("who", NULL, NULL, NULL, flags));
  /**
   * SafeguardSummaryStep:by:
   *
   * When the step is due, as text such as "today", or %NULL.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_BY,
                                   g_param_spec_string ("by", NULL, NULL, NULL, flags));
  /**
   * SafeguardSummaryStep:due-day:
   *
   * The due date, or %NULL.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_DUE_DAY,
                                   g_param_spec_boxed ("due-day", NULL, NULL, G_TYPE_DATE, flags));
  /**
   * SafeguardSummaryStep:contact:
   *
   * Who to contact, with a telephone number if one is known, or %NULL.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_CONTACT,
                                   g_param_spec_string ("contact", NULL, NULL, NULL, flags));
  /**
   * SafeguardSummaryStep:checklist-id:
   *
   * The id of the [class@ChecklistItem] that the step shows, or %NULL.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_CHECKLIST_ID,
                                   g_param_spec_string ("checklist-id", NULL, NULL, NULL, flags));
}

static void
safeguard_summary_step_init (SafeguardSummaryStep *self)
{
}

SafeguardSummaryStep *
safeguard_summary_step_new (
    const char *act, const char *who, const char *by, SafeguardDayNumber due, const char *contact)
{
  SafeguardSummaryStep *self = g_object_new (SAFEGUARD_TYPE_SUMMARY_STEP, NULL);

  self->act = g_strdup (act);
  self->who = g_strdup (who);
  self->by = g_strdup (by);
  self->due = due;
  self->contact = g_strdup (contact);

  return self;
}

void
safeguard_summary_step_set_anywhere (SafeguardSummaryStep *step, gboolean anywhere)
{
  step->anywhere = anywhere;
}

gboolean
safeguard_summary_step_is_anywhere (SafeguardSummaryStep *step)
{
  return step->anywhere;
}

gboolean
safeguard_step_read_anywhere (const SafeguardNode *node, SafeguardIssueLog *log)
{
  return safeguard_node_get_flag (node, "anywhere", log);
}

/**
 * safeguard_summary_step_get_act:
 * @self: a step
 *
 * Gets the action to take.
 *
 * Returns: (transfer none): a sentence
 *
 * Since: 1.2
 */
const char *
safeguard_summary_step_get_act (SafeguardSummaryStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_SUMMARY_STEP (self), NULL);

  return self->act;
}

/**
 * safeguard_summary_step_get_who:
 * @self: a step
 *
 * Gets who is responsible for the step.
 *
 * Returns: (transfer none) (nullable): a role, or %NULL if none is named
 *
 * Since: 1.2
 */
const char *
safeguard_summary_step_get_who (SafeguardSummaryStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_SUMMARY_STEP (self), NULL);

  return self->who;
}

/**
 * safeguard_summary_step_get_by:
 * @self: a step
 *
 * Gets when the step is due, as text for display. For the date, use
 * [method@SummaryStep.get_due_day].
 *
 * Returns: (transfer none) (nullable): text such as "today", or %NULL if no time is set
 *
 * Since: 1.2
 */
const char *
safeguard_summary_step_get_by (SafeguardSummaryStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_SUMMARY_STEP (self), NULL);

  return self->by;
}

/**
 * safeguard_summary_step_get_due_day:
 * @self: a step
 *
 * Gets the due date, which is the last date on which the step is on time.
 *
 * Returns: (transfer full) (nullable): a new date, or %NULL if the step has no due date and so
 *   cannot be overdue
 *
 * Since: 1.2
 */
GDate *
safeguard_summary_step_get_due_day (SafeguardSummaryStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_SUMMARY_STEP (self), NULL);

  return self->due != 0 ? safeguard_day_number_to_date (self->due) : NULL;
}

/**
 * safeguard_summary_step_get_contact:
 * @self: a step
 *
 * Gets who to contact for the step.
 *
 * Returns: (transfer none) (nullable): the contact, with a telephone number if one is known, or
 *   %NULL if the step needs no contact
 *
 * Since: 1.2
 */
const char *
safeguard_summary_step_get_contact (SafeguardSummaryStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_SUMMARY_STEP (self), NULL);

  return self->contact;
}

/**
 * safeguard_summary_step_get_checklist_id:
 * @self: a step
 *
 * Gets the [class@ChecklistItem] that the step shows.
 *
 * Returns: (transfer none) (nullable): the item's id, or %NULL unless the summary is that of a
 *   [class@Result]
 *
 * Since: 1.4
 */
const char *
safeguard_summary_step_get_checklist_id (SafeguardSummaryStep *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_SUMMARY_STEP (self), NULL);

  return self->checklist_id;
}
