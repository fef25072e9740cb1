/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A concern about a child. */
#include "safeguard-kind-private.h"

#include <string.h>

#include "safeguard-clock-private.h"
#include "safeguard-concern-advice-private.h"
#include "safeguard-concern-case-private.h"
#include "safeguard-concern-judgement-private.h"
#include "safeguard-concern-observed-private.h"
#include "safeguard-layers-place-private.h"
#include "safeguard-lazy-table-private.h"
#include "safeguard-note-review-private.h"
#include "safeguard-result-private.h"
#include "safeguard-text-danger-private.h"
#include "safeguard-concern-moves-private.h"

static gboolean
is_judgement (const char *type)
{
  return strcmp (type, SAFEGUARD_EVENT_JUDGEMENT) == 0;
}

static SafeguardFields *
describe (const SafeguardContext *context, const char *type, GError **error)
{
  if (g_str_equal (type, SAFEGUARD_EVENT_NOTE))
    return safeguard_note_event_describe (TRUE);
  if (safeguard_is_case_event (type))
    return safeguard_case_events_describe (context, type);

  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (context->policy, error);

  if (thresholds == NULL)
    return NULL;
  if (g_str_equal (type, SAFEGUARD_EVENT_OBSERVED))
    return safeguard_observed_describe (thresholds);
  if (g_str_equal (type, SAFEGUARD_EVENT_REFERRAL_DETAILS))
    return safeguard_referral_details_describe ();

  if (g_str_equal (type, SAFEGUARD_EVENT_IMPORTED))
    return safeguard_imported_describe (NULL);
  if (g_str_equal (type, SAFEGUARD_EVENT_TRANSFERRED))
    return safeguard_transfer_describe ();
  if (is_judgement (type))
    return safeguard_judgement_event_describe (thresholds);

  SafeguardFields *fields = safeguard_timescale_event_describe (thresholds, type, error);

  if (fields == NULL && (fields = safeguard_moves_describe (context, type)) != NULL)
    g_clear_error (error);

  return fields;
}

static gboolean
complete (const SafeguardContext *context,
          const SafeguardFields *fields,
          const SafeguardNode *given,
          SafeguardJson *json,
          GError **error)
{
  if (is_judgement (fields->type))
    safeguard_judgement_event_complete (safeguard_policy_get_thresholds (context->policy, NULL),
                                        given, json);

  return safeguard_case_events_complete (context, fields, given, json, error);
}

static gboolean
check (const SafeguardContext *context,
       SafeguardEvent *event,
       SafeguardEvent *replaced,
       GError **error)
{
  if (safeguard_event_is_of_type (event != NULL ? event : replaced, SAFEGUARD_EVENT_TRANSFERRED))
    return safeguard_transfer_check (context, event, replaced, error);
  if (event != NULL
      && g_str_equal (safeguard_event_get_event_type (event), SAFEGUARD_EVENT_OBSERVED))
    return safeguard_observed_check (event, safeguard_policy_get_thresholds (context->policy, NULL),
                                     error);
  if (event == NULL || !is_judgement (safeguard_event_get_event_type (event)))
    return safeguard_case_events_check (context, event, replaced, error);

  /* describe() has already found the thresholds. */
  g_autoptr (SafeguardConcern) trial
      = safeguard_concern_new (safeguard_policy_get_thresholds (context->policy, NULL));

  return safeguard_judgement_event_apply (event, trial, error);
}

static void
apply (SafeguardResult *result, SafeguardConcern *concern, SafeguardEvent *event)
{
  const char *type = safeguard_event_get_event_type (event);

  if (safeguard_is_case_event (type) || g_str_equal (type, SAFEGUARD_EVENT_OBSERVED)
      || g_str_equal (type, SAFEGUARD_EVENT_REFERRAL_DETAILS)
      || g_str_equal (type, SAFEGUARD_EVENT_TRANSFERRED)
      || safeguard_concern_case_owns_event (concern->thresholds, type))
    return;

  g_autoptr (SafeguardEvent) plain = safeguard_event_for_rules (event);
  g_autoptr (GError) failure = NULL;

  if (is_judgement (type))
    safeguard_judgement_event_recall (event, concern, result);
  if (is_judgement (type) ? safeguard_judgement_event_apply (event, concern, &failure)
                          : safeguard_record_append (SAFEGUARD_RECORD (concern), plain, &failure))
    return;

  SafeguardThresholds *old = safeguard_moves_find_rules (result, event);

  if (!safeguard_moves_have_type (result, type)
      && (old == NULL || !safeguard_thresholds_is_sign (old, type)))
    safeguard_result_skip_event (result, event, &failure);
}

typedef struct
{
  const SafeguardEpisodes *episodes;
  GHashTable *events; /* from a SafeguardJudgement to its event */
} Decisions;

static gboolean
covers (SafeguardJudgement *judgement, int sign, gpointer data)
{
  const Decisions *decisions = data;

  return safeguard_episodes_are_covered (
      decisions->episodes, safeguard_lazy_table_lookup (decisions->events, judgement), sign);
}

static gboolean
is_answered (SafeguardJudgement *judgement, gpointer data)
{
  const Decisions *decisions = data;

  return safeguard_episodes_is_danger_answered (
      decisions->episodes, safeguard_lazy_table_lookup (decisions->events, judgement));
}

void
safeguard_concern_assess (SafeguardResult *result, SafeguardThresholds *thresholds)
{
  const SafeguardContext *context = &result->context;
  const GPtrArray *events = safeguard_history_get_events (context->history);
  g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);
  g_autoptr (GHashTable) judgements = NULL;

  safeguard_case_events_fill (result, SAFEGUARD_CASE (concern));
  for (guint i = 0, n = 0; i < events->len; i++)
    {
      apply (result, concern, events->pdata[i]);
      for (; n < concern->judgements->len; n++)
        g_hash_table_insert (safeguard_lazy_table_by_pointer (&judgements),
                             concern->judgements->pdata[n], events->pdata[i]);
    }
  safeguard_concern_case_follow (result, concern);
  safeguard_concern_find_patterns (result, concern);

  g_autoptr (SafeguardLevel) suggested = safeguard_moves_suggest (result, thresholds);
  Decisions decisions = {safeguard_case_events_peek_episodes (result), judgements};
  SafeguardConcernHistory history = {covers,
                                     is_answered,
                                     &decisions,
                                     safeguard_concern_is_referred (result),
                                     safeguard_episodes_get_last_day (decisions.episodes),
                                     safeguard_episodes_has_unexplained_report (decisions.episodes),
                                     suggested,
                                     safeguard_observed_find_unmatched (result) != NULL};

  concern->history = &history;
  safeguard_result_take_part (
      result, safeguard_level_ruling_new (thresholds, concern,
                                          safeguard_facts_copy (SAFEGUARD_CASE (concern)->facts),
                                          SAFEGUARD_RULING (result)->at));
  concern->history = NULL;
  safeguard_result_attach (result, SAFEGUARD_ATTACHED_CONCERN, g_steal_pointer (&concern),
                           g_object_unref);
}

SafeguardConcern *
safeguard_concern_peek_assessed (SafeguardResult *result)
{
  return result->attached[SAFEGUARD_ATTACHED_CONCERN];
}

static gboolean
evaluate (const SafeguardContext *context, SafeguardResult *result, GError **error)
{
  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (context->policy, error);

  if (thresholds == NULL)
    return FALSE;
  safeguard_imported_read (result, NULL);
  safeguard_moves_read (result);
  safeguard_concern_assess (result, thresholds);
  safeguard_concern_case_add_clocks (result, safeguard_concern_peek_assessed (result));

  return TRUE;
}

/* One item can answer several reports, so every report must come before the imported stage. */
static gboolean
follows_all_reports (SafeguardResult *result, SafeguardEvent *event)
{
  const SafeguardEpisodes *episodes = safeguard_case_events_peek_episodes (result);
  g_autoptr (GPtrArray) entries = safeguard_episodes_list_entries (episodes);
  SafeguardEntry start = safeguard_episodes_find_entry (episodes, event);

  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardEntry *entry = &((const SafeguardFactEntry *)entries->pdata[i])->entry;

      if (entry->number > start.number && !safeguard_entry_is_dated_before (&start, entry))
        return FALSE;
    }

  return safeguard_episodes_are_covered (episodes, event, SAFEGUARD_NO_FACT);
}

static void
end_imported_advice (SafeguardPlan *plan)
{
  if (plan->answer.danger || safeguard_imported_find (plan->result, NULL) == NULL)
    return;
  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);
      g_autofree char *rule = g_strndup (item->id, strcspn (item->id, "@"));
      SafeguardEvent *start = safeguard_item_parts_is_open (item) && item->due == 0
                                  ? safeguard_imported_find (plan->result, rule)
                                  : NULL;

      if (start != NULL && (item->clock == NULL || item->clock->started.day == 0)
          && follows_all_reports (plan->result, start))
        safeguard_imported_end_item (plan->items->pdata[i], start);
    }
}

static void
propose (const SafeguardContext *context, SafeguardResult *result, SafeguardPlan *plan)
{
  gboolean is_in_england
      = !safeguard_layers_are_outside_england (SAFEGUARD_RULING (result)->layers);
  gboolean has_advice = !is_in_england || !safeguard_concern_case_is_only_steps (result);

  if (has_advice)
    safeguard_ruling_fill_summary (SAFEGUARD_RULING (safeguard_result_get_concern (result)),
                                   &plan->answer);
  else
    safeguard_concern_case_fill_answer (plan);
  safeguard_concern_case_add_items (plan);
  if (has_advice)
    safeguard_concern_advice_add_items (plan);
  end_imported_advice (plan);
  safeguard_moves_add_items (plan);
  safeguard_observed_add_items (plan);
  safeguard_concern_add_review_items (plan);
  safeguard_text_danger_propose (context, plan, SAFEGUARD_EVENT_FACTS);
  safeguard_concern_case_set_status (plan);
}

static void
add_steps (const SafeguardContext *context, SafeguardResult *result, GPtrArray *out)
{
  SafeguardLevelRuling *ruling = safeguard_result_get_concern (result);

  safeguard_case_events_add_steps (result, out);
  safeguard_judgement_event_add_steps (result, ruling, out);
  safeguard_timescale_event_add_steps (result, ruling, out);
}

static void
add_types (const SafeguardContext *context, GStrvBuilder *out)
{
  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (context->policy, NULL);

  safeguard_case_events_add_types (out);
  if (thresholds == NULL)
    return;
  g_strv_builder_add (out, SAFEGUARD_EVENT_JUDGEMENT);
  g_strv_builder_add (out, SAFEGUARD_EVENT_OBSERVED);
  g_strv_builder_add (out, SAFEGUARD_EVENT_REFERRAL_DETAILS);
  safeguard_concern_case_add_types (thresholds, out);
  for (const char *const *id = safeguard_vocabulary_get_ids (thresholds->vocabulary); *id != NULL;
       id++)
    if (safeguard_thresholds_is_sign (thresholds, *id))
      g_strv_builder_add (out, *id);
}

const SafeguardKind safeguard_kind_concern = {
    .name = "concern",
    .is_about_child = TRUE,
    .needs_review = safeguard_case_events_need_review,
    .describe_repeats = safeguard_case_events_describe_repeats,
    .max_events = SAFEGUARD_CASE_MAX_EVENTS,
    .add_types = add_types,
    .describe = describe,
    .complete = complete,
    .check = check,
    .evaluate = evaluate,
    .propose = propose,
    .add_findings = safeguard_concern_add_date_findings,
    .add_steps = add_steps,
    .add_tables = safeguard_concern_add_tables,
    .convert = safeguard_concern_convert,
};
