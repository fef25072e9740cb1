/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out what each column in a table of bank holidays contains, from its headings. */
#include "safeguard-holiday-columns-private.h"

#include "safeguard-holiday-day-private.h"
#include "safeguard-holiday-list-private.h"

static void
clear_column (gpointer item)
{
  g_free (((SafeguardHolidayColumn *)item)->nation);
}

GArray *
safeguard_holiday_columns_new (void)
{
  GArray *self = g_array_new (FALSE, TRUE, sizeof (SafeguardHolidayColumn));

  g_array_set_clear_func (self, clear_column);

  return self;
}

static SafeguardHolidayColumn *
column_at (GArray *self, guint i)
{
  return &g_array_index (self, SafeguardHolidayColumn, i);
}

static gboolean
has_day (const SafeguardExtractRow *row)
{
  SafeguardDayNumber day, month_first;

  for (guint i = 0; i < row->n_held; i++)
    if (safeguard_holiday_day_read (safeguard_extract_field (row, i), 2000, &day, &month_first))
      return TRUE;

  return FALSE;
}

/* Assigns a heading to the columns that match it best, and returns how many. */
static guint
take_heading (GArray *self, const SafeguardExtractRow *row, SafeguardHolidayHeading heading)
{
  int best = G_MAXINT;
  guint n = 0;

  for (guint i = 0; i < row->n_held; i++)
    {
      int rank = safeguard_holiday_heading_rank (heading, safeguard_extract_field (row, i));

      best = rank >= 0 ? MIN (best, rank) : best;
    }
  for (guint i = 0; i < row->n_held; i++)
    if (safeguard_holiday_heading_rank (heading, safeguard_extract_field (row, i)) == best)
      {
        column_at (self, i)->heading = heading;
        n++;
      }

  return n;
}

static void
take_headings (GArray *self, const SafeguardExtractRow *row)
{
  for (guint i = 0; i < self->len; i++)
    column_at (self, i)->heading = SAFEGUARD_HOLIDAY_N_HEADINGS;
  for (guint i = 0; i < SAFEGUARD_HOLIDAY_N_HEADINGS; i++)
    take_heading (self, row, i);
}

static gboolean
names_day (const SafeguardExtractRow *row)
{
  static const SafeguardHolidayHeading days[] = {
      SAFEGUARD_HOLIDAY_HEADING_DATE, SAFEGUARD_HOLIDAY_HEADING_FROM, SAFEGUARD_HOLIDAY_HEADING_TO};

  for (guint i = 0; i < row->n_held; i++)
    for (guint j = 0; j < G_N_ELEMENTS (days); j++)
      if (safeguard_holiday_heading_rank (days[j], safeguard_extract_field (row, i)) >= 0)
        return TRUE;

  return FALSE;
}

/* Whether several columns are headed by a year or nation. A single one is the table's title. */
static gboolean
names_groups (const SafeguardExtractRow *row)
{
  guint n_years = 0, n_nations = 0, year;
  const char *other;

  for (guint i = 0; i < row->n_held; i++)
    {
      n_years += safeguard_holiday_day_find_year (safeguard_extract_field (row, i), &year) ? 1 : 0;
      n_nations
          += safeguard_holiday_list_find_nation (safeguard_extract_field (row, i), &other) ? 1 : 0;
    }

  return n_years > 1 || n_nations > 1;
}

/* A heading that spans several columns is in the first of them. */
static void
take_groups (GArray *self, const SafeguardExtractRow *row)
{
  guint year = 0;
  const char *nation = NULL;

  for (guint i = 0; i < row->n_fields; i++)
    {
      SafeguardHolidayColumn *column = column_at (self, i);
      const char *other;
      gboolean has_year
          = safeguard_holiday_day_find_year (safeguard_extract_field (row, i), &column->year);
      gboolean has_nation
          = safeguard_holiday_list_find_nation (safeguard_extract_field (row, i), &other);

      /* Unless another row says otherwise, this column has the dates. */
      if (has_year || has_nation)
        column->heading = SAFEGUARD_HOLIDAY_HEADING_DATE;
      year = has_year ? column->year : year;
      nation = has_nation ? safeguard_extract_field (row, i) : nation;
      column->year = year;
      g_free (column->nation);
      column->nation = g_strdup (nation);
    }
}

gboolean
safeguard_holiday_columns_read (GArray *self, const SafeguardExtractRow *row)
{
  gboolean groups = row->n_fields > 1 && !names_day (row) && names_groups (row);

  if (row->n_fields < 2 || (!groups && !names_day (row)) || has_day (row))
    return FALSE;

  if (self->len < row->n_fields)
    g_array_set_size (self, row->n_fields);
  take_headings (self, row);
  if (groups)
    take_groups (self, row);

  return TRUE;
}

void
safeguard_holiday_columns_forget_years (GArray *self)
{
  for (guint i = 0; i < self->len; i++)
    column_at (self, i)->year = 0;
}

GArray *
safeguard_holiday_columns_find (const GArray *self, SafeguardHolidayHeading heading)
{
  GArray *found = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint i = 0; i < self->len; i++)
    if (g_array_index (self, SafeguardHolidayColumn, i).heading == heading)
      g_array_append_val (found, i);

  return found;
}
