/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Handles the rows that a workbook shows differently from their values: hidden rows, codes with
 * extra zeros, and amounts in another unit. */
#include "safeguard-mapped-private.h"

#include "safeguard-hint-private.h"
#include "safeguard-issue-remedy-private.h"

#include <string.h>

void
safeguard_mapped_extract_settle_hidden (const SafeguardMappedExtract *self, SafeguardMappedRow *row)
{
  const SafeguardSheetDisplay *display = self->sheet.display;

  row->is_hidden = display != NULL && safeguard_sheet_display_hides_row (display, row->row->line);
  if (!row->is_hidden || self->columns.mapping->hidden != SAFEGUARD_HIDDEN_LEAVE_OUT)
    return;

  gboolean would_count = row->rule != NULL || row->issue != NULL;

  g_clear_object (&row->issue);
  *row = (SafeguardMappedRow){.row = row->row,
                              .day = row->day,
                              .written_day = row->written_day,
                              .written = row->written,
                              .pence = row->pence,
                              .money = row->money,
                              .is_hidden = TRUE,
                              .is_hidden_out = would_count};
}

/* The fields of @row as they are shown, which are kept in @texts. Returns NULL if no column of the
 * mapping shows extra zeros. (transfer container) */
static const char **
pad_fields (const SafeguardMappedExtract *self, const SafeguardExtractRow *row, GPtrArray *texts)
{
  const char **fields = NULL;

  for (guint i = 0; i < self->columns.mapping->columns->len; i++)
    {
      guint place = self->columns.places[i];
      char *padded = safeguard_number_style_dup_padded (
          safeguard_sheet_display_get_style (self->sheet.display, row->line, place + 1),
          safeguard_extract_field (row, place));

      if (padded == NULL)
        continue;
      if (fields == NULL)
        fields = g_memdup2 (row->held, row->n_held * sizeof *fields);
      fields[place] = padded;
      g_ptr_array_add (texts, padded);
    }

  return fields;
}

static gboolean
have_same_result (const SafeguardMappingRule *one, const SafeguardMappingRule *other)
{
  if (one->then == NULL || other->then == NULL)
    return one->then == other->then;

  return safeguard_node_equal (one->then, other->then);
}

guint
safeguard_mapped_extract_find_padded_rule (const SafeguardMappedExtract *self,
                                           const SafeguardMappedRow *row)
{
  gboolean is_zero = row->day != 0 && row->pence == 0;

  if (self->sheet.display == NULL || is_zero)
    return 0;

  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);
  g_autofree const char **fields = pad_fields (self, row->row, texts);
  SafeguardExtractRow shown = *row->row;

  if (fields == NULL)
    return 0;
  shown.held = fields;

  const GPtrArray *rules = self->columns.mapping->rules;
  const SafeguardMappingRule *used
      = safeguard_mapped_columns_find_rule (&self->columns, row->row, row->money);
  const SafeguardMappingRule *meant
      = safeguard_mapped_columns_find_rule (&self->columns, &shown, row->money);

  if (meant == NULL || (used != NULL && have_same_result (used, meant)))
    return 0;
  for (guint i = 0; rules->pdata[i] != used; i++)
    if (rules->pdata[i] == meant)
      return i + 1;

  return 0;
}

SafeguardMoneyUnit
safeguard_mapped_extract_find_unit (const SafeguardMappedExtract *self, int column)
{
  const SafeguardExtractRow *names = self->columns.names;

  if (names == NULL || column < 0)
    return SAFEGUARD_UNIT_POUNDS;

  SafeguardMoneyUnit unit
      = safeguard_money_unit_read (safeguard_mapped_columns_get (&self->columns, names, column));

  for (guint i = 0;
       unit == SAFEGUARD_UNIT_POUNDS && safeguard_extract_get_row (self->extract, i) != names; i++)
    {
      const SafeguardExtractRow *title = safeguard_extract_get_row (self->extract, i);

      /* A title has words, unlike a code such as "A000". */
      if (title->n_held > 0 && strpbrk (title->held[0], " £") != NULL)
        unit = safeguard_money_unit_read (title->held[0]);
    }

  return unit;
}

void
safeguard_mapped_extract_explain_display (SafeguardMappedExtract *self)
{
  for (guint i = 0; self->sheet.display != NULL && i < self->rows->len; i++)
    {
      SafeguardMappedRow *row = &g_array_index (self->rows, SafeguardMappedRow, i);

      if (row->issue == NULL)
        continue;

      g_autofree char *usual = safeguard_issue_dup_hinted_remedy (row->issue);
      g_autoptr (GString) remedy = g_string_new (usual);
      guint rule = safeguard_mapped_extract_find_padded_rule (self, row);

      if (rule > 0)
        g_string_append_printf (
            remedy,
            " Rule %u would match, but the code's leading or trailing zeros are only "
            "the cell's format. Add the code to that rule without those zeros.",
            rule);
      if (row->is_hidden && self->columns.mapping->hidden == SAFEGUARD_HIDDEN_NOT_SAID)
        g_string_append (remedy, " The row is hidden in the workbook. To skip hidden rows, put "
                                 "'hidden: leave-out' in the mapping.");
      safeguard_issue_set_remedy (row->issue, remedy->str);
    }
}
