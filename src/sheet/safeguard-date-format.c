/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads dates from banks, finance systems and spreadsheets, and finds their format.
 *
 * The format gives the order of day, month and year, and whether the month is a word. Leading
 * zeros, separators and a trailing time do not matter. */
#include "safeguard-date-format-private.h"

#include "safeguard-written-day-private.h"

#include <string.h>

typedef enum
{
  PART_DAY,
  PART_MONTH,
  PART_YEAR,
} Part;

static gboolean
divides (char c)
{
  return c != '\0' && strchr ("/-. ,", c) != NULL;
}

/* --- formats */

/* Reads a part such as "MMM" at @format, and returns its length, or 0. */
static guint
read_part (const char *format, Part *part)
{
  guint n = 1;

  while (format[n] != '\0' && format[n] == format[0])
    n++;
  *part = *format == 'D' ? PART_DAY : *format == 'M' ? PART_MONTH : PART_YEAR;
  if ((*format == 'D' && n <= 2) || (*format == 'M' && n <= 3)
      || (*format == 'Y' && (n == 2 || n == 4)))
    return n;

  return 0;
}

gboolean
safeguard_date_format_check (const char *format)
{
  guint n_of[3] = {0};

  for (const char *c = format; *c != '\0';)
    {
      Part part;
      guint n;

      if (strchr ("/-. ", *c) != NULL)
        {
          c++;
          continue;
        }
      n = read_part (c, &part);
      if (n == 0)
        return FALSE;
      n_of[part]++;
      c += n;
    }

  return n_of[PART_DAY] == 1 && n_of[PART_MONTH] == 1 && n_of[PART_YEAR] == 1;
}

/* --- days */

/* @least to @most digits. */
static gboolean
read_number (const char **text, guint least, guint most, guint *out)
{
  guint n = 0;

  for (*out = 0; n < most && g_ascii_isdigit ((*text)[n]); n++)
    *out = *out * 10 + (guint)((*text)[n] - '0');
  *text += n;

  return n >= least;
}

/* Reads a month's name in any case, such as "Sep", "September" or "SEP". */
static gboolean
read_month_name (const char **text, guint *month)
{
  SafeguardWrittenDay written;
  char day[sizeof "1 September 2000"];
  gsize n = 0;

  while (g_ascii_isalpha ((*text)[n]))
    n++;
  if (n < 3 || n > strlen ("September"))
    return FALSE;
  g_snprintf (day, sizeof day, "1 %.*s 2000", (int)n, *text);
  if (!safeguard_written_day_read (day, &written) || written.by != SAFEGUARD_WRITTEN_DATE)
    return FALSE;
  *month = written.month;
  *text += n;

  return TRUE;
}

/* A year has two or four digits. It needs four if it comes first, because "05-04-17" could start
 * with the day. Without separators, each part has as many digits as its format has letters. */
static gboolean
read_year (const char **text, guint letters, gboolean first, gboolean divided, guint *year)
{
  const char *from = *text;
  guint n;

  if (!read_number (text, 2, divided ? 4 : letters, year))
    return FALSE;
  n = (guint)(*text - from);
  if (n == 3 || (n == 2 && letters == 4 && (first || !divided)))
    return FALSE;
  /* Every extract is from this century. */
  *year += n == 2 ? 2000 : 0;

  return TRUE;
}

/* Whether the text after a date is empty or a time: "00:00", "T14:30:00Z" or "2:05 pm". */
static gboolean
ends_the_day (const char *text)
{
  guint hours, minutes;
  gsize n = strspn (text, " T,");

  if (text[n] == '\0')
    return strspn (text, " ,") == n;
  text += n;

  return n > 0 && read_number (&text, 1, 2, &hours) && hours < 25 && *text++ == ':'
         && read_number (&text, 2, 2, &minutes) && minutes < 60
         && text[strspn (text, "0123456789:.+-Z AaPpMm")] == '\0';
}

gboolean
safeguard_date_format_read (const char *format, const char *text, SafeguardDayNumber *day)
{
  guint values[3] = {0}, n_read = 0;
  gboolean divided = strpbrk (format, "/-. ") != NULL;

  for (text += strspn (text, " "); *format != '\0'; n_read++)
    {
      Part part;
      guint letters;
      gboolean good;

      format += strspn (format, "/-. ");
      if (*format == '\0')
        break;
      letters = read_part (format, &part);
      if (letters == 0 || (n_read > 0 && divided && !divides (*text)))
        return FALSE;
      while (n_read > 0 && divided && divides (*text))
        text++;
      if (part == PART_YEAR)
        good = read_year (&text, letters, n_read == 0, divided, &values[part]);
      else if (part == PART_MONTH && letters == 3)
        good = read_month_name (&text, &values[part]);
      else
        good = read_number (&text, divided ? 1 : letters, 2, &values[part]);
      if (!good)
        return FALSE;
      format += letters;
    }

  return ends_the_day (text)
         && safeguard_day_number_from_ymd (values[PART_YEAR], values[PART_MONTH], values[PART_DAY],
                                           day);
}

/* --- which format would fit */

/* Most likely first, for the United Kingdom. */
static const char *const usual[]
    = {"DD/MM/YYYY", "YYYY-MM-DD", "DD MMM YYYY", "MMM DD YYYY", "YYYY MMM DD",
       "MM/DD/YYYY", "DDMMYYYY",   "YYYYMMDD",    "DDMMMYYYY"};

guint
safeguard_date_format_count (const char *format, const GPtrArray *texts)
{
  guint n = 0;
  SafeguardDayNumber day;

  for (guint i = 0; i < texts->len; i++)
    n += safeguard_date_format_read (format, g_ptr_array_index (texts, i), &day) ? 1 : 0;

  return n;
}

const char *
safeguard_date_format_find (const GPtrArray *texts, const char **other, guint *n_fit)
{
  const char *best = NULL;

  *other = NULL;
  *n_fit = 0;
  for (guint i = 0; i < G_N_ELEMENTS (usual); i++)
    {
      guint n = safeguard_date_format_count (usual[i], texts);

      if (n > *n_fit)
        {
          best = usual[i];
          *other = NULL;
          *n_fit = n;
        }
      else if (n > 0 && n == *n_fit)
        *other = usual[i];
    }

  return best;
}
