/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-icalendar-private.h"

#include <string.h>

#include "safeguard-shown-private.h"

/* A published calendar needs an organiser's address (RFC 5546, 3.2.1). Nothing under .invalid can
 * receive mail. */
#define ORGANIZER "ORGANIZER;CN=Safeguarding diary:mailto:diary@safeguard.invalid\r\n"
#define BEGIN                                                                                      \
  "BEGIN:VCALENDAR\r\n"                                                                            \
  "PRODID:-//libsafeguard//diary//EN\r\n"                                                          \
  "VERSION:2.0\r\n"
#define END "END:VCALENDAR\r\n"

/* Without the end of the line (RFC 5545, 3.1). */
#define MAX_OCTETS 75

/* Cleans a description as for other output, but keeps its line breaks. (transfer full) */
static char *
show (const char *name, const char *text)
{
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  if (strcmp (name, "DESCRIPTION") != 0)
    return safeguard_shown_text (text);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *line = lines[i];

      lines[i] = safeguard_shown_text (line);
    }

  return g_strjoinv ("\n", lines);
}

/* A character's escaped form. A line break is the only control character that a calendar allows. */
static const char *
escape (char c)
{
  switch (c)
    {
    case '\n':
      return "\\n";
    case ',':
      return "\\,";
    case ';':
      return "\\;";
    case '\\':
      return "\\\\";
    default:
      return g_ascii_iscntrl (c) ? " " : NULL;
    }
}

/* Folds a long line, without splitting a character. */
void
safeguard_icalendar_add_text (GString *calendar, const char *name, const char *text)
{
  g_autofree char *shown = show (name, text);
  gsize start = calendar->len;

  g_string_append (calendar, name);
  g_string_append_c (calendar, ':');
  for (const char *c = shown, *next; *c != '\0'; c = next)
    {
      const char *escaped = escape (*c);
      gsize n;

      for (next = c + 1; ((guchar)*next & 0xc0) == 0x80;)
        next++;
      n = escaped != NULL ? strlen (escaped) : (gsize)(next - c);
      if (calendar->len + n - start > MAX_OCTETS)
        {
          g_string_append (calendar, "\r\n ");
          start = calendar->len - 1;
        }
      g_string_append_len (calendar, escaped != NULL ? escaped : c, (gssize)n);
    }
  g_string_append (calendar, "\r\n");
}

void
safeguard_icalendar_add_instant (GString *calendar, const char *name, gint64 instant)
{
  g_autoptr (GDateTime) time = g_date_time_new_from_unix_utc (CLAMP (
      instant / G_USEC_PER_SEC, SAFEGUARD_ICALENDAR_FIRST_SECOND, SAFEGUARD_ICALENDAR_LAST_SECOND));
  g_autofree char *text = g_date_time_format (time, "%Y%m%dT%H%M%SZ");

  g_string_append_printf (calendar, "%s:%s\r\n", name, text);
}

/* 2010, so that a number of 31 bits lasts till 2078. */
#define FIRST_STAMP (G_GINT64_CONSTANT (1262304000) * G_USEC_PER_SEC)

/* A calendar program updates an event only if its sequence has increased. We do not track changes,
 * so each file has a higher sequence than earlier ones. */
static int
make_sequence (gint64 stamp)
{
  return (int)CLAMP ((stamp - FIRST_STAMP) / G_USEC_PER_SEC, 0, G_MAXINT32);
}

/* A UUID of version 5 (RFC 9562, 5.5), of the parts with a line feed behind each. */
char *
safeguard_icalendar_make_uid (const char *const *parts)
{
  /* The UUID for the name safeguard.invalid. */
  static const guint8 name_space[] = {0x13, 0x52, 0x86, 0x2e, 0x72, 0xd9, 0x56, 0x24,
                                      0x95, 0x16, 0x11, 0x35, 0x49, 0xbe, 0x4b, 0xd7};
  g_autoptr (GChecksum) sum = g_checksum_new (G_CHECKSUM_SHA1);
  GString *uid = g_string_new (NULL);
  guint8 digest[20];
  gsize length = sizeof digest;

  g_checksum_update (sum, name_space, sizeof name_space);
  for (; *parts != NULL; parts++)
    {
      g_checksum_update (sum, (const guchar *)*parts, -1);
      g_checksum_update (sum, (const guchar *)"\n", 1);
    }
  g_checksum_get_digest (sum, digest, &length);
  digest[6] = (digest[6] & 0x0f) | 0x50;
  digest[8] = (digest[8] & 0x3f) | 0x80;
  for (guint i = 0; i < 16; i++)
    g_string_append_printf (uid, "%s%02x", i >= 4 && i <= 10 && i % 2 == 0 ? "-" : "", digest[i]);

  return g_string_free (uid, FALSE);
}

void
safeguard_icalendar_begin_event (GString *calendar, const char *uid, gint64 stamp)
{
  g_string_append (calendar, "BEGIN:VEVENT\r\n");
  safeguard_icalendar_add_text (calendar, "UID", uid);
  safeguard_icalendar_add_instant (calendar, "DTSTAMP", stamp);
  safeguard_icalendar_add_instant (calendar, "LAST-MODIFIED", stamp);
  g_string_append_printf (calendar, "SEQUENCE:%d\r\n", make_sequence (stamp));
}

void
safeguard_icalendar_end_event (GString *calendar)
{
  g_string_append (calendar, "END:VEVENT\r\n");
}

static void
add_date (GString *calendar, const char *name, SafeguardDayNumber day)
{
  guint year, month, day_of_month;

  safeguard_day_number_to_ymd (day, &year, &month, &day_of_month);
  g_string_append_printf (calendar, "%s;VALUE=DATE:%04u%02u%02u\r\n", name, year, month,
                          day_of_month);
}

void
safeguard_icalendar_add_day (GString *calendar, SafeguardDayNumber day)
{
  add_date (calendar, "DTSTART", day);
  add_date (calendar, "DTEND", day + 1);
}

void
safeguard_icalendar_add_words (GString *calendar,
                               const char *summary,
                               const char *description,
                               gboolean cancelled)
{
  safeguard_icalendar_add_text (calendar, "SUMMARY", summary);
  safeguard_icalendar_add_text (calendar, "DESCRIPTION", description);
  g_string_append (calendar, ORGANIZER);
  g_string_append_printf (calendar, "STATUS:%s\r\n", cancelled ? "CANCELLED" : "CONFIRMED");
  g_string_append (calendar, "TRANSP:TRANSPARENT\r\n");
}

void
safeguard_icalendar_add_alarm (GString *calendar, const char *summary, gboolean by_the_hour)
{
  g_string_append (calendar, "BEGIN:VALARM\r\nACTION:DISPLAY\r\n");
  /* The same words as the event has. */
  g_autofree char *shown = safeguard_shown_text (summary);
  safeguard_icalendar_add_text (calendar, "DESCRIPTION", shown);
  g_string_append_printf (calendar, "TRIGGER:%s\r\nEND:VALARM\r\n", by_the_hour ? "-PT2H" : "-P1D");
}

/* --- the file */

/* A calendar needs a component (RFC 5545, 3.6), and a published one needs an event (RFC 5546,
 * 3.2.1). If nothing is due, write a plain calendar with only the time zone, as Outlook does. */
static const char nothing_due[] = BEGIN "BEGIN:VTIMEZONE\r\n"
                                        "TZID:Europe/London\r\n"
                                        "BEGIN:STANDARD\r\n"
                                        "DTSTART:19961027T020000\r\n"
                                        "TZOFFSETFROM:+0100\r\n"
                                        "TZOFFSETTO:+0000\r\n"
                                        "TZNAME:GMT\r\n"
                                        "RRULE:FREQ=YEARLY;BYMONTH=10;BYDAY=-1SU\r\n"
                                        "END:STANDARD\r\n"
                                        "BEGIN:DAYLIGHT\r\n"
                                        "DTSTART:19970330T010000\r\n"
                                        "TZOFFSETFROM:+0000\r\n"
                                        "TZOFFSETTO:+0100\r\n"
                                        "TZNAME:BST\r\n"
                                        "RRULE:FREQ=YEARLY;BYMONTH=3;BYDAY=-1SU\r\n"
                                        "END:DAYLIGHT\r\n"
                                        "END:VTIMEZONE\r\n" END;

GString *
safeguard_icalendar_begin (void)
{
  return g_string_new (BEGIN "METHOD:PUBLISH\r\n");
}

char *
safeguard_icalendar_end (GString *calendar, gboolean is_empty)
{
  if (is_empty)
    g_string_assign (calendar, nothing_due);
  else
    g_string_append (calendar, END);

  return g_string_free (calendar, FALSE);
}
