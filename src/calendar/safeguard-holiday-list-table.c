/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads bank holidays from a table. It can have any usual separator, columns in any order, with or
 * without headings, and titles between its rows. */
#include "safeguard-holiday-list-private.h"

#include "safeguard-heading-private.h"
#include "safeguard-holiday-columns-private.h"
#include "safeguard-holiday-day-private.h"
#include "safeguard-issue-remedy-private.h"

#include <string.h>

typedef struct
{
  SafeguardHolidayList *list;
  GArray *columns; /* SafeguardHolidayColumn; empty until a row names them */
  /* What the titles say so far. */
  guint year;              /* 0: none, or several that cannot both be right */
  gboolean year_is_alone;  /* the title is nothing but the year */
  gboolean year_is_of_row; /* a date has been read since, so a new year starts a new section */
  const char *nation;
} Reading;

/* A cell that holds a day. */
typedef struct
{
  const char *text;
  guint column;
  SafeguardHolidayHeading heading;
  guint place; /* among the columns of that heading, from 0 */
  guint n_places;
  SafeguardDayNumber day, month_first;
} Cell;

static char *
trim (const char *cell)
{
  return g_strstrip (g_strdup (cell));
}

/* "-" counts as blank. */
static gboolean
is_blank (const char *cell)
{
  for (const char *c = cell; *c != '\0'; c = g_utf8_next_char (c))
    if (g_unichar_isalnum (g_utf8_get_char (c)))
      return FALSE;

  return TRUE;
}

static gboolean
is_weekday (const char *cell)
{
  g_autofree char *text = trim (cell);

  return safeguard_holiday_day_is_weekday (text);
}

static gboolean
is_day (const SafeguardExtractRow *row, guint column)
{
  SafeguardDayNumber day, month_first;

  return safeguard_extract_value (row, column).day != 0
         || safeguard_holiday_day_read (safeguard_extract_field (row, column), 2000, &day,
                                        &month_first);
}

static guint
count_filled (const SafeguardExtractRow *row)
{
  guint n = 0;

  for (guint i = 0; i < row->n_held; i++)
    n += is_blank (safeguard_extract_field (row, i)) ? 0 : 1;

  return n;
}

static gboolean
reject (const Reading *self,
        const SafeguardExtractRow *row,
        SafeguardError code,
        const char *message,
        GError **error)
{
  SafeguardPlace place = {self->list->source, row->line, 0, NULL};

  safeguard_error_set (error, code, &place, NULL, "%s", message);

  return FALSE;
}

/* --- titles */

/* If two titles for the same dates give different years, prefer one that is only a year. Otherwise
 * use neither. */
static void
take_year (Reading *self, guint year, gboolean alone)
{
  if (self->year_is_of_row || self->year == 0 || alone)
    self->year = year;
  else if (!self->year_is_alone && year != self->year)
    self->year = 0;
  self->year_is_alone = alone || (self->year_is_alone && !self->year_is_of_row);
  self->year_is_of_row = FALSE;
  safeguard_holiday_columns_forget_years (self->columns);
}

static void
take_title (Reading *self, const SafeguardExtractRow *row)
{
  for (guint i = 0; i < row->n_held; i++)
    {
      g_autofree char *title = trim (safeguard_extract_field (row, i));
      const char *other;
      guint year;

      if (safeguard_holiday_day_find_year (title, &year))
        take_year (self, year, strspn (title, "0123456789") == strlen (title));
      if (safeguard_holiday_list_find_nation (title, &other))
        self->nation = safeguard_extract_field (row, i);
    }
}

/* --- the cells of a row */

/* The column with that heading for a date. If each date has its own, it picks that one. Returns
 * G_MAXUINT if there is none. */
static guint
find_column_beside (const Reading *self, SafeguardHolidayHeading heading, const Cell *day)
{
  g_autoptr (GArray) columns = safeguard_holiday_columns_find (self->columns, heading);
  guint place = columns->len == day->n_places ? day->place : 0;

  return columns->len > 0 ? g_array_index (columns, guint, place) : G_MAXUINT;
}

static const char *
find_beside (const Reading *self,
             const SafeguardExtractRow *row,
             SafeguardHolidayHeading heading,
             const Cell *day)
{
  guint column = find_column_beside (self, heading, day);

  return column < row->n_fields ? safeguard_extract_field (row, column) : NULL;
}

/* With no heading for names, uses the first cell that has other text. */
static const char *
find_name (const Reading *self, const SafeguardExtractRow *row, const Cell *day)
{
  const char *name = find_beside (self, row, SAFEGUARD_HOLIDAY_HEADING_NAME, day);

  for (guint i = 0; name == NULL && i < row->n_held; i++)
    {
      const char *cell = safeguard_extract_field (row, i);

      if (!is_blank (cell) && !is_weekday (cell) && !is_day (row, i)
          && strspn (cell, "0123456789 ") < strlen (cell))
        name = cell;
    }

  return name;
}

static void
add_cells (const Reading *self,
           const SafeguardExtractRow *row,
           SafeguardHolidayHeading heading,
           GArray *cells)
{
  g_autoptr (GArray) columns = safeguard_holiday_columns_find (self->columns, heading);

  for (guint i = 0; i < columns->len; i++)
    {
      guint column = g_array_index (columns, guint, i);
      const char *text = column < row->n_fields ? safeguard_extract_field (row, column) : "";
      Cell cell = {.text = text,
                   .column = column,
                   .heading = heading,
                   .place = i,
                   .n_places = columns->len,
                   .day = 0,
                   .month_first = 0};

      if (!is_blank (text) && !is_weekday (text))
        g_array_append_val (cells, cell);
    }
}

/* The cells under date headings or, with no headings, those that contain dates. */
static GArray *
find_cells (const Reading *self, const SafeguardExtractRow *row)
{
  GArray *cells = g_array_new (FALSE, FALSE, sizeof (Cell));

  for (guint i = 0; self->columns->len == 0 && i < row->n_held; i++)
    {
      Cell cell = {.text = safeguard_extract_field (row, i),
                   .column = i,
                   .heading = SAFEGUARD_HOLIDAY_HEADING_DATE,
                   .place = 0,
                   .n_places = 1,
                   .day = 0,
                   .month_first = 0};

      if (is_day (row, i))
        g_array_append_val (cells, cell);
    }
  add_cells (self, row, SAFEGUARD_HOLIDAY_HEADING_FROM, cells);
  add_cells (self, row, SAFEGUARD_HOLIDAY_HEADING_DATE, cells);
  add_cells (self, row, SAFEGUARD_HOLIDAY_HEADING_TO, cells);

  return cells;
}

static guint
year_above (const Reading *self, guint column)
{
  return column < self->columns->len
             ? g_array_index (self->columns, SafeguardHolidayColumn, column).year
             : 0;
}

/* The year beside the day, else that above its column, else that of the title. */
static guint
find_year (const Reading *self, const SafeguardExtractRow *row, const Cell *cell)
{
  const char *beside = find_beside (self, row, SAFEGUARD_HOLIDAY_HEADING_YEAR, cell);
  guint above = year_above (self, cell->column), year;

  if (beside != NULL && safeguard_holiday_day_find_year (beside, &year))
    return year;

  return above != 0 ? above : self->year;
}

static gboolean
read_cell (const Reading *self, const SafeguardExtractRow *row, Cell *cell, GError **error)
{
  SafeguardPlace place = {self->list->source, row->line, 0, NULL};
  g_autofree char *text = trim (cell->text);
  g_autofree char *message = NULL;
  guint above = year_above (self, cell->column), year, month, day;

  cell->day = safeguard_extract_value (row, cell->column).day;
  if (cell->day == 0
      && !safeguard_holiday_day_read (text, find_year (self, row, cell), &cell->day,
                                      &cell->month_first))
    {
      message = g_strdup_printf (is_day (row, cell->column)
                                     ? "the year of '%.40s' is not clear (add it to the date, or "
                                       "put it in a heading above)"
                                     : "'%.40s' is not a valid date",
                                 text);
      return reject (self, row, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, message, error);
    }
  if (!safeguard_holiday_list_covers (cell->day, &place, error))
    return FALSE;

  safeguard_day_number_to_ymd (cell->day, &year, &month, &day);
  if (above == 0 || above == year)
    return TRUE;
  message
      = g_strdup_printf ("'%.40s' is in the column for %u, but is not in that year", text, above);

  return reject (self, row, SAFEGUARD_ERROR_WRONG_VALUE, message, error);
}

/* --- weekdays */

static gboolean
reject_weekday (const Reading *self,
                const SafeguardExtractRow *row,
                const char *written,
                SafeguardDayNumber day,
                GError **error)
{
  g_autofree char *found = trim (written);
  g_autofree char *text = safeguard_day_number_to_text (day);
  g_autofree char *message
      = g_strdup_printf ("the weekday or year in '%.40s' does not match %s", found, text);

  return reject (self, row, SAFEGUARD_ERROR_WRONG_VALUE, message, error);
}

/* A weekday in its own cell belongs to the row's only date, or to its own date if each has one. */
static gboolean
fits_any (const char *weekday, const GArray *cells, guint place, guint n_weekdays)
{
  for (guint i = 0; i < cells->len; i++)
    if ((n_weekdays != cells->len || i == place)
        && safeguard_holiday_day_fits (weekday, g_array_index (cells, Cell, i).day))
      return TRUE;

  return FALSE;
}

/* A weekday that does not match shows that the date was misread. */
static gboolean
check_weekdays (const Reading *self,
                const SafeguardExtractRow *row,
                const GArray *cells,
                GError **error)
{
  g_autoptr (GPtrArray) weekdays = g_ptr_array_new ();

  for (guint i = 0; i < cells->len; i++)
    {
      const Cell *cell = &g_array_index (cells, Cell, i);

      if (!safeguard_holiday_day_fits (cell->text, cell->day))
        return reject_weekday (self, row, cell->text, cell->day, error);
    }
  for (guint i = 0; i < row->n_held; i++)
    if (is_weekday (safeguard_extract_field (row, i)))
      g_ptr_array_add (weekdays, (gpointer)safeguard_extract_field (row, i));
  for (guint i = 0; i < weekdays->len; i++)
    if (!fits_any (weekdays->pdata[i], cells, i, weekdays->len))
      return reject_weekday (self, row, weekdays->pdata[i],
                             g_array_index (cells, Cell, MIN (i, cells->len - 1)).day, error);

  return TRUE;
}

/* --- reading a row */

/* Returns FALSE if the text must be parsed instead, because it has an offset, is outside the
 * calendar, or is on a day when the clocks change. */
static gboolean
take_moment (const SafeguardCellValue *value, const char *text, SafeguardMoment *out)
{
  if (value->day == 0 || !safeguard_day_number_check (value->day, NULL))
    return FALSE;
  *out = safeguard_moment_from_day (value->day);
  if (value->type != SAFEGUARD_CELL_TYPE_MOMENT)
    return strchr (text, ':') == NULL;

  gint64 midnight = safeguard_day_number_to_instant (value->day);

  *out = safeguard_moment_from_instant (midnight + value->seconds * G_TIME_SPAN_SECOND);

  return safeguard_day_number_to_instant (value->day + 1) - midnight == G_TIME_SPAN_DAY;
}

static gboolean
read_published (const Reading *self,
                const SafeguardExtractRow *row,
                const Cell *day,
                gint64 *out,
                GError **error)
{
  SafeguardPlace place = {self->list->source, row->line, 0, NULL};
  guint column = find_column_beside (self, SAFEGUARD_HOLIDAY_HEADING_PUBLISHED, day);
  SafeguardCellValue value = safeguard_extract_value (row, column);
  g_autofree char *text = trim (safeguard_extract_field (row, column));
  SafeguardMoment moment;

  *out = G_MININT64;
  if (is_blank (text))
    return TRUE;
  if (!take_moment (&value, text, &moment)
      && !safeguard_moment_parse (text, &place, &moment, error))
    return FALSE;
  *out = safeguard_moment_end (&moment);

  return TRUE;
}

/* @from may be NULL: the row does not say that the holiday moves. */
static gboolean
add_line (Reading *self,
          const SafeguardExtractRow *row,
          const Cell *day,
          const Cell *from,
          GError **error)
{
  const char *named = find_name (self, row, day);
  g_autofree char *name = named != NULL ? trim (named) : NULL;
  SafeguardHolidayLine line = {
      .name = name,
      .nation = find_beside (self, row, SAFEGUARD_HOLIDAY_HEADING_NATION, day),
      .day = day->day,
      .month_first = day->month_first,
      .from = from != NULL ? from->day : 0,
      .line = row->line,
  };

  if (line.nation == NULL && day->column < self->columns->len)
    line.nation = g_array_index (self->columns, SafeguardHolidayColumn, day->column).nation;
  if (line.nation == NULL)
    line.nation = self->nation;
  if (!read_published (self, row, day, &line.published, error))
    return FALSE;
  safeguard_holiday_list_add (self->list, &line);

  return TRUE;
}

static const Cell *
find_cell (const GArray *cells, SafeguardHolidayHeading heading)
{
  for (guint i = 0; i < cells->len; i++)
    if (g_array_index (cells, Cell, i).heading == heading)
      return &g_array_index (cells, Cell, i);

  return NULL;
}

/* Without headings, two dates in a row are ambiguous. One may be the old date, or the date of
 * publication. */
static gboolean
check_one_day (const Reading *self,
               const SafeguardExtractRow *row,
               const GArray *cells,
               GError **error)
{
  for (guint i = 1; self->columns->len == 0 && i < cells->len; i++)
    {
      const Cell *first = &g_array_index (cells, Cell, 0), *other = &g_array_index (cells, Cell, i);
      g_autofree char *message = g_strdup_printf ("the row has both '%.40s' and '%.40s', but there "
                                                  "are no column headings to say what each means",
                                                  first->text, other->text);

      if (other->day != first->day)
        return reject (self, row, SAFEGUARD_ERROR_WRONG_VALUE, message, error);
    }

  return TRUE;
}

static gboolean
take_days (Reading *self, const SafeguardExtractRow *row, const GArray *cells, GError **error)
{
  const Cell *from = find_cell (cells, SAFEGUARD_HOLIDAY_HEADING_FROM);
  const Cell *date = find_cell (cells, SAFEGUARD_HOLIDAY_HEADING_DATE);
  const Cell *to = find_cell (cells, SAFEGUARD_HOLIDAY_HEADING_TO);

  if (to != NULL)
    return add_line (self, row, to, from != NULL ? from : date, error);
  if (from != NULL)
    return add_line (self, row, date != NULL ? date : from, date != NULL ? from : NULL, error);
  for (guint i = 0; i < (self->columns->len == 0 ? 1 : cells->len); i++)
    if (!add_line (self, row, &g_array_index (cells, Cell, i), NULL, error))
      return FALSE;

  return TRUE;
}

static gboolean
take_row (Reading *self, const SafeguardExtractRow *row, GError **error)
{
  guint n_filled = count_filled (row);

  if (n_filled == 0 || safeguard_holiday_columns_read (self->columns, row))
    return TRUE;

  g_autoptr (GArray) cells = find_cells (self, row);

  if (cells->len == 0 && n_filled > 1 && self->columns->len > 0)
    return reject (self, row, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "the row has no date", error);
  if (cells->len == 0 || (n_filled == 1 && !is_day (row, g_array_index (cells, Cell, 0).column)))
    {
      take_title (self, row);
      return TRUE;
    }
  for (guint i = 0; i < cells->len; i++)
    if (!read_cell (self, row, &g_array_index (cells, Cell, i), error))
      return FALSE;
  self->year_is_of_row = TRUE;

  return check_weekdays (self, row, cells, error) && check_one_day (self, row, cells, error)
         && take_days (self, row, cells, error);
}

/* Scores a separator by the rows that have a date. A row counts double if it has several cells. */
static guint
count_days (const SafeguardExtract *extract, gpointer data)
{
  guint n = 0;

  for (guint i = 0; i < safeguard_extract_get_n_rows (extract); i++)
    {
      const SafeguardExtractRow *row = safeguard_extract_get_row (extract, i);

      for (guint j = 0; j < row->n_held; j++)
        if (is_day (row, j))
          {
            n += row->n_fields > 1 ? 2 : 1;
            break;
          }
    }

  return n;
}

static guint
fit_names (const SafeguardExtractRow *row, gpointer columns)
{
  return safeguard_holiday_columns_read (columns, row) ? SAFEGUARD_HEADING_FITS_WHOLLY : 0;
}

/* Reads the titles above the headings, and returns the number of rows. */
static guint
read_titles (Reading *self, const SafeguardExtract *extract)
{
  int place = safeguard_heading_find (extract, 0, fit_names, self->columns);

  for (int i = 0; i < place; i++)
    take_title (self, safeguard_extract_get_row (extract, (guint)i));

  return (guint)MAX (place, 0);
}

static gboolean
take_rows (Reading *self, const SafeguardExtract *extract, GError **error)
{
  for (guint i = read_titles (self, extract); i < safeguard_extract_get_n_rows (extract); i++)
    {
      const SafeguardExtractRow *row = safeguard_extract_get_row (extract, i);

      if (row->fault != NULL)
        {
          g_autofree char *message = g_strdup_printf ("the row cannot be read: %s", row->fault);

          return reject (self, row, SAFEGUARD_ERROR_MALFORMED_TEXT, message, error);
        }
      if (!take_row (self, row, error))
        return FALSE;
    }

  return TRUE;
}

gboolean
safeguard_holiday_list_read_rows (SafeguardHolidayList *self,
                                  const SafeguardExtract *extract,
                                  GError **error)
{
  g_autoptr (GArray) columns = safeguard_holiday_columns_new ();
  Reading reading = {.list = self, .columns = columns};
  SafeguardPlace place = {self->source, 0, 0, NULL};

  if (!take_rows (&reading, extract, error))
    return FALSE;
  if (self->holidays->len > 0 || self->not_ours->len > 0)
    return TRUE;

  safeguard_error_set_with_remedy (
      error, SAFEGUARD_ERROR_MISSING_KEY, &place,
      "Give the bank holidays file from GOV.UK, or a table with a date and a name in each row.",
      "no bank holidays were found");
  return FALSE;
}

gboolean
safeguard_holiday_list_read_table (SafeguardHolidayList *self,
                                   const char *text,
                                   gsize length,
                                   GError **error)
{
  char delimiter = safeguard_delimiter_find (text, length, count_days, NULL);
  g_autoptr (SafeguardExtract) extract = safeguard_extract_read (
      self->source, text, length, "UTF-8", delimiter != '\0' ? delimiter : ',', error);

  return extract != NULL && safeguard_holiday_list_read_rows (self, extract, error);
}
