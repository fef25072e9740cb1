/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a table: a file of the looked-after return, an Annex A list or a council's own. Columns are
 * recognised by their headings. */
#include "safeguard-case-rows-private.h"

#include <string.h>

#include "safeguard-case-codes-private.h"
#include "safeguard-case-dataset-private.h"
#include "safeguard-case-stacked-private.h"
#include "safeguard-case-unsupported-private.h"
#include "safeguard-cell-private.h"
#include "safeguard-error-private.h"
#include "safeguard-heading-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-month-first-private.h"
#include "safeguard-published-figures-private.h"

/* Enough of a file to detect its delimiter. */
#define SAMPLE (64 * 1024)

typedef struct
{
  const SafeguardExtractRow *names; /* the headings, or NULL if none were found */
  guint place;                      /* of that row */
  GArray *fields;                   /* of SafeguardCaseField, by column */
  guint n_headings;                 /* including empty ones at the end */
  int group;                        /* the column for --by, or -1 */
  int child;
  char *id_heading;            /* of that column */
  gboolean counts;             /* it has events */
  gboolean has_life;           /* it has dates of birth or death */
  int team, worker, authority; /* -1: there is no such column */
  GHashTable *authorities;     /* from the column's text to an authority's number */
  SafeguardMonthFirst month_first;
  SafeguardDatasetTable
      *dataset; /* NULL unless it is a table of the Standard Safeguarding Dataset */
  SafeguardCaseStack stack;
  guint year; /* the one that is being read from a stacked table, or 0 */
} Columns;

static void
columns_clear (Columns *self)
{
  g_clear_pointer (&self->fields, g_array_unref);
  g_clear_pointer (&self->id_heading, g_free);
  g_clear_pointer (&self->authorities, g_hash_table_unref);
  g_clear_pointer (&self->stack.years, g_array_unref);
  safeguard_month_first_clear (&self->month_first);
}

static SafeguardCaseField
field_at (const Columns *self, guint column)
{
  return g_array_index (self->fields, SafeguardCaseField, column);
}

/* Returns the column that has @field, or -1. */
static int
find_column (const Columns *self, SafeguardCaseField field)
{
  for (guint i = 0; i < self->fields->len; i++)
    if (field_at (self, i) == field)
      return (int)i;

  return -1;
}

/* Counts the recognised headings in a row, if they include a child's id. If two match one field,
 * the closer match is used. For example, a list can have both Case ID and Child ID, or both a
 * referral's number and its date. */
static guint
read_names (const SafeguardExtractRow *row, gpointer data)
{
  Columns *self = data;
  guint places[SAFEGUARD_CASE_N_FIELDS], ranks[SAFEGUARD_CASE_N_FIELDS];
  const SafeguardCaseField none = SAFEGUARD_CASE_N_FIELDS;
  guint64 seen = 0;
  guint n = 0, rank;

  g_array_set_size (self->fields, 0);
  self->group = -1;
  for (guint i = 0; i < row->n_held; i++)
    {
      const char *name = safeguard_extract_field (row, i);
      SafeguardCaseField field = safeguard_case_field_find_ranked (name, &rank);

      g_array_append_val (self->fields, none);
      if (field == none || ((seen & SAFEGUARD_CASE_BIT (field)) != 0 && rank >= ranks[field]))
        continue;
      if ((seen & SAFEGUARD_CASE_BIT (field)) != 0)
        g_array_index (self->fields, SafeguardCaseField, places[field]) = none;
      else
        n++;
      seen |= SAFEGUARD_CASE_BIT (field);
      places[field] = i;
      ranks[field] = rank;
      g_array_index (self->fields, SafeguardCaseField, i) = field;
    }
  if ((seen & SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_CHILD)) == 0)
    return 0;
  self->child = (int)places[SAFEGUARD_CASE_FIELD_CHILD];

  return n;
}

/* A heading with one of these prefixes shows that a list is about early help or adopters, even if
 * its other headings are recognised. */
static const char *const other_subjects[]
    = {"organisationcompleting", "individualadopteridentifier", NULL};

static gboolean
is_other_subject (const SafeguardExtractRow *names)
{
  for (guint i = 0; i < names->n_held; i++)
    {
      g_autofree char *name = safeguard_case_name_strip (safeguard_extract_field (names, i));

      for (guint j = 0; other_subjects[j] != NULL; j++)
        if (g_str_has_prefix (name, other_subjects[j]))
          return TRUE;
    }

  return FALSE;
}

static void
forget_names (Columns *self)
{
  for (guint i = 0; i < self->fields->len; i++)
    if ((int)i != self->child)
      g_array_index (self->fields, SafeguardCaseField, i) = SAFEGUARD_CASE_N_FIELDS;
}

/* If the table has no person ID, the column that identifies a row is its link or its key. */
static gboolean
find_dataset_names (Columns *self, const SafeguardExtract *extract)
{
  const SafeguardDatasetTable *table = self->dataset;
  SafeguardDatasetKind kind;
  int place = safeguard_dataset_find_headings (extract, &kind);
  int link = table->roles[SAFEGUARD_DATASET_ROLE_LINK];

  if (place < 0)
    return FALSE;
  self->place = (guint)place;
  self->names = safeguard_extract_get_row (extract, self->place);
  self->group = -1;
  self->child = table->person >= 0 ? table->person
                : link >= 0        ? link
                                   : table->roles[SAFEGUARD_DATASET_ROLE_KEY];
  g_array_set_size (self->fields, 0);
  for (guint i = 0; i < self->names->n_held; i++)
    {
      const SafeguardDatasetColumn *column
          = safeguard_dataset_find_column (kind, self->names->held[i]);
      SafeguardCaseField field = column != NULL ? column->field : SAFEGUARD_CASE_N_FIELDS;

      g_array_append_val (self->fields, field);
    }

  return TRUE;
}

/* Returns FALSE if no row has a heading for a child's id. */
static gboolean
find_names (Columns *self, const SafeguardExtract *extract)
{
  if (self->dataset != NULL)
    return find_dataset_names (self, extract);

  int place = safeguard_heading_find (extract, 0, read_names, self);

  if (place < 0)
    return FALSE;
  self->place = (guint)place;
  self->names = safeguard_extract_get_row (extract, self->place);
  if (is_other_subject (self->names))
    forget_names (self);

  return TRUE;
}

/* Returns -1 if no row has the headings of any known table. */
static int
find_any_headings (const SafeguardExtract *extract)
{
  SafeguardDatasetKind table;
  int place = safeguard_dataset_find_headings (extract, &table);

  if (place >= 0)
    return place;

  Columns columns = {.fields = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseField))};
  const char *kind;

  place = find_names (&columns, extract)
              ? (int)columns.place
              : safeguard_case_unsupported_find_headings (extract, &kind);
  columns_clear (&columns);

  return place;
}

static gboolean
has_wider_row (const SafeguardExtract *extract, guint n_fields)
{
  for (guint i = 0; i < safeguard_extract_get_n_rows (extract); i++)
    if (safeguard_extract_get_row (extract, i)->n_fields > n_fields)
      return TRUE;

  return FALSE;
}

/* @data is the most columns so far. A search that finds no headings is slow, so there is none for a
 * delimiter that cannot give more. */
static guint
count_columns (const SafeguardExtract *extract, gpointer data)
{
  guint *most = data;
  int place = has_wider_row (extract, *most) ? find_any_headings (extract) : -1;
  guint n = place >= 0 ? safeguard_extract_get_row (extract, (guint)place)->n_fields : 0;

  *most = MAX (*most, n);

  return n;
}

static gboolean
is_empty (const SafeguardExtractRow *row)
{
  for (guint i = 0; i < row->n_held; i++)
    if (row->held[i][strspn (row->held[i], " \t\r")] != '\0')
      return FALSE;

  return TRUE;
}

/* --- values */

static void
report_not_calculated (SafeguardCaseRows *self,
                       const SafeguardCaseSpot *spot,
                       SafeguardCaseField field,
                       SafeguardCaseCost cost)
{
  g_autofree char *message = g_strconcat (
      safeguard_case_field_get_name (field), " is a formula that has not been calculated, so ",
      cost == SAFEGUARD_CASE_COSTS_ROW       ? "the row is left out"
      : cost == SAFEGUARD_CASE_COSTS_NOTHING ? "it is used as written"
                                             : "it is treated as not recorded",
      ". Open the workbook in Excel, save it and try again", NULL);

  safeguard_case_rows_report (self, spot, field, cost, SAFEGUARD_ERROR_WRONG_VALUE, message);
}

static gboolean
read_day (const SafeguardCaseRows *self,
          const SafeguardCell *cell,
          gboolean month_first,
          SafeguardDayNumber *out)
{
  return safeguard_cell_read_number_of_day (cell->text, cell->length, self->day_0, out)
         || safeguard_cell_read_day (cell->text, cell->length, month_first, out);
}

/* Returns FALSE if the text is not valid for the field. */
static gboolean
set_field (const SafeguardCaseRows *self,
           SafeguardCaseFrame *frame,
           SafeguardCaseField field,
           const SafeguardCell *cell,
           gboolean month_first)
{
  SafeguardDayNumber day = 0;
  gboolean good;

  if (safeguard_case_field_says (field) == SAFEGUARD_CASE_SAYS_DAY)
    {
      good = cell->length == 0 || read_day (self, cell, month_first, &day);
      safeguard_case_frame_set (frame, field, "", 0);
      frame->days[field] = good ? day : 0;
      frame->unread |= good ? 0 : SAFEGUARD_CASE_BIT (field);
      return good;
    }

  gsize length = safeguard_cell_measure_whole (cell->text, cell->length);
  g_autofree char *text = g_strndup (cell->text, length);

  return safeguard_case_frame_set (frame, field, text, length);
}

static void
take_field (SafeguardCaseRows *self,
            SafeguardCaseFrame *frame,
            const SafeguardCaseSpot *spot,
            SafeguardCaseField field,
            const SafeguardExtractRow *row,
            guint column,
            gboolean month_first)
{
  SafeguardDayNumber day = safeguard_case_field_says (field) == SAFEGUARD_CASE_SAYS_DAY
                               ? safeguard_extract_value (row, column).day
                               : 0;

  if (day != 0)
    {
      safeguard_case_frame_set (frame, field, "", 0);
      frame->days[field] = day;
      return;
    }

  SafeguardCell cell = safeguard_cell_read (safeguard_extract_field (row, column));

  if (cell.kind == SAFEGUARD_CELL_NOT_CALCULATED && !safeguard_case_field_is_holder (field))
    {
      safeguard_case_frame_set (frame, field, "", 0);
      if (safeguard_case_field_says (field) == SAFEGUARD_CASE_SAYS_DAY)
        frame->unread |= SAFEGUARD_CASE_BIT (field);
      report_not_calculated (self, spot, field, SAFEGUARD_CASE_COSTS_VALUE);
    }
  else if (!set_field (self, frame, field, &cell, month_first)
           && !(self->dataset != NULL && g_str_equal (cell.text, SAFEGUARD_CODE_UNKNOWN)
                && safeguard_case_field_says (field) != SAFEGUARD_CASE_SAYS_DAY))
    safeguard_case_rows_report_unread (self, spot, field);
  if (self->is_sync && safeguard_case_field_says (field) == SAFEGUARD_CASE_SAYS_DAY
      && (frame->unread & SAFEGUARD_CASE_BIT (field)) != 0)
    safeguard_case_history_get_table (self->history)->n_unread_dates++;
}

/* --- rows */

/* A line of dashes counts as empty. */
static gboolean
has_content (const SafeguardCell *cell)
{
  for (gsize i = 0; i < cell->length; i++)
    if (g_ascii_isalnum (cell->text[i]) || (guchar)cell->text[i] >= 0x80)
      return TRUE;

  return FALSE;
}

/* The first cell in a row that is not empty, or NULL. */
static const char *
find_first (const SafeguardExtractRow *row)
{
  for (guint i = 0; i < row->n_held; i++)
    {
      SafeguardCell cell = safeguard_cell_read (row->held[i]);

      if (has_content (&cell))
        return row->held[i];
    }

  return NULL;
}

/* "Total", "Grand total: 312" */
static gboolean
is_total (const char *text)
{
  static const char *const totals[] = {"total", "totals", "grand total", "subtotal", "sub-total"};
  SafeguardCell cell = safeguard_cell_read (text);

  if (cell.length == 0 || strchr ("TtGgSs", cell.text[0]) == NULL)
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (totals); i++)
    if (cell.length >= strlen (totals[i])
        && g_ascii_strncasecmp (cell.text, totals[i], strlen (totals[i])) == 0
        && (cell.length == strlen (totals[i]) || strchr (" :(", cell.text[strlen (totals[i])])))
      return TRUE;

  return FALSE;
}

/* Footer text in the id column, such as "North Total", "Count" or "Page 1 of 3". */
static gboolean
is_footer (const SafeguardCell *id)
{
  if (id->length == 0 || !g_ascii_isalpha (id->text[0])
      || (memchr (id->text, ' ', id->length) == NULL
          && !g_ascii_isalpha (id->text[id->length - 1])))
    return FALSE;

  g_autofree char *said = g_ascii_strdown (id->text, (gssize)id->length);

  return g_str_has_suffix (said, " total") || strcmp (said, "count") == 0
         || strcmp (said, "sum") == 0
         || (g_str_has_prefix (said, "page ") && strstr (said, " of ") != NULL);
}

/* SQL Server ends its results with a line such as "(12 rows affected)". */
static gboolean
is_row_count (const char *text)
{
  return text[0] == '(' && strstr (text, " affected)") != NULL;
}

/* Reports also have totals, repeated headings and single lines such as the date of the report. */
static gboolean
is_report_line (const Columns *columns, const SafeguardExtractRow *row, const SafeguardCell *id)
{
  const char *first = find_first (row);

  if (first == NULL || is_total (first) || is_footer (id) || is_row_count (first)
      || strcmp (safeguard_extract_field (row, (guint)columns->child), columns->id_heading) == 0)
    return TRUE;
  if (columns->fields->len < 2 || memchr (id->text, ' ', id->length) == NULL)
    return FALSE;
  for (guint i = 0; i < row->n_held; i++)
    if (row->held[i] != first && safeguard_cell_read (row->held[i]).length > 0)
      return FALSE;

  return TRUE;
}

/* NULL if there is none. (transfer full) */
static char *
read_id (SafeguardCaseRows *self, const SafeguardCaseSpot *spot, const SafeguardCell *cell)
{
  /* Use the formula's text as the id if there is any, so that the child is not lost. */
  if (cell->kind == SAFEGUARD_CELL_NOT_CALCULATED)
    {
      gboolean is_written = cell->length > 1;

      report_not_calculated (self, spot, SAFEGUARD_CASE_FIELD_CHILD,
                             is_written ? SAFEGUARD_CASE_COSTS_NOTHING : SAFEGUARD_CASE_COSTS_ROW);
      return is_written ? g_strndup (cell->text, cell->length) : NULL;
    }
  if (!has_content (cell) || cell->kind == SAFEGUARD_CELL_IS_ERROR)
    {
      safeguard_case_rows_report (self, spot, SAFEGUARD_CASE_FIELD_CHILD, SAFEGUARD_CASE_COSTS_ROW,
                                  SAFEGUARD_ERROR_MALFORMED_ROW,
                                  "a row has no child ID, so it is left out");
      return NULL;
    }

  gboolean is_shortened;
  char *id = safeguard_cell_to_id (cell, &is_shortened);

  if (is_shortened)
    safeguard_case_rows_report (
        self, spot, SAFEGUARD_CASE_FIELD_CHILD, SAFEGUARD_CASE_COSTS_NOTHING,
        SAFEGUARD_ERROR_WRONG_VALUE,
        "a spreadsheet program has shortened a child ID, so several children "
        "may now share it. Save the ID column as text");

  return id;
}

/* Whether it is a table of the dataset that also has people who are not in the caseload. */
static gboolean
only_describes (const Columns *columns)
{
  return columns->dataset != NULL && columns->dataset->kind >= SAFEGUARD_DATASET_INVOLVEMENTS;
}

static gboolean
has_holders (const Columns *columns)
{
  return columns->team >= 0 || columns->worker >= 0;
}

/* A table can combine several authorities' lists, with a column for the number or name. */
static void
take_authority (SafeguardCaseRows *self, const Columns *columns, const SafeguardExtractRow *row)
{
  const char *said = safeguard_extract_field (row, (guint)columns->authority);
  char *number;

  if (!g_hash_table_lookup_extended (columns->authorities, said, NULL, (gpointer *)&number))
    {
      /* There are not this many authorities, so the column must be something else. */
      if (g_hash_table_size (columns->authorities) >= 1000)
        return;

      SafeguardCell cell = safeguard_cell_read (said);
      g_autofree char *bare
          = g_strndup (cell.text, safeguard_cell_measure_whole (cell.text, cell.length));

      number = safeguard_published_find_authority (bare);
      g_hash_table_insert (columns->authorities, g_strdup (said), number);
    }
  if (number != NULL)
    safeguard_case_rows_take_authority (self, number);
}

static void
check_year (SafeguardCaseRows *self,
            const SafeguardCaseSpot *spot,
            const Columns *columns,
            const SafeguardExtractRow *row)
{
  if (columns->year != 0 && safeguard_case_stack_read_year (&columns->stack, row) == 0)
    safeguard_case_rows_report (
        self, spot, SAFEGUARD_CASE_N_FIELDS, SAFEGUARD_CASE_COSTS_VALUE,
        SAFEGUARD_ERROR_WRONG_VALUE,
        "the year of the return cannot be read, so the row is counted in the latest year");
}

/* The text in a column, or NULL if @column is -1. The dataset has IDs for teams and workers. */
static const char *
get_text (const Columns *columns, const SafeguardExtractRow *row, int column)
{
  if (column < 0)
    return NULL;

  const char *text = safeguard_extract_field (row, (guint)column);

  return columns->dataset != NULL && (column == columns->team || column == columns->worker)
             ? safeguard_dataset_table_find_name (columns->dataset,
                                                  field_at (columns, (guint)column), text)
             : text;
}

/* Reads the row for the child whose ID is @bare. Returns FALSE if it is not counted. */
static gboolean
read_cells (SafeguardCaseRows *self,
            const SafeguardCaseSpot *spot,
            const Columns *columns,
            const SafeguardExtractRow *row,
            const char *bare)
{
  SafeguardCaseFrame frame;
  guint32 child = 0;

  if (*bare == '0')
    ((SafeguardCaseFile *)self->files->pdata[self->files->len - 1])->has_padded_id = TRUE;
  self->reading = 0;
  if (columns->authority >= 0)
    take_authority (self, columns, row);
  if (columns->counts && !only_describes (columns))
    child = safeguard_case_rows_get_child (self, bare);
  self->reading = 0;
  safeguard_case_frame_clear (&frame);
  for (guint i = 0; i < MIN (row->n_fields, columns->fields->len); i++)
    {
      SafeguardCaseField field = g_array_index (columns->fields, SafeguardCaseField, i);

      if (field != SAFEGUARD_CASE_N_FIELDS && field != SAFEGUARD_CASE_FIELD_CHILD)
        take_field (self, &frame, spot, field, row, i,
                    safeguard_month_first_has (&columns->month_first, i));
    }
  if (columns->dataset != NULL
      && !safeguard_dataset_table_take_row (columns->dataset, self, row, bare, &frame))
    return FALSE;
  if (columns->counts && only_describes (columns))
    child = safeguard_case_rows_get_child (self, bare);
  if (has_holders (columns))
    safeguard_case_rows_take_holder (
        self, columns->counts ? g_ptr_array_index (self->ids, child) : bare, &frame,
        get_text (columns, row, columns->team), get_text (columns, row, columns->worker));
  if (!columns->counts && columns->has_life)
    safeguard_case_rows_keep_life (self, bare, &frame);
  if (!columns->counts)
    return TRUE;
  if (columns->group >= 0 && (guint)columns->group < row->n_fields)
    safeguard_case_rows_set_group (
        self, child,
        get_text (columns, columns->dataset != NULL ? columns->dataset->written : row,
                  columns->group),
        safeguard_case_rows_rank (self, &frame));
  safeguard_case_rows_check_frame (self, &frame, NULL, spot);
  safeguard_case_rows_add_frame (self, &frame, child, 0);

  return TRUE;
}

/* Returns FALSE if the row does not fit the headings. Its cells may then be in the wrong columns.
 */
static gboolean
count_for_history (SafeguardHistoryTable *table,
                   const Columns *columns,
                   const SafeguardExtractRow *row)
{
  table->n_rows++;
  table->is_cut
      = row->fault != NULL
        || (!row->has_types
            && (row->n_fields < columns->fields->len || row->n_held > columns->n_headings));
  if (table->is_cut)
    g_array_append_val (table->broken_lines, row->line);
  for (guint i = 0; i < table->headings->len; i++)
    if (table->headings->pdata[i] != NULL && (int)i != columns->child)
      table->n_values[i] += safeguard_cell_read (safeguard_extract_field (row, i)).length > 0;

  return !table->is_cut;
}

/* The value of a field that is a code or an answer, or 0. It reports no error. */
static guint
peek_code (const SafeguardCaseRows *self,
           const Columns *columns,
           const SafeguardExtractRow *row,
           SafeguardCaseField field)
{
  int column = find_column (columns, field);
  SafeguardCaseFrame frame;

  if (column < 0)
    return 0;

  SafeguardCell cell = safeguard_cell_read (safeguard_extract_field (row, (guint)column));

  safeguard_case_frame_clear (&frame);

  return set_field (self, &frame, field, &cell, FALSE) ? safeguard_case_frame_get (&frame, field)
                                                       : 0;
}

/* The column for the end of the row's referral, enquiry, plan, care, missing episode or emergency
 * protection. Returns -1 for any other row. */
static int
find_end_column (const SafeguardCaseRows *self,
                 const Columns *columns,
                 const SafeguardExtractRow *row)
{
  static const SafeguardCaseField ends[]
      = {SAFEGUARD_CASE_FIELD_CLOSURE, SAFEGUARD_CASE_FIELD_NEED_PLAN_ENDED,
         SAFEGUARD_CASE_FIELD_PLAN_ENDED, SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED,
         SAFEGUARD_CASE_FIELD_MISSING_ENDED};
  const SafeguardDatasetTable *table = columns->dataset;
  int column = -1;

  if (peek_code (self, columns, row, SAFEGUARD_CASE_FIELD_NO_FURTHER_ACTION) != 0
      || peek_code (self, columns, row, SAFEGUARD_CASE_FIELD_MISSING_TYPE) != 0)
    return -1;
  if (table != NULL
      && (table->kind == SAFEGUARD_DATASET_ENQUIRIES
          || safeguard_case_status_is_emergency (
              peek_code (self, columns, row, SAFEGUARD_CASE_FIELD_LEGAL_STATUS))))
    return table->roles[SAFEGUARD_DATASET_ROLE_END];
  for (guint i = 0; column < 0 && i < G_N_ELEMENTS (ends); i++)
    column = find_column (columns, ends[i]);

  return column;
}

static gboolean
has_open_work (const SafeguardCaseRows *self,
               const Columns *columns,
               const SafeguardExtractRow *row)
{
  int column = find_end_column (self, columns, row);

  if (column < 0)
    return FALSE;

  SafeguardCell cell = safeguard_cell_read (safeguard_extract_field (row, (guint)column));
  SafeguardDayNumber end = safeguard_extract_value (row, (guint)column).day;

  return cell.length == 0
         || (end == 0
             && !read_day (self, &cell,
                           safeguard_month_first_has (&columns->month_first, (guint)column), &end))
         || safeguard_case_history_check_day (self, end) == 0;
}

/* Returns FALSE if the row has no child, or is not counted. A history counts every known child's
 * row. */
static gboolean
read_row (SafeguardCaseRows *self,
          const SafeguardCaseSpot *spot,
          const Columns *columns,
          const SafeguardExtractRow *row)
{
  const char *text = safeguard_extract_field (row, (guint)columns->child);
  SafeguardCell id = safeguard_cell_read (text);
  SafeguardHistoryTable *table
      = self->is_sync ? safeguard_case_history_get_table (self->history) : NULL;
  GSList own = {(gpointer)text};
  gboolean is_counted = FALSE, has_child = FALSE;

  self->spot = *spot;
  if ((row->fault == NULL && is_report_line (columns, row, &id))
      || (table != NULL && !count_for_history (table, columns, row)))
    return FALSE;
  if (row->fault != NULL)
    {
      safeguard_case_rows_report (self, spot, SAFEGUARD_CASE_N_FIELDS, SAFEGUARD_CASE_COSTS_ROW,
                                  SAFEGUARD_ERROR_MALFORMED_ROW, row->fault);
      return FALSE;
    }
  check_year (self, spot, columns, row);
  if (columns->dataset != NULL && safeguard_dataset_table_is_outside (columns->dataset, row))
    {
      if (table != NULL)
        table->n_outside++;
      return FALSE;
    }
  if (columns->dataset != NULL)
    row = safeguard_dataset_table_decode (columns->dataset, self, row);
  for (const GSList *person = columns->dataset != NULL ? safeguard_dataset_table_find_people (
                                                             columns->dataset, self, row, &own)
                                                       : &own;
       person != NULL; person = person->next)
    {
      id = safeguard_cell_read (person->data);

      g_autofree char *bare = read_id (self, spot, &id);

      has_child |= bare != NULL;
      if (bare != NULL)
        is_counted |= read_cells (self, spot, columns, row, bare)
                      || (table != NULL && g_hash_table_contains (self->places, bare));
    }
  if (table != NULL)
    ++*(is_counted ? &table->n_values[columns->child] : &table->n_unlinked);
  if (table != NULL && !has_child && has_open_work (self, columns, row))
    g_array_append_val (table->childless_lines, row->line);

  return is_counted;
}

/* Whether the table has more than children's ids, teams and workers. */
static gboolean
has_events (const Columns *columns)
{
  for (guint i = 0; i < columns->fields->len; i++)
    if (safeguard_case_field_is_event (g_array_index (columns->fields, SafeguardCaseField, i)))
      return TRUE;

  return FALSE;
}

/* Names the list from a column that only it has. */
static const char *
name_kind (const Columns *columns)
{
  static const struct
  {
    SafeguardCaseField field;
    const char *kind;
  } kinds[] = {
      {SAFEGUARD_CASE_FIELD_CARE_EPISODE, "looked-after return (SSDA903), episodes"},
      {SAFEGUARD_CASE_FIELD_CARE, "list of looked-after children"},
      {SAFEGUARD_CASE_FIELD_CARE_REVIEW, "looked-after return (SSDA903), reviews"},
      {SAFEGUARD_CASE_FIELD_PLAN, "list of child protection plans"},
      {SAFEGUARD_CASE_FIELD_ENQUIRY, "list of section 47 enquiries"},
      {SAFEGUARD_CASE_FIELD_ASSESSMENT, "list of assessments"},
      {SAFEGUARD_CASE_FIELD_REFERRAL, "list of referrals"},
      {SAFEGUARD_CASE_FIELD_WORKER, "list of allocated workers or teams"},
      {SAFEGUARD_CASE_FIELD_TEAM, "list of allocated workers or teams"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    for (guint j = 0; j < columns->fields->len; j++)
      if (g_array_index (columns->fields, SafeguardCaseField, j) == kinds[i].field)
        return kinds[i].kind;

  return "list of children, with no data for any measure";
}

/* Whether children are grouped by a column. "Sex" is enough for the dataset's pers_sex. */
static gboolean
is_group (SafeguardCaseRows *self, const Columns *columns, guint column)
{
  const char *heading = safeguard_extract_field (columns->names, column);
  const char *rest = strchr (heading, '_');

  if (columns->dataset == NULL)
    return safeguard_case_rows_have_name (self, heading);
  if (columns->dataset->kind <= SAFEGUARD_DATASET_PROFESSIONALS)
    return FALSE;
  if (safeguard_case_field_is_holder (field_at (columns, column)))
    rest = field_at (columns, column) == SAFEGUARD_CASE_FIELD_TEAM ? "_team" : "_worker";

  return safeguard_case_rows_have_name (self, heading)
         || (rest != NULL && safeguard_case_rows_have_name (self, rest + 1));
}

static void
note_columns (SafeguardCaseRows *self, SafeguardCaseFile *file, Columns *columns)
{
  for (guint i = 0; i < columns->names->n_held; i++)
    if (is_group (self, columns, i) && columns->group < 0)
      columns->group = (int)i;
  columns->counts = has_events (columns) || columns->group >= 0;
  columns->team = columns->worker = columns->authority = -1;
  if (columns->authorities == NULL)
    columns->authorities = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  memset (self->called, 0, sizeof self->called);
  for (guint i = 0; i < columns->fields->len; i++)
    {
      SafeguardCaseField field = g_array_index (columns->fields, SafeguardCaseField, i);

      if (field == SAFEGUARD_CASE_N_FIELDS)
        continue;
      safeguard_case_rows_mark_field (self, field);
      g_ptr_array_add (file->understood, g_strdup (safeguard_extract_field (columns->names, i)));
      g_ptr_array_add (file->understood, g_strdup (safeguard_case_field_get_name (field)));
      self->called[field] = g_ptr_array_index (file->understood, file->understood->len - 2);
      if (field == SAFEGUARD_CASE_FIELD_TEAM)
        columns->team = (int)i;
      if (field == SAFEGUARD_CASE_FIELD_WORKER)
        columns->worker = (int)i;
      if (field == SAFEGUARD_CASE_FIELD_AUTHORITY)
        columns->authority = (int)i;
      columns->has_life
          |= field == SAFEGUARD_CASE_FIELD_BIRTH || field == SAFEGUARD_CASE_FIELD_DEATH;
    }
}

/* Searches the whole table if any date may have the month first. */
static gboolean
find_month_first (SafeguardCaseRows *self,
                  const char *name,
                  Columns *columns,
                  SafeguardExtract *extract,
                  GError **error)
{
  SafeguardMonthFirst *found = &columns->month_first;

  if (columns->dataset != NULL && columns->dataset->follows_month_first)
    return safeguard_month_first_assume (found, extract, error) && find_names (columns, extract);
  if (!safeguard_month_first_find (found, extract, error))
    return FALSE;
  /* The extract has reloaded its first rows, so find the headings again. */
  find_names (columns, extract);

  const SafeguardCaseSpot spot = {name, columns->names->line, columns->names->line};

  for (guint i = 0; i < columns->fields->len; i++)
    {
      SafeguardCaseField field = g_array_index (columns->fields, SafeguardCaseField, i);

      if (field == SAFEGUARD_CASE_N_FIELDS
          || safeguard_case_field_says (field) != SAFEGUARD_CASE_SAYS_DAY
          || !safeguard_month_first_has (found, i))
        continue;
      safeguard_case_rows_report (
          self, &spot, SAFEGUARD_CASE_N_FIELDS, SAFEGUARD_CASE_COSTS_NOTHING,
          SAFEGUARD_ERROR_WRONG_VALUE,
          "dates have the month first, as in 9/28/2009, and are read that way");
      break;
    }

  return TRUE;
}

static void
reject_headings (const char *name, const SafeguardExtract *extract, GError **error)
{
  SafeguardPlace place = {name, 0, 0, NULL};
  gboolean has_rows = safeguard_extract_get_n_rows (extract) > 0;
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_UNKNOWN_COLUMN, &place,
      has_rows ? "the file has no child ID column" : "the file is empty",
      has_rows ? "Add a heading such as Child ID in the row above the children's records."
               : "Export it again.");

  safeguard_error_set_issue (error, issue);
}

/* A row whose year cannot be read goes with the latest year, so that its child is not lost. */
static gboolean
is_in_year (const Columns *columns, const SafeguardExtractRow *row)
{
  const GArray *years = columns->stack.years;
  guint year = columns->year != 0 ? safeguard_case_stack_read_year (&columns->stack, row) : 0;

  return year == columns->year
         || (year == 0 && columns->year == g_array_index (years, guint, years->len - 1));
}

/* Reads the rows that @extract has loaded, starting at @first. @more counts the extra lines in
 * multi-line rows so far. */
static guint
read_rows (SafeguardCaseRows *self,
           const char *name,
           const Columns *columns,
           const SafeguardExtract *extract,
           guint first,
           guint *more)
{
  guint n_children = 0;

  for (guint i = 0; i < safeguard_extract_get_n_rows (extract); i++)
    {
      const SafeguardExtractRow *row = safeguard_extract_get_row (extract, i);
      const SafeguardCaseSpot spot = {name, row->line, row->line - *more};

      if (i >= first && (row->fault != NULL || !is_empty (row)) && is_in_year (columns, row))
        n_children += read_row (self, &spot, columns, row) ? 1 : 0;
      *more += row->n_lines - 1;
    }

  return n_children;
}

/* Recognises a file of the looked-after return by the Department's column names. */
static gboolean
is_return (const SafeguardCaseRows *self)
{
  const char *review = self->called[SAFEGUARD_CASE_FIELD_CARE_REVIEW];

  return self->called[SAFEGUARD_CASE_FIELD_CARE_EPISODE] != NULL
         || (review != NULL && g_ascii_strcasecmp (review, "REVIEW") == 0
             && g_ascii_strcasecmp (self->called[SAFEGUARD_CASE_FIELD_CHILD], "CHILD") == 0);
}

static SafeguardCaseFile *
add_file (SafeguardCaseRows *self, const char *name, const Columns *columns)
{
  const char *unsupported = columns->dataset == NULL && !has_events (columns)
                                ? safeguard_case_unsupported_find_table (columns->names)
                                : NULL;
  g_autofree char *year
      = columns->year != 0 ? safeguard_financial_year_to_text ((gint)columns->year) : NULL;
  g_autofree char *kind
      = columns->dataset != NULL
            ? g_strconcat (SAFEGUARD_DATASET_NAME ", ",
                           safeguard_dataset_get_schema (columns->dataset->kind)->name,
                           (char *)NULL)
        : unsupported != NULL ? g_strdup (unsupported)
                              : g_strjoin (", ", name_kind (columns), year, (char *)NULL);
  SafeguardCaseFile *file = safeguard_case_rows_add_file (self, name, kind);

  if (unsupported != NULL)
    safeguard_case_file_set_unsupported (file);

  return file;
}

static void
begin_dataset_file (SafeguardCaseRows *self, SafeguardCaseFile *file, const Columns *columns)
{
  SafeguardDatasetTable *table = columns->dataset;

  file->source = SAFEGUARD_CASE_SOURCE_SSD;
  for (guint i = 0; i < SAFEGUARD_DATASET_N_ROLES; i++)
    table->month_first[i]
        = table->roles[i] >= 0
          && safeguard_month_first_has (&columns->month_first, (guint)table->roles[i]);
  /* One column has the dates of both kinds of check. */
  if (self->called[SAFEGUARD_CASE_FIELD_HEALTH_ASSESSMENT] != NULL)
    {
      safeguard_case_rows_mark_field (self, SAFEGUARD_CASE_FIELD_DENTAL_CHECK);
      self->called[SAFEGUARD_CASE_FIELD_DENTAL_CHECK]
          = self->called[SAFEGUARD_CASE_FIELD_HEALTH_ASSESSMENT];
    }
}

/* Returns NULL for any table of SSDA903 that a sync does not use. */
static const char *
name_history_table (const Columns *columns)
{
  if (columns->dataset != NULL)
    return safeguard_dataset_get_schema (columns->dataset->kind)->name;
  if (find_column (columns, SAFEGUARD_CASE_FIELD_CARE_EPISODE) >= 0)
    return "the SSDA903 table of episodes";
  if (find_column (columns, SAFEGUARD_CASE_FIELD_CARE_REVIEW) >= 0)
    return "the SSDA903 table of reviews";
  if (find_column (columns, SAFEGUARD_CASE_FIELD_MISSING) >= 0)
    return "the SSDA903 table of missing episodes";

  return NULL;
}

/* A heading is spelt as in the specification, so that its case can change between nights. */
static void
begin_history_table (SafeguardCaseHistory *history, const char *name, const Columns *columns)
{
  GPtrArray *headings = g_ptr_array_new_with_free_func (g_free);
  const SafeguardDatasetTable *table = columns->dataset;

  for (guint i = 0; i < columns->fields->len; i++)
    {
      const char *heading = safeguard_extract_field (columns->names, i);
      const SafeguardDatasetColumn *column
          = table != NULL ? safeguard_dataset_find_column (table->kind, heading) : NULL;
      g_autofree char *bare = safeguard_case_name_strip (heading);

      g_ptr_array_add (headings,
                       column != NULL
                           ? g_strjoin ("_", safeguard_dataset_get_schema (table->kind)->prefix,
                                        column->name, (char *)NULL)
                       : field_at (columns, i) != SAFEGUARD_CASE_N_FIELDS ? g_ascii_strup (bare, -1)
                                                                          : NULL);
    }
  safeguard_case_history_begin_table (history, name_history_table (columns), name, headings);
}

/* The heading of each column that is not read, and otherwise NULL. The dataset's tables have a
 * published layout, so nobody expects their other columns to be read. (transfer full) */
static GPtrArray *
list_unknown_headings (const Columns *columns, const SafeguardCaseFile *file)
{
  GPtrArray *headings = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; columns->dataset == NULL && file->not_read == NULL && i < columns->fields->len;
       i++)
    g_ptr_array_add (headings, field_at (columns, i) == SAFEGUARD_CASE_N_FIELDS
                                       && (int)i != columns->group
                                       && (columns->year == 0 || (int)i != columns->stack.column)
                                   ? g_strdup (safeguard_extract_field (columns->names, i))
                                   : NULL);

  return headings;
}

/* Takes each of @headings that has a value in the loaded rows, from @first. */
static void
note_unused (SafeguardCaseRows *self,
             const char *name,
             GPtrArray *headings,
             const SafeguardExtract *extract,
             guint first)
{
  for (guint column = 0; column < headings->len; column++)
    for (guint i = first;
         headings->pdata[column] != NULL && i < safeguard_extract_get_n_rows (extract); i++)
      {
        const SafeguardExtractRow *row = safeguard_extract_get_row (extract, i);
        SafeguardCell cell = safeguard_cell_read (safeguard_extract_field (row, column));
        SafeguardDayNumber day = safeguard_extract_value (row, column).day;

        if (!has_content (&cell))
          continue;
        safeguard_not_used_add_column (self->not_used, name, headings->pdata[column], column,
                                       day != 0 || read_day (self, &cell, FALSE, &day));
        g_clear_pointer (&headings->pdata[column], g_free);
      }
}

/* Reads a whole table, or one year of it, as one file. @untold: its bytes are those of the file. */
static gboolean
read_file (SafeguardCaseRows *self,
           const char *name,
           Columns *columns,
           SafeguardExtract *extract,
           gboolean untold,
           GError **error)
{
  gsize before = 0;
  guint more = 0;
  gboolean good = TRUE;
  SafeguardCaseFile *file = add_file (self, name, columns);

  note_columns (self, file, columns);
  if (columns->dataset != NULL)
    begin_dataset_file (self, file, columns);
  columns->n_headings = columns->names->n_fields;
  if (self->is_sync)
    begin_history_table (self->history, name, columns);

  g_autoptr (GPtrArray) unknown = list_unknown_headings (columns, file);

  note_unused (self, name, unknown, extract, columns->place + 1);
  for (guint first = columns->place + 1; good
                                         && (columns->counts || columns->has_life
                                             || has_holders (columns) || columns->dataset != NULL)
                                         && safeguard_extract_get_n_rows (extract) > 0;
       first = 0)
    {
      gsize read = safeguard_extract_get_read (extract);

      file->n_children += read_rows (self, name, columns, extract, first, &more);
      good = safeguard_case_rows_report_progress (self, untold ? read - before : 0, error)
             && safeguard_extract_read_on (extract, error);
      before = read;
      if (good)
        note_unused (self, name, unknown, extract, 0);
    }
  safeguard_case_rows_end_file (self, has_events (columns) ? columns->year : 0,
                                columns->dataset == NULL && is_return (self));

  return good;
}

/* Only the SSDA903 is stacked. In another list, "Year" may be a school year. */
static gboolean
find_stack (Columns *columns, SafeguardExtract *extract, GError **error)
{
  g_autofree char *id = safeguard_case_name_strip (columns->id_heading);
  int episodes = find_column (columns, SAFEGUARD_CASE_FIELD_CARE_EPISODE);
  int dates = episodes >= 0 ? episodes : find_column (columns, SAFEGUARD_CASE_FIELD_CARE_REVIEW);

  columns->stack.column = safeguard_case_stack_find_column (columns->names);
  if (columns->stack.column < 0 || columns->dataset != NULL
      || (episodes < 0 && strcmp (id, "child") != 0)
      || find_column (columns, SAFEGUARD_CASE_FIELD_REFERRAL) >= 0)
    return TRUE;

  return safeguard_case_stack_find_years (
             &columns->stack, extract, dates,
             dates >= 0 && safeguard_month_first_has (&columns->month_first, (guint)dates), error)
         && find_names (columns, extract);
}

/* Each year of a stacked table is read as a separate file, the earliest first. */
static gboolean
read_years (SafeguardCaseRows *self,
            const char *name,
            Columns *columns,
            SafeguardExtract *extract,
            gboolean untold,
            GError **error)
{
  columns->id_heading = g_strdup (safeguard_extract_field (columns->names, (guint)columns->child));
  if (!find_month_first (self, name, columns, extract, error)
      || !find_stack (columns, extract, error))
    return FALSE;
  if (columns->stack.years == NULL || columns->stack.years->len == 0)
    return read_file (self, name, columns, extract, untold, error);
  for (guint i = 0; i < columns->stack.years->len; i++)
    {
      columns->year = g_array_index (columns->stack.years, guint, i);
      if (!safeguard_extract_start_again (extract, error) || !find_names (columns, extract)
          || !read_file (self, name, columns, extract, untold, error))
        return FALSE;
    }

  return TRUE;
}

gboolean
safeguard_case_rows_read_dataset_table (SafeguardCaseRows *self,
                                        SafeguardDatasetTable *table,
                                        GError **error)
{
  Columns columns
      = {.fields = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseField)), .dataset = table};
  gboolean good = find_names (&columns, table->extract)
                  && read_years (self, table->name, &columns, table->extract, FALSE, error);

  columns_clear (&columns);

  return good;
}

/* UNKNOWN_COLUMN if it is not a list of children. It may take @extract to read later. */
static gboolean
read_extract (SafeguardCaseRows *self,
              const char *name,
              SafeguardExtract **extract,
              gboolean untold,
              GError **error)
{
  if (safeguard_case_rows_keep_dataset_table (self, name, extract))
    return TRUE;

  Columns columns = {.fields = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseField))};
  const char *kind;
  gboolean good = FALSE;

  if (find_names (&columns, *extract))
    good = read_years (self, name, &columns, *extract, untold, error);
  else if (safeguard_case_unsupported_find_headings (*extract, &kind) >= 0)
    {
      safeguard_case_file_set_unsupported (safeguard_case_rows_add_file (self, name, kind));
      good = TRUE;
    }
  else
    reject_headings (name, *extract, error);
  columns_clear (&columns);

  return good;
}

gboolean
safeguard_case_rows_read_table (SafeguardCaseRows *self,
                                const char *name,
                                GBytes *bytes,
                                GError **error)
{
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);
  guint most = 0;
  char delimiter = safeguard_delimiter_find (text, MIN (length, SAMPLE), count_columns, &most);
  g_autoptr (SafeguardExtract) extract = safeguard_extract_read_part (
      name, bytes, "UTF-8", delimiter != '\0' ? delimiter : ',', error);

  return extract != NULL && read_extract (self, name, &extract, TRUE, error);
}

gboolean
safeguard_case_rows_read_sheet (SafeguardCaseRows *self,
                                const char *name,
                                GBytes *cells,
                                GError **error)
{
  g_autoptr (SafeguardExtract) extract = safeguard_extract_read_sheet (name, cells, TRUE, error);
  g_autoptr (GError) failure = NULL;

  if (extract == NULL)
    return FALSE;
  if (read_extract (self, name, &extract, FALSE, &failure))
    return TRUE;
  if (!g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_COLUMN))
    {
      g_propagate_error (error, g_steal_pointer (&failure));
      return FALSE;
    }
  safeguard_case_rows_add_file (self, name, "not a list of children");
  if (safeguard_extract_get_n_rows (extract) > 0)
    safeguard_not_used_add_sheet (self->not_used, name, FALSE);

  return TRUE;
}
