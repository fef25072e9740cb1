/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Ticks and crosses, including those that lost their symbol font in a CSV or .xls file. */
#include "safeguard-office-formats-private.h"

#include <string.h>

#define CROSSED_BOX "☒"

/* Returns the tick or cross that a cell of one character shows, or NULL. */
static const char *
find_symbol (const char *text, gboolean *was_wingdings)
{
  const char *rest = g_utf8_next_char (text);
  gunichar character = g_utf8_get_char (text);

  /* A variation selector may follow an emoji. */
  if (*rest != '\0' && strcmp (rest, "\xef\xb8\x8f") != 0)
    return NULL;
  if (g_utf8_strchr ("✓✔√☑✅🗸🗹", -1, character) != NULL)
    return SAFEGUARD_TICK;
  if (g_utf8_strchr ("✗✘✕✖❌❎🗴🗶" SAFEGUARD_EMPTY_BOX, -1, character) != NULL)
    return SAFEGUARD_CROSS;
  if (g_utf8_strchr ("üûþý", -1, character) == NULL)
    return safeguard_typeface_get_symbol (SAFEGUARD_TYPEFACE_ORDINARY, character);
  *was_wingdings = TRUE;

  return safeguard_typeface_get_symbol (SAFEGUARD_TYPEFACE_WINGDINGS, character);
}

/* In Wingdings 2, "P" is a tick and "O" is a cross. "P" already means present. This applies to a
 * sheet without fonts that has no other single letters but those for apologies and deputy, and no
 * key for "O". */
static void
read_lost_crosses (SafeguardOffice *self, SafeguardOfficeSheet *sheet)
{
  g_autoptr (GPtrArray) crosses = g_ptr_array_new ();
  guint n_ticks = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, sheet->rows)
    for (const char **cell = row->cells; cell < row->cells + row->n_cells; cell++)
      if (strcmp (*cell, "O") == 0)
        g_ptr_array_add (crosses, cell);
      else if (strcmp (*cell, "P") == 0)
        n_ticks++;
      else if (g_ascii_isalpha (**cell) && (*cell)[1] == '\0'
                   ? **cell != 'A' && **cell != 'D'
                   : strstr (*cell, "O =") != NULL || strstr (*cell, "O=") != NULL)
        return;
  if (crosses->len == 0 || n_ticks <= crosses->len)
    return;
  for (guint i = 0; i < crosses->len; i++)
    *(const char **)crosses->pdata[i] = SAFEGUARD_CROSS;
  safeguard_office_warn (self, (SafeguardCellPlace){sheet->file, sheet->sheet},
                         "\"O\" is read as a cross that has lost its font. If it means something "
                         "else, add a key such as \"O = online\"");
}

void
safeguard_office_unify_ticks (SafeguardOffice *self, SafeguardOfficeSheet *sheet)
{
  g_autoptr (GPtrArray) crossed_boxes = g_ptr_array_new ();
  gboolean was_wingdings = FALSE, has_ticks = FALSE, has_empty_boxes = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, sheet->rows)
    for (const char **cell = row->cells; cell < row->cells + row->n_cells; cell++)
      {
        if ((guchar)(*cell)[0] < 0x80)
          continue;

        const char *symbol = find_symbol (*cell, &was_wingdings);

        has_empty_boxes |= strcmp (*cell, SAFEGUARD_EMPTY_BOX) == 0;
        has_ticks |= g_strcmp0 (symbol, SAFEGUARD_TICK) == 0;
        if (symbol != NULL)
          *cell = symbol;
        else if (strcmp (*cell, CROSSED_BOX) == 0)
          g_ptr_array_add (crossed_boxes, cell);
      }
  /* Word's check box shows a cross when it is selected. Beside ticks, a cross means no. */
  for (guint i = 0; i < crossed_boxes->len && (has_ticks || has_empty_boxes); i++)
    *(const char **)crossed_boxes->pdata[i] = has_ticks ? SAFEGUARD_CROSS : SAFEGUARD_TICK;
  if (sheet->formatting == NULL || sheet->formatting->is_partial)
    read_lost_crosses (self, sheet);
  if (was_wingdings)
    safeguard_office_remark (self, SAFEGUARD_YEAR_REMARK_READ_AS,
                             (SafeguardCellPlace){sheet->file, sheet->sheet},
                             "\"ü\" and \"þ\" are read as ticks, and \"û\" and \"ý\" as crosses, "
                             "as the Wingdings font shows them");
}

/* Whether @column, or the whole grid if that is NULL, has @tick and otherwise only @cross. */
static gboolean
has_only (const SafeguardOfficeTable *table,
          const SafeguardOfficeColumn *only,
          const char *tick,
          const char *cross)
{
  gboolean has_tick = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
      {
        const char *text = safeguard_office_cell (row, column->index);

        if (only != NULL ? column != only
                         : !column->is_series && !safeguard_office_column_is (column, "came"))
          continue;
        has_tick |= strcmp (text, tick) == 0;
        if (*text != '\0' && strcmp (text, tick) != 0 && strcmp (text, cross) != 0
            && strcmp (text, SAFEGUARD_CROSS) != 0
            && (only != NULL || safeguard_office_read_mark (text) == SAFEGUARD_YEAR_PRESENCE_CAME))
          return FALSE;
      }

  return has_tick;
}

static void
replace_all (SafeguardOfficeTable *table,
             const SafeguardOfficeColumn *column,
             const char *from,
             const char *to)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    if (strcmp (safeguard_office_cell (row, column->index), from) == 0)
      row->cells[column->index] = to;
}

static gboolean
is_explained (SafeguardOffice *self, const SafeguardOfficeTable *table, const char *text)
{
  return safeguard_office_explain (self, table->sheet, text) != text;
}

static void
check_closing_column (SafeguardOffice *self,
                      SafeguardOfficeTable *table,
                      const SafeguardOfficeColumn *column)
{
  gboolean is_status = safeguard_office_column_is (column, "status");
  /* In a status column, "a" and "r" are more likely to be amber and red. */
  const char *letter = has_only (table, column, "P", "O")                 ? "P"
                       : !is_status && has_only (table, column, "a", "r") ? "a"
                                                                          : NULL;

  if (is_status && !is_explained (self, table, SAFEGUARD_TICK))
    replace_all (table, column, SAFEGUARD_TICK, "Done");
  if (letter != NULL && !is_explained (self, table, letter))
    safeguard_office_warn (
        self, safeguard_office_table_place (table, column),
        safeguard_office_print (self,
                                "\"%s\" in the \"%s\" column may be a tick that has lost its font. "
                                "These rows count as open. Give the .xlsx file, or type \"Done\"",
                                letter, column->heading));
}

void
safeguard_office_check_ticks (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  if (safeguard_office_table_is (table, "actions") || safeguard_office_table_is (table, "risks"))
    {
      SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
        if (safeguard_office_column_is (column, "status")
            || safeguard_office_column_is (column, "finished")
            || safeguard_office_column_is (column, "closed"))
          check_closing_column (self, table, column);
    }
  /* Otherwise nobody would have attended any meeting. */
  else if (safeguard_office_table_is (table, "attendance") && !is_explained (self, table, "a")
           && has_only (table, NULL, "a", "r"))
    safeguard_office_warn (self, safeguard_office_table_place (table, NULL),
                           "nobody is marked as present. \"a\" is read as apologies, but may be a "
                           "tick that has lost its font. Give the .xlsx file, or type \"Y\"");
}
