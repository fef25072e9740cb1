/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the heading row of an extract's table, and the position of each column. */
#include "safeguard-mapped-private.h"

#include "safeguard-heading-private.h"
#include "safeguard-nearest-private.h"

#include <string.h>

static const SafeguardMappingColumn *
column_at (const SafeguardMappedColumns *self, guint index)
{
  return &g_array_index (self->mapping->columns, SafeguardMappingColumn, index);
}

/* --- by their names */

/* How often @row has that name; @place gets where. */
static guint
count_name (const SafeguardExtractRow *row, const char *name, guint *place)
{
  g_autofree char *folded = safeguard_text_fold (name);
  guint n = 0;

  for (guint i = 0; i < row->n_held; i++)
    {
      g_autofree char *other = safeguard_text_fold (row->held[i]);

      if (strcmp (folded, other) != 0
          && strcmp (folded, safeguard_mapped_skip_apostrophe (other)) != 0)
        continue;
      *place = i;
      n++;
    }

  return n;
}

/* How many of the mapping's columns @row names, once each; their places are kept. */
static guint
place_names (SafeguardMappedColumns *self, const SafeguardExtractRow *row)
{
  guint n = 0;

  for (guint i = 0; i < self->mapping->columns->len; i++)
    n += count_name (row, column_at (self, i)->name, &self->places[i]) == 1 ? 1 : 0;

  return n;
}

/* A data row has a date or an amount, and may contain people's names. */
static gboolean
is_data (const SafeguardMappedColumns *self, const SafeguardExtractRow *row)
{
  SafeguardDayNumber day;
  SafeguardPounds pounds;

  for (guint i = 0; i < row->n_held; i++)
    if (safeguard_date_format_read (self->mapping->date_format, row->held[i], &day)
        || safeguard_pounds_parse (row->held[i], &pounds, NULL))
      return TRUE;

  return FALSE;
}

static gboolean
reject_headings (const SafeguardMappedColumns *self, const SafeguardExtractRow *row, GError **error)
{
  static const char remedy[]
      = "If the extract has no column headings, give the column numbers in the mapping, for "
        "example columns: {date: 1, description: 2, amount: 3}.";
  SafeguardPlace place
      = {safeguard_extract_get_name (self->extract), row != NULL ? row->line : 0, 0, NULL};
  g_autofree char *message
      = row == NULL ? g_strdup ("the extract has no rows")
                    : g_strdup_printf ("the extract has no heading row with '%.60s' and the other "
                                       "columns named in the mapping",
                                       column_at (self, (guint)self->mapping->date)->name);
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      row != NULL ? SAFEGUARD_ERROR_UNKNOWN_COLUMN : SAFEGUARD_ERROR_MALFORMED_ROW, &place, message,
      row != NULL ? remedy
                  : "Export it again, and check that the file has rows before you import it.");

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

/* Reports the error for the row that has most of the headings. */
static gboolean
reject_column (const SafeguardMappedColumns *self, const SafeguardExtractRow *row, GError **error)
{
  g_autofree const char **names = g_new0 (const char *, row->n_held + 1);
  const SafeguardMappingColumn *column = NULL;
  guint n_found = 0, place;

  for (guint i = 0; i < self->mapping->columns->len && column == NULL; i++)
    {
      n_found = count_name (row, column_at (self, i)->name, &place);
      column = n_found != 1 ? column_at (self, i) : NULL;
    }
  for (guint i = 0; i < row->n_held; i++)
    names[i] = row->held[i];

  g_autofree char *path = safeguard_node_get_path (column->node);
  SafeguardPlace where = {safeguard_extract_get_name (self->extract), row->line, 0, path};
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_COLUMN, &where,
                       n_found == 0 ? safeguard_nearest (column->name, names) : NULL,
                       n_found == 0 ? "the extract has no column called '%.60s'"
                                    : "the extract has two columns called '%.60s'",
                       column->name);

  return FALSE;
}

typedef struct
{
  SafeguardMappedColumns *columns;
  const SafeguardExtractRow *best; /* the best incomplete heading row */
  guint most;                      /* how many headings it has */
} Search;

static guint
fit_names (const SafeguardExtractRow *row, gpointer data)
{
  Search *search = data;
  guint n = place_names (search->columns, row);

  if (n == search->columns->mapping->columns->len)
    return SAFEGUARD_HEADING_FITS_WHOLLY;
  if (search->best == NULL || n > search->most)
    {
      search->best = row;
      search->most = n;
    }

  return 0;
}

static gboolean
find_names (SafeguardMappedColumns *self, guint from, GError **error)
{
  Search search = {self, NULL, 0};
  int place = safeguard_heading_find (self->extract, from, fit_names, &search);

  if (place < 0 && search.most > 0)
    {
      guint last = safeguard_extract_get_n_rows (self->extract) - 1;

      self->n_found
          = search.best != safeguard_extract_get_row (self->extract, last) ? search.most : 0;
    }
  if (place < 0)
    return search.most > 0 && !is_data (self, search.best)
               ? reject_column (self, search.best, error)
               : reject_headings (self, search.best, error);
  self->names = safeguard_extract_get_row (self->extract, (guint)place);
  self->n_columns = self->names->n_fields;
  self->first = (guint)place + 1;

  return TRUE;
}

/* --- by their numbers */

/* There may still be a title or headings above the first row that has a digit in its date
 * column. */
static gboolean
find_numbers (SafeguardMappedColumns *self, guint from)
{
  guint n_rows = safeguard_extract_get_n_rows (self->extract), last = 0;

  for (guint i = 0; i < self->mapping->columns->len; i++)
    {
      self->places[i] = (guint)g_ascii_strtoull (column_at (self, i)->name, NULL, 10) - 1;
      last = MAX (last, self->places[i]);
    }
  for (guint i = from; i < n_rows && i < from + SAFEGUARD_HEADING_MAX_ABOVE; i++)
    {
      const SafeguardExtractRow *row = safeguard_extract_get_row (self->extract, i);

      if (row->fault != NULL || row->n_fields <= last
          || strpbrk (safeguard_mapped_columns_get (self, row, self->mapping->date), "0123456789")
                 == NULL)
        continue;
      self->n_columns = row->n_fields;
      self->first = i;
      return TRUE;
    }

  return FALSE;
}

/* --- either */

gboolean
safeguard_mapped_columns_find (SafeguardMappedColumns *self,
                               const SafeguardFundMapping *mapping,
                               const SafeguardExtract *extract,
                               GError **error)
{
  guint from = 0;

  *self = (SafeguardMappedColumns){.mapping = mapping, .extract = extract, .direction = -1};
  self->places = g_new0 (guint, mapping->columns->len + 1);
  while (from < safeguard_extract_get_n_rows (extract)
         && safeguard_extract_get_row (extract, from)->line <= mapping->skip)
    from++;
  if (!mapping->has_numbers)
    return find_names (self, from, error);

  return find_names (self, from, NULL) || find_numbers (self, from)
         || find_names (self, from, error);
}

void
safeguard_mapped_columns_clear (SafeguardMappedColumns *self)
{
  g_clear_pointer (&self->places, g_free);
}

const char *
safeguard_mapped_columns_get (const SafeguardMappedColumns *self,
                              const SafeguardExtractRow *row,
                              int column)
{
  return safeguard_mapped_skip_apostrophe (safeguard_extract_field (row, self->places[column]));
}
