/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cell-time-private.h"

#include <string.h>

#define DIGITS "0123456789"
/* No time is longer, even with a fraction of a second and the name of a zone. */
#define MAX_LENGTH 80

gsize
safeguard_cell_find_time (const char *text, gsize length)
{
  for (gsize i = 6; i < length; i++)
    {
      /* SAS writes 11SEP2023:00:00:00. */
      if (strchr (" T:", text[i - 1]) == NULL || !g_ascii_isdigit (text[i]))
        continue;

      gsize after = i + (i + 1 < length && g_ascii_isdigit (text[i + 1]) ? 2 : 1);
      const char *rest = text + after;
      gsize n = length - after;

      if (n == 2 && strchr ("AaPp", rest[0]) != NULL && g_ascii_tolower (rest[1]) == 'm')
        return i;
      if (n > 0 && rest[0] == ':')
        return i;
      /* Oracle writes 12.00.00. */
      if (n > 2 && rest[0] == '.' && g_ascii_isdigit (rest[1]) && g_ascii_isdigit (rest[2])
          && (n == 3 || !g_ascii_isdigit (rest[3])))
        return i;
    }

  return length;
}

/* Reads "9:30", "12.00.00.000000 AM" or "2pm". A cell needs only its date, so unlike a record it
 * accepts "9:30" with no am or pm. */
static gboolean
take_clock (const char **at, SafeguardTimeOfDay *out)
{
  guint64 parts[4] = {0}; /* the last is a fraction of a second */
  guint n = 0;

  do
    {
      *at += n > 0;
      parts[n++] = g_ascii_strtoull (*at, NULL, 10);
      *at += strspn (*at, DIGITS);
    }
  while (n < G_N_ELEMENTS (parts) && (**at == ':' || **at == '.') && g_ascii_isdigit ((*at)[1]));
  if (parts[0] > 23 || parts[1] > 59 || parts[2] > 59)
    return FALSE;
  *out = (SafeguardTimeOfDay){(guint)parts[0], (guint)parts[1], (guint)parts[2], n > 2};
  if (safeguard_written_take (at, "pm"))
    out->hour = out->hour % 12 + 12;
  else if (safeguard_written_take (at, "am") && out->hour == 12)
    out->hour = 0;

  return TRUE;
}

/* A database's export has seconds, so "2025-07-02 22:00-02:00" in a sheet is a range. */
static SafeguardTimeContext
find_context (const char *text, gsize time)
{
  return text[time - 1] == 'T' ? SAFEGUARD_TIME_AFTER_T : SAFEGUARD_TIME_AFTER_ANY;
}

gboolean
safeguard_cell_read_time (const char *text, gsize length, SafeguardTimeOfDay *out)
{
  gsize start = safeguard_cell_find_time (text, length);
  char time[MAX_LENGTH + 1];
  const char *at = time;

  if (start == length || length - start > MAX_LENGTH)
    return FALSE;
  memcpy (time, text + start, length - start);
  time[length - start] = '\0';
  if (!take_clock (&at, out))
    return FALSE;
  /* Some programs call London's zone BST all year. */
  if (!safeguard_written_take (&at, "BST"))
    safeguard_time_of_day_take_suffix (&at, find_context (text, start), out);
  at += strspn (at, " ");

  /* A year or a zone's name may follow, but an offset that was not read changes the time. */
  return *at != '+' && *at != '-';
}

gboolean
safeguard_cell_has_zone (const char *text)
{
  SafeguardTimeOfDay time;

  return safeguard_cell_read_time (text, strlen (text), &time) && time.has_offset;
}

SafeguardDayNumber
safeguard_cell_apply_zone (const char *text, gsize length, SafeguardDayNumber written)
{
  SafeguardTimeOfDay time;

  if (!safeguard_cell_read_time (text, length, &time) || !time.has_offset)
    return written;

  gint64 seconds = ((gint64)written - SAFEGUARD_FIRST_DAY_OF_1970) * SAFEGUARD_SECONDS_A_DAY
                   + time.hour * 3600 + time.minute * 60 + time.second - time.offset;
  SafeguardDayNumber day = safeguard_moment_from_instant (seconds * G_USEC_PER_SEC).day;

  return day != 0 ? day : written;
}
