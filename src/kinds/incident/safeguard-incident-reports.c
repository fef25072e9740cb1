/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds when each fact of an incident was reported, and when that report was entered. */
#include "safeguard-incident-reports-private.h"

#include "safeguard-case-events-private.h"
#include "safeguard-fields-private.h"
#include "safeguard-note-review-private.h"
#include "safeguard-stored-note-private.h"

static gboolean
is_type (SafeguardEvent *event, const char *type)
{
  return g_str_equal (safeguard_event_get_event_type (event), type);
}

void
safeguard_report_time_add (SafeguardReportTime *self, SafeguardReportTime other)
{
  int order = safeguard_moment_compare (&other.at, &self->at);

  if (order > 0 || (order == 0 && other.at.has_time))
    self->at = other.at;
  self->position = MAX (self->position, other.position);
}

/* Someone who enters or converts an old case may give its steps first and its facts last. Facts
 * that are dated on its first day, and entered on the same day as the steps, still came first. */
static guint
find_first_position (const GPtrArray *versions, guint position)
{
  SafeguardEvent *event = versions->pdata[position];
  SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;
  gint64 recorded = safeguard_event_peek_recorded (event);

  /* The case's first day may be entered after its facts. */
  for (guint i = position; recorded != G_MININT64 && i < versions->len; i++)
    if (is_type (versions->pdata[i], "authority-aware")
        && safeguard_event_peek_moment (versions->pdata[i])->day < day)
      return position;
  for (guint i = 0; i < position; i++)
    {
      SafeguardDayNumber other = safeguard_event_peek_moment (versions->pdata[i])->day;
      gint64 earlier = safeguard_event_peek_recorded (versions->pdata[i]);

      if (other < day)
        break;
      /* A simple file has no order of entry, and its facts are what was notified. */
      if (recorded == G_MININT64
          && g_str_equal (safeguard_event_get_event_type (versions->pdata[i]), "notification-sent"))
        return i;
      if (other > day
          && (earlier == G_MININT64 || recorded == G_MININT64
              || safeguard_moment_from_instant (earlier).day
                     == safeguard_moment_from_instant (recorded).day))
        return i;
    }

  return position;
}

/* An event that is added with no date gets the time of entry. */
static gboolean
is_undated (SafeguardEvent *event)
{
  const SafeguardMoment *at = safeguard_event_peek_moment (event);
  gint64 recorded = safeguard_event_peek_recorded (event);

  return at->has_time && recorded != G_MININT64
         && ABS (recorded - at->instant) < G_TIME_SPAN_MINUTE;
}

static void
read_report (SafeguardFactReports *reports, const SafeguardFactEntry *said, guint position)
{
  SafeguardEvent *event = said->entry.event;
  SafeguardReportTime time = {*safeguard_event_peek_moment (event), position};

  safeguard_report_time_add (is_type (event, SAFEGUARD_EVENT_FACTS)  ? &reports->answered
                             : is_type (event, SAFEGUARD_EVENT_NOTE) ? &reports->noted
                                                                     : &reports->reviewed,
                             time);
  if (reports->since == 0 || said->says == SAFEGUARD_SAYS_OCCURRED)
    safeguard_report_time_add (&reports->changed, time);
  if (reports->since == 0)
    reports->since = time.at.day;
}

static int
compare_days (gconstpointer a, gconstpointer b)
{
  return (int)safeguard_entry_get_day (&(*(const SafeguardFactEntry *const *)a)->entry)
         - (int)safeguard_entry_get_day (&(*(const SafeguardFactEntry *const *)b)->entry);
}

/* Sorts @entries. */
static SafeguardIncidentReports *
read_entries (SafeguardHistory *history,
              const SafeguardEpisodes *episodes,
              GPtrArray *entries,
              const SafeguardFacts *facts)
{
  SafeguardIncidentReports *self = g_new0 (SafeguardIncidentReports, 1);
  const GPtrArray *versions = safeguard_history_get_versions (history);
  guint first = 0;

  self->facts = g_new0 (SafeguardFactReports,
                        safeguard_vocabulary_get_n_facts (safeguard_facts_get_vocabulary (facts)));
  self->episodes = episodes;
  while (first < versions->len
         && !safeguard_is_case_event (safeguard_event_get_event_type (versions->pdata[first])))
    first++;
  if (first < versions->len)
    {
      self->first_position = find_first_position (versions, first);
      self->is_first_undated = is_undated (versions->pdata[first]);
    }
  g_ptr_array_sort (entries, compare_days);
  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardFactEntry *said = entries->pdata[i];
      SafeguardFactReports *reports = &self->facts[said->fact];
      guint position = said->entry.number - 1;

      if (said->says == SAFEGUARD_SAYS_NO)
        {
          reports->was_denied = TRUE;
          if (reports->changed.position < position)
            reports->since = 0;
        }
      else if (said->says != SAFEGUARD_SAYS_UNKNOWN
               && safeguard_facts_get_flag (facts, (guint)said->fact) == SAFEGUARD_TRUTH_PRESENT)
        read_report (reports, said, position == first ? self->first_position : position);
    }

  return self;
}

SafeguardIncidentReports *
safeguard_incident_reports_new (SafeguardHistory *history,
                                const SafeguardEpisodes *episodes,
                                const SafeguardFacts *facts)
{
  g_autoptr (GPtrArray) entries = safeguard_episodes_list_entries (episodes);

  return read_entries (history, episodes, entries, facts);
}

static SafeguardReportTime
get_time (SafeguardEntry entry)
{
  return (SafeguardReportTime){*safeguard_event_peek_moment (entry.event), entry.number - 1};
}

/* The number of the last entry to say that harm has happened again, or 0. */
static guint
find_again (SafeguardHistory *history, const SafeguardEpisodes *episodes)
{
  const GPtrArray *events = safeguard_history_get_events (history);
  guint last = 0;

  for (guint i = 0; i < events->len; i++)
    {
      const char *answer
          = safeguard_event_peek_particular (events->pdata[i], SAFEGUARD_FIELD_AGAIN);

      if (answer != NULL && safeguard_word_to_answer (answer) == 1)
        last = MAX (last, safeguard_episodes_find_entry (episodes, events->pdata[i]).number);
    }

  return last;
}

/* The set of notes that still have a question to answer. (transfer full) */
static GHashTable *
find_unchecked (SafeguardResult *result, const SafeguardEpisodes *episodes)
{
  const GPtrArray *reviews = result->attached[SAFEGUARD_ATTACHED_NOTE_REVIEWS];
  g_autoptr (GPtrArray) repeats = safeguard_episodes_list_repeats (episodes);
  const SafeguardFactEntry *repeat = repeats->len > 0 ? repeats->pdata[0] : NULL;
  GHashTable *notes = g_hash_table_new (NULL, NULL);

  for (guint i = 0; reviews != NULL && i < reviews->len; i++)
    {
      const char *id = safeguard_fields_find (reviews->pdata[i], SAFEGUARD_FIELD_NOTE)->preset;

      g_hash_table_add (notes, safeguard_history_find (result->context.history, id));
    }
  if (repeat != NULL && is_type (repeat->entry.event, SAFEGUARD_EVENT_NOTE))
    g_hash_table_add (notes, repeat->entry.event);

  return notes;
}

static void
add_unchecked (gpointer note, gpointer value, gpointer data)
{
  SafeguardIncidentReports *self = data;
  SafeguardReportTime time = get_time (safeguard_entry_order_find (
      safeguard_episodes_peek_order (self->episodes), note, SAFEGUARD_FIELD_NOTE_TEXT));

  safeguard_report_time_add (&self->unchecked, time);
  if (safeguard_stored_note_get_news (safeguard_event_peek_payload (note, NULL))
      != SAFEGUARD_NEWS_ROUTINE)
    safeguard_report_time_add (&self->worrying, time);
}

SafeguardIncidentReports *
safeguard_incident_reports_new_checked (SafeguardResult *result, const SafeguardFacts *facts)
{
  const SafeguardEpisodes *episodes = safeguard_case_events_peek_episodes (result);
  g_autoptr (GHashTable) notes = find_unchecked (result, episodes);

  if (g_hash_table_size (notes) == 0)
    return NULL;

  g_autoptr (GPtrArray) entries = safeguard_episodes_list_entries (episodes);
  g_autoptr (GPtrArray) checked = g_ptr_array_new ();
  g_autofree guint *confirmed
      = g_new0 (guint, safeguard_vocabulary_get_n_facts (safeguard_facts_get_vocabulary (facts)));
  guint again = find_again (result->context.history, episodes);

  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardFactEntry *said = entries->pdata[i];

      if (said->says == SAFEGUARD_SAYS_CONFIRMED || said->says == SAFEGUARD_SAYS_YES)
        confirmed[said->fact] = said->entry.number;
    }
  for (guint i = 0; i < entries->len; i++)
    {
      SafeguardFactEntry *said = entries->pdata[i];

      if (!g_hash_table_contains (notes, said->entry.event)
          || MAX (again, confirmed[said->fact]) > said->entry.number)
        g_ptr_array_add (checked, said);
    }

  SafeguardIncidentReports *self = read_entries (result->context.history, episodes, checked, facts);

  g_hash_table_foreach (notes, add_unchecked, self);

  return self;
}

void
safeguard_incident_reports_free (SafeguardIncidentReports *self)
{
  g_free (self->facts);
  g_free (self);
}

gboolean
safeguard_incident_reports_are_covered (const SafeguardIncidentReports *self,
                                        SafeguardReportTime time,
                                        SafeguardEvent *event)
{
  return time.position < safeguard_episodes_find_entry (self->episodes, event).number
         && safeguard_moment_compare (&time.at, safeguard_event_peek_moment (event)) <= 0;
}
