/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads bank holidays from the dates and names of the events in a calendar file (RFC 5545). */
#include "safeguard-holiday-list-private.h"

#include "safeguard-holiday-day-private.h"
#include "safeguard-issue-remedy-private.h"

#include <string.h>

/* A longer event is someone's leave, not a bank holiday. */
#define MAX_DAYS 7

typedef struct
{
  char *start, *end, *duration, *summary;
  char *calendar;         /* what the whole calendar is called, or NULL */
  char *uid, *recurrence; /* these identify the event */
  char *stamp;            /* when it was written */
  GString *about;
  GString *others, *without; /* extra and excluded dates */
  guint64 sequence;          /* of its revisions */
  guint line;
  gboolean left_out;
  gboolean repeats; /* from day to day */
} Event;

typedef struct
{
  SafeguardHolidayList *list;
  GPtrArray *components; /* the names of the open components, innermost last */
  GPtrArray *events;     /* of Event; the last may be open */
  char *calendar;        /* the open calendar's name */
  gboolean takes_back;   /* that calendar's events are cancellations */
  guint line;            /* on which the property begins */
} Reading;

static void
event_free (gpointer data)
{
  Event *self = data;

  g_free (self->start);
  g_free (self->end);
  g_free (self->duration);
  g_free (self->summary);
  g_free (self->calendar);
  g_free (self->uid);
  g_free (self->recurrence);
  g_free (self->stamp);
  g_string_free (self->about, TRUE);
  g_string_free (self->others, TRUE);
  g_string_free (self->without, TRUE);
  g_free (self);
}

static void
begin_event (Reading *self)
{
  Event *event = g_new0 (Event, 1);

  event->about = g_string_new (NULL);
  event->others = g_string_new (NULL);
  event->without = g_string_new (NULL);
  event->line = self->line;
  g_ptr_array_add (self->events, event);
}

/* Decodes the escapes for commas, semicolons, backslashes and line breaks. */
static char *
unescape (const char *value)
{
  GString *text = g_string_new (NULL);

  for (const char *c = value; *c != '\0'; c++)
    {
      if (*c != '\\' || c[1] == '\0')
        {
          g_string_append_c (text, *c);
          continue;
        }
      c++;
      g_string_append_c (text, *c == 'n' || *c == 'N' ? ' ' : *c);
    }

  return g_strstrip (g_string_free (text, FALSE));
}

/* Reads "20200508" or "20200508T000000". In summer, midnight is on the previous day in UTC. */
static gboolean
read_day (const char *value, SafeguardDayNumber *out)
{
  SafeguardDayNumber month_first;
  gsize length = strlen (value);
  g_autofree char *day = g_strndup (value, 8);

  if (length < 8 || !safeguard_holiday_day_read (day, 0, out, &month_first))
    return FALSE;
  if (length != strlen ("20200507T230000Z") || value[length - 1] != 'Z')
    return length == 8 || value[8] == 'T';

  g_autofree char *iso = g_strdup_printf ("%.4s-%.2s-%.2sT%.2s:%.2s:%.2sZ", value, value + 4,
                                          value + 6, value + 9, value + 11, value + 13);

  return safeguard_holiday_day_read (iso, 0, out, &month_first);
}

/* Whether @value is the start of @day in London, as in "20200508", "20200508T000000" or
 * "20200507T230000Z". */
static gboolean
is_midnight (const char *value, SafeguardDayNumber day)
{
  gsize length = strlen (value);
  SafeguardMoment moment;

  if (length == 8 || strcmp (value + 8, "T000000") == 0)
    return TRUE;
  if (length != strlen ("20200507T230000Z") || value[length - 1] != 'Z')
    return FALSE;

  g_autofree char *iso = g_strdup_printf ("%.4s-%.2s-%.2sT%.2s:%.2s:%.2sZ", value, value + 4,
                                          value + 6, value + 9, value + 11, value + 13);

  return safeguard_moment_parse (iso, NULL, &moment, NULL)
         && moment.instant == safeguard_day_number_to_instant (day);
}

/* The whole days of "P1D", "P1W" or "PT24H"; one at least. */
static guint
read_duration (const char *value)
{
  guint hours = 0;

  for (const char *c = value; *c != '\0'; c++)
    {
      char *end = NULL;
      guint64 n = g_ascii_isdigit (*c) ? MIN (g_ascii_strtoull (c, &end, 10), 10000) : 0;

      if (end == NULL)
        continue;
      c = end;
      hours += (guint)n * (*c == 'W' ? 7 * 24 : *c == 'D' ? 24 : *c == 'H' ? 1 : 0);
      if (*c == '\0')
        break;
    }

  return MAX (hours / 24, 1);
}

static gboolean
reject (const Reading *self, guint line, SafeguardError code, const char *message, GError **error)
{
  SafeguardPlace place = {self->list->source, line, 0, NULL};

  safeguard_error_set (error, code, &place, NULL, "%s", message);

  return FALSE;
}

static gboolean
reject_event (const Reading *self,
              const Event *event,
              const char *message,
              const char *remedy,
              GError **error)
{
  SafeguardPlace place = {self->list->source, event->line, 0, NULL};

  safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, &place, remedy, "%s",
                                   message);

  return FALSE;
}

/* The event's length in days. An end date is exclusive, but a day with some hours in it counts. */
static guint
count_days (const Event *event, SafeguardDayNumber first)
{
  SafeguardDayNumber end;

  if (event->end != NULL)
    {
      if (!read_day (event->end, &end) || end <= first || !is_midnight (event->start, first))
        return 1;
      /* Some programs end a whole day with its last minute. */
      if (g_str_has_prefix (event->end + 8, "T2359"))
        return end - first + 1;

      return is_midnight (event->end, end) ? end - first : 1;
    }

  return event->duration != NULL ? read_duration (event->duration) : 1;
}

static gboolean
is_without (const Event *event, SafeguardDayNumber day)
{
  g_auto (GStrv) values = g_strsplit_set (event->without->str, ", ", -1);
  SafeguardDayNumber other;

  for (guint i = 0; values[i] != NULL; i++)
    if (read_day (values[i], &other) && other == day)
      return TRUE;

  return FALSE;
}

static gboolean
add_days (Reading *self, const Event *event, SafeguardDayNumber first, guint n, GError **error)
{
  SafeguardPlace place = {self->list->source, event->line, 0, NULL};
  SafeguardHolidayLine line = {
      .name = event->summary,
      .nation = event->about->len > 0 ? event->about->str : event->calendar,
      .published = G_MININT64,
      .line = event->line,
  };

  if (is_without (event, first))
    return TRUE;
  for (line.day = first; line.day < first + n; line.day++)
    {
      if (!safeguard_holiday_list_covers (line.day, &place, error))
        return FALSE;
      safeguard_holiday_list_add (self->list, &line);
    }

  return TRUE;
}

static gboolean
take_event (Reading *self, const Event *event, GError **error)
{
  SafeguardDayNumber first;
  g_auto (GStrv) others = g_strsplit_set (event->others->str, ", ", -1);
  guint n;

  if (event->left_out)
    return TRUE;
  if (event->repeats)
    return reject_event (self, event, "an event repeats daily (RRULE)",
                         "List each bank holiday as a separate event.", error);
  if (event->start == NULL || !read_day (event->start, &first))
    return reject (self, event->line, SAFEGUARD_ERROR_IMPOSSIBLE_DATE,
                   "an event has no valid DTSTART, such as 20200508", error);
  n = count_days (event, first);
  if (n > MAX_DAYS)
    return reject_event (self, event,
                         "an event lasts more than a week, so it is not a bank holiday",
                         "Use a calendar that lists only bank holidays.", error);
  if (!add_days (self, event, first, n, error))
    return FALSE;
  for (guint i = 0; others[i] != NULL; i++)
    {
      /* A period's end follows a slash. */
      char *slash = strchr (others[i], '/');

      if (slash != NULL)
        *slash = '\0';
      if (*others[i] == '\0')
        continue;
      if (!read_day (others[i], &first))
        return reject (self, event->line, SAFEGUARD_ERROR_IMPOSSIBLE_DATE,
                       "an RDATE has no valid date, such as 20200508", error);
      if (!add_days (self, event, first, n, error))
        return FALSE;
    }

  return TRUE;
}

/* --- revisions */

/* Below 0 if @b is a later revision than @a. */
static int
compare_revisions (const Event *a, const Event *b)
{
  if (a->sequence != b->sequence)
    return a->sequence < b->sequence ? -1 : 1;

  return a->stamp != NULL && b->stamp != NULL ? strcmp (a->stamp, b->stamp) : 0;
}

/* Of events with the same UID, the latest revision counts (RFC 5546, 2.1.5). If none is later, they
 * are separate events whose program reused a UID. */
static gboolean
take_events (Reading *self, GError **error)
{
  g_autoptr (GHashTable) latest = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GPtrArray) keys = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < self->events->len; i++)
    {
      Event *event = g_ptr_array_index (self->events, i);
      char *key = event->uid != NULL ? g_strconcat (event->uid, "\n", event->recurrence, NULL)
                                     : g_strdup_printf ("\n%u", i);
      const Event *other = g_hash_table_lookup (latest, key);

      g_ptr_array_add (keys, key);
      if (other == NULL || compare_revisions (other, event) < 0)
        g_hash_table_replace (latest, g_strdup (key), event);
    }
  /* An override for one occurrence replaces that occurrence. */
  for (guint i = 0; i < self->events->len; i++)
    {
      const Event *event = g_ptr_array_index (self->events, i);
      g_autofree char *key = event->uid != NULL && event->recurrence != NULL
                                 ? g_strconcat (event->uid, "\n", NULL)
                                 : NULL;
      Event *whole = key != NULL ? g_hash_table_lookup (latest, key) : NULL;

      if (whole != NULL)
        g_string_append_printf (whole->without, "%s,", event->recurrence);
    }
  for (guint i = 0; i < self->events->len; i++)
    {
      const Event *event = g_ptr_array_index (self->events, i);
      const Event *last = g_hash_table_lookup (latest, g_ptr_array_index (keys, i));

      if (compare_revisions (event, last) >= 0 && !take_event (self, event, error))
        return FALSE;
    }

  return TRUE;
}

/* --- properties */

static void
add_value (GString *values, const char *value)
{
  g_string_append_printf (values, "%s,", value);
}

static void
take_property (Event *self, const char *name, const char *value)
{
  static const char *const about[] = {"DESCRIPTION", "CATEGORIES", "LOCATION", NULL};
  const struct
  {
    const char *name;
    char **place;
  } texts[]
      = {{"DTSTART", &self->start},   {"DTEND", &self->end}, {"DURATION", &self->duration},
         {"SUMMARY", &self->summary}, {"UID", &self->uid},   {"RECURRENCE-ID", &self->recurrence},
         {"DTSTAMP", &self->stamp}};
  g_autofree char *text = unescape (value);

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    if (strcmp (name, texts[i].name) == 0)
      {
        g_free (*texts[i].place);
        *texts[i].place = g_steal_pointer (&text);
        return;
      }
  if (strcmp (name, "SEQUENCE") == 0)
    self->sequence = g_ascii_strtoull (text, NULL, 10);
  else if (strcmp (name, "RDATE") == 0)
    add_value (self->others, text);
  else if (strcmp (name, "EXDATE") == 0)
    add_value (self->without, text);
  else if (strcmp (name, "RRULE") == 0 && strstr (text, "FREQ=DAILY") != NULL)
    self->repeats = TRUE;
  /* Our calendar already has the rules for yearly holidays. */
  else if (strcmp (name, "RRULE") == 0
           || (strcmp (name, "STATUS") == 0 && g_ascii_strcasecmp (text, "CANCELLED") == 0))
    self->left_out = TRUE;
  else if (g_strv_contains (about, name))
    {
      /* General calendars mark the days that are not holidays. */
      if (g_ascii_strncasecmp (text, "observance", strlen ("observance")) == 0)
        self->left_out = TRUE;
      g_string_append_printf (self->about, " %s", text);
    }
}

static const char *
innermost (const Reading *self)
{
  return self->components->len > 0 ? self->components->pdata[self->components->len - 1] : "";
}

static void
end_event (Reading *self)
{
  Event *event = g_ptr_array_index (self->events, self->events->len - 1);

  event->calendar = g_strdup (self->calendar);
  event->left_out = event->left_out || self->takes_back;
}

/* Reads one property, whose continuation lines have been joined: NAME;PARAMETER="...":VALUE */
static void
take_line (Reading *self, const char *line)
{
  gsize n = strcspn (line, ";:");
  g_autofree char *name = g_ascii_strup (line, (gssize)n);
  const char *value = line + n;
  gboolean quoted = FALSE;

  for (; *value != '\0' && (quoted || *value != ':'); value++)
    quoted ^= *value == '"';
  if (*value == '\0')
    return;
  value++;

  if (strcmp (name, "BEGIN") == 0)
    {
      g_ptr_array_add (self->components, g_strchomp (g_ascii_strup (value, -1)));
      if (strcmp (innermost (self), "VEVENT") == 0)
        begin_event (self);
      else if (strcmp (innermost (self), "VCALENDAR") == 0)
        self->takes_back = FALSE;
      return;
    }
  if (strcmp (name, "END") == 0)
    {
      if (strcmp (innermost (self), "VEVENT") == 0)
        end_event (self);
      if (self->components->len > 0)
        g_ptr_array_set_size (self->components, (int)self->components->len - 1);
      return;
    }
  if (strcmp (innermost (self), "VEVENT") == 0)
    take_property (g_ptr_array_index (self->events, self->events->len - 1), name, value);
  else if (strcmp (name, "METHOD") == 0)
    self->takes_back = g_ascii_strncasecmp (value, "CANCEL", strlen ("CANCEL")) == 0;
  else if (strcmp (name, "X-WR-CALNAME") == 0 || strcmp (name, "NAME") == 0)
    {
      g_free (self->calendar);
      self->calendar = unescape (value);
    }
}

static void
read_lines (Reading *self, const char *text)
{
  g_autoptr (GString) line = g_string_new (NULL);
  guint number = 0;

  for (const char *c = text; *c != '\0';)
    {
      gsize n = strcspn (c, "\r\n");

      number++;
      /* A line that starts with a space or a tab continues the previous one. */
      if (*c != ' ' && *c != '\t')
        {
          take_line (self, line->str);
          g_string_truncate (line, 0);
          self->line = number;
          g_string_append_len (line, c, (gssize)n);
        }
      else
        g_string_append_len (line, c + 1, (gssize)n - 1);
      c += n;
      if (*c == '\r' && c[1] == '\n')
        c++;
      if (*c != '\0')
        c++;
    }

  take_line (self, line->str);
}

gboolean
safeguard_holiday_list_read_icalendar (SafeguardHolidayList *self, const char *text, GError **error)
{
  Reading reading = {.list = self,
                     .components = g_ptr_array_new_with_free_func (g_free),
                     .events = g_ptr_array_new_with_free_func (event_free)};
  gboolean good;

  read_lines (&reading, text);
  /* A file that ends inside an event may be missing other events too. */
  good = reading.components->len == 0
             ? take_events (&reading, error)
             : reject (&reading, reading.line, SAFEGUARD_ERROR_MALFORMED_TEXT,
                       "the calendar file is incomplete", error);
  if (good && self->holidays->len == 0 && self->not_ours->len == 0)
    good = reject (
        &reading, 0, SAFEGUARD_ERROR_MISSING_KEY,
        reading.takes_back
            ? "no bank holidays were found, because the calendar has only cancellations"
            : "no bank holidays were found, because the calendar has no event with a date",
        error);
  g_ptr_array_unref (reading.events);
  g_free (reading.calendar);
  g_ptr_array_unref (reading.components);

  return good;
}
