/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reports the cells that cannot be read, and asks about those that have amounts.
 *
 * An amount that cannot be read is unknown, so a total without it is only provisional. */
#include "safeguard-office-unreadable-private.h"
#include "safeguard-office-doubts-private.h"

#include <string.h>

static gconstpointer *
find_trait (SafeguardOffice *self,
            const SafeguardOfficeSheet *sheet,
            guint row,
            guint column,
            SafeguardOfficeTrait trait)
{
  const gconstpointer key[]
      = {sheet, GUINT_TO_POINTER (row), GUINT_TO_POINTER (column), GUINT_TO_POINTER (trait)};

  return safeguard_office_find_entry (self, key, G_N_ELEMENTS (key));
}

void
safeguard_office_set_trait (SafeguardOffice *self,
                            const SafeguardOfficeSheet *sheet,
                            guint row,
                            guint column,
                            SafeguardOfficeTrait trait,
                            guint value)
{
  *find_trait (self, sheet, row, column, trait) = GUINT_TO_POINTER (value);
}

guint
safeguard_office_get_trait (SafeguardOffice *self,
                            const SafeguardOfficeSheet *sheet,
                            guint row,
                            guint column,
                            SafeguardOfficeTrait trait)
{
  return GPOINTER_TO_UINT (*find_trait (self, sheet, row, column, trait));
}

void
safeguard_office_report_lost_cell (SafeguardOffice *self,
                                   SafeguardCellPlace at,
                                   gboolean may_hide,
                                   const char *says)
{
  GArray *remarks = self->records->remarks;
  guint n = remarks->len;

  safeguard_office_remark (self, SAFEGUARD_YEAR_REMARK_FAULT, at, "%s", says);
  if (remarks->len == n)
    return;
  g_array_index (remarks, SafeguardYearRemark, n).may_hide = may_hide;
  g_array_index (remarks, SafeguardYearRemark, n).is_lost_cell = TRUE;
}

gboolean
safeguard_office_may_be_formula (const SafeguardOfficeSheet *sheet, const char *text)
{
  return sheet->formatting != NULL && sheet->formatting->is_partial && *text == '\0'
         && text != safeguard_office_dash;
}

gboolean
safeguard_office_hides_amount (SafeguardOffice *self,
                               const SafeguardOfficeSheet *sheet,
                               const SafeguardOfficeRow *row,
                               guint column,
                               gboolean may_be_empty)
{
  const char *text = safeguard_office_cell (row, column);

  if (*text == '\0')
    return (!may_be_empty && safeguard_office_may_be_formula (sheet, text))
           || safeguard_office_get_trait (self, sheet, row->number, column,
                                          SAFEGUARD_TRAIT_UNREADABLE);
  if (safeguard_office_mentions ("in-kind", text))
    return FALSE;
  for (const char *c = text; *c != '\0'; c = g_utf8_next_char (c))
    if (g_unichar_isdigit (g_utf8_get_char (c)) || *c == '?' || *c == '#')
      return TRUE;

  return *safeguard_office_key (self, text) != '\0' && !safeguard_office_says ("no-money", text);
}

gboolean
safeguard_office_has_actuals (const SafeguardOfficeColumn *column)
{
  return safeguard_office_column_is (column, "amount") || safeguard_office_column_is (column, "in")
         || safeguard_office_column_is (column, "out");
}

SafeguardYearQuestion *
safeguard_office_ask_about_money (SafeguardOffice *self,
                                  SafeguardCellPlace at,
                                  const char *asks,
                                  const GPtrArray *answers)
{
  SafeguardYearQuestion *question = safeguard_office_ask (self, at, asks, answers);

  question->kind = "fund";
  question->is_about_values = TRUE;
  question->n_affected++;

  return question;
}

/* An answer covers only these cells, so it cannot hide one that breaks later. */
static const char *
name_cells (SafeguardOffice *self, const GArray *cells)
{
  g_autoptr (GChecksum) digest = g_checksum_new (G_CHECKSUM_SHA256);

  SAFEGUARD_ARRAY_FOREACH (SafeguardUnreadableCell, cell, cells)
    {
      g_checksum_update (digest, (const guchar *)cell->column->heading, -1);
      for (guint c = 0; c < cell->row->n_cells; c++)
        g_checksum_update (digest, (const guchar *)cell->row->cells[c], -1);
    }

  return safeguard_office_print (self, "unreadable %.10s", g_checksum_get_string (digest));
}

void
safeguard_office_ask_unreadable (SafeguardOffice *self,
                                 SafeguardOfficeTable *table,
                                 const GArray *cells)
{
  if (cells->len == 0)
    return;

  const char *name = name_cells (self, cells);

  if (g_strcmp0 (safeguard_office_get_mapped (self, "money", name), "nothing") == 0)
    return;

  const SafeguardUnreadableCell *first = &g_array_index (cells, SafeguardUnreadableCell, 0);
  gboolean is_xls = safeguard_office_may_be_formula (
      table->sheet, safeguard_office_cell (first->row, first->column->index));
  g_autoptr (GPtrArray) answers = g_ptr_array_new ();
  const char *which = cells->len == 1
                          ? "the amount"
                          : safeguard_office_print (self, "%u amounts, starting", cells->len);

  safeguard_office_add_answer (
      self, answers, "no money is missing", "money in %s = nothing",
      safeguard_office_describe_subject (
          self,
          safeguard_office_place_in (&(SafeguardOfficeLine){self, table, first->row},
                                     first->column),
          "and any other amount that cannot be read", name));

  SafeguardYearQuestion *question = safeguard_office_ask_about_money (
      self,
      safeguard_office_place_in (&(SafeguardOfficeLine){self, table, first->row}, first->column),
      safeguard_office_print (
          self, "I cannot read %s in row %u. %s. Or can you confirm that no money is missing?",
          which, first->row->number,
          is_xls ? "A formula in an .xls file looks empty, so save the file as .xlsx"
                 : "Type each amount as a number"),
      answers);

  SAFEGUARD_ARRAY_FOREACH (SafeguardUnreadableCell, cell, cells)
    safeguard_question_add_row (question, cell->parts,
                                &(SafeguardOfficeLine){self, table, cell->row});
}
