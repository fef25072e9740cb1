/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warnings about rows of an extract that were accepted. They give lines and rule numbers, because
 * both a row and a rule may name people. */
#include "safeguard-mapped-private.h"

#include "safeguard-fund-keys-private.h"
#include "safeguard-outlook-private.h"
#include "safeguard-queries-private.h"

#include <string.h>

#define MAX_LINES 10

typedef struct
{
  guint n;
  guint first[MAX_LINES];
} Lines;

static void
add_line (Lines *lines, const SafeguardMappedRow *row)
{
  if (lines->n < MAX_LINES)
    lines->first[lines->n] = row->row->line;
  lines->n++;
}

/* (transfer full) */
static char *
describe_lines (const Lines *lines)
{
  GString *text = g_string_new (lines->n == 1 ? "line" : "lines");

  for (guint i = 0; i < MIN (lines->n, MAX_LINES); i++)
    g_string_append_printf (text, "%s %u", i > 0 ? "," : "", lines->first[i]);
  if (lines->n > MAX_LINES)
    g_string_append_printf (text, " and %u more", lines->n - MAX_LINES);

  return g_string_free (text, FALSE);
}

/* @rule counts from 1. It is 0 if the message names no rule. */
static void
report (const char *code, const Lines *lines, guint rule, GPtrArray *findings)
{
  if (lines->n == 0)
    return;

  g_autofree char *text = describe_lines (lines);
  g_autofree char *number = g_strdup_printf ("%u", rule);

  g_ptr_array_add (findings, safeguard_finding_new (code, NULL, NULL, "lines", text, "rule", number,
                                                    (char *)NULL));
}

/* A row of £0.00 is not stored, so only the import can say what it may replace. */
static void
report_zeros (const SafeguardMappedExtract *self,
              const SafeguardChangedRows *changed,
              const SafeguardBook *book,
              GPtrArray *findings)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardMappedRow, row, self->rows)
    {
      const GPtrArray *acts = row->pence == 0 ? safeguard_changed_rows_find (changed, row) : NULL;

      for (guint j = 0; acts != NULL && j < acts->len; j++)
        {
          const SafeguardFundAct *act = acts->pdata[j];
          g_autofree char *line = g_strdup_printf ("line %u", row->row->line);
          g_autofree char *earlier = safeguard_book_describe_row (book, act);

          g_ptr_array_add (findings, safeguard_finding_new ("import-zero-may-replace", NULL, NULL,
                                                            "lines", line, "earlier", earlier,
                                                            "replaced", act->id, (char *)NULL));
        }
    }
}

/* A system that writes three decimal places does so for every amount. If "62.000" is beside "120",
 * its point may separate thousands. */
static void
report_points (const SafeguardMappedExtract *self, GPtrArray *findings)
{
  const SafeguardFundMapping *mapping = self->columns.mapping;
  const int amounts[] = {mapping->amount, mapping->debit, mapping->credit};
  Lines lines = {0};
  gboolean has_whole = FALSE;

  for (guint i = 0; i < self->rows->len; i++)
    for (guint j = 0; j < G_N_ELEMENTS (amounts); j++)
      {
        const SafeguardMappedRow *row = &g_array_index (self->rows, SafeguardMappedRow, i);
        const char *text = amounts[j] >= 0 && row->pence > 0 && !row->is_hidden_out
                               ? safeguard_mapped_columns_get (&self->columns, row->row, amounts[j])
                               : "";
        const char *point = strchr (text, '.');

        has_whole |= point == NULL && strpbrk (text, "123456789") != NULL;
        if (point != NULL && strspn (point + 1, "0123456789") == 3
            && strpbrk (text, "123456789") != NULL)
          add_line (&lines, row);
      }
  if (has_whole)
    report ("import-point-may-be-thousands", &lines, 0, findings);
}

/* --- what the file shows, but was not taken as shown */

typedef struct
{
  Lines lines;
  gint64 in, out;
} Hidden;

static void
add_hidden (Hidden *hidden, const SafeguardMappedRow *row)
{
  gint64 *sum = row->money == SAFEGUARD_MONEY_IN ? &hidden->in : &hidden->out;

  add_line (&hidden->lines, row);
  *sum = safeguard_pence_add (*sum, row->pence);
}

static void
report_hidden (const char *code, const Hidden *hidden, GPtrArray *findings)
{
  if (hidden->lines.n == 0)
    return;

  g_autofree char *lines = describe_lines (&hidden->lines);
  g_autofree char *rows
      = g_strdup_printf ("%u hidden row%s", hidden->lines.n, hidden->lines.n == 1 ? "" : "s");
  g_autofree char *in = safeguard_pence_to_text (hidden->in);
  g_autofree char *out = safeguard_pence_to_text (hidden->out);

  g_ptr_array_add (findings, safeguard_finding_new (code, NULL, NULL, "lines", lines, "rows", rows,
                                                    "in", in, "out", out, (char *)NULL));
}

static void
report_sheets (const char *code, const GPtrArray *names, GPtrArray *findings)
{
  if (names->len == 0)
    return;

  g_autofree char *text = safeguard_mapped_join_sheets (names);

  g_ptr_array_add (findings,
                   safeguard_finding_new (code, NULL, NULL, "sheets", text, (char *)NULL));
}

static void
report_workbook (const SafeguardMappedExtract *self, GPtrArray *findings)
{
  const SafeguardMappedSheet *sheet = &self->sheet;

  if (sheet->display == NULL)
    return;
  if (sheet->display->is_hidden && self->columns.mapping->hidden != SAFEGUARD_HIDDEN_READ)
    g_ptr_array_add (findings, safeguard_finding_new ("import-hidden-sheet-read", NULL, NULL,
                                                      "sheet", sheet->name, (char *)NULL));
  report_sheets ("import-hidden-sheet-left-out", sheet->left_out, findings);
  report_sheets ("import-sheet-skipped", sheet->incomplete, findings);
}

/* The date of the first money that @fund, which may be NULL, received or spent. */
static SafeguardDayNumber
find_first_payment (SafeguardFund *fund)
{
  const GPtrArray *events = fund != NULL ? SAFEGUARD_RECORD (fund)->events : NULL;
  SafeguardDayNumber first = G_MAXUINT32;

  for (guint i = 0; events != NULL && i < events->len; i++)
    {
      SafeguardDayNumber day = safeguard_event_peek_moment (events->pdata[i])->day;
      SafeguardFundType type;

      if (day < first
          && safeguard_fund_type_find (safeguard_event_get_event_type (events->pdata[i]), &type,
                                       NULL)
          && (type == SAFEGUARD_FUND_RECEIVED || type == SAFEGUARD_FUND_SPENT
              || type == SAFEGUARD_FUND_PAID))
        first = day;
    }

  return first;
}

static gboolean
is_spending (const SafeguardMappedRow *row)
{
  SafeguardMoney money;

  return safeguard_fund_mapping_find_money (row->rule->type, &money)
         && money == SAFEGUARD_MONEY_OUT;
}

/* The unit of the row's amount. @units has that of each of @columns. */
static SafeguardMoneyUnit
find_row_unit (const SafeguardMappedExtract *self,
               const SafeguardMappedRow *row,
               const int columns[3],
               const SafeguardMoneyUnit units[3])
{
  for (guint i = 0; i < 3; i++)
    if (columns[i] >= 0
        && strpbrk (safeguard_mapped_columns_get (&self->columns, row->row, columns[i]),
                    "123456789")
               != NULL)
      return safeguard_money_unit_of_cell (
          units[i], safeguard_sheet_display_get_style (self->sheet.display, row->row->line,
                                                       self->columns.places[columns[i]] + 1));

  return SAFEGUARD_UNIT_POUNDS;
}

static void
report_unit (SafeguardMoneyUnit unit, const Lines *lines, GPtrArray *findings)
{
  if (lines->n == 0)
    return;

  g_autofree char *text = describe_lines (lines);

  g_ptr_array_add (
      findings, safeguard_finding_new ("import-unit-not-converted", NULL, NULL, "lines", text,
                                       "unit", safeguard_money_unit_get_name (unit), (char *)NULL));
}

/* These are given for rows that were imported before too, for as long as they count. */
static void
report_misread (const SafeguardMappedExtract *self,
                const SafeguardImported *imported,
                SafeguardFund *fund,
                GPtrArray *findings)
{
  const SafeguardFundMapping *mapping = self->columns.mapping;
  const int amounts[] = {mapping->amount, mapping->debit, mapping->credit};
  SafeguardMoneyUnit units[G_N_ELEMENTS (amounts)];
  SafeguardDayNumber first_payment = 0;
  g_autofree Lines *padded = g_new0 (Lines, mapping->rules->len + 1);
  Hidden read = {0}, left_out = {0}, still_counted = {0};
  Lines totals = {0}, spent = {0}, received = {0}, by_unit[SAFEGUARD_UNIT_FOREIGN + 1] = {{0}};

  for (guint i = 0; i < G_N_ELEMENTS (amounts); i++)
    units[i] = safeguard_mapped_extract_find_unit (self, amounts[i]);
  SAFEGUARD_ARRAY_FOREACH (const SafeguardMappedRow, row, self->rows)
    {
      gboolean is_known = imported != NULL && safeguard_imported_has (imported, row);
      gboolean was_removed = is_known && safeguard_imported_was_removed (imported, row, fund);

      if (row->is_hidden_out)
        add_hidden (is_known && !was_removed ? &still_counted : &left_out, row);
      if (row->is_hidden_out || was_removed || row->issue != NULL)
        continue;
      add_line (&padded[safeguard_mapped_extract_find_padded_rule (self, row)], row);
      if (row->rule == NULL)
        continue;
      if (row->is_hidden && mapping->hidden == SAFEGUARD_HIDDEN_NOT_SAID)
        add_hidden (&read, row);
      add_line (&by_unit[find_row_unit (self, row, amounts, units)], row);
      if (row->is_first_balance && first_payment == 0)
        first_payment = find_first_payment (fund);
      if (row->may_be_total)
        add_line (&totals, row);
      else if (row->may_be_balance && is_spending (row))
        add_line (&spent, row);
      /* The balance with which a fund's records begin is not counted anywhere else. */
      else if (row->may_be_balance && (!row->is_first_balance || first_payment < row->day))
        add_line (&received, row);
    }
  report_hidden ("import-hidden-rows-read", &read, findings);
  report_hidden ("import-hidden-rows-left-out", &left_out, findings);
  report_hidden ("import-hidden-rows-still-count", &still_counted, findings);
  for (guint rule = 1; rule <= mapping->rules->len; rule++)
    report ("import-code-loses-zeros", &padded[rule], rule, findings);
  report ("import-row-may-be-total", &totals, 0, findings);
  report ("import-balance-spent", &spent, 0, findings);
  report ("import-balance-received", &received, 0, findings);
  for (SafeguardMoneyUnit unit = SAFEGUARD_UNIT_THOUSANDS; unit < G_N_ELEMENTS (by_unit); unit++)
    report_unit (unit, &by_unit[unit], findings);
}

void
safeguard_mapped_extract_add_warnings (const SafeguardMappedExtract *self,
                                       const SafeguardImported *imported,
                                       const SafeguardChangedRows *changed,
                                       SafeguardFund *fund,
                                       GPtrArray *findings)
{
  GPtrArray *rules = self->columns.mapping->rules;
  g_autofree Lines *loose = g_new0 (Lines, rules->len);
  Lines reversals = {0}, removed = {0}, total = {0};
  gboolean has_money_in = FALSE;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardMappedRow, row, self->rows)
    {
      gboolean is_known = imported != NULL && safeguard_imported_has (imported, row);
      guint position;

      if (row->is_hidden_out)
        continue;
      if (row->is_total)
        add_line (&total, row);
      has_money_in |= row->pence > 0 && row->money == SAFEGUARD_MONEY_IN;
      /* An older extract still has the rows that were retracted because they changed. */
      if (is_known && safeguard_imported_was_removed (imported, row, fund)
          && !safeguard_changed_rows_is_linked (changed, safeguard_imported_get_id (imported, row)))
        add_line (&removed, row);
      if (is_known || row->issue != NULL)
        continue;
      if (row->loose != NULL && g_ptr_array_find (rules, row->loose, &position))
        add_line (&loose[position], row);
      if (row->reversal && row->written > 0 && row->rule->money != SAFEGUARD_MONEY_OUT)
        add_line (&reversals, row);
    }
  report_workbook (self, findings);
  report_misread (self, imported, fund, findings);
  for (guint i = 0; i < rules->len; i++)
    report ("import-matches-inside-word", &loose[i], i + 1, findings);
  if (!has_money_in && self->columns.mapping->amount >= 0 && self->columns.direction < 0)
    report ("import-has-no-money-in", &reversals, 0, findings);
  report_points (self, findings);
  report ("import-total-left-out", &total, 0, findings);
  report ("import-row-retracted", &removed, 0, findings);
  if (fund != NULL)
    report_zeros (self, changed, fund->book, findings);
}
