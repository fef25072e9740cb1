/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The events of a concern that start or meet a timescale, or that date a sign of harm. */
#include "safeguard-concern-events-private.h"

#include <string.h>

#include "safeguard-nearest-private.h"
#include "safeguard-result-private.h"

static gboolean
check_type (SafeguardThresholds *thresholds, const char *type, GError **error)
{
  static const char *const others[]
      = {SAFEGUARD_EVENT_FACTS, SAFEGUARD_EVENT_NOTE, SAFEGUARD_EVENT_NOTE_REVIEWED,
         SAFEGUARD_EVENT_JUDGEMENT, NULL};
  g_autoptr (GError) failure = NULL;

  if (safeguard_thresholds_is_sign (thresholds, type)
      || safeguard_timescales_check_event (thresholds->timescales, type, NULL, &failure))
    return TRUE;

  const char *nearest = safeguard_nearest (type, others);

  return safeguard_field_error (
      error, SAFEGUARD_ERROR_UNKNOWN_EVENT, "type",
      nearest != NULL ? nearest
                      : safeguard_issue_get_nearest (safeguard_error_peek_issue (failure)),
      "a concern does not have that type of event. The types are facts, note, note-reviewed, "
      "judgement, and timescale events such as referral-received");
}

SafeguardFields *
safeguard_timescale_event_describe (SafeguardThresholds *thresholds,
                                    const char *type,
                                    GError **error)
{
  if (!check_type (thresholds, type, error))
    return NULL;

  const char *name = safeguard_thresholds_name (thresholds, type);
  g_autofree char *title = safeguard_summary_make_sentence (name);
  SafeguardFields *fields
      = safeguard_fields_new (type, name == type ? g_strdelimit (title, "-", ' ') : title);

  safeguard_fields_add (fields, "by", "Who did this?", SAFEGUARD_FIELD_TEXT);
  safeguard_fields_add (fields, "reason", "Reason", SAFEGUARD_FIELD_TEXT);

  return fields;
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

      for (char **type = rule != NULL ? rule->start.events : NULL; type != NULL && *type != NULL;
           type++)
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
