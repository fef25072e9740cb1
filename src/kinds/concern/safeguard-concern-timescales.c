/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The events of a concern that are steps of the case, or that date a sign of harm. */
#include "safeguard-concern-events-private.h"

#include <string.h>

#include "safeguard-acts-private.h"
#include "safeguard-concern-course-private.h"
#include "safeguard-layers-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-stage-event-private.h"
#include "safeguard-timescale-events-private.h"

/* The events for which people most often want due dates. */
static const struct
{
  const char *type, *title;
} usual[] = {
    {"referral-received", "Referral received"},
    {"strategy-discussion", "Strategy discussion held"},
    {"initial-conference-held", "Initial child protection conference held"},
    {"became-looked-after", "Child became looked after"},
    {"authority-aware", "The council became aware of a serious incident"},
    {"allegation-known", "Allegation made against someone who works with children"},
};

static gboolean
check_type (SafeguardThresholds *thresholds, const char *type, GError **error)
{
  static const char *const others[] = {SAFEGUARD_EVENT_FACTS,
                                       SAFEGUARD_EVENT_NOTE,
                                       SAFEGUARD_EVENT_NOTE_REVIEWED,
                                       SAFEGUARD_EVENT_JUDGEMENT,
                                       SAFEGUARD_EVENT_OBSERVED,
                                       SAFEGUARD_EVENT_REFERRAL_DETAILS,
                                       NULL};
  g_autoptr (GError) failure = NULL;

  if (safeguard_thresholds_is_sign (thresholds, type)
      || safeguard_concern_case_owns_event (thresholds, type)
      || safeguard_timescales_check_event (thresholds->timescales, type, NULL,
                                           error != NULL ? &failure : NULL))
    return TRUE;
  if (error == NULL)
    return FALSE;

  const char *nearest = safeguard_nearest (type, others);

  if (nearest == NULL)
    nearest = safeguard_nearest (type, safeguard_step_get_ids ());

  return safeguard_field_error (
      error, SAFEGUARD_ERROR_UNKNOWN_EVENT, "type",
      nearest != NULL ? nearest
                      : safeguard_issue_get_nearest (safeguard_error_peek_issue (failure)),
      "a concern does not have that type of event. The types are facts, note, note-reviewed, "
      "judgement, and timescale events such as referral-received");
}

static guint
find_usual (const char *type)
{
  for (guint i = 0; i < G_N_ELEMENTS (usual); i++)
    if (strcmp (usual[i].type, type) == 0)
      return i + 1;

  return 0;
}

/* (transfer full) */
static char *
make_title (SafeguardThresholds *thresholds, const char *type)
{
  guint place = find_usual (type);
  const char *name = safeguard_thresholds_name (thresholds, type);

  if (place > 0)
    return g_strdup (usual[place - 1].title);
  if (name != type)
    return safeguard_summary_make_sentence (name);

  g_autoptr (GHashTable) names
      = safeguard_layers_collect_texts (thresholds->layers, "event-names", NULL);

  name = g_hash_table_lookup (names, type);

  return name != NULL ? safeguard_summary_make_sentence (name)
                      : g_strdelimit (safeguard_summary_make_sentence (type), "-", ' ');
}

char *
safeguard_concern_name_event (SafeguardResult *result, const char *type)
{
  return make_title (safeguard_policy_get_thresholds (result->context.policy, NULL), type);
}

/* The packs have timescales for these too, but they are not about a child's case. */
static gboolean
belongs_elsewhere (const char *type)
{
  static const char *const types[] = {"raised",
                                      "at-risk",
                                      "arrangements-in-force",
                                      "contribution-due",
                                      "training-held",
                                      "annual-report-published",
                                      NULL};

  return g_strv_contains (types, type) || safeguard_stage_event_parse (type).stage != NULL;
}

static gboolean
is_about_child (const SafeguardTimescaleRule *rule)
{
  for (char **type = rule->start.events; *type != NULL; type++)
    if (belongs_elsewhere (*type))
      return FALSE;

  return TRUE;
}

/* "conference-held" and "moved" are accepted, but leave the library to guess what happened. */
static gboolean
is_offered (const SafeguardStepEntry *entry)
{
  return entry->step != SAFEGUARD_STEP_SOME_CONFERENCE && entry->step != SAFEGUARD_STEP_SOME_MOVE;
}

void
safeguard_concern_case_add_types (SafeguardThresholds *thresholds, GStrvBuilder *out)
{
  g_autoptr (GPtrArray) types = g_ptr_array_new ();

  for (guint i = 0; i < safeguard_timescales_get_n (thresholds->timescales); i++)
    {
      const SafeguardTimescaleRule *rule
          = safeguard_timescales_peek_nth (thresholds->timescales, i);

      if (is_about_child (rule))
        safeguard_timescale_rule_add_events (rule, types);
    }
  for (guint i = 0; i < types->len; i++)
    g_strv_builder_add (out, types->pdata[i]);
  for (const char *const *id = safeguard_step_get_ids (); *id != NULL; id++)
    if (is_offered (safeguard_step_find_id (*id)))
      g_strv_builder_add (out, *id);
  g_strv_builder_add (out, SAFEGUARD_EVENT_PAUSED);
  g_strv_builder_add (out, SAFEGUARD_EVENT_RESUMED);
}

static gboolean
is_started_by (const SafeguardTimescaleRule *rule, const char *type)
{
  return rule != NULL && !rule->before
         && g_strv_contains ((const char *const *)rule->start.events, type);
}

static void
list_started (SafeguardTimescales *timescales, SafeguardFields *fields)
{
  if (belongs_elsewhere (fields->type))
    return;
  for (guint i = 0; i < safeguard_timescales_get_n (timescales); i++)
    {
      const SafeguardTimescaleRule *rule = safeguard_timescales_peek_nth (timescales, i);

      if (!is_started_by (rule, fields->type) && !is_started_by (rule->national, fields->type))
        continue;
      if (fields->starts == NULL)
        fields->starts = g_ptr_array_new_with_free_func (g_free);
      g_ptr_array_add (fields->starts, g_strdup (rule->id));
    }
}

static void
add_step_fields (SafeguardFields *fields, SafeguardStep step)
{
  if (step == SAFEGUARD_STEP_CONFERENCE || step == SAFEGUARD_STEP_SOME_CONFERENCE)
    safeguard_fields_add (fields, "plan", "Did the conference make a child protection plan?",
                          SAFEGUARD_FIELD_BOOLEAN);
  if (step == SAFEGUARD_STEP_PROTECTION_ORDER || step == SAFEGUARD_STEP_PROTECTION_ORDER_EXTENDED)
    safeguard_fields_add (fields, "until", "When does the order say that it ends?",
                          SAFEGUARD_FIELD_DATE);
  if (step == SAFEGUARD_STEP_SIGNS_DECIDED)
    safeguard_fields_add (fields, "about", "Sign of harm", SAFEGUARD_FIELD_TEXT)->is_hidden = TRUE;
  if (step == SAFEGUARD_STEP_REFERRAL)
    safeguard_fields_add (fields, "in-need", "Already a child in need", SAFEGUARD_FIELD_BOOLEAN)
        ->is_hidden
        = TRUE;
  safeguard_fields_add (fields, "strand", "Episode", SAFEGUARD_FIELD_TEXT)->is_hidden = TRUE;
  safeguard_fields_add (fields, "under", "Referral", SAFEGUARD_FIELD_TEXT)->is_hidden = TRUE;
  safeguard_fields_add (fields, "latest", "Earlier ones are not recorded", SAFEGUARD_FIELD_BOOLEAN)
      ->is_hidden
      = TRUE;
}

SafeguardFields *
safeguard_timescale_event_describe (SafeguardThresholds *thresholds,
                                    const char *type,
                                    GError **error)
{
  if (!check_type (thresholds, type, error))
    return NULL;

  g_autofree char *title = make_title (thresholds, type);
  SafeguardFields *fields = safeguard_fields_new (type, title);

  fields->usual = find_usual (type);
  list_started (thresholds->timescales, fields);
  if (safeguard_step_find_id (type) != NULL)
    add_step_fields (fields, safeguard_step_find_id (type)->step);
  safeguard_fields_add (fields, "by", "Who did this?", SAFEGUARD_FIELD_TEXT);
  safeguard_fields_add (fields, "reason", "Reason", SAFEGUARD_FIELD_TEXT);

  return fields;
}

/* The event of @type with the latest date, or NULL. */
static SafeguardEvent *
find_latest (SafeguardResult *result, const char *type)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  SafeguardEvent *latest = NULL;

  for (guint i = 0; i < events->len; i++)
    if (strcmp (safeguard_event_get_event_type (events->pdata[i]), type) == 0
        && (latest == NULL
            || safeguard_moment_compare (safeguard_event_peek_moment (events->pdata[i]),
                                         safeguard_event_peek_moment (latest))
                   >= 0))
      latest = events->pdata[i];

  return latest;
}

/* A record can begin after the referral, with a child who already has a plan or is looked after. */
static gboolean
is_with_social_care (SafeguardResult *result)
{
  static const SafeguardStrandKind kinds[]
      = {SAFEGUARD_STRAND_NEED_PLAN, SAFEGUARD_STRAND_PLAN, SAFEGUARD_STRAND_CARE};
  const SafeguardJourneyRuling *journey = safeguard_concern_case_peek_journey (result);
  const SafeguardEpisodes *episodes = safeguard_case_events_peek_episodes (result);
  SafeguardDayNumber reported = safeguard_episodes_get_last_day (episodes);

  for (guint i = 0; journey != NULL && i < G_N_ELEMENTS (kinds); i++)
    {
      const SafeguardStrand *strand = safeguard_pathway_find_lasting (journey->way, kinds[i]);
      SafeguardEvent *start = strand != NULL && strand->first_event != SAFEGUARD_NO_EVENT
                                  ? journey->way->kept->pdata[strand->first_event]
                                  : NULL;

      /* A report from before the plan began must still be referred, even if it is entered late. */
      if (start != NULL && (reported == 0 || reported >= strand->from)
          && !safeguard_episodes_are_covered (episodes, start, SAFEGUARD_NO_FACT)
          && !safeguard_episodes_need_referral (episodes, start))
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_concern_is_referred (SafeguardResult *result)
{
  const SafeguardEpisodes *episodes = safeguard_case_events_peek_episodes (result);
  SafeguardEvent *referral = find_latest (result, SAFEGUARD_EVENT_REFERRAL);
  SafeguardEvent *assessment = find_latest (result, "assessment-completed");
  SafeguardEvent *closure = safeguard_concern_case_find_closure (result);

  if (referral == NULL)
    return is_with_social_care (result);
  if (safeguard_episodes_need_referral (episodes, referral))
    return FALSE;
  if (closure != NULL
      && safeguard_pathway_find_lasting (safeguard_concern_case_peek_journey (result)->way,
                                         SAFEGUARD_STRAND_REFERRAL)
             == NULL)
    return safeguard_episodes_are_covered (episodes, closure, SAFEGUARD_NO_FACT);

  /* A new need, such as homelessness, is part of the referral until its assessment is complete. */
  return assessment == NULL || safeguard_event_peek_recorded (assessment) == G_MININT64
         || safeguard_event_peek_moment (assessment)->day
                <= safeguard_event_peek_moment (referral)->day
         || safeguard_episodes_are_covered (episodes, assessment, SAFEGUARD_NO_FACT);
}

/* @seen has the types that are recorded or already listed. */
static void
add_starts (SafeguardResult *result,
            SafeguardThresholds *thresholds,
            const char *const *timescales,
            GHashTable *seen,
            GPtrArray *out)
{
  for (guint i = 0; timescales != NULL && timescales[i] != NULL; i++)
    {
      const SafeguardTimescaleRule *rule
          = safeguard_timescales_find (thresholds->timescales, timescales[i], NULL);

      for (; rule != NULL; rule = rule->national)
        for (char **type = rule->start.events; *type != NULL; type++)
          {
            g_autoptr (SafeguardFields) fields
                = g_hash_table_add (seen, *type)
                      ? safeguard_timescale_event_describe (thresholds, *type, NULL)
                      : NULL;

            if (fields != NULL)
              safeguard_result_add_step (result, out, fields, NULL);
          }
    }
}

/* What can happen next in each kind of episode, apart from the steps that are due. */
static const char *const next_in[SAFEGUARD_STRAND_N][3] = {
    [SAFEGUARD_STRAND_EARLY_HELP] = {"early-help-ended"},
    [SAFEGUARD_STRAND_MOVED_IN] = {"conference-not-required"},
    [SAFEGUARD_STRAND_NEED_PLAN] = {"child-in-need-plan-ended"},
    [SAFEGUARD_STRAND_ENQUIRY] = {"conference-not-required"},
    [SAFEGUARD_STRAND_PLAN] = {"core-group-held", "child-protection-plan-ended"},
    [SAFEGUARD_STRAND_CARE] = {"placement-made", "ceased-to-be-looked-after"},
    [SAFEGUARD_STRAND_POLICE_PROTECTION]
    = {"emergency-protection-order-made", "became-looked-after"},
    [SAFEGUARD_STRAND_PROTECTION_ORDER]
    = {"emergency-protection-order-extended", "care-order-made"},
};

static void
add_case_steps (SafeguardResult *result, GPtrArray *out)
{
  const SafeguardJourneyRuling *journey = safeguard_concern_case_peek_journey (result);
  const SafeguardStrand *open[SAFEGUARD_STRAND_N] = {NULL};
  gboolean is_protected = FALSE;

  for (guint kind = 0; journey != NULL && kind < SAFEGUARD_STRAND_N; kind++)
    {
      open[kind] = safeguard_pathway_find_lasting (journey->way, kind);
      is_protected |= open[kind] != NULL && kind >= SAFEGUARD_STRAND_ENQUIRY;
      for (const char *const *type = next_in[kind]; open[kind] != NULL && *type != NULL; type++)
        safeguard_acts_add_step (result, out, *type, NULL);
    }

  const SafeguardStrand *referral = open[SAFEGUARD_STRAND_REFERRAL];
  SafeguardRecordStatus status = safeguard_result_get_status (result);
  gboolean is_live = status != SAFEGUARD_RECORD_STATUS_CLOSED
                     && safeguard_history_get_events (result->context.history)->len > 0;
  gboolean has_worker = referral != NULL || is_protected;
  gboolean can_end
      = is_live && !is_protected && !safeguard_result_peek_plan (result)->answer.danger;
  gboolean has_no_plan = can_end && open[SAFEGUARD_STRAND_NEED_PLAN] == NULL;
  gboolean is_away = is_live && journey != NULL && journey->way->away != 0;
  const struct
  {
    const char *type;
    gboolean fits;
  } steps[] = {
      {SAFEGUARD_EVENT_RESUMED, status == SAFEGUARD_RECORD_STATUS_ON_HOLD},
      {"contact-received", !is_live},
      {SAFEGUARD_EVENT_REFERRAL, !has_worker},
      {"strategy-discussion", has_worker && open[SAFEGUARD_STRAND_ENQUIRY] == NULL},
      {"child-in-need-plan-began", has_no_plan && referral != NULL},
      {"child-protection-plan-began",
       open[SAFEGUARD_STRAND_MOVED_IN] != NULL && open[SAFEGUARD_STRAND_PLAN] == NULL},
      {"became-looked-after", has_worker && open[SAFEGUARD_STRAND_CARE] == NULL},
      {"early-help-began", has_no_plan && open[SAFEGUARD_STRAND_EARLY_HELP] == NULL},
      {SAFEGUARD_EVENT_MOVED_IN, !is_live},
      {SAFEGUARD_EVENT_MOVED_OUT, has_worker && !is_away},
      {"other-area-told", is_away && journey->way->told_elsewhere.day == 0},
      {"taken-over-elsewhere", is_away},
      {"no-further-action", has_no_plan && journey != NULL},
      {"case-closed", can_end},
  };

  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    if (steps[i].fits)
      safeguard_acts_add_step (result, out, steps[i].type, NULL);
}

void
safeguard_timescale_event_add_steps (SafeguardResult *result,
                                     SafeguardLevelRuling *ruling,
                                     GPtrArray *out)
{
  SafeguardLevelRuling *advice = safeguard_level_ruling_peek_advice (ruling);
  SafeguardThresholds *thresholds = ruling->thresholds;
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  safeguard_result_add_due_steps (result, out);
  for (guint i = 0; i < events->len; i++)
    g_hash_table_add (seen, (gpointer)safeguard_event_get_event_type (events->pdata[i]));
  if (!safeguard_concern_is_referred (result))
    g_hash_table_remove (seen, SAFEGUARD_EVENT_REFERRAL);
  for (guint i = 0; i < out->len; i++)
    g_hash_table_add (seen, (gpointer)safeguard_next_step_get_act (out->pdata[i]));
  if (advice->duty != NULL)
    add_starts (result, thresholds, safeguard_duty_peek_clocks (advice->duty), seen, out);
  for (guint i = 0;
       !thresholds->suggested && i < safeguard_decision_table_get_n_rows (thresholds->table); i++)
    {
      const SafeguardLevelRow *row = safeguard_level_ruling_peek_met (advice, i);

      if (row != NULL)
        add_starts (result, thresholds, (const char *const *)row->clocks, seen, out);
    }
  add_case_steps (result, out);
}
