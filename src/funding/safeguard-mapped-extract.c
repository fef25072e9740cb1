/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Parses an extract into rows. */
#include "safeguard-mapped-private.h"

#include "safeguard-heading-private.h"
#include "safeguard-issue-remedy-private.h"

#include <string.h>

/* Each row becomes an event, which the fund keeps in memory. */
#define MAX_ROWS 500000

static gboolean
is_blank_or_zero (const char *text)
{
  SafeguardPounds pounds;

  text += strspn (text, " \t\r\n");
  if (*text == '\0')
    return TRUE;

  /* Formulas leave zeros and dashes in empty rows, but not letters. */
  return !g_ascii_isalpha (*text) && safeguard_pounds_parse (text, &pounds, NULL)
         && pounds.pence == 0;
}

/* Systems that print pages repeat the headings on each. */
static gboolean
repeats_headings (const SafeguardMappedColumns *self, const SafeguardExtractRow *row)
{
  for (guint i = 0; self->names != NULL && i < self->mapping->columns->len; i++)
    if (strcmp (safeguard_mapped_columns_get (self, row, (int)i),
                safeguard_mapped_columns_get (self, self->names, (int)i))
        != 0)
      return FALSE;

  return self->names != NULL;
}

gboolean
safeguard_mapped_columns_skips (const SafeguardMappedColumns *self, const SafeguardExtractRow *row)
{
  if (row->fault != NULL)
    return FALSE;
  if (repeats_headings (self, row))
    return TRUE;
  for (guint i = 0; i < row->n_held; i++)
    if (!is_blank_or_zero (row->held[i]))
      return FALSE;

  return TRUE;
}

/* --- money that comes back */

/* A few incoming amounts among payments are refunds. If all seem to be incoming, the extract's
 * signs are missing or reversed. */
static gboolean
has_refunds (const SafeguardMappedExtract *self)
{
  guint n_out = 0, n_back = 0;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardMappedRow, row, self->rows)
    {
      if (row->issue != NULL || row->rule == NULL)
        continue;
      n_back += row->refund ? 1 : 0;
      n_out += !row->reversal && row->money == SAFEGUARD_MONEY_OUT ? 1 : 0;
    }

  return n_out > 0 && n_back <= n_out;
}

/* How to correct a mapping that reads money in as money out. */
static const char *
advise_on_signs (const SafeguardMappedColumns *columns)
{
  gboolean has_amount_column = columns->mapping->amount >= 0;

  if (!has_amount_column)
    return "swap 'debit' and 'credit' under 'columns'";
  if (columns->direction >= 0)
    return "check the column that says which way the money goes";
  if (columns->mapping->in_is_negative)
    return "change 'money-in: negative' to 'money-in: positive'";

  return "put 'money-in: negative' in the mapping, or give the in/out "
         "column as 'direction' under 'columns'";
}

/* What to put in the mapping if @row really goes the other way from its rule, and what to put if
 * the signs are misread. (transfer full) */
static char *
advise_on_direction (const SafeguardMappedColumns *columns, const SafeguardMappedRow *row)
{
  const SafeguardFundMapping *mapping = columns->mapping;
  guint position = 0;

  g_ptr_array_find (mapping->rules, row->rule, &position);

  return g_strdup_printf (
      "If %s, copy rule %u of the mapping, put the copy above it, and add 'money: %s' to the "
      "copy's 'when'. If %s, %s.",
      row->refund ? "it is a refund" : "the income was reversed", position + 1,
      row->refund ? "in" : "out", row->refund ? "it is a payment" : "it is a receipt",
      advise_on_signs (columns));
}

static void
settle_refund (SafeguardMappedExtract *self, SafeguardMappedRow *row, gboolean signs_look_right)
{
  if (safeguard_node_get (row->rule->then, "heading") == NULL
      || safeguard_node_get (row->rule->then, "commitment") != NULL)
    {
      safeguard_mapped_row_refuse (row, &self->columns, SAFEGUARD_ERROR_ROW_WITHOUT_RULE,
                                   "this row is a refund of a payment made against a commitment",
                                   "Use a 'corrected' event to record the right amount for the "
                                   "payment, and add a rule to the mapping to leave the row out.");
      return;
    }
  if (signs_look_right || row->taken_back || row->rule->money == SAFEGUARD_MONEY_IN)
    return;

  g_autofree char *remedy = advise_on_direction (&self->columns, row);

  row->unsure = TRUE;
  safeguard_mapped_row_refuse (
      row, &self->columns, SAFEGUARD_ERROR_ROW_WITHOUT_RULE,
      strcmp (row->rule->type, "paid") == 0
          ? "this row is money coming in, but the matching rule is for 'paid'"
          : "this row is money coming in, but the matching rule is for 'spent'",
      remedy);
}

/* The same for debits on income codes: at least half of all rows must go the usual way. */
static gboolean
has_reversals (const SafeguardMappedExtract *self)
{
  gint margin = 0;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardMappedRow, row, self->rows)
    if (row->rule != NULL)
      margin += row->refund || row->reversal || row->issue != NULL ? -1 : 1;

  return margin >= 0;
}

static void
settle_reversal (SafeguardMappedExtract *self, SafeguardMappedRow *row, gboolean signs_look_right)
{
  if (safeguard_node_get (row->rule->then, "purpose") != NULL
      || safeguard_node_get (row->rule->then, "spend-by") != NULL)
    {
      safeguard_mapped_row_refuse (row, &self->columns, SAFEGUARD_ERROR_ROW_WITHOUT_RULE,
                                   "this row takes back money from a grant",
                                   "Use a 'corrected' event to record the right amount for the "
                                   "grant, and add a rule to the mapping to leave the row out.");
      return;
    }
  if (signs_look_right || row->taken_back || row->rule->money == SAFEGUARD_MONEY_OUT)
    return;

  g_autofree char *remedy = advise_on_direction (&self->columns, row);

  row->unsure = TRUE;
  safeguard_mapped_row_refuse (
      row, &self->columns, SAFEGUARD_ERROR_ROW_WITHOUT_RULE,
      "this row is money going out, but the matching rule is for 'received'", remedy);
}

static void
settle_refunds (SafeguardMappedExtract *self)
{
  gboolean are_refunds = has_refunds (self), are_reversals = has_reversals (self);

  SAFEGUARD_ARRAY_FOREACH (SafeguardMappedRow, row, self->rows)
    {
      if (row->refund && row->issue == NULL)
        settle_refund (self, row, are_refunds);
      else if (row->reversal)
        settle_reversal (self, row, are_reversals);
    }
}

/* --- the whole */

static void
clear_row (SafeguardMappedRow *row)
{
  g_clear_object (&row->issue);
  g_free (row->digest);
  g_free (row->marks);
}

static gboolean
reject_too_many_rows (const SafeguardMappedExtract *self, GError **error)
{
  SafeguardPlace place = {safeguard_extract_get_name (self->extract), 0, 0, NULL};
  g_autofree char *message = g_strdup_printf (
      "the extract has more than %d payments, which is too many to import at once", MAX_ROWS);
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_TOO_LARGE, &place, message,
      "Export fewer years at a time, and import each extract separately.");

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

static gboolean
read_rows (SafeguardMappedExtract *self, GError **error)
{
  for (guint i = self->columns.first; i < safeguard_extract_get_n_rows (self->extract); i++)
    {
      const SafeguardExtractRow *row = safeguard_extract_get_row (self->extract, i);
      SafeguardMappedRow mapped;

      if (safeguard_mapped_columns_skips (&self->columns, row))
        continue;
      if (self->rows->len == MAX_ROWS)
        return reject_too_many_rows (self, error);
      safeguard_mapped_row_read (&mapped, &self->columns, row);
      safeguard_mapped_extract_settle_hidden (self, &mapped);
      g_array_append_val (self->rows, mapped);
    }
  safeguard_mapped_extract_settle_total (self);
  safeguard_mapped_extract_mark_doubts (self);
  settle_refunds (self);
  safeguard_mapped_extract_explain_display (self);
  SAFEGUARD_ARRAY_FOREACH (SafeguardMappedRow, row, self->rows)
    {
      gboolean is_accepted = row->issue == NULL && row->rule != NULL;
      /* A hidden row may have been imported before, and must not seem to be missing. */
      gboolean may_be_known = row->unsure || (row->is_hidden_out && row->pence > 0);

      if (is_accepted || may_be_known)
        safeguard_mapped_row_identify (row, &self->columns);
    }

  return TRUE;
}

static guint
has_columns (const SafeguardExtract *extract, gpointer mapping)
{
  SafeguardMappedColumns columns;
  gboolean found = safeguard_mapped_columns_find (&columns, mapping, extract, NULL);

  safeguard_mapped_columns_clear (&columns);

  return found ? 1 : 0;
}

/* If the columns are not found, tries other delimiters, because a spreadsheet may have changed
 * it. */
static gboolean
find_columns (SafeguardMappedExtract *self, const SafeguardFundMapping *mapping, GError **error)
{
  gsize length;
  const char *text = safeguard_extract_get_text (self->extract, &length);
  SafeguardExtract *other;
  char delimiter;

  if (safeguard_mapped_columns_find (&self->columns, mapping, self->extract, error))
    return TRUE;
  delimiter = safeguard_delimiter_find (text, length, has_columns, (gpointer)mapping);
  if (delimiter == '\0')
    return FALSE;
  g_clear_error (error);
  other = safeguard_extract_read_again (self->extract, delimiter, error);
  if (other == NULL)
    return FALSE;
  safeguard_mapped_columns_clear (&self->columns);
  safeguard_extract_free (self->extract);
  self->extract = other;

  return safeguard_mapped_columns_find (&self->columns, mapping, other, error);
}

SafeguardMappedExtract *
safeguard_fund_mapping_read (const SafeguardFundMapping *self,
                             const char *name,
                             GBytes *bytes,
                             GError **error)
{
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);
  g_autoptr (SafeguardMappedExtract) mapped = g_new0 (SafeguardMappedExtract, 1);
  GError *failure = NULL;

  mapped->rows = g_array_new (FALSE, FALSE, sizeof (SafeguardMappedRow));
  g_array_set_clear_func (mapped->rows, (GDestroyNotify)clear_row);
  mapped->extract
      = safeguard_fund_mapping_is_workbook (bytes)
            ? safeguard_fund_mapping_read_workbook (self, name, bytes, &mapped->sheet, error)
            : safeguard_extract_read (name, text != NULL ? text : "", length, self->encoding,
                                      self->delimiter, error);
  if (mapped->extract == NULL)
    return NULL;
  if (!find_columns (mapped, self, &failure)
      || !safeguard_mapped_columns_survey (&mapped->columns, &failure))
    {
      g_propagate_error (error, failure);
      return NULL;
    }

  return read_rows (mapped, error) ? g_steal_pointer (&mapped) : NULL;
}

void
safeguard_mapped_extract_free (SafeguardMappedExtract *self)
{
  safeguard_mapped_columns_clear (&self->columns);
  safeguard_mapped_sheet_clear (&self->sheet);
  g_array_unref (self->rows);
  g_clear_pointer (&self->extract, safeguard_extract_free);
  g_free (self);
}

SafeguardDayNumber
safeguard_mapped_extract_get_first_day (const SafeguardMappedExtract *self, SafeguardDayNumber from)
{
  SafeguardDayNumber first = 0, any = 0;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardMappedRow, row, self->rows)
    {
      if (row->day == 0 || row->day < from)
        continue;
      any = any == 0 ? row->day : MIN (any, row->day);
      if (row->issue == NULL && row->rule != NULL)
        first = first == 0 ? row->day : MIN (first, row->day);
    }

  return first != 0 ? first : any;
}

void
safeguard_mapped_extract_refuse_before (SafeguardMappedExtract *self, SafeguardDayNumber day)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardMappedRow, row, self->rows)
    {
      if (row->day == 0 || row->day >= day || row->issue != NULL || row->rule == NULL)
        continue;
      safeguard_mapped_row_refuse (
          row, &self->columns, SAFEGUARD_ERROR_NO_EDITION,
          "the date is before the area's earliest arrangements included in libsafeguard",
          "If the date is a typo, correct it and import the extract again. Otherwise, add a rule "
          "to the mapping to leave the row out.");
      g_clear_pointer (&row->digest, g_free);
    }
}

void
safeguard_mapped_extract_add_row_to_error (const SafeguardMappedExtract *self,
                                           SafeguardDayNumber day,
                                           GError **error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (error != NULL ? *error : NULL);

  if (issue == NULL || safeguard_issue_get_code (issue) != SAFEGUARD_ERROR_NO_EDITION)
    return;
  SAFEGUARD_ARRAY_FOREACH (const SafeguardMappedRow, row, self->rows)
    {
      SafeguardPlace place
          = {safeguard_extract_get_name (self->extract), row->row->line, 0, "date"};
      g_autofree char *remedy = NULL;
      g_autoptr (SafeguardIssue) placed = NULL;

      if (row->day != day)
        continue;
      remedy = g_strconcat ("If the date is a typo, correct it in the extract. ",
                            safeguard_issue_get_remedy (issue), NULL);
      placed = safeguard_issue_new_at (issue, &place);
      safeguard_issue_set_remedy (placed, remedy);
      g_clear_error (error);
      safeguard_error_set_issue (error, placed);
      return;
    }
}
