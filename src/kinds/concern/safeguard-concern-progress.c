/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What a concern's recorded steps change. The thresholds say which duty applies, and the rules for
 * a journey say what is due once work has begun. */
#include "safeguard-concern-events-private.h"

#include <string.h>

#include "safeguard-clock-private.h"
#include "safeguard-concern-case-private.h"
#include "safeguard-journey-private.h"
#include "safeguard-journey-steps-private.h"
#include "safeguard-layers-place-private.h"
#include "safeguard-list-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-result-private.h"

typedef struct
{
  SafeguardJourneyRuling *journey;
  gboolean is_discussed;  /* a strategy discussion followed everything that is known about harm */
  gboolean is_only_steps; /* nothing is recorded about the child, apart from steps in the case */
} Progress;

static void
progress_free (gpointer data)
{
  g_object_unref (((Progress *)data)->journey);
  g_free (data);
}

static GQuark
progress_quark (void)
{
  static gsize quark;

  if (g_once_init_enter (&quark))
    g_once_init_leave (&quark, g_quark_from_static_string ("safeguard-concern-progress"));

  return (GQuark)quark;
}

static const Progress *
get_progress (SafeguardResult *result)
{
  return g_object_get_qdata (G_OBJECT (result), progress_quark ());
}

/* --- whether the strategy discussion has been held */

static gboolean
is_step (SafeguardEvent *event, SafeguardStep step)
{
  const SafeguardStepEntry *entry = safeguard_step_find_id (safeguard_event_get_event_type (event));

  return entry != NULL && entry->step == step;
}

gboolean
safeguard_concern_event_is_decision (SafeguardEvent *event)
{
  return strcmp (safeguard_event_get_event_type (event), SAFEGUARD_EVENT_JUDGEMENT) == 0
         || is_step (event, SAFEGUARD_STEP_ENQUIRY);
}

static gboolean
is_discussed (SafeguardResult *result, SafeguardConcern *concern)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  const SafeguardEpisodes *episodes = safeguard_case_events_peek_episodes (result);
  SafeguardEntry latest = {0};

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEntry entry = safeguard_episodes_find_entry (episodes, events->pdata[i]);

      if (is_step (entry.event, SAFEGUARD_STEP_ENQUIRY)
          && (latest.event == NULL || !safeguard_entry_is_dated_before (&entry, &latest)))
        latest = entry;
    }
  if (latest.event == NULL)
    return FALSE;
  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEntry entry = safeguard_episodes_find_entry (episodes, events->pdata[i]);

      if (is_step (entry.event, SAFEGUARD_STEP_REFERRAL)
              ? safeguard_entry_get_day (&entry) > safeguard_entry_get_day (&latest)
              : !safeguard_entry_covers (&latest, &entry)
                    && safeguard_judgement_event_reports_harm (entry.event, concern))
        return FALSE;
    }

  return safeguard_episodes_are_covered (episodes, latest.event, SAFEGUARD_NO_FACT);
}

void
safeguard_concern_progress_follow (SafeguardResult *result, SafeguardConcern *concern)
{
  SafeguardJourneyRuling *journey = safeguard_concern_case_peek_journey (result);

  if (journey == NULL)
    return;

  Progress *progress = g_new (Progress, 1);

  *progress = (Progress){g_object_ref (journey), is_discussed (result, concern),
                         safeguard_concern_case_is_only_steps (result)};
  g_object_set_qdata_full (G_OBJECT (result), progress_quark (), progress, progress_free);
}

gboolean
safeguard_concern_progress_is_only_steps (SafeguardResult *result)
{
  const Progress *progress = get_progress (result);

  return progress != NULL && progress->is_only_steps;
}

/* --- the summary */

static gboolean
is_present (SafeguardLevelRuling *advice, const char *id)
{
  int fact = safeguard_vocabulary_find (safeguard_facts_get_vocabulary (advice->in_law), id);

  return fact != SAFEGUARD_NO_FACT
         && safeguard_facts_get_flag (advice->in_law, (guint)fact) == SAFEGUARD_TRUTH_PRESENT;
}

/* A discussion does not find a missing child, or get anyone in to see the child. */
static gboolean
is_met_by_discussion (SafeguardLevelRuling *advice)
{
  static const char *const duties[] = {SAFEGUARD_DUTY_ENQUIRIES, SAFEGUARD_DUTY_SUSPECTED_HARM,
                                       SAFEGUARD_DUTY_POSSIBLE_HARM, NULL};

  return advice->duty != NULL && g_strv_contains (duties, safeguard_duty_get_id (advice->duty))
         && !safeguard_level_ruling_is_unclear (advice) && !is_present (advice, "access-refused")
         && (!is_present (advice, "goes-missing") || is_present (advice, "child-back"));
}

static gboolean
has_act (gconstpointer step, gconstpointer act)
{
  return strcmp (safeguard_summary_step_get_act ((SafeguardSummaryStep *)step), act) == 0;
}

static void
remove_act (SafeguardSummaryParts *parts, const char *act)
{
  guint place;

  if (g_ptr_array_find_with_equal_func (parts->steps, act, has_act, &place))
    g_object_unref (g_ptr_array_steal_index (parts->steps, place));
}

static void
set_text (char **place, const char *text)
{
  g_free (*place);
  *place = g_strdup (text);
}

/* Adds the steps of @summary, starting at @place. */
static void
insert_steps (SafeguardSummary *summary, guint place, SafeguardSummaryParts *parts)
{
  const GPtrArray *steps = safeguard_list_peek_all (safeguard_summary_get_steps (summary));

  for (guint i = 0; i < steps->len; i++)
    if (!g_ptr_array_find_with_equal_func (
            parts->steps, safeguard_summary_step_get_act (steps->pdata[i]), has_act, NULL))
      g_ptr_array_insert (parts->steps, (int)place++, g_object_ref (steps->pdata[i]));
}

static void
lead_with (SafeguardSummary *summary, SafeguardSummaryParts *parts)
{
  parts->danger = safeguard_summary_is_danger (summary);
  parts->service = safeguard_summary_get_emergency_service (summary);
  parts->urgency = safeguard_summary_get_urgency (summary);
  parts->basis = safeguard_summary_get_basis (summary);
  parts->conditional = FALSE;
  set_text (&parts->headline, safeguard_summary_get_headline (summary));
  set_text (&parts->brief, safeguard_summary_get_short (summary));
  set_text (&parts->why, safeguard_summary_get_why (summary));
  set_text (&parts->rule, safeguard_summary_get_rule (summary));
  if (parts->tell_family != SAFEGUARD_TELL_FAMILY_NOT_FIRST)
    safeguard_summary_set_family (parts, safeguard_summary_get_family (summary),
                                  safeguard_summary_get_tell_family (summary));
  insert_steps (summary, 0, parts);
}

static gboolean
is_for_now (gconstpointer step, gconstpointer unused)
{
  return g_strcmp0 (safeguard_summary_step_get_by ((SafeguardSummaryStep *)step),
                    safeguard_phrase ("summary-now"))
         == 0;
}

/* Puts the steps for now first. GLib's sort keeps the order of the others. */
static int
compare_for_now (gconstpointer a, gconstpointer b)
{
  return is_for_now (*(gpointer const *)b, NULL) - is_for_now (*(gpointer const *)a, NULL);
}

/* Removes the steps that lead up to the discussion, including the referrer's. */
static void
remove_done (SafeguardDuty *duty, SafeguardSummaryParts *parts)
{
  const GPtrArray *steps = safeguard_duty_peek_steps (duty);

  for (guint i = 0; steps != NULL && i < steps->len; i++)
    remove_act (parts, ((const SafeguardDutyStep *)steps->pdata[i])->act);
  remove_act (parts, safeguard_phrase ("summary-tell-lead"));
}

/* The headline for something that still cannot wait, or NULL. */
static const char *
find_urgent (SafeguardLevelRuling *advice, const SafeguardSummaryParts *parts)
{
  guint place;

  for (guint i = 0; i < g_list_model_get_n_items (advice->also_owed); i++)
    {
      SafeguardDuty *duty = safeguard_list_peek (advice->also_owed, i);
      const char *headline = safeguard_duty_peek_texts (duty)->headline;

      if (safeguard_duty_peek_urgency (duty) == SAFEGUARD_URGENCY_NOW && headline != NULL)
        return headline;
    }

  return g_ptr_array_find_with_equal_func (parts->steps, NULL, is_for_now, &place)
             ? safeguard_summary_step_get_act (parts->steps->pdata[place])
             : NULL;
}

/* The journey's steps say what to do about its timescales, so a step that only names one repeats
 * them. */
static void
remove_timescale_names (SafeguardJourneyRuling *journey, SafeguardSummaryParts *parts)
{
  g_autoptr (GListModel) next = safeguard_journey_ruling_get_next (journey);

  for (guint i = 0; i < g_list_model_get_n_items (next); i++)
    remove_act (parts, safeguard_clock_get_name (safeguard_list_peek (next, i)));
}

/* Replaces the duty's steps with the journey's. Other advice, such as medical help, stays. */
static void
move_on (SafeguardLevelRuling *advice, SafeguardSummary *summary, SafeguardSummaryParts *parts)
{
  remove_done (advice->duty, parts);

  const char *urgent = find_urgent (advice, parts);

  if (urgent != NULL && !safeguard_summary_is_danger (summary))
    {
      parts->urgency = SAFEGUARD_URGENCY_NOW;
      set_text (&parts->headline, urgent);
      set_text (&parts->brief, NULL);
      insert_steps (summary, parts->steps->len, parts);
      return;
    }

  SafeguardUrgency least
      = parts->steps->len > 0 ? MIN (parts->urgency, SAFEGUARD_URGENCY_TODAY) : 0;

  lead_with (summary, parts);
  parts->urgency = MAX (parts->urgency, least);
  /* The response is not lowered while the enquiry is still urgent. */
  if (parts->urgency < SAFEGUARD_URGENCY_NOW || parts->danger)
    parts->action = safeguard_summary_get_action (summary);
}

/* With no facts, the thresholds can only ask for some. The due dates are the answer. */
static void
replace_with (SafeguardSummary *summary, SafeguardSummaryParts *parts)
{
  safeguard_summary_keep_steps (parts, 0);
  safeguard_summary_remove_rows (parts);
  lead_with (summary, parts);
  parts->action = safeguard_summary_get_action (summary);
  for (const char *const *notice = safeguard_summary_get_notices (summary); *notice != NULL;
       notice++)
    if (!g_ptr_array_find_with_equal_func (parts->notices, *notice, g_str_equal, NULL))
      safeguard_summary_add_notice (parts, *notice);
}

/* Whether the journey's @summary is more urgent than @parts, and would not push aside a referral.
 */
static gboolean
is_more_urgent (const Progress *progress,
                SafeguardSummary *summary,
                const SafeguardSummaryParts *parts)
{
  SafeguardUrgency urgency = safeguard_summary_get_urgency (summary);

  return urgency > parts->urgency
         && (progress->is_discussed || safeguard_summary_get_action (summary) > parts->action
             || (urgency >= SAFEGUARD_URGENCY_TODAY
                 && parts->action < SAFEGUARD_ACTION_REFER_TODAY));
}

static const char *
missing_stop (const char *text)
{
  return g_str_has_suffix (text, ".") || g_str_has_suffix (text, "?") ? "" : ".";
}

/* The journey's @summary sets the urgency, so the headline needs it as well as the advice about the
 * facts. That advice stays first unless the journey's step cannot wait. */
static void
join_with (SafeguardSummary *summary, SafeguardSummaryParts *parts)
{
  gboolean leads = safeguard_summary_get_urgency (summary) >= SAFEGUARD_URGENCY_TODAY;
  g_autofree char *own = g_steal_pointer (&parts->headline);
  const char *first = leads ? safeguard_summary_get_headline (summary) : own;
  const char *second = leads ? own : safeguard_summary_get_headline (summary);

  parts->headline
      = g_strconcat (first, missing_stop (first), " ", second, missing_stop (second), NULL);
  set_text (&parts->brief, safeguard_summary_get_short (summary));
  parts->urgency = safeguard_summary_get_urgency (summary);
  parts->conditional = parts->conditional && !leads;
  insert_steps (summary, leads ? 0 : parts->steps->len, parts);
  if (leads)
    safeguard_summary_sort_steps (parts);
}

/* Whether the facts lead to no duty yet, so that the headline only asks for more today. */
static gboolean
only_asks (const SafeguardLevelRuling *advice, const SafeguardSummaryParts *parts)
{
  return advice->duty == NULL && !parts->provisional && parts->urgency == SAFEGUARD_URGENCY_TODAY;
}

static void
keep_headline_as_step (SafeguardSummaryParts *parts)
{
  g_autofree char *act = g_strconcat (parts->headline, missing_stop (parts->headline), NULL);

  safeguard_summary_add_step (parts, act, NULL, safeguard_phrase ("summary-today"), 0);
}

void
safeguard_concern_progress_summarise (const SafeguardContext *context,
                                      SafeguardResult *result,
                                      SafeguardSummaryParts *parts)
{
  const Progress *progress = get_progress (result);

  if (progress == NULL || parts->danger
      || safeguard_layers_are_outside_england (SAFEGUARD_RULING (result)->layers))
    return;

  SafeguardLevelRuling *advice
      = safeguard_level_ruling_peek_advice (safeguard_result_get_concern (result));
  g_autoptr (SafeguardSummary) summary
      = safeguard_ruling_get_summary (SAFEGUARD_RULING (progress->journey));
  gboolean asks_second = only_asks (advice, parts) && !safeguard_summary_is_danger (summary)
                         && safeguard_summary_get_urgency (summary) >= SAFEGUARD_URGENCY_TODAY;

  if (progress->is_only_steps)
    replace_with (summary, parts);
  else if (progress->is_discussed && is_met_by_discussion (advice))
    {
      remove_timescale_names (progress->journey, parts);
      move_on (advice, summary, parts);
    }
  else if (asks_second || safeguard_summary_is_danger (summary)
           || is_more_urgent (progress, summary, parts))
    {
      if (asks_second)
        keep_headline_as_step (parts);
      remove_timescale_names (progress->journey, parts);
      lead_with (summary, parts);
      parts->action = MAX (parts->action, safeguard_summary_get_action (summary));
    }
  else if (safeguard_summary_get_urgency (summary) > parts->urgency)
    {
      remove_timescale_names (progress->journey, parts);
      join_with (summary, parts);
    }
  else if (safeguard_summary_get_urgency (summary) >= SAFEGUARD_URGENCY_BY)
    {
      /* The facts give the headline, but they must not hide a step that is due. */
      remove_timescale_names (progress->journey, parts);
      insert_steps (summary, parts->steps->len, parts);
      g_ptr_array_sort (parts->steps, compare_for_now);
      parts->action = MAX (parts->action, safeguard_summary_get_action (summary));
    }
}
