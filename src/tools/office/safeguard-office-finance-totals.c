/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads finance's own totals from safeguard-year.txt, and notes which questions they can end. */
#include "safeguard-office-finance-totals-private.h"

#include <string.h>

#include "safeguard-ledger-private.h"
#include "safeguard-sum-private.h"
#include "safeguard-funding-private.h"

static const char *const subjects[] = {
    [SAFEGUARD_PART_SPENT] = "spent in ",
    [SAFEGUARD_PART_RECEIVED] = "received in ",
    [SAFEGUARD_PART_BROUGHT_FORWARD] = "brought forward in ",
};

char *
safeguard_finance_total_name (SafeguardFundPart part, guint year)
{
  g_autofree char *period = safeguard_financial_year_to_text ((gint)year);

  return g_strconcat ("money ", subjects[part], period, (char *)NULL);
}

SafeguardFinanceTotal *
safeguard_finance_totals_find (const GArray *totals, SafeguardFundPart part, guint year)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardFinanceTotal, total, totals)
    if (total->part == part && total->year == year)
      return total;

  return NULL;
}

/* Only the exact words count, so that the cost of one purpose is never taken for the whole year's.
 * @key is folded. */
static gboolean
read_subject (const char *key, SafeguardFinanceTotal *total)
{
  total->is_without_rows = g_str_has_suffix (key, SAFEGUARD_WITHOUT_ROWS);

  g_autofree char *subject = g_strndup (
      key, strlen (key) - (total->is_without_rows ? strlen (SAFEGUARD_WITHOUT_ROWS) : 0));
  gint year;

  for (guint part = 0; part < SAFEGUARD_N_FUND_PARTS; part++)
    if (g_str_has_prefix (subject, subjects[part])
        && safeguard_financial_year_parse (subject + strlen (subjects[part]), &year, NULL))
      {
        total->part = part;
        total->year = (guint)year;
        return TRUE;
      }

  return FALSE;
}

const char *
safeguard_office_read_finance_total (SafeguardOffice *self,
                                     SafeguardCellPlace at,
                                     const char *subject,
                                     const char *value)
{
  SafeguardFinanceTotal total = {at};
  SafeguardPounds amount;

  if (!read_subject (safeguard_office_key (self, subject), &total))
    return strpbrk (value, "0123456789") != NULL
               ? "a total must cover a whole year. Write money spent, money received or money "
                 "brought forward, and then the year, as in: money spent in 2025-26 = £1,234.50"
               : "money must be contribution, income, spending, nothing, first, second, both, "
                 "pounds, read or leave-out";
  if (!safeguard_pounds_parse (value, &amount, NULL) || amount.pence <= -SAFEGUARD_OFFICE_MAX_PENCE
      || amount.pence >= SAFEGUARD_OFFICE_MAX_PENCE)
    return "the total must be an amount in pounds and pence, such as £1,234.50";
  /* Council accounts show income with a minus. */
  total.pence = total.part == SAFEGUARD_PART_RECEIVED ? ABS (amount.pence) : amount.pence;
  g_array_append_val (self->records->finance_totals, total);

  return NULL;
}

static void
report_replaced (SafeguardOffice *self,
                 const SafeguardFinanceTotal *ignored,
                 const SafeguardFinanceTotal *used)
{
  g_autofree char *name = safeguard_finance_total_name (used->part, used->year);
  g_autofree char *its_amount = safeguard_pence_to_text (ignored->pence);
  g_autofree char *used_amount = safeguard_pence_to_text (used->pence);

  safeguard_office_remark (self, SAFEGUARD_YEAR_REMARK_FAULT, ignored->at,
                           "line %u is ignored: there are two different totals for %s. It has %s, "
                           "but %s is used. Delete the wrong line",
                           ignored->at.row, name, its_amount, used_amount);
}

/* The answer to the question about a total's sign is saved below the line that it corrects. */
static gboolean
corrects_sign (const SafeguardFinanceTotal *used, const SafeguardFinanceTotal *earlier)
{
  return used->pence == -earlier->pence && !used->is_without_rows && !earlier->is_without_rows;
}

/* The last line for a subject is used, as for any other answer. A line "without its rows" approves
 * only its own amount, so a plain total outranks it wherever it is. */
void
safeguard_office_merge_finance_totals (SafeguardOffice *self)
{
  g_autoptr (GArray) lines = self->records->finance_totals;
  GArray *totals = g_array_new (FALSE, FALSE, sizeof (SafeguardFinanceTotal));

  for (int is_without_rows = FALSE; is_without_rows <= TRUE; is_without_rows++)
    for (guint i = lines->len; i-- > 0;)
      {
        const SafeguardFinanceTotal *line = &g_array_index (lines, SafeguardFinanceTotal, i);

        if (line->is_without_rows != is_without_rows)
          continue;

        SafeguardFinanceTotal *used
            = safeguard_finance_totals_find (totals, line->part, line->year);

        if (used == NULL)
          g_array_append_vals (totals, line, 1);
        else if (used->pence == line->pence)
          used->is_without_rows |= line->is_without_rows;
        else if (!corrects_sign (used, line))
          report_replaced (self, line, used);
      }
  self->records->finance_totals = totals;
}

void
safeguard_question_add_parts (SafeguardYearQuestion *question, SafeguardFundParts parts, guint year)
{
  question->first_year = question->parts != 0 ? MIN (question->first_year, year) : year;
  question->last_year = MAX (question->last_year, year);
  question->parts |= parts;
}

void
safeguard_question_add_row (SafeguardYearQuestion *question,
                            SafeguardFundParts parts,
                            const SafeguardOfficeLine *line)
{
  const SafeguardOfficeTable *table = line->table;
  SafeguardDayContext days
      = {table->sheet->month_first, safeguard_office_table_year (line->office, table),
         .held = table->sheet->held};
  SafeguardDayNumber day
      = safeguard_office_read_day (safeguard_office_get (line, "day"), &days, NULL);

  safeguard_question_add_parts (question, parts,
                                day > SAFEGUARD_SOME_DAY
                                    ? (guint)safeguard_day_number_get_financial_year (day)
                                : table->budget_year != 0 ? table->budget_year
                                                          : line->office->records->year);
}
