/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the last calendar file, so that the next one can update it. */
#include "safeguard-earlier-calendar-private.h"

#include <string.h>

#include "safeguard-icalendar-private.h"

static void
free_event (gpointer event)
{
  SafeguardEarlierEvent *self = event;

  g_free (self->uid);
  g_free (self->record_tag);
  g_free (self);
}

/* Returns 0 if @line is not a DTSTART as we write it. */
static SafeguardDayNumber
read_start (const char *line)
{
  g_autofree char *text = g_str_has_prefix (line, "DTSTART;VALUE=DATE:")
                              ? g_strconcat (line, "T120000Z", NULL)
                          : g_str_has_prefix (line, "DTSTART:") ? g_strdup (line)
                                                                : NULL;
  g_autoptr (GDateTime) time
      = text != NULL ? g_date_time_new_from_iso8601 (strchr (text, ':') + 1, NULL) : NULL;

  return time != NULL && g_date_time_get_year (time) >= 1900 && g_date_time_get_year (time) < 3000
             ? safeguard_moment_from_date_time (time).day
             : 0;
}

/* We never fold the lines that have the UID, the tag and the date. */
GPtrArray *
safeguard_earlier_calendar_read (const char *file)
{
  GPtrArray *events = g_ptr_array_new_with_free_func (free_event);
  SafeguardEarlierEvent *event = NULL;

  for (const char *c = file; *c != '\0'; c += strspn (c, "\r\n"))
    {
      g_autofree char *line = g_strndup (c, strcspn (c, "\r\n"));

      c += strlen (line);
      if (g_str_equal (line, "BEGIN:VEVENT"))
        {
          g_clear_pointer (&event, free_event);
          event = g_new0 (SafeguardEarlierEvent, 1);
        }
      if (event == NULL)
        continue;
      event->is_cancelled |= g_str_equal (line, "STATUS:CANCELLED");
      if (event->record_tag == NULL && g_str_has_prefix (line, SAFEGUARD_CALENDAR_RECORD ":"))
        event->record_tag = g_strdup (strchr (line, ':') + 1);
      if (event->uid == NULL && g_str_has_prefix (line, "UID:")
          && g_uuid_string_is_valid (line + 4))
        event->uid = g_strdup (line + 4);
      if (event->day == 0)
        event->day = read_start (line);
      if (g_str_equal (line, "END:VEVENT") && event->uid != NULL && event->day != 0)
        g_ptr_array_add (events, g_steal_pointer (&event));
    }
  g_clear_pointer (&event, free_event);

  return events;
}

char *
safeguard_calendar_tag_record (const char *id)
{
  return safeguard_icalendar_make_uid ((const char *const[]){id, NULL});
}

gboolean
safeguard_earlier_event_may_be_due (const SafeguardEarlierEvent *event,
                                    const SafeguardCalendarGaps *gaps)
{
  gpointer lacks_dates;

  if (gaps == NULL || event->is_cancelled)
    return FALSE;
  if (event->record_tag == NULL)
    return TRUE;
  if (g_hash_table_lookup_extended (gaps->records, event->record_tag, NULL, &lacks_dates))
    return GPOINTER_TO_INT (lacks_dates);

  /* Its record was deleted, unless that record's id could not be read. */
  return gaps->has_unreadable;
}
