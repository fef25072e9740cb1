/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Shows what new reports and doubtful decisions add to an incident's summary, next steps and
 * checklist. */
#include "safeguard-incident-history-private.h"

#include "safeguard-acts-private.h"
#include "safeguard-checklist-item-private.h"
#include "safeguard-phrase-private.h"

static gboolean
needs_action (SafeguardResult *result)
{
  return !safeguard_incident_history_is_new (result, NULL)
         && safeguard_incident_ruling_get_danger (safeguard_result_get_incident (result))
                != SAFEGUARD_TRUTH_PRESENT
         && safeguard_incident_history_has_new_sign (result);
}

static gboolean
needs_update (SafeguardResult *result)
{
  gboolean is_told;

  return safeguard_incident_history_has_later_death (result, &is_told) && !is_told;
}

static gboolean
needs_decision (SafeguardResult *result)
{
  return safeguard_incident_ruling_find_contradicted (safeguard_result_get_incident (result))
         != NULL;
}

/* Each is for today. */
static const struct
{
  gboolean (*applies) (SafeguardResult *result);
  const char *id, *name, *who, *act;
  const char *step; /* NULL if the summary already has one */
} tasks[] = {
    {safeguard_incident_history_has_open_overdose, "overdose",
     "Check that the child who took an overdose has been seen at a hospital", "anyone involved",
     SAFEGUARD_EVENT_ACTION_AGREED, NULL},
    {needs_action, "new-concern", "Act on the new concern about a child", "anyone involved",
     SAFEGUARD_EVENT_ACTION_AGREED,
     "Tell children's social care about the new concern, and record the action agreed. Call 999 if "
     "a child is in danger or needs urgent medical help."},
    {needs_update, "later-death", "Tell the national panel about the death", "the council",
     "notification-sent",
     "Tell the national panel about the death, which was reported after the notification. Ask "
     "whether it changes the review."},
    {needs_decision, "contradicted-decision", "Check the decision that the criteria are not met",
     "the council", "criteria-met", NULL},
};

static void
take_text (char **place, char *text)
{
  g_free (*place);
  *place = text;
}

/* The stage of the review never makes a new report less urgent. Anything else that is for today
 * stays in the headline. */
static void
raise_to_first_answer (SafeguardResult *result, SafeguardSummaryParts *parts)
{
  SafeguardRuling *ruling = safeguard_incident_history_get_first_answer (result);
  g_autoptr (SafeguardSummary) first
      = ruling != NULL ? safeguard_ruling_get_summary (ruling) : NULL;

  if (first == NULL || safeguard_summary_get_urgency (first) <= parts->urgency)
    return;
  take_text (&parts->headline,
             g_strjoin (" ", safeguard_summary_get_headline (first),
                        parts->urgency == SAFEGUARD_URGENCY_TODAY && !parts->conditional
                            ? parts->headline
                            : NULL,
                        NULL));
  take_text (&parts->brief, g_strdup (safeguard_summary_get_short (first)));
  take_text (&parts->why, g_strdup (safeguard_summary_get_why (first)));
  take_text (&parts->rule, g_strdup (safeguard_summary_get_rule (first)));
  parts->basis = safeguard_summary_get_basis (first);
  parts->urgency = safeguard_summary_get_urgency (first);
  if (parts->tell_family != SAFEGUARD_TELL_FAMILY_NOT_FIRST)
    safeguard_summary_set_family (parts, safeguard_summary_get_family (first),
                                  safeguard_summary_get_tell_family (first));
}

static void
explain_decisions (SafeguardResult *result, SafeguardSummaryParts *parts)
{
  SafeguardReviewRuling *review = safeguard_result_get_review (result);
  SafeguardDayNumber outdated = safeguard_incident_history_get_outdated (result);

  if (review == NULL || safeguard_review_ruling_count (review, "rapid-review-sent") > 0
      || safeguard_review_ruling_count (review, "criteria-not-met") > 0)
    return;
  if (outdated != 0)
    {
      g_autofree char *date = safeguard_day_number_to_text (outdated);

      g_ptr_array_add (parts->notices,
                       g_strdup_printf ("The decision of %s no longer applies, because it does not "
                                        "cover facts that were recorded later.",
                                        date));
    }
  if (safeguard_review_ruling_count (review, "criteria-met") > 0
      && safeguard_review_ruling_count (review, "notification-sent") == 0
      && safeguard_incident_ruling_rules_out (safeguard_result_get_incident (result), NULL))
    take_text (
        &parts->headline,
        g_strconcat ("The decision that the criteria are met contradicts the recorded facts, "
                     "so check both. ",
                     parts->headline, NULL));
}

/* The overdose may be the harm that is under review, so this does not state an emergency. */
static void
lead_with_overdose (SafeguardSummaryParts *parts)
{
  take_text (&parts->headline,
             g_strconcat (
                 "Call 999 now if the child who took an overdose has not been seen at a hospital. ",
                 parts->headline, NULL));
  take_text (&parts->brief, g_strdup ("Now: check whether a child needs an ambulance"));
  parts->urgency = SAFEGUARD_URGENCY_NOW;
  parts->conditional = FALSE;
  g_ptr_array_insert (
      parts->steps, 0,
      safeguard_summary_step_new ("Call 999 for an ambulance, unless the child has been seen at a "
                                  "hospital. Record the hospital visit or the action agreed.",
                                  "anyone involved", safeguard_phrase ("summary-now"), 0, NULL));
}

void
safeguard_incident_follow_up_summarise (SafeguardResult *result, SafeguardSummaryParts *parts)
{
  if (parts->danger)
    return;
  raise_to_first_answer (result, parts);
  for (guint i = 0; i < G_N_ELEMENTS (tasks); i++)
    {
      if (tasks[i].step == NULL || !tasks[i].applies (result))
        continue;
      safeguard_summary_add_step (parts, tasks[i].step, tasks[i].who,
                                  safeguard_phrase ("summary-today"), result->context.at.day);
      if (parts->urgency >= SAFEGUARD_URGENCY_TODAY)
        {
          safeguard_summary_sort_steps (parts);
          continue;
        }
      g_ptr_array_insert (parts->steps, 0,
                          g_ptr_array_steal_index (parts->steps, parts->steps->len - 1));
      parts->urgency = SAFEGUARD_URGENCY_TODAY;
      take_text (&parts->headline, g_strconcat (tasks[i].name, " today.", NULL));
      take_text (&parts->brief, g_strdup (tasks[i].name));
      take_text (&parts->why,
                 g_strdup ("Earlier decisions and actions do not cover a new report."));
      safeguard_summary_add_to_rule (parts, "Acting today is libsafeguard's advice.");
    }
  explain_decisions (result, parts);
  if (safeguard_incident_history_has_open_overdose (result))
    lead_with_overdose (parts);
}

void
safeguard_incident_follow_up_add_steps (SafeguardResult *result, GPtrArray *out)
{
  for (guint i = 0; i < G_N_ELEMENTS (tasks); i++)
    if (tasks[i].applies (result))
      safeguard_acts_add_step (result, out, tasks[i].act, NULL);
}

void
safeguard_incident_follow_up_add_checklist (SafeguardResult *result, GPtrArray *out)
{
  for (guint i = G_N_ELEMENTS (tasks); i-- > 0;)
    {
      SafeguardItemParts parts
          = {tasks[i].id,         tasks[i].name,      "Immediate actions", SAFEGUARD_ITEM_STATE_DUE,
             .who = tasks[i].who, .act = tasks[i].act};

      if (tasks[i].applies (result))
        g_ptr_array_insert (out, 0, safeguard_checklist_item_new (&parts));
    }
}
