/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a period as an analyst types it. The text is in lower case, without spaces at its ends. */
#include "safeguard-case-periods-private.h"

#include <stdlib.h>
#include <string.h>

#include "safeguard-ledger-private.h"

#define ROLLING "rolling"

static const SafeguardCaseloadProblem unrecognised
    = {"the period is not recognised",
       "Give a year (2025-26), a half or quarter (\"2025-26 H1\", \"2025-26 Q3\"), a month "
       "(\"October 2025\"), \"6 months\", a date, two dates (2025-06-01..2025-11-28) or "
       "\"rolling\"."};
static const SafeguardCaseloadProblem reversed
    = {"the period ends before it starts", "Give the earlier date first."};
static const SafeguardCaseloadProblem wrong_date
    = {"one end of the period is not a valid date or month",
       "Check both dates. Write them like 2025-06-01..2025-11-28 or \"1/6/2025 to 28/11/2025\"."};
static const SafeguardCaseloadProblem wrong_length
    = {"a period must be from one day to " G_STRINGIFY (SAFEGUARD_CASE_MAX_MONTHS) " months long",
       "Choose another length, or give several periods."};

/* The groups of @pattern, from 1, or NULL if @text does not match. (transfer full) */
static char **
match (const char *pattern, const char *text)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, 0, 0, NULL);
  g_autoptr (GMatchInfo) info = NULL;

  return g_regex_match (regex, text, 0, &info) ? g_match_info_fetch_all (info) : NULL;
}

static gboolean
set_months (SafeguardCaseYear *days, int year, int month, guint n_months)
{
  if (month < 1 || month > 12
      || !safeguard_day_number_from_ymd ((guint)year, (guint)month, 1, &days->from)
      || !safeguard_financial_year_check (safeguard_day_number_get_financial_year (days->from),
                                          NULL))
    return FALSE;
  days->to = safeguard_case_add_months (days->from, n_months) - 1;

  return TRUE;
}

/* Accepts a number, or the first three or more letters of a name. Returns 0 for anything else. */
static int
find_month (const char *word)
{
  if (g_ascii_isdigit (*word))
    return atoi (word);
  for (guint month = 1; month <= 12; month++)
    if (g_ascii_strncasecmp (safeguard_months[month - 1], word, strlen (word)) == 0)
      return (int)month;

  return 0;
}

static gboolean
read_month (const char *text, SafeguardCaseYear *days)
{
  g_auto (GStrv) year_first = match ("^([0-9]{4})[-/ ]([0-9]{1,2}|[a-z]{3,})$", text);
  g_auto (GStrv) year_last = match ("^([0-9]{1,2}|[a-z]{3,})[-/ ]+([0-9]{4})$", text);

  if (year_first != NULL)
    return set_months (days, atoi (year_first[1]), find_month (year_first[2]), 1);

  return year_last != NULL && set_months (days, atoi (year_last[2]), find_month (year_last[1]), 1);
}

static gboolean
read_half (const char *text, SafeguardCaseYear *days)
{
  g_auto (GStrv) parts = match ("^(.*?)[- ]*h([12])$", text);
  g_auto (GStrv) turned = match ("^h([12])[- ]+(.*)$", text);
  gint year;

  if (parts == NULL && turned == NULL)
    return FALSE;

  const char *half = parts != NULL ? parts[2] : turned[1];

  return safeguard_financial_year_parse (parts != NULL ? parts[1] : turned[2], &year, NULL)
         && set_months (days, year, *half == '1' ? 4 : 10, 6);
}

/* A year comes before a month, so "2011-12" is the year to March 2012. */
static gboolean
read_named (const char *text, SafeguardCaseYear *days)
{
  return safeguard_case_period_read (text, days, NULL) || read_half (text, days)
         || read_month (text, days);
}

/* One end of a range. A date is that one day. */
static gboolean
read_end (const char *text, SafeguardCaseYear *days)
{
  if (!safeguard_day_number_parse (text, NULL, &days->to, NULL))
    return read_named (text, days);
  days->from = days->to;

  return TRUE;
}

static const SafeguardCaseloadProblem *
read_range (const char *text, SafeguardCaseYear *days)
{
  g_auto (GStrv) ends = match ("^(?:from )?(.+?) *(?:\\.\\.| to | - |\xe2\x80\x93) *(.+)$", text);
  SafeguardCaseYear first, last;

  if (ends == NULL)
    return &unrecognised;
  if (!read_end (ends[1], &first) || !read_end (ends[2], &last))
    return &wrong_date;
  if (last.to < first.to || last.from < first.from)
    return &reversed;
  if (last.to >= safeguard_case_add_months (first.from, SAFEGUARD_CASE_MAX_MONTHS))
    return &wrong_length;
  *days = (SafeguardCaseYear){first.from, last.to};

  return NULL;
}

/* @end is NULL for the date of the files. */
static const SafeguardCaseloadProblem *
read_length (const char *number, const char *end, SafeguardCaseOptions *said)
{
  static const char *const words[] = {"one",   "two",   "three", "four", "five",   "six",
                                      "seven", "eight", "nine",  "ten",  "eleven", "twelve"};
  guint64 months = 0;

  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    if (g_str_equal (number, words[i]))
      months = i + 1;
  if (months == 0
      && !g_ascii_string_to_unsigned (number, 10, 1, SAFEGUARD_CASE_MAX_MONTHS, &months, NULL))
    return g_ascii_isdigit (*number) ? &wrong_length : &unrecognised;
  said->months = (guint)months;

  return end == NULL || read_named (end, &said->days) ? NULL : &wrong_date;
}

const SafeguardCaseloadProblem *
safeguard_case_periods_parse (const char *period, SafeguardCaseOptions *said)
{
  if (!g_utf8_validate (period, -1, NULL))
    return &unrecognised;

  g_autofree char *text = g_strstrip (g_ascii_strdown (period, -1));
  g_auto (GStrv) length = match ("^(?:last |rolling )?([0-9]+|[a-z]+)[- ]*months?(?: rolling)?"
                                 "(?: +(?:to|ending) +(.+))?$",
                                 text);

  if (length != NULL)
    return read_length (length[1], length[2], said);
  if (g_str_has_suffix (text, ROLLING))
    {
      said->rolling = TRUE;
      text[strlen (text) - strlen (ROLLING)] = '\0';
      if (*g_strchomp (text) == '\0')
        return NULL;
    }

  /* The date's own parser needs the capital letters in a time. */
  g_autofree char *upper = g_ascii_strup (text, -1);

  if (read_named (text, &said->days) || safeguard_case_period_read (upper, &said->days, NULL))
    return NULL;

  return read_range (text, &said->days);
}
