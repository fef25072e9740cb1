/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the tables in a sheet or CSV file. Empty rows and columns separate them, and a single text
 * cell above a table is its title. */
#include "safeguard-draft-private.h"

#include <math.h>
#include <string.h>

#include "safeguard-error-private.h"
#include "safeguard-heading-private.h"
#include "safeguard-workbook-private.h"

static const char *
keep_field (SafeguardDrafting *self, const SafeguardExtractRow *row, guint field)
{
  SafeguardCellValue value = safeguard_extract_value (row, field);
  char digits[G_ASCII_DTOSTR_BUF_SIZE];

  if (value.type != SAFEGUARD_CELL_TYPE_NUMBER || !(fabs (value.number) < 1e15))
    return safeguard_drafting_keep (self, safeguard_extract_field (row, field));

  /* 0.216 is kept as 0.21600000000000003. */
  char *end = digits + strlen (g_ascii_formatd (digits, sizeof digits, "%.6f", value.number));

  while (end[-1] == '0')
    end--;
  *(end[-1] == '.' ? end - 1 : end) = '\0';

  const char *text = safeguard_drafting_keep (self, digits);

  safeguard_numbers_add (self->draft->numbers, text, value.number, FALSE, FALSE);

  return text;
}

/* How many of its cells have a text, and the last of them. */
static guint
count_texts (const GPtrArray *row, const char **last)
{
  guint n = 0;

  for (guint i = 0; i < row->len; i++)
    if (*(const char *)row->pdata[i] != '\0')
      {
        *last = row->pdata[i];
        n++;
      }

  return n;
}

static guint
find_text (const GPtrArray *row)
{
  for (guint i = 0; i < row->len; i++)
    if (*(const char *)row->pdata[i] != '\0')
      return i;

  return G_MAXUINT;
}

/* Adds the side-by-side tables in these rows. Labels after an empty column start a new table. */
static void
add_tables (
    SafeguardDrafting *self, const SafeguardGrid *sheet, guint from, guint to, const char *title)
{
  gboolean is_used[SAFEGUARD_DRAFT_MAX_COLUMNS + 1] = {0};
  gboolean has_figures[SAFEGUARD_DRAFT_MAX_COLUMNS + 1] = {0};
  guint width = 0;

  for (guint i = from; i < to; i++)
    {
      const GPtrArray *row = sheet->rows->pdata[i];

      width = MAX (width, row->len);
      for (guint j = 0; j < row->len; j++)
        {
          is_used[j] |= *(const char *)row->pdata[j] != '\0';
          has_figures[j] |= safeguard_grid_is_figure (sheet, i, j);
        }
    }
  if (!safeguard_drafting_count (self, (gsize)(to - from) * width, width))
    return;
  for (guint left = 0, right = 1; left < width; left = right++)
    {
      if (!is_used[left])
        continue;
      while (right < width && (is_used[right - 1] || !is_used[right] || has_figures[right]))
        right++;

      SafeguardCellPlace at = {sheet->at.file, sheet->at.sheet, from + 1, left + 1};
      SafeguardGrid *grid = safeguard_grid_new (at, g_steal_pointer (&title));

      grid->numbers = sheet->numbers;
      g_ptr_array_add (self->draft->grids, grid);
      for (guint i = from; i < to; i++)
        {
          const GPtrArray *row = sheet->rows->pdata[i];
          GPtrArray *own = safeguard_grid_add_row (grid);

          for (guint j = left; j < MIN (right, row->len); j++)
            g_ptr_array_add (own, row->pdata[j]);
        }
    }
}

static void
divide (SafeguardDrafting *self, const SafeguardGrid *sheet)
{
  const GPtrArray *rows = sheet->rows;
  const char *title = NULL, *text = NULL;

  for (guint from = 0; from < rows->len && !self->is_too_large;)
    {
      guint n = count_texts (rows->pdata[from], &text), to = from + 1;

      /* A single text cell with labels below and to its left is the heading of their figures. */
      if (n == 1 && to < rows->len && find_text (rows->pdata[to]) < find_text (rows->pdata[from]))
        n++;
      if (n == 1)
        title = strlen (text) <= SAFEGUARD_DRAFT_TITLE_LENGTH ? text : NULL;
      /* An empty row before more figures is only a space, as above a total. */
      for (guint i = to; n > 1 && i < rows->len; i++)
        if (count_texts (rows->pdata[i], &text) > 0)
          {
            if (i > to && !safeguard_grid_row_has_figures (sheet, i))
              break;
            to = i + 1;
          }
      if (n > 1)
        add_tables (self, sheet, from, to, g_steal_pointer (&title));
      from = to;
    }
}

static gboolean
read_extract (SafeguardDrafting *self,
              const char *name,
              const SafeguardExtract *extract,
              GError **error)
{
  SafeguardGrid *sheet = safeguard_grid_new ((SafeguardCellPlace){self->name, name, 1, 1}, NULL);
  const SafeguardExtractRow *broken = NULL;
  SafeguardDrafting held = *self;
  guint line = 1;

  sheet->numbers = self->draft->numbers;
  for (guint i = 0; i < safeguard_extract_get_n_rows (extract) && broken == NULL; i++)
    {
      const SafeguardExtractRow *row = safeguard_extract_get_row (extract, i);

      if (row->fault != NULL)
        broken = row;
      if (row->n_held == 0)
        continue;
      if (!safeguard_drafting_count (
              &held, (gsize)row->n_held + (row->line - MIN (line, row->line)), row->n_held))
        break;
      for (; line < row->line; line++)
        safeguard_grid_add_row (sheet);
      line = row->line + MAX (row->n_lines, 1);

      GPtrArray *cells = safeguard_grid_add_row (sheet);

      for (guint j = 0; j < row->n_held; j++)
        {
          g_ptr_array_add (cells, (gpointer)keep_field (self, row, j));
          safeguard_drafting_add_passage (
              self, safeguard_extract_field (row, j),
              &(SafeguardCellPlace){self->name, name, sheet->rows->len, j + 1});
        }
    }
  self->is_too_large |= held.is_too_large;
  if (broken == NULL)
    divide (self, sheet);
  else
    {
      const SafeguardPlace place = {self->name, broken->line, 1, NULL};

      safeguard_error_set (error, SAFEGUARD_ERROR_MALFORMED_TEXT, &place, NULL, "%s",
                           broken->fault);
    }
  safeguard_grid_free (sheet);

  return broken == NULL;
}

gboolean
safeguard_drafting_read_workbook (SafeguardDrafting *self, GBytes *bytes, GError **error)
{
  g_autoptr (SafeguardWorkbook) workbook
      = safeguard_workbook_open (self->name, bytes, NULL, NULL, error);

  if (workbook == NULL)
    return FALSE;

  const GPtrArray *sheets = safeguard_workbook_get_sheets (workbook);

  for (guint i = 0; i < sheets->len && !self->is_too_large; i++)
    {
      const SafeguardSheet *sheet = sheets->pdata[i];
      g_autoptr (GBytes) cells = safeguard_workbook_read_sheet (workbook, sheet, error);
      g_autoptr (SafeguardExtract) extract
          = cells != NULL ? safeguard_extract_read_sheet (self->name, cells, FALSE, error) : NULL;

      if (extract == NULL
          || !read_extract (self, safeguard_drafting_keep (self, sheet->name), extract, error))
        return FALSE;
    }

  return TRUE;
}

/* Commas also appear within figures, so a field that contains another delimiter does not count. */
static guint
fit_delimiter (const SafeguardExtract *extract, gpointer data)
{
  guint fit = 0;

  for (guint i = 0; i < MIN (safeguard_extract_get_n_rows (extract), SAFEGUARD_HEADING_MAX_ABOVE);
       i++)
    {
      const SafeguardExtractRow *row = safeguard_extract_get_row (extract, i);
      guint n = row->fault == NULL && row->n_fields > 1 ? row->n_fields : 0;

      for (guint j = 0; j < row->n_held && n > 0; j++)
        n -= strpbrk (row->held[j], ";\t|") != NULL;
      fit += n;
    }

  return fit;
}

gboolean
safeguard_drafting_read_csv (SafeguardDrafting *self,
                             const char *text,
                             gsize length,
                             GError **error)
{
  char delimiter = safeguard_delimiter_find (text, length, fit_delimiter, NULL);
  g_autoptr (SafeguardExtract) extract = safeguard_extract_read (
      self->name, text, length, "UTF-8", delimiter != '\0' ? delimiter : ',', error);

  return extract != NULL && read_extract (self, NULL, extract, error);
}
