/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-caseload-private.h"

/* The activity of a caseload at a terminal. */

/* --- cells */

static char *
to_cell (gint64 number)
{
  if (number == SAFEGUARD_ACTIVITY_UNKNOWN)
    return NULL;

  return number >= 0 ? g_strdup_printf ("%" G_GINT64_FORMAT, number) : g_strdup ("*");
}

SafeguardActivityCells
safeguard_cli_activity_cells_new (const SafeguardActivityRow *row)
{
  SafeguardActivityCells cells = {to_cell (row->number), to_cell (row->last_year), NULL, NULL};
  char rate[G_ASCII_DTOSTR_BUF_SIZE];

  if (safeguard_activity_row_has_change (row))
    cells.change = g_strdup_printf ("%" G_GINT64_FORMAT, row->number - row->last_year);
  else if (cells.last_year != NULL && !row->in_part)
    cells.change = to_cell (SAFEGUARD_ACTIVITY_SUPPRESSED);
  cells.rate = row->rate < 0 ? to_cell ((gint64)row->rate)
                             : g_strdup (g_ascii_formatd (rate, sizeof rate, "%.1f", row->rate));

  return cells;
}

void
safeguard_cli_activity_cells_clear (SafeguardActivityCells *self)
{
  g_free (self->number);
  g_free (self->last_year);
  g_free (self->change);
  g_free (self->rate);
}

/* --- tables */

static void
add_row (GPtrArray *rows, const SafeguardActivityRow *row)
{
  SafeguardActivityCells cells = safeguard_cli_activity_cells_new (row);
  JsonObject *shown = json_object_new ();
  g_autofree char *more = safeguard_activity_row_has_change (row) && row->number > row->last_year
                              ? g_strconcat ("+", cells.change, NULL)
                              : NULL;
  g_autofree char *number = g_strconcat (cells.number, row->in_part ? " or more" : "", NULL);
  g_autofree char *group = row->by != NULL ? g_strconcat (row->by, ": ", row->group, NULL) : NULL;

  json_object_set_string_member (shown, "name", group == NULL ? row->name : "");
  json_object_set_string_member (shown, "group", group != NULL ? group : "");
  json_object_set_string_member (shown, "number", number);
  json_object_set_string_member (shown, "last_year", cells.last_year);
  json_object_set_string_member (shown, "change", more != NULL ? more : cells.change);
  json_object_set_string_member (shown, "rate", cells.rate);
  g_ptr_array_add (rows, shown);
  safeguard_cli_activity_cells_clear (&cells);
}

static void
print_limits (SafeguardPage *page, const GArray *activity, gboolean in_full)
{
  gboolean in_part = FALSE, has_last_year = FALSE;

  for (guint i = 0; i < activity->len; i++)
    {
      const SafeguardActivityRow *row = &g_array_index (activity, SafeguardActivityRow, i);

      in_part |= row->in_part;
      has_last_year |= row->last_year != SAFEGUARD_ACTIVITY_UNKNOWN;
    }
  if (in_part)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "",
                              "\"Or more\": the files seem to have a part of these days alone.");
  if (!has_last_year && in_full)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "",
                              activity->len > 0
                                  ? "To compare with last year, add the files of last year."
                                  : "No activity is counted: the files do not cover these days.");
}

void
safeguard_cli_caseload_print_activity (SafeguardPage *page,
                                       const SafeguardCaseload *caseload,
                                       const GArray *activity,
                                       gboolean in_full)
{
  static const SafeguardColumn columns[]
      = {{"What", "name", NULL},     {"Group", "group", NULL},
         {"Number", "number", NULL}, {"Last year", "last_year", NULL},
         {"Change", "change", NULL}, {"Per 10,000", "rate", NULL},
         {NULL, NULL, NULL}};
  g_autoptr (GPtrArray) rows = g_ptr_array_new_with_free_func ((GDestroyNotify)json_object_unref);
  g_autofree char *from = safeguard_day_number_to_text (caseload->year.from);
  g_autofree char *to = safeguard_day_number_to_text (caseload->year.to);
  g_autofree char *population = safeguard_caseload_tell_population (caseload);
  g_autofree char *heading = g_strdup_printf (
      "Activity, %s to %s%s", from, to, in_full ? "" : " (--activity has ages and categories)");

  for (guint i = 0; i < activity->len; i++)
    if (in_full || g_array_index (activity, SafeguardActivityRow, i).by == NULL)
      add_row (rows, &g_array_index (activity, SafeguardActivityRow, i));
  safeguard_page_table (page, heading, columns, rows);
  print_limits (page, activity, in_full);
  if (population != NULL && rows->len > 0)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "", population);
}
