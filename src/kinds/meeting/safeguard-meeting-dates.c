/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives the entries in a meeting's minutes the date of the meeting, whenever they are typed. */
#include "safeguard-meeting-internal.h"

#include "safeguard-document-write-private.h"
#include "safeguard-event-fields-private.h"

/* An entry that is typed longer than this after its time shows that the clerk is writing up. */
#define MAX_LIVE_DELAY G_TIME_SPAN_HOUR

static gboolean
is_minuted (const char *type)
{
  static const char *const own_dates[] = {"opened", "signed-off", "planned", "cancelled", NULL};

  return g_str_equal (type, SAFEGUARD_PLAN_EVENT_AGREED)
         || (g_strv_contains (safeguard_meeting_event_types, type)
             && !g_strv_contains (own_dates, type));
}

/* The date in the latest plan, or 0 if there is none or it was cancelled. */
static SafeguardDayNumber
find_planned_day (SafeguardHistory *history)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (history);
  SafeguardDayNumber day = 0;

  for (guint i = events->len; i-- > 0;)
    {
      SafeguardMeetingEventType type = safeguard_meeting_event_get_type_of (events->pdata[i]);

      if (type == SAFEGUARD_MEETING_CANCELLED)
        return 0;
      if (type == SAFEGUARD_MEETING_PLANNED)
        return safeguard_event_read_day (events->pdata[i], "date", &day, NULL) ? day : 0;
    }

  return 0;
}

SafeguardDayNumber
safeguard_meeting_find_default_day (SafeguardHistory *history, const char *type)
{
  SafeguardEvent *opened = safeguard_meeting_events_find (safeguard_history_get_firsts (history),
                                                          SAFEGUARD_MEETING_OPENED);

  if (g_str_equal (type, safeguard_meeting_event_types[SAFEGUARD_MEETING_OPENED]))
    return find_planned_day (history);

  return opened != NULL && is_minuted (type) ? safeguard_event_peek_moment (opened)->day : 0;
}

static gboolean
is_same_moment (const SafeguardMoment *one, const SafeguardMoment *other)
{
  return one->has_time == other->has_time && safeguard_moment_compare (one, other) == 0;
}

typedef struct
{
  GHashTable *undated; /* the events whose date and time the clerk has never given */
  GHashTable *moved;   /* the events that have a date from which the meeting has been moved */
  gboolean is_written_up;
} Dating;

/* @opened is the current version. */
static void
read_versions (Dating *self, SafeguardHistory *history, SafeguardEvent *opened)
{
  const GPtrArray *versions = safeguard_history_get_versions (history);
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) former_days = g_hash_table_new (NULL, NULL);
  guint n_before_move = 0;

  for (guint i = 0, day = 0; i < versions->len; i++)
    if (g_str_equal (safeguard_event_get_id (versions->pdata[i]), safeguard_event_get_id (opened))
        && safeguard_event_peek_moment (versions->pdata[i])->day != day)
      {
        n_before_move = day != 0 ? i : 0;
        g_hash_table_add (former_days, GUINT_TO_POINTER (day));
        day = safeguard_event_peek_moment (versions->pdata[i])->day;
      }
  for (guint i = 0; i < versions->len; i++)
    {
      SafeguardEvent *version = versions->pdata[i];
      SafeguardEvent *event = safeguard_history_find (history, safeguard_event_get_id (version));
      const SafeguardMoment *at = safeguard_event_peek_moment (version);
      gboolean is_at_meeting
          = event != NULL
            && (event == opened || is_minuted (safeguard_event_get_event_type (event)));

      /* Only the version that gave an event its date matters. */
      if (!is_at_meeting || !is_same_moment (at, safeguard_event_peek_moment (event))
          || !g_hash_table_add (seen, event))
        continue;
      if (safeguard_event_has_default_time (version))
        g_hash_table_add (self->undated, event);
      else if (at->has_time
               && safeguard_event_peek_recorded (version) > at->instant + MAX_LIVE_DELAY)
        self->is_written_up = TRUE;
      if (i < n_before_move && g_hash_table_contains (former_days, GUINT_TO_POINTER (at->day)))
        g_hash_table_add (self->moved, event);
    }
}

/* The same time of day on @day. It has no time if the clocks skipped that one. */
static SafeguardMoment
move_to_day (const SafeguardMoment *at, SafeguardDayNumber day)
{
  SafeguardMoment moved = safeguard_moment_from_day (day);

  if (!at->has_time)
    return moved;

  g_autoptr (GDateTime) clock = safeguard_moment_to_clock (at);
  g_autofree char *date = safeguard_day_number_to_iso (day);
  g_autofree char *time = g_date_time_format (clock, "%H:%M:%S");
  g_autofree char *text = g_strjoin (" ", date, time, NULL);

  return safeguard_moment_parse (text, NULL, &moved, NULL) ? moved
                                                           : safeguard_moment_from_day (day);
}

static SafeguardMoment
find_moment (const Dating *self, SafeguardEvent *event, SafeguardDayNumber day)
{
  const SafeguardMoment *at = safeguard_event_peek_moment (event);
  gboolean is_moved = g_hash_table_contains (self->moved, event);

  if (!g_hash_table_contains (self->undated, event))
    return is_moved ? move_to_day (at, day) : *at;

  /* The time of typing is the time of the business only while the meeting is going on. */
  gboolean is_typed_afterwards = at->day > day || (at->day == day && self->is_written_up);

  if (is_moved || is_typed_afterwards)
    return safeguard_moment_from_day (day);

  return *at;
}

void
safeguard_meeting_settle_dates (SafeguardHistory *history)
{
  const GPtrArray *events = safeguard_history_get_events (history);
  SafeguardEvent *opened = safeguard_meeting_events_find (events, SAFEGUARD_MEETING_OPENED);

  if (opened == NULL)
    return;

  g_autoptr (GHashTable) undated = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) moved = g_hash_table_new (NULL, NULL);
  Dating dating = {undated, moved, FALSE};
  SafeguardDayNumber day = safeguard_event_peek_moment (opened)->day;

  read_versions (&dating, history, opened);
  for (guint i = 0; i < events->len; i++)
    {
      SafeguardMoment at = find_moment (&dating, events->pdata[i], day);

      if (!is_same_moment (&at, safeguard_event_peek_moment (events->pdata[i])))
        safeguard_history_replace (history, i, safeguard_event_copy_at (events->pdata[i], at));
    }
}
