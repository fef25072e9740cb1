/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether each column is certain, guessed or confirmed. */
#include "safeguard-office-private.h"

#include <string.h>

#define SAMPLE_ROWS 200
#define MAX_SAMPLES 3
#define MAX_SAMPLE_LENGTH 30

/* Dates that cannot be in the opposite order, except by a typo. */
static const struct
{
  const char *kind, *earlier, *later;
} date_orders[] = {
    {"actions", "raised", "due"},      {"actions", "raised", "finished"},
    {"risks", "opened", "closed"},     {"risks", "opened", "reviewed"},
    {"disputes", "raised", "settled"}, {"decisions", "day", "again"},
    {"policies", "agreed", "due"},     {"audits", "done", "reported"},
};

static const SafeguardOfficeRow *
get_row (const SafeguardOfficeTable *table, guint i)
{
  return &g_array_index (table->rows, SafeguardOfficeRow, i);
}

/* --- headings */

gboolean
safeguard_office_values_fit (const SafeguardOfficeColumn *column, const SafeguardOfficeField *field)
{
  const SafeguardOfficeLook *look = &column->look;

  /* Short titles may start with a number, as in "0-5 visits". */
  if (field->type == SAFEGUARD_OFFICE_FIELD_TEXT && look->length > 8 && look->day <= 0.6)
    return TRUE;

  return safeguard_office_suits (look, field->type) >= 0.6;
}

SafeguardHeadingMatch
safeguard_office_match_column (SafeguardOffice *self,
                               const SafeguardOfficeTable *table,
                               const SafeguardOfficeColumn *column,
                               const SafeguardOfficeField *field,
                               const char **instead)
{
  if (*column->top != '\0'
      && safeguard_office_match_heading (
             table->kind, field,
             safeguard_office_print (self, "%s %s", column->top, column->heading), NULL)
             == SAFEGUARD_HEADING_KNOWN)
    return SAFEGUARD_HEADING_KNOWN;

  return safeguard_office_match_heading (table->kind, field, column->heading, instead);
}

/* The first column with no heading, or the only column of names in a grid, labels the rows. */
static gboolean
labels_rows (const SafeguardOfficeTable *table, const SafeguardOfficeColumn *column)
{
  SafeguardOfficeFieldType type = column->field->type;

  if (type != SAFEGUARD_OFFICE_FIELD_TEXT && type != SAFEGUARD_OFFICE_FIELD_AGENCY)
    return FALSE;
  if (table->shape == SAFEGUARD_SHAPE_LIST)
    return *column->heading == '\0' && (gconstpointer)column == table->columns->data;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, other, table->columns)
    if (other != column && other->field == NULL && !other->is_series && other->look.count > 0
        && other->look.number < 0.5)
      return FALSE;

  return TRUE;
}

static gboolean
is_mostly_filled (const SafeguardOfficeTable *table, const SafeguardOfficeColumn *column)
{
  guint n_filled = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    n_filled += *safeguard_office_cell (row, column->index) != '\0' ? 1 : 0;

  return n_filled * 10 >= table->rows->len * 7;
}

/* An ambiguous heading is clear if the field that it could mean @instead has its own column. A
 * bare "Date" must also be filled in, or it could be the date on which some items were closed. */
static gboolean
is_resolved (const SafeguardOfficeTable *table,
             const SafeguardOfficeColumn *column,
             const char *instead)
{
  return safeguard_office_find_column (table, instead) != NULL
         && (!column->field->runs_down || is_mostly_filled (table, column)
             || safeguard_office_find_column (table, "finished") != NULL);
}

static gboolean
have_same_values (const SafeguardOfficeTable *table,
                  const SafeguardOfficeColumn *one,
                  const SafeguardOfficeColumn *other)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      const char *text = safeguard_office_cell (row, other->index);

      if (*text != '\0' && strcmp (text, safeguard_office_cell (row, one->index)) != 0)
        return FALSE;
    }

  return TRUE;
}

static gboolean
is_superseded (const char *heading)
{
  return safeguard_office_mentions ("earlier", heading)
         || safeguard_office_mentions ("superseded", heading);
}

const SafeguardOfficeColumn *
safeguard_office_find_rival_column (SafeguardOffice *self,
                                    const SafeguardOfficeTable *table,
                                    const SafeguardOfficeColumn *column)
{
  const SafeguardOfficeField *field = column->field;

  if (field == NULL || field->has_many || field->importance != SAFEGUARD_FIELD_DECIDES
      || (field->type != SAFEGUARD_OFFICE_FIELD_DAY
          && field->type != SAFEGUARD_OFFICE_FIELD_NUMBER))
    return NULL;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, other, table->columns)
    if (other->field == NULL && !other->is_mapped && !other->is_series
        && (field->type == SAFEGUARD_OFFICE_FIELD_DAY ? other->look.day : other->look.number) > 0.5
        && !is_superseded (other->heading) && !is_superseded (other->top)
        && !safeguard_office_mentions ("not-current", other->top)
        && safeguard_office_match_column (self, table, other, field, NULL)
               == SAFEGUARD_HEADING_KNOWN
        && !have_same_values (table, column, other))
      return other;

  return NULL;
}

/* Why the column is only a guess; NULL if it is certain. */
static const char *
find_doubt (SafeguardOffice *self,
            const SafeguardOfficeTable *table,
            const SafeguardOfficeColumn *column)
{
  const char *instead = NULL;
  SafeguardHeadingMatch match
      = safeguard_office_match_column (self, table, column, column->field, &instead);

  if (safeguard_office_column_is (column, "status")
      && safeguard_office_says_whether_closed (self, table, column))
    return NULL;
  if (match == SAFEGUARD_HEADING_UNKNOWN)
    return labels_rows (table, column) ? NULL
           : *column->heading == '\0'  ? "it has no heading"
                                       : "its heading is not a known name";
  if (match == SAFEGUARD_HEADING_AMBIGUOUS && !is_resolved (table, column, instead))
    return "its heading could also mean something else";
  if (!safeguard_office_values_fit (column, column->field))
    return "its values do not fit its heading";

  const SafeguardOfficeColumn *rival = safeguard_office_find_rival_column (self, table, column);

  return rival != NULL
             ? safeguard_office_print (self, "the column '%s' could mean the same", rival->heading)
             : NULL;
}

/* --- sanity checks */

static SafeguardDayNumber
read_date (const SafeguardOfficeRow *row,
           const SafeguardOfficeColumn *column,
           const SafeguardDayContext *context)
{
  const char *text = safeguard_office_cell (row, column->index);

  return safeguard_office_is_day (context->held, text)
             ? safeguard_office_read_day (text, context, NULL)
             : 0;
}

/* One wrong row is a typo. A third of the rows suggests a wrong column. */
static gboolean
is_many (guint n_wrong, guint n_checked)
{
  return n_wrong >= 2 && n_wrong * 3 >= n_checked;
}

static void
check_order (SafeguardOffice *self,
             const SafeguardOfficeTable *table,
             SafeguardOfficeColumn *earlier,
             SafeguardOfficeColumn *later)
{
  guint n_checked = 0, n_wrong = 0, year = safeguard_office_table_year (self, table);

  if (earlier == NULL || later == NULL)
    return;
  for (guint i = 0; i < MIN (table->rows->len, SAMPLE_ROWS); i++)
    {
      SafeguardDayContext context = {table->sheet->month_first, year, .held = table->sheet->held};
      SafeguardDayNumber first = read_date (get_row (table, i), earlier, &context);

      context.after = first;

      SafeguardDayNumber second = first != 0 ? read_date (get_row (table, i), later, &context) : 0;

      n_checked += second != 0 ? 1 : 0;
      n_wrong += second != 0 && second < first ? 1 : 0;
    }
  if (!is_many (n_wrong, n_checked))
    return;

  const char *reason = safeguard_office_print (self, "in %u rows, %s would be before %s", n_wrong,
                                               later->field->meaning, earlier->field->meaning);

  /* A column that is already a guess is the likely cause. */
  if (earlier->doubt != NULL || later->doubt != NULL)
    return;
  safeguard_office_doubt_column (self, earlier, reason);
  safeguard_office_doubt_column (self, later, reason);
}

static void
check_open_actions (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  SafeguardOfficeColumn *finished = safeguard_office_find_column (table, "finished");
  guint n_open = 0, n_wrong = 0;

  for (guint i = 0; finished != NULL && i < MIN (table->rows->len, SAMPLE_ROWS); i++)
    if (safeguard_office_is_said_open (&(SafeguardOfficeLine){self, table, get_row (table, i)}))
      {
        n_open++;
        n_wrong += safeguard_office_is_day (
            table->sheet->held, safeguard_office_cell (get_row (table, i), finished->index));
      }
  if (is_many (n_wrong, n_open))
    safeguard_office_doubt_column (
        self, finished,
        safeguard_office_print (self, "%u actions that are marked as open have a date in it",
                                n_wrong));
}

void
safeguard_office_check_columns (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  guint n_known = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      const char *doubt
          = column->field != NULL && !column->is_mapped ? find_doubt (self, table, column) : NULL;

      if (doubt != NULL)
        safeguard_office_doubt_column (self, column, doubt);
      n_known += column->is_mapped || column->is_series || (column->field != NULL && doubt == NULL);
    }
  table->is_guessed
      = !table->is_mapped && (table->rival != NULL || (n_known < 2 && !table->is_named_as_kind));
  for (guint i = 0; i < G_N_ELEMENTS (date_orders); i++)
    if (safeguard_office_table_is (table, date_orders[i].kind))
      check_order (self, table, safeguard_office_find_column (table, date_orders[i].earlier),
                   safeguard_office_find_column (table, date_orders[i].later));
  if (safeguard_office_table_is (table, "actions"))
    check_open_actions (self, table);
}

/* --- the result */

/* Samples are saved with the results, so they must not add personal data that no result has. A
 * question cannot be answered without them. */
static gboolean
may_show_samples (const SafeguardOfficeTable *table, const SafeguardOfficeColumn *column)
{
  static const char *const about_people[]
      = {"incidents", "disputes", "feedback", "bookings", "attendance", NULL};
  static const char *const free_text[] = {"other", "person", "title", "notes", "outcome", NULL};

  return column->is_asked || column->is_series || !g_strv_contains (about_people, table->kind->name)
         || (column->field != NULL && !g_strv_contains (free_text, column->field->name));
}

static const char **
list_samples (SafeguardOffice *self,
              const SafeguardOfficeTable *table,
              const SafeguardOfficeColumn *column)
{
  g_autoptr (GPtrArray) samples = g_ptr_array_new ();
  guint n_rows = may_show_samples (table, column) ? MIN (table->rows->len, SAMPLE_ROWS) : 0;

  for (guint i = 0; i < n_rows && samples->len < MAX_SAMPLES; i++)
    {
      const char *text = safeguard_office_cell (get_row (table, i), column->index);
      g_autofree char *start
          = g_utf8_substring (text, 0, MIN (g_utf8_strlen (text, -1), MAX_SAMPLE_LENGTH));
      const char *sample
          = safeguard_office_print (self, "%s%s", g_strdelimit (start, "\r\n\t", ' '),
                                    strlen (start) < strlen (text) ? "..." : "");

      if (*sample != '\0' && !g_ptr_array_find (samples, sample, NULL))
        g_ptr_array_add (samples, (gpointer)sample);
    }

  return safeguard_office_keep_list (self, samples);
}

void
safeguard_office_record_columns (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  guint last_row
      = table->rows->len > 0 ? get_row (table, table->rows->len - 1)->number : table->row;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      const SafeguardOfficeField *field = column->field;
      gboolean is_used = field != NULL || column->is_series;
      const char *doubt = column->doubt == NULL && table->is_guessed && is_used
                              ? "the type of its table is a guess"
                              : column->doubt;
      SafeguardYearColumn record = {
          .at = safeguard_office_table_place (table, column),
          .last_row = last_row,
          .kind = table->kind->name,
          .heading = safeguard_office_keep (self, column->heading),
          .field = field != NULL ? field->name : NULL,
          .meaning = field != NULL ? field->meaning : NULL,
          .certainty = doubt != NULL       ? SAFEGUARD_YEAR_GUESSED
                       : column->is_mapped ? SAFEGUARD_YEAR_CONFIRMED
                                           : SAFEGUARD_YEAR_CERTAIN,
          .reason = safeguard_office_keep (self, doubt),
          .samples = list_samples (self, table, column),
          .is_harmless = doubt != NULL && !column->is_asked && !table->is_guessed,
          .is_series = column->is_series || column->is_counted,
          .is_deciding = field != NULL
                         && (field->importance == SAFEGUARD_FIELD_DECIDES
                             || (column->is_asked && field->has_many)),
      };

      if (doubt != NULL && field != NULL)
        record.line = safeguard_office_keep (
            self, safeguard_office_print (self, "column %s = %s",
                                          safeguard_office_name_column (self, table, column),
                                          field->name));
      g_array_append_val (self->records->columns, record);
    }
}
