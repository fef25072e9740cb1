/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the columns of a table whose dates have the month before the day. */
#include "safeguard-month-first-private.h"

#include "safeguard-cell-private.h"

/* The numbers of dates in a column that can only be day first, or only month first. */
typedef struct
{
  guint day_first, month_first;
} Evidence;

/* A quick check for text such as "/28/" after a number, which few files have. */
static gboolean
may_have_any (const char *text, gsize length)
{
  for (gsize i = 1; i + 4 < length; i++)
    if (text[i] == text[i + 3] && (text[i] == '/' || text[i] == '-' || text[i] == '.')
        && g_ascii_isdigit (text[i - 1]) && g_ascii_isdigit (text[i + 1])
        && g_ascii_isdigit (text[i + 2]) && g_ascii_isdigit (text[i + 4])
        && (text[i + 1] - '0') * 10 + (text[i + 2] - '0') > 12)
      return TRUE;

  return FALSE;
}

static void
count_row (SafeguardMonthFirst *self, const SafeguardExtractRow *row)
{
  if (row->n_held > self->columns->len)
    g_array_set_size (self->columns, row->n_held);
  for (guint i = 0; i < row->n_held; i++)
    {
      SafeguardCell cell = safeguard_cell_read (safeguard_extract_field (row, i));
      guint day = safeguard_cell_find_day (cell.text, cell.length);
      Evidence *evidence = &g_array_index (self->columns, Evidence, i);

      evidence->day_first += day == 1 ? 1 : 0;
      evidence->month_first += day == 2 ? 1 : 0;
    }
}

static gboolean
count_dates (SafeguardMonthFirst *self,
             SafeguardExtract *extract,
             gboolean has_month_first,
             GError **error)
{
  gboolean has_day_first = FALSE;

  self->columns = g_array_new (FALSE, TRUE, sizeof (Evidence));
  while (safeguard_extract_get_n_rows (extract) > 0)
    {
      for (guint i = 0; i < safeguard_extract_get_n_rows (extract); i++)
        count_row (self, safeguard_extract_get_row (extract, i));
      if (!safeguard_extract_read_on (extract, error))
        return FALSE;
    }
  for (guint i = 0; i < self->columns->len; i++)
    {
      const Evidence *evidence = &g_array_index (self->columns, Evidence, i);

      has_month_first = has_month_first || evidence->month_first > evidence->day_first;
      has_day_first = has_day_first || evidence->day_first > evidence->month_first;
    }
  self->is_usual = has_month_first && !has_day_first;
  if (!has_month_first)
    safeguard_month_first_clear (self);

  return safeguard_extract_start_again (extract, error);
}

gboolean
safeguard_month_first_find (SafeguardMonthFirst *self, SafeguardExtract *extract, GError **error)
{
  gsize length;
  const char *text = safeguard_extract_get_text (extract, &length);

  return !may_have_any (text, length) || count_dates (self, extract, FALSE, error);
}

gboolean
safeguard_month_first_assume (SafeguardMonthFirst *self, SafeguardExtract *extract, GError **error)
{
  return count_dates (self, extract, TRUE, error);
}

void
safeguard_month_first_clear (SafeguardMonthFirst *self)
{
  g_clear_pointer (&self->columns, g_array_unref);
}

gboolean
safeguard_month_first_has (const SafeguardMonthFirst *self, guint column)
{
  const Evidence *evidence = self->columns != NULL && column < self->columns->len
                                 ? &g_array_index (self->columns, Evidence, column)
                                 : NULL;

  if (evidence == NULL || evidence->month_first == evidence->day_first)
    return self->columns != NULL && self->is_usual;

  return evidence->month_first > evidence->day_first;
}
