/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-period-private.h"

#include <string.h>

#include "safeguard-ledger-private.h"

/* Returns the quarter at the end of the text, from 1, or 0. @length gets the length before it. */
static guint
find_quarter (const char *said, gsize *length)
{
  gsize n = *length;

  if (n < 2 || g_ascii_toupper (said[n - 2]) != 'Q' || said[n - 1] < '1' || said[n - 1] > '4')
    return 0;
  for (*length = n - 2; *length > 0 && strchr (" -", said[*length - 1]) != NULL;)
    (*length)--;

  return (guint)(said[n - 1] - '0');
}

gboolean
safeguard_case_period_read (const char *said, SafeguardCaseYear *period, GError **error)
{
  SafeguardMoment moment;
  gsize length = strlen (said);
  guint quarter = find_quarter (said, &length);
  g_autofree char *whole = g_strndup (said, length);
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
