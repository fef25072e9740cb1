/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-ledger-private.h"

#include <stdlib.h>
#include <string.h>

#include "safeguard-issue-private.h"

gboolean
safeguard_ledger_quarter_of (SafeguardDayNumber day, guint *quarter)
{
  guint year, month, of_month;

  safeguard_day_number_to_ymd (day, &year, &month, &of_month);

  /* January to March of the first year wraps round, like any earlier date. */
  guint found = (year - SAFEGUARD_LEDGER_FIRST_YEAR) * 4 + (month + 2) / 3 - 2;

  if (found >= safeguard_ledger_first_quarter (SAFEGUARD_LEDGER_LAST_YEAR + 1))
    return FALSE;
  *quarter = found;

  return TRUE;
}

guint
safeguard_ledger_first_quarter (gint year)
{
  return (guint)(year - SAFEGUARD_LEDGER_FIRST_YEAR) * 4;
}

static const char *
skip_separator (const char *text)
{
  static const char *const separators[] = {"-", "/", "‐", "‑", "–", "—", "−", "to "};
  gsize n_spaces = strspn (text, " ");

  text += n_spaces;
  for (guint i = 0; i < G_N_ELEMENTS (separators); i++)
    if (g_str_has_prefix (text, separators[i]))
      {
        text += strlen (separators[i]);
        return text + strspn (text, " ");
      }

  return n_spaces > 0 ? text : NULL;
}

/* Returns 2019 for "2019-20", "2019/2020" or "19/20", and 0 if @text is not two years in a row. */
static gint
read_first_year (const char *text)
{
  text += strspn (text, " ");

  gsize n_first = strspn (text, "0123456789");
  const char *second = skip_separator (text + n_first);
  gsize n_second = second != NULL ? strspn (second, "0123456789") : 0;

  if ((n_first != 2 && n_first != 4) || (n_second != 2 && n_second != n_first)
      || second[n_second + strspn (second + n_second, " ")] != '\0')
    return 0;

  gint first = atoi (text);

  /* "10/11" may be a day and a month. */
  if (n_first == 2 && first < 12)
    return 0;
  if (n_first == 2)
    first += 1900 + first >= SAFEGUARD_LEDGER_FIRST_YEAR ? 1900 : 2000;

  return atoi (second) == (n_second == 2 ? (first + 1) % 100 : first + 1) ? first : 0;
}

gboolean
safeguard_financial_year_check (gint year, GError **error)
{
  if (year >= SAFEGUARD_LEDGER_FIRST_YEAR && year <= SAFEGUARD_LEDGER_LAST_YEAR)
    return TRUE;
  safeguard_error_set (
      error, SAFEGUARD_ERROR_OUTSIDE_CALENDAR, NULL, NULL,
      "the financial year %04d-%02d is outside the supported range, 1978-79 to 2098-99", year,
      (year + 1) % 100);

  return FALSE;
}

gboolean
safeguard_financial_year_parse (const char *text, gint *year, GError **error)
{
  gint first = read_first_year (text);

  if (first == 0)
    {
      g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_IMPOSSIBLE_DATE, NULL, "expected a financial year such as 2017-18",
          "Give the year it starts and the year it ends, for example 2017-18 or 2017/18.");

      safeguard_error_set_issue (error, issue);
      return FALSE;
    }
  if (!safeguard_financial_year_check (first, error))
    return FALSE;
  *year = first;

  return TRUE;
}

char *
safeguard_financial_year_to_text (gint year)
{
  return g_strdup_printf ("%d-%02d", year, (year + 1) % 100);
}

SafeguardDayNumber
safeguard_financial_year_begin (gint year)
{
  SafeguardDayNumber day = 0;

  safeguard_day_number_from_ymd ((guint)year, 4, 1, &day);

  return day;
}

gint
safeguard_day_number_get_financial_year (SafeguardDayNumber day)
{
  guint year, month, of_month;

  safeguard_day_number_to_ymd (day, &year, &month, &of_month);

  return (gint)year - (month < 4 ? 1 : 0);
}

SafeguardDayNumber
safeguard_financial_year_end (gint year)
{
  return safeguard_financial_year_begin (year + 1) - 1;
}
