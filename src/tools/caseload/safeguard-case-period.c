/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-period-private.h"

#include <string.h>

#include "safeguard-ledger-private.h"

/* The number in a word such as "Q3" at the start of @text, or 0. */
static guint
read_quarter (const char *text)
{
  return g_ascii_toupper (text[0]) == 'Q' && text[1] >= '1' && text[1] <= '4'
             ? (guint)(text[1] - '0')
             : 0;
}

/* Returns the text without the quarter at its start or end. @quarter gets that, from 1, or 0.
 * (transfer full) */
static char *
split_quarter (const char *said, guint *quarter)
{
  static const char separators[] = " -,";
  gsize length = strlen (said);

  *quarter = read_quarter (said);
  if (*quarter != 0 && strspn (said + 2, separators) > 0)
    return g_strdup (said + 2 + strspn (said + 2, separators));
  *quarter = length >= 2 ? read_quarter (said + length - 2) : 0;
  if (*quarter == 0)
    return g_strdup (said);
  for (length -= 2; length > 0 && strchr (separators, said[length - 1]) != NULL;)
    length--;

  return g_strndup (said, length);
}

gboolean
safeguard_case_period_read (const char *said, SafeguardCaseYear *period, GError **error)
{
  SafeguardMoment moment;
  guint quarter;
  g_autofree char *whole = split_quarter (said, &quarter);
  gint year;

  if (safeguard_moment_parse (said, NULL, &moment, NULL))
    {
      period->to = moment.day;
      period->from = safeguard_case_year_find_april (period);
      return TRUE;
    }
  if (!safeguard_financial_year_parse (whole, &year, error))
    return FALSE;

  SafeguardDayNumber april = safeguard_financial_year_begin (year);

  period->from = quarter > 1 ? safeguard_case_add_months (april, 3 * (quarter - 1)) : april;
  period->to = safeguard_case_add_months (april, quarter > 0 ? 3 * quarter : 12) - 1;

  return TRUE;
}

SafeguardDayNumber
safeguard_case_year_find_april (const SafeguardCaseYear *period)
{
  return safeguard_financial_year_begin (safeguard_day_number_get_financial_year (period->to));
}

SafeguardDayNumber
safeguard_case_find_months_before (SafeguardDayNumber day, guint months)
{
  SafeguardDayNumber before = day;
  guint year, month, of_month;

  safeguard_day_number_to_ymd (day, &year, &month, &of_month);

  guint index = year * 12 + month - 1 - months;

  if (!safeguard_day_number_from_ymd (index / 12, index % 12 + 1, of_month, &before))
    safeguard_day_number_from_ymd (index / 12, index % 12 + 2, 1, &before);

  return before;
}

SafeguardDayNumber
safeguard_case_find_year_before (SafeguardDayNumber day)
{
  return safeguard_case_find_months_before (day, 12);
}

SafeguardCaseYear
safeguard_case_year_find_before (const SafeguardCaseYear *period)
{
  return (SafeguardCaseYear){safeguard_case_find_year_before (period->from),
                             safeguard_case_find_year_before (period->to + 1) - 1};
}
