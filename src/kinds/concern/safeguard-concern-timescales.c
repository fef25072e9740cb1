/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The events of a concern that start or meet a timescale, or that date a sign of harm. */
#include "safeguard-concern-events-private.h"

#include <string.h>

#include "safeguard-layers-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-result-private.h"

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
  static const char *const others[]
      = {SAFEGUARD_EVENT_FACTS, SAFEGUARD_EVENT_NOTE, SAFEGUARD_EVENT_NOTE_REVIEWED,
         SAFEGUARD_EVENT_JUDGEMENT, NULL};
  g_autoptr (GError) failure = NULL;

  if (safeguard_thresholds_is_sign (thresholds, type)
      || safeguard_timescales_check_event (thresholds->timescales, type, NULL,
                                           error != NULL ? &failure : NULL))
    return TRUE;
  if (error == NULL)
    return FALSE;

  const char *nearest = safeguard_nearest (type, others);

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

/* The packs have timescales for these too, but they are not about a child's case. */
static gboolean
belongs_elsewhere (const char *type)
{
  static const char *const types[]
      = {"raised", "at-risk", "arrangements-in-force", "contribution-due", NULL};

  return g_strv_contains (types, type) || g_str_has_prefix (type, "entered-");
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

gboolean
safeguard_concern_is_referred (SafeguardResult *result)
{
  const SafeguardEpisodes *episodes = safeguard_case_events_peek_episodes (result);
  SafeguardEvent *referral = find_latest (result, SAFEGUARD_EVENT_REFERRAL);
  SafeguardEvent *assessment = find_latest (result, "assessment-completed");

  if (referral == NULL || safeguard_episodes_need_referral (episodes, referral))
    return FALSE;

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
  for (guint i = 0; !thresholds->suggested && i < safeguard_table_get_n_rows (thresholds->table);
       i++)
    {
      const SafeguardLevelRow *row = safeguard_level_ruling_peek_met (advice, i);

      if (row != NULL)
        add_starts (result, thresholds, (const char *const *)row->clocks, seen, out);
    }
}
