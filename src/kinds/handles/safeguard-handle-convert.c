/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Converts what a subject handle was given to a temporary record. */
#include "safeguard-handles-private.h"

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "kinds/common/safeguard-case-events-private.h"
#include "kinds/concern/safeguard-kind-concern-private.h"
#include "safeguard-concern-endings-private.h"
#include "safeguard-patterns-private.h"
#include "safeguard-policy-casework-private.h"
#include "safeguard-readings-private.h"
#include "safeguard-unreadable-events-private.h"

static gconstpointer
find_event_rule (SafeguardConcern *concern, const char *name)
{
  return safeguard_casework_rules_find (safeguard_thresholds_peek_casework (concern->thresholds),
                                        SAFEGUARD_CASEWORK_EVENTS, name);
}

static gboolean
describes_death (SafeguardConcern *concern, const char *fact)
{
  const SafeguardCaseworkRule *term
      = safeguard_casework_rules_find (safeguard_thresholds_peek_casework (concern->thresholds),
                                       SAFEGUARD_CASEWORK_TERMS, "fact-about-a-death");

  return term != NULL && safeguard_when_lists (term->when, fact);
}

gboolean
safeguard_concern_facts_start_work (SafeguardConcern *concern)
{
  const SafeguardFacts *facts = SAFEGUARD_CASE (concern)->facts;
  const char *const *ids = safeguard_vocabulary_get_ids (safeguard_facts_get_vocabulary (facts));

  /* Some facts are also the names of events, such as a child's return after going missing. */
  SAFEGUARD_FACTS_FOREACH (fact, facts)
    if (safeguard_concern_get_truth (facts, (int)fact) == SAFEGUARD_TRUTH_PRESENT
        && (find_event_rule (concern, ids[fact]) != NULL || describes_death (concern, ids[fact])))
      return TRUE;

  return safeguard_patterns_may_match (concern->thresholds, facts);
}

/* In a record, a hospital visit or a closure could end other steps too. So the record gets only the
 * visit that treats an overdose, and any event whose text it needs to warn about. */
static gboolean
ends_too_much (SafeguardEvent *event, SafeguardEvent *treatment, gboolean with_closures)
{
  gboolean is_needless = safeguard_concern_is_hospital_visit (event)
                             ? event != treatment
                             : !with_closures && safeguard_concern_is_closure (event);

  return is_needless && !safeguard_event_may_describe_danger (event);
}

/* A record has the ids of events, and a handle also accepts their other names. */
static gboolean
import_events (SafeguardAreaRecord *record, gpointer input, gboolean with_closures, GError **error)
{
  const GPtrArray *events = SAFEGUARD_RECORD (input)->events;
  SafeguardMoment now = safeguard_area_get_now (record->area);
  SafeguardEvent *treatment
      = SAFEGUARD_IS_CONCERN (input) ? safeguard_concern_find_treatment (input, &now) : NULL;

  for (guint i = 0; i < events->len; i++)
    {
      const char *type = safeguard_event_get_event_type (events->pdata[i]);
      g_autofree char *id = NULL;

      if (SAFEGUARD_IS_CONCERN (input)
          && ends_too_much (events->pdata[i], treatment, with_closures))
        continue;
      if (SAFEGUARD_IS_INCIDENT (input))
        id = safeguard_reviews_understand_event (SAFEGUARD_INCIDENT (input)->reviews, type, NULL);
      if (!safeguard_area_record_import_event (record, events->pdata[i], id, error))
        return FALSE;
    }

  return TRUE;
}

gboolean
safeguard_incident_import (SafeguardAreaRecord *record,
                           SafeguardIncident *incident,
                           SafeguardDayNumber day,
                           GError **error)
{
  SafeguardMoment start = safeguard_moment_from_day (
      safeguard_events_find_first_day (SAFEGUARD_RECORD (incident)->events, day));

  /* The facts have no date, so they are entered last. Otherwise an event could end a danger or a
   * protective step that is still current. */
  return import_events (record, incident, FALSE, error)
         && safeguard_case_file_import (record, SAFEGUARD_CASE (incident), NULL, start, error);
}

static void
write_judgement (gpointer judgement, SafeguardJson *json)
{
  SafeguardLevel *level = safeguard_judgement_peek_chosen (judgement);

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "type", SAFEGUARD_EVENT_JUDGEMENT);
  safeguard_json_add_moment (json, "at", safeguard_judgement_peek_when (judgement));
  safeguard_json_add_text (json, "by", safeguard_judgement_get_by (judgement));
  safeguard_json_add_text (json, "reason", safeguard_judgement_get_reason (judgement));
  if (level != NULL)
    safeguard_json_add_text (json, "level", safeguard_level_get_id (level));
  else
    {
      safeguard_json_add_text (json, "duty", safeguard_judgement_get_duty (judgement));
      safeguard_json_add_texts (json, "signs", safeguard_judgement_get_signs (judgement));
    }
  safeguard_json_end_object (json);
}

/* Whether the event @type is the sign of harm @id, under any of its names. */
static gboolean
reports_sign (SafeguardConcern *concern, const char *type, const char *id)
{
  const SafeguardVocabulary *vocabulary
      = safeguard_facts_get_vocabulary (SAFEGUARD_CASE (concern)->facts);

  return safeguard_thresholds_is_sign (concern->thresholds, type)
         && safeguard_vocabulary_understand (vocabulary, type)
                == safeguard_vocabulary_find (vocabulary, id);
}

/* Whether an event up to @now says since when the fact @id has been known. If none does, this sets
 * @is_reported to whether a later event reports it as a sign of harm. */
static gboolean
is_dated (SafeguardConcern *concern, const char *id, SafeguardMoment now, gboolean *is_reported)
{
  const GPtrArray *events = SAFEGUARD_RECORD (concern)->events;
  gconstpointer rule = find_event_rule (concern, id);

  *is_reported = FALSE;
  for (guint i = 0; i < events->len; i++)
    {
      const char *type = safeguard_event_get_event_type (events->pdata[i]);
      gboolean is_sign = reports_sign (concern, type, id);
      gboolean is_other_name = is_sign || (rule != NULL && rule == find_event_rule (concern, type));

      if ((g_str_equal (type, id) || is_other_name)
          && safeguard_moment_compare (safeguard_event_peek_moment (events->pdata[i]), &now) <= 0)
        return TRUE;
      *is_reported |= is_sign;
    }

  return FALSE;
}

/* Undated facts count from today, and follow the events. So no earlier decision answers them. */
static gboolean
import_concern (SafeguardAreaRecord *record,
                SafeguardConcern *concern,
                SafeguardMoment now,
                gboolean with_closures,
                GError **error)
{
  const SafeguardFacts *facts = SAFEGUARD_CASE (concern)->facts;
  const char *const *ids = safeguard_vocabulary_get_ids (safeguard_facts_get_vocabulary (facts));
  g_autoptr (SafeguardCase) undated = SAFEGUARD_CASE (safeguard_concern_new (concern->thresholds));

  if (!import_events (record, concern, with_closures, error))
    return FALSE;
  safeguard_case_copy_facts (undated, SAFEGUARD_CASE (concern));
  safeguard_readings_share (concern, undated);
  SAFEGUARD_FACTS_FOREACH (fact, facts)
    {
      gboolean is_reported;

      if (is_dated (concern, ids[fact], now, &is_reported))
        safeguard_facts_clear (undated->facts, fact);
      /* The handle counts a later event of harm now, so a "no" must not hide that either. */
      else if (is_reported)
        {
          safeguard_facts_clear (undated->facts, fact);
          safeguard_facts_set_flag (undated->facts, fact, TRUE, NULL);
        }
    }
  if (!safeguard_case_file_import (record, undated, NULL, safeguard_moment_from_day (now.day),
                                   error))
    return FALSE;
  for (guint i = 0; i < concern->judgements->len; i++)
    if (!safeguard_area_record_import_written (record, write_judgement,
                                               concern->judgements->pdata[i], error))
      return FALSE;

  return TRUE;
}

SafeguardAreaRecord *
safeguard_handle_convert (SafeguardArea *area,
                          gpointer input,
                          gboolean with_closures,
                          GError **error)
{
  gboolean is_concern = SAFEGUARD_IS_CONCERN (input);
  const SafeguardKind *kind = is_concern ? &safeguard_kind_concern : &safeguard_kind_incident;
  SafeguardMoment now = safeguard_area_get_now (area);
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_record_new (area, kind, kind->name);
  gboolean ok = is_concern ? import_concern (record, input, now, with_closures, error)
                           : safeguard_incident_import (record, input, now.day, error);

  return ok ? g_steal_pointer (&record) : NULL;
}
