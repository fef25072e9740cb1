/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Identifies columns with unknown headings from their values. */
#include "safeguard-office-private.h"

#include <string.h>

#define SAMPLE_ROWS 200
#define MOST 0.6

/* The dates of each kind of record, in chronological order. */
static const struct
{
  const char *kind;
  const char *fields[6];
} day_orders[] = {
    {"actions", {"raised", "due", "finished"}},
    {"risks", {"opened", "reviewed", "closed"}},
    {"disputes", {"raised", "settled"}},
    {"decisions", {"day", "again"}},
    {"policies", {"agreed", "due", "reviewed"}},
    {"incidents", {"known", "notified", "rapid", "due", "published"}},
    {"audits", {"planned", "done", "due", "reported"}},
};

static gboolean
is_free (const SafeguardOfficeTable *table, const SafeguardOfficeColumn *column)
{
  return column->field == NULL && !column->is_series && !column->is_mapped
         && !(safeguard_office_table_is (table, "actions")
              && safeguard_office_says ("unused", column->heading));
}

gboolean
safeguard_office_is_unexplained (SafeguardOffice *self,
                                 const SafeguardOfficeTable *table,
                                 const SafeguardOfficeColumn *column,
                                 const SafeguardOfficeField *field)
{
  gboolean is_named = FALSE;

  if (!is_free (table, column))
    return FALSE;
  for (guint i = 0; i < table->kind->fields->len; i++)
    {
      const SafeguardOfficeField *named = table->kind->fields->pdata[i];

      if (safeguard_office_fits (self, column->heading)[named->index] < 50
          || safeguard_office_match_column (self, table, column, named, NULL)
                 != SAFEGUARD_HEADING_KNOWN)
        continue;
      if (named == field)
        return TRUE;
      /* "Action" above A1 and A2 is not the title, and "Item" above sentences is not a number. */
      is_named |= named->type == SAFEGUARD_OFFICE_FIELD_DAY ? column->look.day > 0.3
                  : named->type == SAFEGUARD_OFFICE_FIELD_CODE
                      ? column->look.length < 6
                      : safeguard_office_values_fit (column, named);
    }

  return !is_named;
}

static const char *
say_column (SafeguardOffice *self, const SafeguardOfficeColumn *column)
{
  return *column->heading != '\0'
             ? safeguard_office_print (self, "the column \"%s\"", column->heading)
             : "the column with no heading";
}

static void
place (SafeguardOffice *self,
       const SafeguardOfficeTable *table,
       SafeguardOfficeColumn *column,
       const SafeguardOfficeField *field)
{
  column->field = field;
  /* Any earlier doubt was about another field. */
  column->doubt = NULL;
  if (table->shape == SAFEGUARD_SHAPE_LIST)
    safeguard_office_remark (
        self, SAFEGUARD_YEAR_REMARK_READ_AS, safeguard_office_table_place (table, column),
        "%s is read as \"%s\", based on its contents", say_column (self, column), field->usual);
}

/* --- by a known heading */

static gboolean
can_claim (SafeguardOffice *self,
           const SafeguardOfficeTable *table,
           const SafeguardOfficeColumn *column,
           const SafeguardOfficeField *field)
{
  const SafeguardOfficeColumn *holder = safeguard_office_find_column (table, field->name);
  /* References such as Q1 look like dates. */
  gboolean is_reference = field->type == SAFEGUARD_OFFICE_FIELD_CODE && column->look.length < 6;

  if (safeguard_office_fits (self, column->heading)[field->index] < 50
      || safeguard_office_match_column (self, table, column, field, NULL)
             != SAFEGUARD_HEADING_KNOWN)
    return FALSE;
  if (holder != NULL)
    return !field->has_many && !holder->is_mapped && column->look.count > 0
           && (is_reference || safeguard_office_values_fit (column, field))
           && safeguard_office_match_column (self, table, holder, field, NULL)
                  == SAFEGUARD_HEADING_UNKNOWN;

  /* Deadlines that cannot be read must not be ignored. */
  return is_reference
         || (field->type == SAFEGUARD_OFFICE_FIELD_DAY
             && field->importance == SAFEGUARD_FIELD_DECIDES && strlen (column->heading) > 2);
}

/* Whether @column has no field, or has one only because its heading is similar. */
static gboolean
can_move (SafeguardOffice *self,
          const SafeguardOfficeTable *table,
          const SafeguardOfficeColumn *column)
{
  if (column->field == NULL || column->is_mapped || column->is_series)
    return is_free (table, column);

  return safeguard_office_match_column (self, table, column, column->field, NULL)
         == SAFEGUARD_HEADING_UNKNOWN;
}

/* A known heading outranks a similar heading, and any guess from values. */
static void
place_known (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    for (guint i = 0; i < table->kind->fields->len && can_move (self, table, column); i++)
      {
        const SafeguardOfficeField *field = table->kind->fields->pdata[i];
        SafeguardOfficeColumn *holder = safeguard_office_find_column (table, field->name);

        if (!can_claim (self, table, column, field))
          continue;
        if (holder != NULL)
          holder->field = NULL;
        column->field = field;
        if (field->type == SAFEGUARD_OFFICE_FIELD_CODE)
          column->look.code = 1;
      }
}

/* --- by type of value */

static gboolean
contains_agencies (SafeguardOffice *self, const char *text)
{
  g_autoptr (GPtrArray) names = safeguard_office_split_agencies (self, text);

  for (guint i = 0; i < names->len; i++)
    if (safeguard_office_find_agency (self, names->pdata[i]) == NULL)
      return FALSE;

  return names->len > 0 && safeguard_office_find_group (self, text) == NULL;
}

static gboolean
fits_cell (SafeguardOffice *self,
           const SafeguardOfficeTable *table,
           const SafeguardOfficeField *field,
           const char *text)
{
  int a, b;

  if (strcmp (field->name, "ref") == 0)
    return safeguard_office_measure_ref (text) == strlen (text)
           && !safeguard_office_is_day (table->sheet->held, text) && strlen (text) < 10;
  if (field->type == SAFEGUARD_OFFICE_FIELD_GROUP)
    return strlen (text) < 60 && safeguard_office_find_group (self, text) != NULL;
  if (field->type == SAFEGUARD_OFFICE_FIELD_AGENCY)
    return contains_agencies (self, text);
  if (strcmp (field->name, "came") == 0 || field->type == SAFEGUARD_OFFICE_FIELD_MARK)
    return table->shape == SAFEGUARD_SHAPE_LIST && field->type != SAFEGUARD_OFFICE_FIELD_NUMBER
           && safeguard_office_read_mark (text) >= 0;
  if (strcmp (field->name, "purpose") == 0 && field->type == SAFEGUARD_OFFICE_FIELD_ANY)
    return safeguard_office_read_purpose (text) != NULL;
  if (strcmp (field->name, "score") == 0)
    return safeguard_office_read_product (text, &a, &b);
  if (strcmp (field->name, "likelihood") == 0 || strcmp (field->name, "impact") == 0)
    return !safeguard_office_read_product (text, &a, &b) && strlen (text) < 24
           && !safeguard_office_is_day (table->sheet->held, text)
           && (guint)safeguard_office_read_scale (field->name, text) <= 5;
  if (strcmp (field->name, "limit") == 0)
    return safeguard_office_table_is (table, "groups") && safeguard_office_is_number (text);
  if (strcmp (field->name, "short") == 0)
    return field->is_needed && strlen (text) <= 12;
  if (strcmp (field->name, "decision") == 0)
    return safeguard_office_mentions ("local-review", text)
           || safeguard_office_says ("no-review", text);

  return field->is_needed && field->type == SAFEGUARD_OFFICE_FIELD_TEXT && strlen (text) > 7
         && !safeguard_office_is_day (table->sheet->held, text)
         && !safeguard_office_is_number (text);
}

/* The proportion of cells that fit, or 0 if most are empty. */
static double
measure_share (SafeguardOffice *self,
               const SafeguardOfficeTable *table,
               const SafeguardOfficeColumn *column,
               const SafeguardOfficeField *field)
{
  guint n = MIN (table->rows->len, SAMPLE_ROWS), n_filled = 0, n_fit = 0;

  for (guint i = 0; i < n; i++)
    {
      const char *text = safeguard_office_cell (&g_array_index (table->rows, SafeguardOfficeRow, i),
                                                column->index);

      n_filled += *text != '\0' ? 1 : 0;
      n_fit += *text != '\0' && fits_cell (self, table, field, text) ? 1 : 0;
    }

  return n_filled * 2 > n ? (double)n_fit / n_filled : 0;
}

static void
place_field (SafeguardOffice *self, SafeguardOfficeTable *table, const SafeguardOfficeField *field)
{
  SafeguardOfficeColumn *best = NULL;
  double most = MOST;

  if (safeguard_office_find_column (table, field->name) != NULL)
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      /* Plain numbers are references only at the left edge. */
      gboolean counts = field->type == SAFEGUARD_OFFICE_FIELD_CODE && column->look.number > 0.5
                        && (gpointer)column != table->columns->data;
      double share = !counts && safeguard_office_is_unexplained (self, table, column, field)
                         ? measure_share (self, table, column, field)
                         : 0;

      /* The first of two text columns is the title. */
      if (share > most + (best != NULL ? 0.15 : 0))
        {
          best = column;
          most = share;
        }
    }
  if (best != NULL)
    place (self, table, best, field);
}

/* In an attendance list, the first text column has the agencies, whatever its heading. */
static void
place_attending (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  const SafeguardOfficeField *agency = safeguard_office_find_field (table->kind, "agency");

  if (table->shape != SAFEGUARD_SHAPE_DAYS_ACROSS
      || safeguard_office_find_column (table, "agency") != NULL)
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    if (!column->is_series && !column->is_mapped && column->look.count > 0
        && column->look.number < 0.5
        && !(safeguard_office_column_is (column, "group")
             && safeguard_office_is_usual_heading (column->heading)))
      {
        place (self, table, column, agency);
        return;
      }
}

/* --- days, by their order */

typedef struct
{
  SafeguardOfficeColumn *column;
  double filled; /* the share of the rows */
  double mean;
} Days;

static Days
survey_days (SafeguardOffice *self,
             const SafeguardOfficeTable *table,
             SafeguardOfficeColumn *column)
{
  SafeguardDayContext context
      = {table->sheet->month_first, self->records->year, .held = table->sheet->held};
  guint n = MIN (table->rows->len, SAMPLE_ROWS), n_filled = 0, n_days = 0;
  double sum = 0;

  for (guint i = 0; i < n; i++)
    {
      const char *text = safeguard_office_cell (&g_array_index (table->rows, SafeguardOfficeRow, i),
                                                column->index);
      SafeguardDayNumber end, day = safeguard_office_is_day (table->sheet->held, text)
                                        ? safeguard_office_read_day (text, &context, NULL)
                                        : 0;

      /* "Done 3/3/26" among other notes is read as a note. */
      if (day != 0 && safeguard_office_table_is (table, "actions")
          && safeguard_office_read_ending (text, NULL, &context, &end) != SAFEGUARD_ENDING_NONE)
        day = 0;
      n_filled
          += *safeguard_office_key (self, text) != '\0' && !safeguard_office_says ("no-day", text)
                 ? 1
                 : 0;
      n_days += day != 0 ? 1 : 0;
      sum += day;
    }

  return n_days > n_filled * MOST ? (Days){column, (double)n_days / n, sum / n_days} : (Days){NULL};
}

/* A date that every record has is earlier than one that only some have. */
static int
compare_days (gconstpointer one, gconstpointer other)
{
  const Days *a = one, *b = other;
  int a_filled = (int)(a->filled * 5 + 0.5), b_filled = (int)(b->filled * 5 + 0.5);

  return a_filled != b_filled ? b_filled - a_filled : (a->mean > b->mean) - (a->mean < b->mean);
}

static GPtrArray *
list_missing_days (const SafeguardOfficeTable *table)
{
  static const char *const only[] = {"day", NULL};
  const char *const *names = only;
  GPtrArray *missing = g_ptr_array_new ();

  for (guint i = 0; i < G_N_ELEMENTS (day_orders); i++)
    if (safeguard_office_table_is (table, day_orders[i].kind))
      names = day_orders[i].fields;
  for (; *names != NULL; names++)
    if (safeguard_office_find_field (table->kind, *names) != NULL
        && safeguard_office_find_column (table, *names) == NULL)
      g_ptr_array_add (missing, (gpointer)safeguard_office_find_field (table->kind, *names));

  return missing;
}

static gboolean
is_one_of (const SafeguardOfficeField *field, const char *const *names)
{
  return g_strv_contains (names, field->name);
}

static void
place_days (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  static const char *const starts[]
      = {"raised", "opened", "known", "agreed", "planned", "day", NULL};
  static const char *const ends[] = {"finished", "closed", NULL};
  g_autoptr (GPtrArray) missing = list_missing_days (table);
  g_autoptr (GArray) found = g_array_new (FALSE, FALSE, sizeof (Days));
  guint next = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      Days days = missing->len > 0 && safeguard_office_is_unexplained (self, table, column, NULL)
                      ? survey_days (self, table, column)
                      : (Days){NULL};

      if (days.column != NULL)
        g_array_append_val (found, days);
    }
  g_array_sort (found, compare_days);
  SAFEGUARD_ARRAY_FOREACH (Days, days, found)
    {
      /* If actions have no due date column, a single unknown date column is the due date. */
      gboolean skips_start = found->len == 1 && safeguard_office_table_is (table, "actions")
                             && safeguard_office_find_column (table, "due") == NULL;

      while (next < missing->len
             && (is_one_of (missing->pdata[next], starts) ? days->filled < 0.7 || skips_start
                 : is_one_of (missing->pdata[next], ends)
                     ? days->filled == 1 && table->rows->len > 5
                     : days->filled < 0.35 && next + 1 < missing->len))
        next++;
      if (next < missing->len)
        place (self, table, days->column, missing->pdata[next++]);
    }
}

/* "Completion date" is the due date if no other column is, and open actions have one. */
static void
place_deadline (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  SafeguardOfficeColumn *finished = safeguard_office_find_column (table, "finished");

  if (!safeguard_office_table_is (table, "actions") || finished == NULL || finished->is_mapped
      || safeguard_office_find_column (table, "due") != NULL)
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    if (safeguard_office_is_day (table->sheet->held, safeguard_office_cell (row, finished->index))
        && safeguard_office_is_said_open (&(SafeguardOfficeLine){self, table, row}))
      {
        place (self, table, finished, safeguard_office_find_field (table->kind, "due"));
        safeguard_office_doubt_column (self, finished, "open actions have a date in it");
        return;
      }
}

/* --- statuses */

static gboolean
contains_statuses (const SafeguardOfficeTable *table, const SafeguardOfficeColumn *column)
{
  guint n_filled = 0, n_statuses = 0;

  for (guint i = 0; i < MIN (table->rows->len, SAMPLE_ROWS); i++)
    {
      const char *text = safeguard_office_cell (&g_array_index (table->rows, SafeguardOfficeRow, i),
                                                column->index);

      n_filled += *text != '\0' ? 1 : 0;
      n_statuses
          += safeguard_office_says ("done", text) || safeguard_office_says ("dropped", text)
             || (safeguard_office_says ("open", text) && !safeguard_office_says ("no", text));
    }

  return n_statuses > n_filled * MOST;
}

gboolean
safeguard_office_says_whether_closed (SafeguardOffice *self,
                                      const SafeguardOfficeTable *table,
                                      const SafeguardOfficeColumn *column)
{
  const SafeguardOfficeField *end = safeguard_office_find_field (
      table->kind, safeguard_office_table_is (table, "disputes") ? "settled" : "finished");

  if (end == NULL || column->look.count == 0
      || safeguard_office_match_column (self, table, column, end, NULL)
             == SAFEGUARD_HEADING_UNKNOWN)
    return FALSE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    if (safeguard_office_says ("yes", safeguard_office_cell (row, column->index)))
      return TRUE;

  return FALSE;
}

static void
place_statuses (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  const SafeguardOfficeField *status = safeguard_office_find_field (table->kind, "status");

  /* A risk's status is read from its notes. */
  if (safeguard_office_table_is (table, "risks"))
    status = safeguard_office_find_field (table->kind, "notes");

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    if (status != NULL
        && ((is_free (table, column) && safeguard_office_says_whether_closed (self, table, column))
            || (safeguard_office_is_unexplained (self, table, column, status)
                && contains_statuses (table, column))))
      place (self, table, column, status);
}

void
safeguard_office_place_names (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  if (safeguard_office_table_is (table, "attendance"))
    place_attending (self, table);
  else if (safeguard_office_table_is (table, "groups") || safeguard_office_table_is (table, "names")
           || safeguard_office_table_is (table, "agencies"))
    for (guint i = 0; i < table->kind->fields->len; i++)
      place_field (self, table, table->kind->fields->pdata[i]);
}

void
safeguard_office_place_columns (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  const GPtrArray *fields = table->kind->fields;
  /* Names under an unknown heading may be of those who stayed away. */
  gboolean has_lists = safeguard_office_table_is (table, "attendance")
                       && table->shape == SAFEGUARD_SHAPE_LIST
                       && (safeguard_office_find_column (table, "apologies") != NULL
                           || safeguard_office_find_column (table, "absent") != NULL);

  place_known (self, table);
  place_statuses (self, table);
  place_days (self, table);
  place_deadline (self, table);
  /* Any words may be a title, so that comes last. */
  for (guint round = 0; round < 2; round++)
    for (guint i = 0; i < fields->len; i++)
      {
        const SafeguardOfficeField *field = fields->pdata[i];

        if ((field->type == SAFEGUARD_OFFICE_FIELD_TEXT && field->is_needed) == (round == 1)
            && !(has_lists && field->type == SAFEGUARD_OFFICE_FIELD_AGENCY))
          place_field (self, table, field);
      }
}
