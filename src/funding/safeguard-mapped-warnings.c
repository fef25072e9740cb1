/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warnings about rows of an extract that were accepted. They give only lines, because a row may
 * name people. */
#include "safeguard-mapped-private.h"

#include "safeguard-outlook-private.h"

#define MAX_LINES 10

char *
safeguard_mapped_describe_lines (const GPtrArray *rows)
{
  GString *text = g_string_new (rows->len == 1 ? "line" : "lines");

  for (guint i = 0; i < MIN (rows->len, MAX_LINES); i++)
    g_string_append_printf (text, "%s %u", i > 0 ? "," : "",
                            ((const SafeguardMappedRow *)rows->pdata[i])->row->line);
  if (rows->len > MAX_LINES)
    g_string_append_printf (text, " and %u more", rows->len - MAX_LINES);

  return g_string_free (text, FALSE);
}

static void
report (const char *code, const GPtrArray *rows, GPtrArray *findings)
{
  if (rows->len == 0)
    return;

  g_autofree char *text = safeguard_mapped_describe_lines (rows);

  g_ptr_array_add (findings, safeguard_finding_new (code, NULL, NULL, "lines", text, (char *)NULL));
}

static void
report_hidden (const char *code, const GPtrArray *hidden, GPtrArray *findings)
{
  if (hidden->len == 0)
    return;

  gint64 pence_in = 0, pence_out = 0;

  for (guint i = 0; i < hidden->len; i++)
    {
      const SafeguardMappedRow *row = hidden->pdata[i];
      gint64 *sum = row->money == SAFEGUARD_MONEY_IN ? &pence_in : &pence_out;

      *sum = safeguard_pence_add (*sum, row->pence);
    }

  g_autofree char *lines = safeguard_mapped_describe_lines (hidden);
  g_autofree char *rows
      = g_strdup_printf ("%u hidden row%s", hidden->len, hidden->len == 1 ? "" : "s");
  g_autofree char *in = safeguard_pence_to_text (pence_in);
  g_autofree char *out = safeguard_pence_to_text (pence_out);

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
  report_sheets ("import-hidden-sheet-left-out", sheet->left_out, findings);
  report_sheets ("import-sheet-skipped", sheet->incomplete, findings);
}

void
safeguard_mapped_extract_add_warnings (const SafeguardMappedExtract *self,
                                       const SafeguardImported *imported,
                                       const SafeguardChangedRows *changed,
                                       SafeguardFund *fund,
                                       GPtrArray *findings)
{
  g_autoptr (GPtrArray) reversals = g_ptr_array_new (), removed = g_ptr_array_new ();
  g_autoptr (GPtrArray) left_out = g_ptr_array_new (), still_counted = g_ptr_array_new ();
  g_autoptr (GPtrArray) total = g_ptr_array_new ();
  gboolean has_money_in = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardMappedRow, row, self->rows)
    {
      gboolean is_known = imported != NULL && safeguard_imported_has (imported, row);
      gboolean was_removed = is_known && safeguard_imported_was_removed (imported, row, fund);

      if (row->is_hidden_out)
        {
          g_ptr_array_add (is_known && !was_removed ? still_counted : left_out, row);
          continue;
        }
      if (row->is_total)
        g_ptr_array_add (total, row);
      has_money_in |= row->pence > 0 && row->money == SAFEGUARD_MONEY_IN;
      /* An older extract still has the rows that were retracted because they changed. */
      if (was_removed
          && !safeguard_changed_rows_is_linked (changed, safeguard_imported_get_id (imported, row)))
        g_ptr_array_add (removed, row);
      if (is_known || row->issue != NULL)
        continue;
      if (row->reversal && row->written > 0 && row->rule->money != SAFEGUARD_MONEY_OUT)
        g_ptr_array_add (reversals, row);
    }
  report_workbook (self, findings);
  report_hidden ("import-hidden-rows-left-out", left_out, findings);
  report_hidden ("import-hidden-rows-still-count", still_counted, findings);
  if (!has_money_in && self->columns.mapping->amount >= 0 && self->columns.direction < 0)
    report ("import-has-no-money-in", reversals, findings);
  report ("import-total-left-out", total, findings);
  report ("import-row-retracted", removed, findings);
}
