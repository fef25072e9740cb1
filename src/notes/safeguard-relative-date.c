/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Turns a date such as "yesterday", "last Friday" or "24/12" into a full date. */
#include "safeguard-relative-date-private.h"

#include <string.h>

#include "safeguard-written-day-private.h"

/* 29 February can be eight years away. */
#define MAX_DAYS_AWAY (8 * 366)
#define NO_SUCH_DAY G_MAXINT

static gboolean
matches (const SafeguardWrittenDay *written, SafeguardDayNumber day)
{
  guint year, month, day_of_month;

  if (written->by == SAFEGUARD_WRITTEN_WEEKDAY)
    return safeguard_day_number_weekday (day) == written->weekday;
  safeguard_day_number_to_ymd (day, &year, &month, &day_of_month);

  return month == written->month && day_of_month == written->day;
}

/* The number of days to the first match, searching backwards if @step is -1. */
static int
count_days (const SafeguardWrittenDay *written, SafeguardDayNumber from, int step)
{
  for (int days = 0; ABS (days) <= MAX_DAYS_AWAY; days += step)
    if (matches (written, (SafeguardDayNumber)((int)from + days)))
      return days;

  return NO_SUCH_DAY;
}

static int
find_nearest (const SafeguardWrittenDay *written, SafeguardDayNumber from, SafeguardDateFlags flags)
{
  int before = (flags & SAFEGUARD_DATE_FUTURE) == 0 ? count_days (written, from, -1) : NO_SUCH_DAY;
  int after = (flags & SAFEGUARD_DATE_PAST) == 0 ? count_days (written, from, 1) : NO_SUCH_DAY;

  return before != NO_SUCH_DAY && -before <= after ? before : after;
}

/* The weekday is kept, so that the parser can check it against the date. */
static char *
format_date (const SafeguardWrittenDay *written, SafeguardDayNumber day)
{
  g_autofree char *iso = safeguard_day_number_to_iso (day);
  g_autofree char *time = written->has_time
                              ? g_strdup_printf (" %02u:%02u:%02u", written->time.hour,
                                                 written->time.minute, written->time.second)
                              : g_strdup ("");

  return written->weekday != 0
             ? g_strdup_printf ("%s %s%s", safeguard_weekday_get_name (written->weekday), iso, time)
             : g_strconcat (iso, time, NULL);
}

/* "24/12" and "24/12 9pm". Only a text that must be a date is read like this: in a note or a
 * spreadsheet, "1/2" could be anything. */
static gboolean
read_day_and_month (const char *text, SafeguardWrittenDay *out)
{
  gsize length = strspn (text, "0123456789/");
  const char *slash = memchr (text, '/', length);

  if (slash == NULL || memchr (slash + 1, '/', length - (gsize)(slash + 1 - text)) != NULL)
    return FALSE;

  g_autofree char *with_year = g_strdup_printf ("%.*s/2000%s", (int)length, text, text + length);

  if (!safeguard_written_day_read (with_year, out) || out->by != SAFEGUARD_WRITTEN_DATE)
    return FALSE;
  out->by = SAFEGUARD_WRITTEN_YEARLESS;

  return TRUE;
}

static gboolean
read_last_weekday (const char *text, SafeguardWrittenDay *out)
{
  return g_ascii_strncasecmp (text, "last ", strlen ("last ")) == 0
         && safeguard_written_day_read (text + strlen ("last "), out)
         && out->by == SAFEGUARD_WRITTEN_WEEKDAY;
}

/* YYYY-MM-DD, alone or with an ISO time, which is what nearly every request has. */
static gboolean
looks_like_iso_date (const char *text)
{
  for (const char *form = "0000-00-00"; *form != '\0'; form++, text++)
    if (*form == '0' ? !g_ascii_isdigit (*text) : *text != *form)
      return FALSE;

  return *text == '\0' || *text == 'T';
}

char *
safeguard_relative_date_resolve (const char *text,
                                 const SafeguardMoment *now,
                                 SafeguardDateFlags flags,
                                 SafeguardDayNumber from,
                                 SafeguardDayNumber *guessed)
{
  SafeguardWrittenDay written;

  if (now->day == 0 || looks_like_iso_date (text))
    return NULL;
  if (read_last_weekday (text, &written))
    {
      from = now->day - 1;
      flags = SAFEGUARD_DATE_PAST;
    }
  else if (!safeguard_written_day_read (text, &written) && !read_day_and_month (text, &written))
    return NULL;
  if (written.by == SAFEGUARD_WRITTEN_DATE || written.time.has_offset)
    return NULL;
  if (written.by == SAFEGUARD_WRITTEN_NOW)
    return (flags & SAFEGUARD_DATE_NO_TIME) != 0 ? safeguard_day_number_to_iso (now->day)
                                                 : safeguard_moment_to_iso (now);
  if (written.by == SAFEGUARD_WRITTEN_TODAY)
    return format_date (&written, (SafeguardDayNumber)((int)now->day + written.from_today));

  SafeguardDayNumber day = from != 0 ? from : now->day;
  int days = find_nearest (&written, day, flags);

  if (days == NO_SUCH_DAY)
    return NULL;
  day = (SafeguardDayNumber)((int)day + days);
  if (guessed != NULL)
    *guessed = day;

  return format_date (&written, day);
}
