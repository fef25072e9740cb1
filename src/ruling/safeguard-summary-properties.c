/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Defines the read-only GObject properties of a summary. */
#include "safeguard-summary-properties-private.h"

#include "safeguard-summary-rows-private.h"

enum
{
  PROP_HEADLINE = 1,
  PROP_URGENCY,
  PROP_TEXT,
  PROP_SHORT,
  PROP_DANGER,
  PROP_EMERGENCY_SERVICE,
  PROP_ACTION,
  PROP_PROVISIONAL,
  PROP_CONDITIONAL,
  PROP_SAFETY_NOTICES,
  PROP_SHOWN_STEPS,
  PROP_STEPS,
  PROP_FAMILY,
  PROP_TELL_FAMILY,
  PROP_OTHER_NOTICES,
  PROP_NOTICES,
  PROP_ROW_NAMES,
  PROP_SHOWN_ROWS,
  PROP_WHY,
  PROP_BASIS,
  PROP_RULE,
  PROP_CAVEAT,
  PROP_QUESTIONS,
};

static char **
dup_shown_rows (SafeguardSummary *self)
{
  const char *const *names = safeguard_summary_get_row_names (self);
  char **rows = g_new0 (char *, g_strv_length ((char **)names) + 1);

  for (guint i = 0, n = 0; names[i] != NULL; i++)
    if (!safeguard_summary_is_row_hidden (self, i))
      rows[n++] = g_strdup (safeguard_summary_peek_row (self, i));

  return rows;
}

static void
safeguard_summary_get_property (GObject *object, guint id, GValue *value, GParamSpec *spec)
{
  SafeguardSummary *self = SAFEGUARD_SUMMARY (object);

  /* A summary from g_object_new() has nothing to read. */
  if (safeguard_summary_get_headline (self) == NULL)
    {
      g_param_value_set_default (spec, value);
      return;
    }
  switch (id)
    {
    case PROP_HEADLINE:
      g_value_set_string (value, safeguard_summary_get_headline (self));
      break;
    case PROP_URGENCY:
      g_value_set_enum (value, (int)safeguard_summary_get_urgency (self));
      break;
    case PROP_TEXT:
      g_value_take_string (value, safeguard_summary_to_text (self));
      break;
    case PROP_SHORT:
      g_value_set_string (value, safeguard_summary_get_short (self));
      break;
    case PROP_DANGER:
      g_value_set_boolean (value, safeguard_summary_is_danger (self));
      break;
    case PROP_EMERGENCY_SERVICE:
      g_value_set_enum (value, (int)safeguard_summary_get_emergency_service (self));
      break;
    case PROP_ACTION:
      g_value_set_enum (value, (int)safeguard_summary_get_action (self));
      break;
    case PROP_PROVISIONAL:
      g_value_set_boolean (value, safeguard_summary_is_provisional (self));
      break;
    case PROP_CONDITIONAL:
      g_value_set_boolean (value, safeguard_summary_is_conditional (self));
      break;
    case PROP_SAFETY_NOTICES:
      g_value_set_boxed (value, safeguard_summary_get_safety_notices (self));
      break;
    case PROP_SHOWN_STEPS:
      g_value_set_object (value, safeguard_summary_get_shown_steps (self));
      break;
    case PROP_STEPS:
      g_value_set_object (value, safeguard_summary_get_steps (self));
      break;
    case PROP_FAMILY:
      g_value_set_string (value, safeguard_summary_get_family (self));
      break;
    case PROP_TELL_FAMILY:
      g_value_set_enum (value, (int)safeguard_summary_get_tell_family (self));
      break;
    case PROP_OTHER_NOTICES:
      g_value_set_boxed (value, safeguard_summary_get_other_notices (self));
      break;
    case PROP_NOTICES:
      g_value_set_boxed (value, safeguard_summary_get_notices (self));
      break;
    case PROP_ROW_NAMES:
      g_value_set_boxed (value, safeguard_summary_get_row_names (self));
      break;
    case PROP_SHOWN_ROWS:
      g_value_take_boxed (value, dup_shown_rows (self));
      break;
    case PROP_WHY:
      g_value_set_string (value, safeguard_summary_get_why (self));
      break;
    case PROP_BASIS:
      g_value_set_enum (value, (int)safeguard_summary_get_basis (self));
      break;
    case PROP_RULE:
      g_value_set_string (value, safeguard_summary_get_rule (self));
      break;
    case PROP_CAVEAT:
      g_value_set_string (value, safeguard_summary_get_caveat (self));
      break;
    case PROP_QUESTIONS:
      g_value_set_object (value, safeguard_summary_get_questions (self));
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, id, spec);
    }
}

void
safeguard_summary_install_properties (GObjectClass *object_class)
{
  GParamFlags flags = G_PARAM_READABLE | G_PARAM_STATIC_STRINGS;

  object_class->get_property = safeguard_summary_get_property;

  /**
   * SafeguardSummary:headline:
   *
   * The first line of the summary.
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_HEADLINE,
                                   g_param_spec_string ("headline", NULL, NULL, NULL, flags));
  /**
   * SafeguardSummary:urgency:
   *
   * How soon someone needs to act.
   *
   * Since: 1.3
   */
  g_object_class_install_property (object_class, PROP_URGENCY,
                                   g_param_spec_enum ("urgency", NULL, NULL, SAFEGUARD_TYPE_URGENCY,
                                                      SAFEGUARD_URGENCY_UNKNOWN, flags));
  /**
   * SafeguardSummary:text:
   *
   * The whole summary as plain text, from [method@Summary.to_text].
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_TEXT,
                                   g_param_spec_string ("text", NULL, NULL, NULL, flags));
  /**
   * SafeguardSummary:short:
   *
   * The headline in fewer than 50 characters, for a list or table.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_SHORT,
                                   g_param_spec_string ("short", NULL, NULL, NULL, flags));
  /**
   * SafeguardSummary:danger:
   *
   * Whether the advice is to call 999.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_DANGER,
                                   g_param_spec_boolean ("danger", NULL, NULL, FALSE, flags));
  /**
   * SafeguardSummary:emergency-service:
   *
   * The service to ask for when calling 999.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_EMERGENCY_SERVICE,
                                   g_param_spec_enum ("emergency-service", NULL, NULL,
                                                      SAFEGUARD_TYPE_EMERGENCY_SERVICE,
                                                      SAFEGUARD_EMERGENCY_SERVICE_NONE, flags));
  /**
   * SafeguardSummary:action:
   *
   * The response to a concern for a child.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_ACTION,
                                   g_param_spec_enum ("action", NULL, NULL, SAFEGUARD_TYPE_ACTION,
                                                      SAFEGUARD_ACTION_NONE, flags));
  /**
   * SafeguardSummary:provisional:
   *
   * Whether the answer depends on a guess that nobody has confirmed.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_PROVISIONAL,
                                   g_param_spec_boolean ("provisional", NULL, NULL, FALSE, flags));
  /**
   * SafeguardSummary:conditional:
   *
   * Whether the headline applies only if a note was read correctly.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_CONDITIONAL,
                                   g_param_spec_boolean ("conditional", NULL, NULL, FALSE, flags));
  /**
   * SafeguardSummary:safety-notices:
   *
   * The notices about a child's safety. Show them before the first step.
   *
   * Since: 1.7
   */
  g_object_class_install_property (
      object_class, PROP_SAFETY_NOTICES,
      g_param_spec_boxed ("safety-notices", NULL, NULL, G_TYPE_STRV, flags));
  /**
   * SafeguardSummary:shown-steps:
   *
   * The steps to show to a person, as a list of [class@SummaryStep].
   *
   * Since: 1.7
   */
  g_object_class_install_property (
      object_class, PROP_SHOWN_STEPS,
      g_param_spec_object ("shown-steps", NULL, NULL, G_TYPE_LIST_MODEL, flags));
  /**
   * SafeguardSummary:steps:
   *
   * All the steps, as a list of [class@SummaryStep].
   *
   * Since: 1.7
   */
  g_object_class_install_property (
      object_class, PROP_STEPS,
      g_param_spec_object ("steps", NULL, NULL, G_TYPE_LIST_MODEL, flags));
  /**
   * SafeguardSummary:family:
   *
   * Advice on informing the family or asking for their consent, or %NULL.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_FAMILY,
                                   g_param_spec_string ("family", NULL, NULL, NULL, flags));
  /**
   * SafeguardSummary:tell-family:
   *
   * Whether the family may be told.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_TELL_FAMILY,
                                   g_param_spec_enum ("tell-family", NULL, NULL,
                                                      SAFEGUARD_TYPE_TELL_FAMILY,
                                                      SAFEGUARD_TELL_FAMILY_NOT_STATED, flags));
  /**
   * SafeguardSummary:other-notices:
   *
   * The notices that are not about safety or sources. Show them after the steps.
   *
   * Since: 1.7
   */
  g_object_class_install_property (
      object_class, PROP_OTHER_NOTICES,
      g_param_spec_boxed ("other-notices", NULL, NULL, G_TYPE_STRV, flags));
  /**
   * SafeguardSummary:notices:
   *
   * All the notices, in full.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_NOTICES,
                                   g_param_spec_boxed ("notices", NULL, NULL, G_TYPE_STRV, flags));
  /**
   * SafeguardSummary:row-names:
   *
   * The names of the rows that only some answers have, such as "level" or "vote".
   *
   * Since: 1.7
   */
  g_object_class_install_property (
      object_class, PROP_ROW_NAMES,
      g_param_spec_boxed ("row-names", NULL, NULL, G_TYPE_STRV, flags));
  /**
   * SafeguardSummary:shown-rows:
   *
   * The text of the rows to show, in order. A row that only repeats the checklist is left out.
   *
   * Since: 1.7
   */
  g_object_class_install_property (
      object_class, PROP_SHOWN_ROWS,
      g_param_spec_boxed ("shown-rows", NULL, NULL, G_TYPE_STRV, flags));
  /**
   * SafeguardSummary:why:
   *
   * The reason for the answer, with its source, or %NULL.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_WHY,
                                   g_param_spec_string ("why", NULL, NULL, NULL, flags));
  /**
   * SafeguardSummary:basis:
   *
   * Whose rule the answer uses.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_BASIS,
                                   g_param_spec_enum ("basis", NULL, NULL, SAFEGUARD_TYPE_BASIS,
                                                      SAFEGUARD_BASIS_GUIDANCE, flags));
  /**
   * SafeguardSummary:rule:
   *
   * A description of that rule and its source, or %NULL.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_RULE,
                                   g_param_spec_string ("rule", NULL, NULL, NULL, flags));
  /**
   * SafeguardSummary:caveat:
   *
   * The notices about sources, as one line to show at the end, or %NULL.
   *
   * Since: 1.7
   */
  g_object_class_install_property (object_class, PROP_CAVEAT,
                                   g_param_spec_string ("caveat", NULL, NULL, NULL, flags));
  /**
   * SafeguardSummary:questions:
   *
   * Up to three questions that could change the answer, as a list of [class@Question].
   *
   * Since: 1.7
   */
  g_object_class_install_property (
      object_class, PROP_QUESTIONS,
      g_param_spec_object ("questions", NULL, NULL, G_TYPE_LIST_MODEL, flags));
}
