/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds when each fact of an incident was reported, and when that report was entered. */
#include "safeguard-incident-reports-private.h"

#include "safeguard-acts-private.h"
#include "safeguard-concern-private.h"
#include "safeguard-note-review-private.h"
#include "safeguard-stored-note-private.h"

typedef struct
{
  SafeguardIncidentReports *self;
  const SafeguardVocabulary *vocabulary;
  GHashTable *rejected; /* "id/fact" for each rejected suggestion of a note */
} Reader;

static gboolean
is_type (SafeguardEvent *event, const char *type)
{
  return g_str_equal (safeguard_event_get_event_type (event), type);
}

static char *
make_key (const char *id, int fact)
{
  return g_strdup_printf ("%s/%d", id, fact);
}

void
safeguard_report_time_add (SafeguardReportTime *self, SafeguardReportTime other)
{
  int order = safeguard_moment_compare (&other.at, &self->at);

  if (order > 0 || (order == 0 && other.at.has_time))
    self->at = other.at;
  self->position = MAX (self->position, other.position);
}

static void
add_fact (const Reader *reader, GArray *facts, const char *name)
{
  int fact = safeguard_vocabulary_understand (reader->vocabulary, name);

  if (fact != SAFEGUARD_NO_FACT)
    g_array_append_val (facts, fact);
}

/* The facts that @event reports, as an array of int. */
static GArray *
list_reported (const Reader *reader, SafeguardEvent *event)
{
  const SafeguardNode *fields = safeguard_event_peek_payload (event, NULL);
  GArray *facts = g_array_new (FALSE, FALSE, sizeof (int));

  if (is_type (event, SAFEGUARD_EVENT_NOTE))
    {
      g_autoptr (SafeguardNotes) note = safeguard_stored_note_load (reader->vocabulary, fields);

      for (guint i = 0; i < note->suggestions->len; i++)
        if (safeguard_suggestion_is_pending (note->suggestions->pdata[i]))
          add_fact (reader, facts, safeguard_suggestion_get_fact (note->suggestions->pdata[i]));
      if (note->hints_at_abuse)
        add_fact (reader, facts, "abuse");
      if (note->hint >= SAFEGUARD_LEADS_TO_SIGN)
        add_fact (reader, facts, SAFEGUARD_FACT_ANY_SIGN);
    }
  else if (safeguard_is_case_event (safeguard_event_get_event_type (event)))
    SAFEGUARD_NODE_FOREACH (value, fields)
      if (value->kind == SAFEGUARD_NODE_SCALAR
          && (safeguard_word_to_answer (value->text) == 1
              || g_str_equal (value->text, SAFEGUARD_REVIEW_CONFIRMED)))
        add_fact (reader, facts, value->key);

  return facts;
}

/* Someone who enters or converts an old case may give its steps first and its facts last. Facts
 * that are dated on its first day, and entered on the same day as the steps, still came first. */
static guint
find_first_position (const GPtrArray *versions, guint position)
{
  SafeguardEvent *event = versions->pdata[position];
  SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;
  gint64 recorded = safeguard_event_peek_recorded (event);

  for (guint i = 0; i < position; i++)
    {
      SafeguardDayNumber other = safeguard_event_peek_moment (versions->pdata[i])->day;
      gint64 earlier = safeguard_event_peek_recorded (versions->pdata[i]);

      if (other < day)
        break;
      if (other > day
          && (earlier == G_MININT64 || recorded == G_MININT64
              || safeguard_moment_from_instant (earlier).day
                     == safeguard_moment_from_instant (recorded).day))
        return i;
    }

  return position;
}

/* A correction is a new report only of the facts that it adds. */
static void
index_positions (const Reader *reader, const GPtrArray *versions)
{
  GHashTable *positions = reader->self->positions;
  /* From an id or a key to the last version that had it. */
  g_autoptr (GHashTable) last = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  gboolean is_first = TRUE;

  for (guint i = 0; i < versions->len; i++)
    {
      const char *id = safeguard_event_get_id (versions->pdata[i]);
      gconstpointer previous = g_hash_table_lookup (last, id);
      g_autoptr (GArray) facts = list_reported (reader, versions->pdata[i]);
      gboolean is_case
          = safeguard_is_case_event (safeguard_event_get_event_type (versions->pdata[i]));
      guint position = is_first && is_case ? find_first_position (versions, i) : i;

      if (is_first && is_case)
        reader->self->first_position = position;
      is_first = is_first && !is_case;
      if (previous == NULL)
        g_hash_table_insert (positions, g_strdup (id), GUINT_TO_POINTER (i));
      for (guint j = 0; j < facts->len; j++)
        {
          char *key = make_key (id, g_array_index (facts, int, j));
          gconstpointer had = g_hash_table_lookup (last, key);

          if (had == NULL || (had != previous && had != versions->pdata[i]))
            g_hash_table_insert (positions, g_strdup (key), GUINT_TO_POINTER (position));
          g_hash_table_insert (last, key, versions->pdata[i]);
        }
      g_hash_table_insert (last, g_strdup (id), versions->pdata[i]);
    }
}

static guint
get_position (const SafeguardIncidentReports *self, const char *key)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (self->positions, key));
}

static void
read_rejections (const Reader *reader, SafeguardEvent *review)
{
  const char *note = safeguard_event_peek_particular (review, SAFEGUARD_FIELD_NOTE);

  if (note == NULL)
    return;
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (review, NULL))
    {
      g_autofree char *key
          = make_key (note, safeguard_vocabulary_find (reader->vocabulary, value->key));

      if (value->kind == SAFEGUARD_NODE_SCALAR
          && g_str_equal (value->text, SAFEGUARD_REVIEW_REJECTED))
        g_hash_table_add (reader->rejected, g_steal_pointer (&key));
      else
        g_hash_table_remove (reader->rejected, key);
    }
}

static void
read_denials (const Reader *reader, SafeguardEvent *event)
{
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (event, NULL))
    {
      int fact = safeguard_vocabulary_find (reader->vocabulary, value->key);

      if (fact == SAFEGUARD_NO_FACT || value->kind != SAFEGUARD_NODE_SCALAR
          || safeguard_word_to_answer (value->text) != 0)
        continue;

      SafeguardFactReports *reports = &reader->self->facts[fact];

      reports->was_denied = TRUE;
      if (reports->changed.position < get_position (reader->self, safeguard_event_get_id (event)))
        reports->since = 0;
    }
}

static void
read_reports (const Reader *reader, SafeguardEvent *event, const SafeguardFacts *present)
{
  g_autoptr (GArray) facts = list_reported (reader, event);

  for (guint i = 0; i < facts->len; i++)
    {
      int fact = g_array_index (facts, int, i);
      g_autofree char *key = make_key (safeguard_event_get_id (event), fact);
      SafeguardFactReports *reports = &reader->self->facts[fact];
      SafeguardReportTime time
          = {*safeguard_event_peek_moment (event), get_position (reader->self, key)};

      if (safeguard_vocabulary_get_fact (reader->vocabulary, (guint)fact)->type
              != SAFEGUARD_FACT_FLAG
          || safeguard_facts_get_flag (present, (guint)fact) != SAFEGUARD_TRUTH_PRESENT
          || g_hash_table_contains (reader->rejected, key))
        continue;
      safeguard_report_time_add (is_type (event, SAFEGUARD_EVENT_FACTS)  ? &reports->answered
                                 : is_type (event, SAFEGUARD_EVENT_NOTE) ? &reports->noted
                                                                         : &reports->reviewed,
                                 time);
      if (reports->since != 0)
        continue;
      reports->since = time.at.day;
      safeguard_report_time_add (&reports->changed, time);
    }
}

SafeguardIncidentReports *
safeguard_incident_reports_new (SafeguardHistory *history, const SafeguardFacts *facts)
{
  SafeguardIncidentReports *self = g_new0 (SafeguardIncidentReports, 1);
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (history);
  g_autoptr (GHashTable) rejected = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Reader reader = {self, safeguard_facts_get_vocabulary (facts), rejected};

  self->facts = g_new0 (SafeguardFactReports, safeguard_vocabulary_get_n_facts (reader.vocabulary));
  self->positions = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  index_positions (&reader, safeguard_history_get_versions (history));
  for (guint i = 0; i < events->len; i++)
    if (is_type (events->pdata[i], SAFEGUARD_EVENT_NOTE_REVIEWED))
      read_rejections (&reader, events->pdata[i]);
  for (guint i = 0; i < events->len; i++)
    {
      if (is_type (events->pdata[i], SAFEGUARD_EVENT_FACTS))
        read_denials (&reader, events->pdata[i]);
      read_reports (&reader, events->pdata[i], facts);
    }

  return self;
}

void
safeguard_incident_reports_free (SafeguardIncidentReports *self)
{
  g_free (self->facts);
  g_hash_table_unref (self->positions);
  g_free (self);
}

gboolean
safeguard_incident_reports_are_covered (const SafeguardIncidentReports *self,
                                        SafeguardReportTime time,
                                        SafeguardEvent *event)
{
  return time.position <= get_position (self, safeguard_event_get_id (event))
         && safeguard_moment_compare (&time.at, safeguard_event_peek_moment (event)) <= 0;
}
