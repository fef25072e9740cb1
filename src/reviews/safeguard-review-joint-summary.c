/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* One summary for an incident and its review. */
#include "safeguard-incident-review-private.h"

#include "safeguard-layers-place-private.h"
#include "safeguard-limit-screen-private.h"
#include "safeguard-phrase-private.h"

static SafeguardDayNumber
get_due (SafeguardSummaryStep *step)
{
  g_autoptr (GDate) date = safeguard_summary_step_get_due_day (step);

  return date != NULL ? safeguard_day_number_from_date (date) : 0;
}

/* The open duty with the earliest due date, or NULL. */
static SafeguardClock *
find_earliest (const GPtrArray *clocks)
{
  SafeguardClock *earliest = NULL;

  for (guint i = 0; i < clocks->len; i++)
    {
      SafeguardClock *clock = clocks->pdata[i];

      if (safeguard_summary_is_owed (clock)
          && (earliest == NULL || clock->dates.due.day < earliest->dates.due.day))
        earliest = clock;
    }

  return earliest;
}

static void
set_text (char **place, const char *text)
{
  g_free (*place);
  *place = g_strdup (text);
}

static void
lead_with (SafeguardSummary *summary, SafeguardSummaryParts *parts)
{
  parts->urgency = safeguard_summary_get_urgency (summary);
  parts->basis = safeguard_summary_get_basis (summary);
  parts->conditional = FALSE;
  set_text (&parts->headline, safeguard_summary_get_headline (summary));
  set_text (&parts->brief, safeguard_summary_get_short (summary));
  set_text (&parts->why, safeguard_summary_get_why (summary));
  set_text (&parts->rule, safeguard_summary_get_rule (summary));
}

/* Whether the incident's first steps are over. A rapid review settles what keeps children safe, and
 * once people have decided on the criteria, nobody still has to find out what happened. */
static gboolean
is_past_first_steps (SafeguardReviewRuling *self,
                     SafeguardIncidentRuling *incident,
                     const SafeguardSummaryParts *parts)
{
  const SafeguardProgress *progress = SAFEGUARD_PROCEEDING_RULING (self)->progress;

  if (parts->provisional)
    return FALSE;
  if (progress->outcome != NULL || safeguard_review_ruling_count (self, "rapid-review-sent") > 0
      || safeguard_review_ruling_count (self, "panel-answered") > 0
      || safeguard_review_ruling_count (self, "review-written") > 0
      || safeguard_review_ruling_count (self, "local-review-published") > 0)
    return TRUE;

  return (progress->stage > 0 || safeguard_review_ruling_count (self, "criteria-not-met") > 0)
         && parts->action != SAFEGUARD_ACTION_REFER_NOW
         && safeguard_incident_ruling_get_notifiable (incident) == SAFEGUARD_ANSWER_UNDETERMINED;
}

/* Leaves only the incident's duties that have not been met. */
static void
keep_open_duties (SafeguardIncidentRuling *incident, SafeguardSummaryParts *parts)
{
  SafeguardLayers *layers = SAFEGUARD_RULING (incident)->layers;
  SafeguardClock *earliest = find_earliest (incident->clocks.clocks);

  for (guint i = parts->steps->len; i > 0; i--)
    if (earliest == NULL || get_due (parts->steps->pdata[i - 1]) == 0)
      g_object_unref (g_ptr_array_steal_index (parts->steps, i - 1));
  parts->action = SAFEGUARD_ACTION_NONE;
  parts->urgency = SAFEGUARD_URGENCY_UNKNOWN;
  if (parts->tell_family != SAFEGUARD_TELL_FAMILY_NOT_FIRST)
    safeguard_summary_set_family (parts, NULL, SAFEGUARD_TELL_FAMILY_NOT_STATED);
  if (earliest == NULL)
    return;

  g_autofree char *by = safeguard_summary_say_by (earliest);

  safeguard_limit_tell_headline (parts, earliest->rule, earliest, by);
  parts->urgency = safeguard_limit_is_late (earliest)
                           || earliest->dates.due.day == SAFEGUARD_RULING (incident)->at.day
                       ? SAFEGUARD_URGENCY_TODAY
                       : SAFEGUARD_URGENCY_BY;
  g_free (parts->why);
  parts->why = safeguard_summary_cite (earliest->rule->name, earliest->rule->citations);
  g_clear_pointer (&parts->rule, g_free);
  safeguard_summary_set_rule (parts, layers, earliest->rule->citations, NULL, NULL);
}

static gboolean
is_more_urgent (SafeguardReviewRuling *self,
                SafeguardSummary *summary,
                SafeguardIncidentRuling *incident,
                const SafeguardSummaryParts *parts)
{
  SafeguardUrgency urgency = safeguard_summary_get_urgency (summary);
  SafeguardClock *own = find_earliest (SAFEGUARD_PROCEEDING_RULING (self)->clocks.clocks);
  SafeguardClock *other = find_earliest (incident->clocks.clocks);

  if (urgency != parts->urgency || urgency == SAFEGUARD_URGENCY_UNKNOWN)
    return urgency >= parts->urgency;
  /* Keeping children safe today comes before a report that is due today. */
  if (urgency == SAFEGUARD_URGENCY_TODAY && parts->action == SAFEGUARD_ACTION_REFER_NOW)
    return FALSE;

  return other == NULL || (own != NULL && own->dates.due.day < other->dates.due.day);
}

/* Whether the first @n steps of @parts already give the duty of @step, which is the review's. */
static gboolean
is_repeated (SafeguardReviewRuling *self,
             SafeguardSummaryStep *step,
             SafeguardIncidentRuling *incident,
             const SafeguardSummaryParts *parts,
             guint n)
{
  const GPtrArray *clocks = SAFEGUARD_PROCEEDING_RULING (self)->clocks.clocks;
  SafeguardDayNumber due = get_due (step);
  gboolean is_shared = FALSE;

  for (guint i = 0; due != 0 && i < clocks->len; i++)
    {
      SafeguardClock *clock = clocks->pdata[i];

      is_shared |= clock->dates.due.day == due
                   && (safeguard_started_clocks_has (&incident->clocks, clock->rule->id)
                       || safeguard_started_clocks_has (&incident->conditional, clock->rule->id));
    }
  for (guint i = 0; is_shared && i < n; i++)
    if (get_due (parts->steps->pdata[i]) == due)
      return TRUE;

  return FALSE;
}

static void
add_notices_and_rows (SafeguardSummary *summary, SafeguardSummaryParts *parts)
{
  for (const char *const *notice = safeguard_summary_get_notices (summary); *notice != NULL;
       notice++)
    if (!g_ptr_array_find_with_equal_func (parts->notices, *notice, g_str_equal, NULL))
      safeguard_summary_add_notice (parts, *notice);
  for (const char *const *name = safeguard_summary_get_row_names (summary); *name != NULL; name++)
    safeguard_summary_add_row (parts, *name, safeguard_summary_get_row (summary, *name));
}

static void
show_danger (SafeguardSummary *summary, SafeguardSummaryParts *parts)
{
  GListModel *steps = safeguard_summary_get_steps (summary);
  guint question;

  lead_with (summary, parts);
  parts->danger = TRUE;
  parts->provisional |= safeguard_summary_is_provisional (summary);
  parts->action = safeguard_summary_get_action (summary);
  parts->service = safeguard_summary_get_emergency_service (summary);
  parts->tell_family = safeguard_summary_get_tell_family (summary);
  set_text (&parts->family, safeguard_summary_get_family (summary));
  safeguard_summary_keep_steps (parts, 0);
  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    g_ptr_array_add (parts->steps, g_list_model_get_item (steps, i));
  if (g_ptr_array_find_with_equal_func (parts->notices, safeguard_phrase ("summary-danger"),
                                        g_str_equal, &question))
    g_free (g_ptr_array_steal_index (parts->notices, question));
  add_notices_and_rows (summary, parts);
}

void
safeguard_review_ruling_join_summary (SafeguardReviewRuling *self,
                                      SafeguardIncidentRuling *incident,
                                      gboolean has_new_report,
                                      SafeguardSummaryParts *parts)
{
  const SafeguardProgress *progress = SAFEGUARD_PROCEEDING_RULING (self)->progress;
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (self));
  GListModel *steps = safeguard_summary_get_steps (summary);

  /* Recorded danger replaces danger that a note only suggests, unless that needs another service.
   */
  if (safeguard_summary_is_danger (summary)
      && (!parts->danger
          || (parts->conditional
              && parts->service == safeguard_summary_get_emergency_service (summary))))
    {
      show_danger (summary, parts);
      safeguard_incident_ruling_add_other_children (incident, parts);
    }
  if (parts->danger || safeguard_layers_are_outside_england (SAFEGUARD_RULING (self)->layers)
      || safeguard_incident_ruling_find_contradicted (incident) != NULL
      || (progress->outcome == NULL && progress->stage == SAFEGUARD_NO_STAGE)
      || (progress->outcome == NULL && progress->stage == 0
          && safeguard_review_ruling_is_not_needed (self, incident)))
    return;
  if (!has_new_report && is_past_first_steps (self, incident, parts))
    keep_open_duties (incident, parts);
  if (is_more_urgent (self, summary, incident, parts))
    lead_with (summary, parts);

  guint n = parts->steps->len;

  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      g_autoptr (SafeguardSummaryStep) step = g_list_model_get_item (steps, i);

      if (!is_repeated (self, step, incident, parts, n))
        g_ptr_array_add (parts->steps, g_steal_pointer (&step));
    }
  safeguard_summary_sort_steps (parts);
  add_notices_and_rows (summary, parts);
}
