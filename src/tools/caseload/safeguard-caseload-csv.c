/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A caseload's tables as CSV. Analysts' scripts read these files, so the names and the order of
 * their columns must not change. */
#include "safeguard-caseload-tables-private.h"

#include <string.h>

#include "safeguard-case-concerns-private.h"
#include "safeguard-case-listed-children-private.h"
#include "safeguard-csv-writer-private.h"
#include "safeguard-list-private.h"

typedef struct
{
  const char *id;
  const char *name; /* in the first row; NULL if it is the id */
} Field;

#define MAX_FIELDS 16

/* Any other table has all its columns. */
static const struct
{
  const char *table;
  Field fields[MAX_FIELDS];
} layouts[] = {
    {"due", {{"child"}, {"name", "what"}, {"state"}, {"from"}, {"due"}, {"team"}, {"worker"}}},
    {"counted",
     {{"child"},
      {"in_numerator"},
      {"from"},
      {"due"},
      {"done"},
      {"days_late"},
      {"team"},
      {"worker"},
      {"number"}}},
    /* Only a table for publication has the comparisons. */
    {"measures",
     {{"id"},
      {"name", "measure"},
      {"group"},
      {"numerator"},
      {"denominator"},
      {"england"},
      {"england_percent"},
      {"region"},
      {"region_percent"},
      {"authority"},
      {"authority_percent"},
      {"status"}}},
    /* The number of published figures can differ from one period to the next. */
    {"readings",
     {{"id"},
      {"name", "measure"},
      {"group"},
      {"numerator"},
      {"denominator"},
      {"is_reading"},
      {"status"}}},
};

typedef struct
{
  guint index;
  const char *name;
  SafeguardColumnType type;
} Column;

static void
choose_column (GArray *chosen, const SafeguardListing *table, const Field *field)
{
  for (guint i = 0; i < table->columns->len; i++)
    {
      const SafeguardListingColumn *own
          = &g_array_index (table->columns, SafeguardListingColumn, i);
      Column column = {i, field != NULL && field->name != NULL ? field->name : own->id, own->type};

      if (field == NULL || g_str_equal (field->id, own->id))
        g_array_append_val (chosen, column);
    }
}

/* Of Column; (transfer full) */
static GArray *
choose_columns (const SafeguardListing *table)
{
  GArray *chosen = g_array_new (FALSE, FALSE, sizeof (Column));

  for (guint i = 0; i < G_N_ELEMENTS (layouts); i++)
    if (g_str_equal (layouts[i].table, table->id))
      for (const Field *field = layouts[i].fields; field->id != NULL; field++)
        choose_column (chosen, table, field);
  if (chosen->len == 0)
    choose_column (chosen, table, NULL);

  return chosen;
}

static void
add_day (GString *csv, SafeguardDayNumber day)
{
  g_autofree char *text = day != 0 ? safeguard_day_number_to_iso (day) : NULL;

  safeguard_csv_add_cell (csv, text);
}

/* A number has no quotes, and nor has the star that replaces a suppressed one. */
static void
add_number (GString *csv, SafeguardListingCell cell, SafeguardColumnType type)
{
  char number[G_ASCII_DTOSTR_BUF_SIZE];
  const char *format = type == SAFEGUARD_COLUMN_COUNT ? "%.0f" : "%.1f";

  if (csv->str[csv->len - 1] != '\n')
    g_string_append_c (csv, ',');
  if (cell.has_number)
    g_string_append (csv, g_ascii_formatd (number, sizeof number, format, cell.number));
  else if (cell.text != NULL)
    g_string_append (csv, cell.text);
}

static void
add_cell (GString *csv, SafeguardListingCell cell, SafeguardColumnType type)
{
  if (type == SAFEGUARD_COLUMN_TEXT)
    safeguard_csv_add_cell (csv, cell.text);
  else if (type == SAFEGUARD_COLUMN_DAY)
    add_day (csv, (SafeguardDayNumber)cell.number);
  else if (type == SAFEGUARD_COLUMN_BOOLEAN)
    safeguard_csv_add_cell (csv, cell.number != 0 ? "yes" : "no");
  else
    add_number (csv, cell, type);
}

static void
add_names (GString *csv, const GArray *columns, gboolean name_periods)
{
  if (name_periods)
    {
      safeguard_csv_add_cell (csv, "period_from");
      safeguard_csv_add_cell (csv, "period_to");
    }
  for (guint i = 0; i < columns->len; i++)
    safeguard_csv_add_cell (csv, g_array_index (columns, Column, i).name);
  g_string_append (csv, "\r\n");
}

static gboolean
keeps_child (const SafeguardCaseFilter *filter, const char *id, const char *team)
{
  if (filter->team != NULL && !g_str_equal (filter->team, team != NULL ? team : ""))
    return FALSE;
  if (filter->child == NULL)
    return TRUE;

  g_autofree char *whole = g_utf8_strdown (id, -1);
  g_autofree char *part = g_utf8_strdown (filter->child, -1);

  return strstr (whole, part) != NULL;
}

static const char *
read_text (const SafeguardListing *table, guint row, const char *id)
{
  for (guint i = 0; i < table->columns->len; i++)
    if (g_str_equal (g_array_index (table->columns, SafeguardListingColumn, i).id, id))
      return safeguard_listing_read_cell (table, row, i).text;

  g_return_val_if_reached (NULL);
}

static gboolean
keeps_row (const SafeguardCaseFilter *filter, const SafeguardListing *table, guint row)
{
  if (filter->duty != NULL && !g_str_equal (filter->duty, read_text (table, row, "duty")))
    return FALSE;

  return (filter->child == NULL && filter->team == NULL)
         || keeps_child (filter, read_text (table, row, "child"), read_text (table, row, "team"));
}

/* @period and @filter may be NULL. */
static void
add_rows (GString *csv,
          const SafeguardListing *table,
          const GArray *columns,
          const SafeguardCaseYear *period,
          const SafeguardCaseFilter *filter)
{
  for (guint row = 0; row < safeguard_listing_get_n_rows (table); row++)
    {
      if (filter != NULL && !keeps_row (filter, table, row))
        continue;
      if (period != NULL)
        {
          add_day (csv, period->from);
          add_day (csv, period->to);
        }
      SAFEGUARD_ARRAY_FOREACH (const Column, column, columns)
        add_cell (csv, safeguard_listing_read_cell (table, row, column->index), column->type);
      g_string_append (csv, "\r\n");
    }
}

/* @period may be NULL. @child has no ID if the row is about the whole list. */
static void
add_incomplete_row (GString *csv,
                    const GArray *columns,
                    const SafeguardCaseYear *period,
                    SafeguardListedChild child,
                    const char *text)
{
  const char *const cells[][2]
      = {{"child", child.id}, {"team", child.team},    {"worker", child.worker}, {"what", text},
         {"name", text},      {"state", "incomplete"}, {"duty", "incomplete"}};

  if (period != NULL)
    {
      add_day (csv, period->from);
      add_day (csv, period->to);
    }
  SAFEGUARD_ARRAY_FOREACH (const Column, column, columns)
    {
      const char *cell = NULL;

      for (guint i = 0; i < G_N_ELEMENTS (cells); i++)
        if (g_str_equal (column->name, cells[i][0]))
          cell = cells[i][1];
      safeguard_csv_add_cell (csv, cell);
    }
  g_string_append (csv, "\r\n");
}

/* A file with only its headings would read as nobody overdue. */
static void
add_omissions (GString *csv,
               const SafeguardCaseload *caseload,
               const GArray *columns,
               const SafeguardCaseYear *period)
{
  g_autofree char *omissions = safeguard_caseload_describe_missing_work (caseload);

  if (omissions != NULL)
    add_incomplete_row (csv, columns, period, (SafeguardListedChild){}, omissions);
}

/* Choosing a duty leaves none of these out, because work that is not known may be any duty. */
static void
add_unknown_work (GString *csv,
                  const SafeguardCaseload *caseload,
                  const GArray *columns,
                  const SafeguardCaseYear *period,
                  const SafeguardCaseFilter *filter)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardUnknownWork, work, caseload->unknown_work)
    {
      SafeguardListedChild child
          = safeguard_caseload_get_listed (caseload, &(SafeguardCaseCounted){work->child});

      if (!keeps_child (filter, child.id, child.team))
        continue;

      g_autofree char *text = safeguard_unknown_work_describe (work);

      add_incomplete_row (csv, columns, period, child, text);
    }
}

gboolean
safeguard_case_table_lists_duties (const char *id)
{
  static const char *const duty_lists[] = {"due", "overdue", "due_soon", NULL};

  return g_strv_contains (duty_lists, id);
}

char *
safeguard_case_table_to_csv (const SafeguardListing *table)
{
  GString *csv = g_string_new (NULL);
  g_autoptr (GArray) columns = choose_columns (table);

  add_names (csv, columns, FALSE);
  add_rows (csv, table, columns, NULL, NULL);

  return g_string_free (csv, FALSE);
}

char *
safeguard_case_periods_to_csv (const GPtrArray *periods,
                               const char *id,
                               const SafeguardCaseTableOptions *options,
                               const SafeguardCaseFilter *filter,
                               gboolean name_periods)
{
  gboolean lists_duties = safeguard_case_table_lists_duties (id);
  GString *csv = g_string_new (NULL);

  for (guint i = 0; i < periods->len; i++)
    {
      SafeguardCaseload *caseload = periods->pdata[i];
      g_autoptr (SafeguardListing) table = safeguard_caseload_make_table (caseload, id, options);
      g_autoptr (GArray) columns = choose_columns (table);
      const SafeguardCaseYear *period = name_periods ? &caseload->year : NULL;

      if (i == 0)
        add_names (csv, columns, name_periods);
      if (lists_duties)
        add_omissions (csv, caseload, columns, period);
      add_rows (csv, table, columns, period, lists_duties ? filter : NULL);
      if (lists_duties)
        add_unknown_work (csv, caseload, columns, period, filter);
    }

  return g_string_free (csv, FALSE);
}
