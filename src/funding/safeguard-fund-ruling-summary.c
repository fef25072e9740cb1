/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The summary of a fund's statement: totals, the largest headings and unpaid contributions. */
#include "safeguard-fund-ruling-private.h"

#include "safeguard-list-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-summary-private.h"

#define MAX_LINES 5
#define MAX_UNPAID 4

static void
set_headline (SafeguardFundRuling *self, SafeguardSummaryParts *out)
{
  gint64 in = safeguard_fund_ruling_get_income_total (self);
  gint64 spent = safeguard_fund_ruling_get_expenditure_total (self);
  gint64 left = safeguard_fund_ruling_get_brought_forward (self) + in - spent;
  gboolean is_running = self->day >= safeguard_financial_year_begin (self->year)
                        && self->day < safeguard_financial_year_end (self->year);
  g_autofree char *year = g_strconcat (self->year_text, is_running ? " so far" : "", NULL);
  g_autofree char *income = safeguard_pence_to_text (in);
  g_autofree char *expenditure = safeguard_pence_to_text (spent);
  g_autofree char *rest = safeguard_pence_to_text (ABS (left));

  out->headline = safeguard_phrase_fill (in == 0 && spent == 0 ? "summary-fund-empty"
                                         : left == 0           ? "summary-fund-spent"
                                         : left > 0            ? "summary-fund-left"
                                                               : "summary-fund-short",
                                         "year", year, "income", income, "expenditure", expenditure,
                                         "rest", rest, (char *)NULL);
}

/* --- money in and out */

static int
compare_lines (gconstpointer a, gconstpointer b)
{
  gint64 one = safeguard_fund_line_get_pence (*(SafeguardFundLine *const *)a);
  gint64 other = safeguard_fund_line_get_pence (*(SafeguardFundLine *const *)b);

  return one > other ? -1 : one < other;
}

/* A percentage is added if @total is positive. */
static void
append_amount (GString *text, const char *name, gint64 pence, gint64 total)
{
  g_autofree char *amount = safeguard_pence_to_text (pence);
  gint64 percent;

  g_string_append_printf (text, "%s%s %s", text->len > 0 ? ", " : "", name, amount);
  if (total <= 0 || pence <= 0 || !safeguard_pence_scale (pence, 100, total, &percent))
    return;
  if (percent == 0)
    g_string_append (text, " (under 1%)");
  else
    g_string_append_printf (text, " (%" G_GINT64_FORMAT "%%)", percent);
}

/* "Council £120,000 (66%), Health £60,000 (33%)". Takes @lines. */
static void
add_lines (SafeguardSummaryParts *out, const char *row, GListModel *lines, gint64 total)
{
  g_autoptr (GPtrArray) used = g_ptr_array_new ();
  g_autoptr (GString) text = g_string_new (NULL);
  gint64 others = 0;

  for (guint i = 0; i < g_list_model_get_n_items (lines); i++)
    if (safeguard_fund_line_get_pence (safeguard_list_peek (lines, i)) != 0)
      g_ptr_array_add (used, safeguard_list_peek (lines, i));
  g_ptr_array_sort (used, compare_lines);

  guint n_named = used->len > MAX_LINES ? MAX_LINES - 1 : used->len;
  g_autofree char *more = g_strdup_printf ("%u other headings", used->len - n_named);

  for (guint i = 0; i < used->len; i++)
    if (i < n_named)
      append_amount (text, safeguard_fund_line_get_name (used->pdata[i]),
                     safeguard_fund_line_get_pence (used->pdata[i]), total);
    else
      others += safeguard_fund_line_get_pence (used->pdata[i]);
  if (n_named < used->len)
    append_amount (text, more, others, total);
  if (used->len > 0)
    safeguard_summary_add_row (out, row, text->str);
  g_object_unref (lines);
}

/* --- unpaid contributions */

static void
append_unpaid (SafeguardFundRuling *self, const SafeguardPromise *promise, GString *text)
{
  g_autofree char *amount = safeguard_pence_to_text (safeguard_promise_outstanding (promise));
  g_autofree char *year = safeguard_financial_year_to_text (promise->year);
  g_autofree char *due = promise->due != 0 ? safeguard_day_number_to_text (promise->due) : NULL;

  g_string_append_printf (
      text, "%s%s from %s", text->len > 0 ? " " : "", amount,
      safeguard_funding_get_contributor (self->funding, (guint)promise->contributor)->name);
  if (promise->year != self->year)
    g_string_append_printf (text, " for %s", year);
  if (due == NULL)
    g_string_append (text, " has no due date.");
  else
    g_string_append_printf (text, " %s due on %s.", self->day > promise->due ? "was" : "is", due);
}

/* The earliest due date is first, and those without one are last. */
static int
compare_promises (gconstpointer a, gconstpointer b)
{
  SafeguardDayNumber one = ((const SafeguardPromise *)a)->due;
  SafeguardDayNumber other = ((const SafeguardPromise *)b)->due;

  return one == other ? 0 : other == 0 || (one != 0 && one < other) ? -1 : 1;
}

/* Returns whether the row has a due date. */
static gboolean
add_unpaid (SafeguardFundRuling *self, SafeguardSummaryParts *out)
{
  g_autoptr (GArray) promises = g_array_copy (self->book->promises_by_year);
  g_autoptr (GString) text = g_string_new (NULL);
  gboolean is_dated = FALSE;
  guint n = 0;

  g_array_sort (promises, compare_promises);
  for (guint i = 0; i < promises->len; i++)
    {
      const SafeguardPromise *promise = &g_array_index (promises, SafeguardPromise, i);

      if (promise->year > self->year || safeguard_promise_outstanding (promise) == 0)
        continue;
      is_dated |= promise->due != 0;
      if (n++ < MAX_UNPAID)
        append_unpaid (self, promise, text);
    }
  if (n > MAX_UNPAID)
    g_string_append_printf (text, " %u more %s unpaid.", n - MAX_UNPAID,
                            n - MAX_UNPAID == 1 ? "is" : "are");
  if (n > 0)
    safeguard_summary_add_row (out, "unpaid", text->str);

  return is_dated;
}

static void
set_rule (SafeguardFundRuling *self, gboolean has_due_date, SafeguardSummaryParts *out)
{
  const SafeguardFunding *funding = self->funding;
  GListModel *citations = safeguard_funding_cite (funding, "year-end");
  const char *says = "carry forward what is left on 31 March";

  if (!funding->carries_underspend)
    {
      citations = safeguard_funding_cite (funding, "pool");
      says = citations != NULL ? "the partners pool their contributions" : NULL;
    }
  safeguard_summary_set_rule (out, SAFEGUARD_RULING (self)->layers, citations, says, NULL);
  safeguard_summary_add_to_rule (out, has_due_date
                                          ? "The amounts and due dates are from your records."
                                          : "The amounts are from your records.");
}

void
safeguard_fund_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  SafeguardFundRuling *self = SAFEGUARD_FUND_RULING (ruling);

  out->urgency = SAFEGUARD_URGENCY_NEXT;
  set_headline (self, out);
  add_lines (out, "in", safeguard_fund_ruling_get_income (self),
             safeguard_fund_ruling_get_income_total (self));
  add_lines (out, "out", safeguard_fund_ruling_get_expenditure (self), 0);
  set_rule (self, add_unpaid (self, out), out);
}
