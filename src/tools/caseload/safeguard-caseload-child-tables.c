/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The tables that list children. They can have millions of rows, so their cells are not stored. */
#include "safeguard-caseload-tables-private.h"

#include "safeguard-caseload-care-private.h"
#include "safeguard-case-listed-children-private.h"

typedef struct
{
  SafeguardCaseload *caseload;
  GPtrArray *duties;            /* of SafeguardCaseDuty; or NULL */
  GArray *counted;              /* of SafeguardCaseCounted; or NULL */
  SafeguardMeasureKind measure; /* of those counted */
} Rows;

static Rows *
rows_new (SafeguardCaseload *caseload, GPtrArray *duties, GArray *counted)
{
  Rows *self = g_new (Rows, 1);

  *self = (Rows){g_object_ref (caseload), duties, counted};

  return self;
}

static void
rows_free (gpointer data)
{
  Rows *self = data;

  g_clear_pointer (&self->duties, g_ptr_array_unref);
  g_clear_pointer (&self->counted, g_array_unref);
  g_object_unref (self->caseload);
  g_free (self);
}

static SafeguardListingCell
text_cell (const char *text)
{
  return (SafeguardListingCell){.text = text};
}

static SafeguardListingCell
number_cell (gboolean is_known, double number)
{
  return (SafeguardListingCell){.has_number = is_known, .number = is_known ? number : 0};
}

static SafeguardListingCell
day_cell (SafeguardDayNumber day)
{
  return number_cell (day != 0, day);
}

/* Every table starts with these columns. */
enum
{
  CHILD,
  TEAM,
  WORKER,
  N_CHILD_COLUMNS,
};

#define CHILD_COLUMNS                                                                              \
  [CHILD] = {"child", "Child"}, [TEAM] = {"team", "Team"}, [WORKER] = {"worker", "Worker"}

static SafeguardListingCell
get_child_cell (const SafeguardCaseload *caseload, guint32 child, guint column)
{
  const char *id = g_ptr_array_index (caseload->rows->ids, child);

  if (column == CHILD)
    return text_cell (id);

  const SafeguardCaseHolder *holder = safeguard_case_rows_get_holder (caseload->rows, id);

  return text_cell (holder == NULL ? NULL : column == TEAM ? holder->team : holder->worker);
}

/* --- overdue and due soon */

enum
{
  DUTY_ID = N_CHILD_COLUMNS,
  DUTY_NAME,
  DUTY_FROM,
  DUTY_DUE,
  DUTY_DAYS_LATE,
  DUTY_STATE,
};

static SafeguardListingCell
get_duty_cell (gconstpointer data, guint row, guint column)
{
  const Rows *self = data;
  const SafeguardCaseDuty *duty = g_ptr_array_index (self->duties, row);

  switch (column)
    {
    case DUTY_ID:
      return text_cell (safeguard_case_duty_get_id (duty->kind));
    case DUTY_NAME:
      return text_cell (safeguard_case_duty_get_name (duty->kind));
    case DUTY_FROM:
      return day_cell (duty->from);
    case DUTY_DUE:
      return day_cell (duty->due);
    case DUTY_DAYS_LATE:
      return number_cell (duty->state == SAFEGUARD_CASE_STATE_OVERDUE,
                          (double)self->caseload->year.to - duty->due);
    case DUTY_STATE:
      return text_cell (safeguard_case_state_get_id (duty->state));
    default:
      return get_child_cell (self->caseload, duty->child, column);
    }
}

/* Takes @duties. */
static SafeguardListing *
make_duty_table (SafeguardCaseload *self,
                 const char *id,
                 const char *title,
                 GPtrArray *duties,
                 gboolean has_state)
{
  const SafeguardListingColumn columns[] = {
      CHILD_COLUMNS,
      [DUTY_ID] = {"duty", "Duty", SAFEGUARD_COLUMN_TEXT, TRUE},
      [DUTY_NAME] = {"name", "Duty"},
      [DUTY_FROM] = {"from", "Counted from", SAFEGUARD_COLUMN_DAY},
      [DUTY_DUE] = {"due", "Due", SAFEGUARD_COLUMN_DAY},
      [DUTY_DAYS_LATE] = {"days_late", "Days late", SAFEGUARD_COLUMN_COUNT},
      [DUTY_STATE] = {has_state ? "state" : NULL, "Status"},
      {NULL},
  };

  return safeguard_listing_new_computed (id, title, columns, duties->len, get_duty_cell,
                                         rows_new (self, duties, NULL), rows_free);
}

SafeguardListing *
safeguard_caseload_make_overdue_table (SafeguardCaseload *self,
                                       const SafeguardCaseTableOptions *options)
{
  return make_duty_table (self, "overdue", "Overdue", safeguard_caseload_find_overdue (self),
                          FALSE);
}

SafeguardListing *
safeguard_caseload_make_due_soon_table (SafeguardCaseload *self,
                                        const SafeguardCaseTableOptions *options)
{
  return make_duty_table (self, "due_soon", "Due within ten working days",
                          safeguard_caseload_find_due_within (self, SAFEGUARD_CASE_SOON), FALSE);
}

SafeguardListing *
safeguard_caseload_make_due_table (SafeguardCaseload *self,
                                   const SafeguardCaseTableOptions *options)
{
  GPtrArray *duties = safeguard_caseload_find_overdue (self);

  g_ptr_array_extend_and_steal (duties,
                                safeguard_caseload_find_due_within (self, SAFEGUARD_CASE_SOON));

  return make_duty_table (self, "due", "Overdue and due soon", duties, TRUE);
}

/* --- the children that a measure counts */

enum
{
  COUNTED_HIT = N_CHILD_COLUMNS,
  COUNTED_FROM,
  COUNTED_DUE,
  COUNTED_DONE,
  COUNTED_DAYS_LATE,
  COUNTED_NUMBER,
};

static SafeguardListingCell
get_counted_cell (gconstpointer data, guint row, guint column)
{
  const Rows *self = data;
  const SafeguardCaseCounted *one = &g_array_index (self->counted, SafeguardCaseCounted, row);

  switch (column)
    {
    case COUNTED_HIT:
      return number_cell (TRUE, one->hit ? 1 : 0);
    case COUNTED_FROM:
      return day_cell (one->from);
    case COUNTED_DUE:
      return day_cell (one->due);
    case COUNTED_DONE:
      return day_cell (one->done);
    case COUNTED_NUMBER:
      return number_cell (safeguard_care_has_number (self->measure, one), one->number);
    case COUNTED_DAYS_LATE:
      return number_cell (one->due != 0,
                          safeguard_caseload_get_listed (self->caseload, one).days_late);
    default:
      return get_child_cell (self->caseload, one->child, column);
    }
}

SafeguardListing *
safeguard_caseload_make_counted_table (SafeguardCaseload *self,
                                       const SafeguardCaseTableOptions *options)
{
  SafeguardMeasureKind kind = options->measure;
  const SafeguardCareHeadings *care = safeguard_care_get_headings (kind);
  const SafeguardListingColumn columns[] = {
      CHILD_COLUMNS,
      [COUNTED_HIT] = {"in_numerator", safeguard_measure_name_hit (kind), SAFEGUARD_COLUMN_BOOLEAN},
      [COUNTED_FROM] = {"from", care != NULL ? care->from : "Counted from", SAFEGUARD_COLUMN_DAY},
      [COUNTED_DUE] = {"due", "Due", SAFEGUARD_COLUMN_DAY},
      [COUNTED_DONE] = {"done", care != NULL && care->done != NULL ? care->done : "Completed",
                        SAFEGUARD_COLUMN_DAY},
      [COUNTED_DAYS_LATE] = {"days_late", "Days late", SAFEGUARD_COLUMN_COUNT},
      [COUNTED_NUMBER] = {care != NULL && care->number != NULL ? "number" : NULL,
                          care != NULL ? care->number : NULL, SAFEGUARD_COLUMN_COUNT},
      {NULL},
  };
  const SafeguardTally *all = &g_array_index (self->tallies, SafeguardTally, 0);
  SafeguardMeasureScope scope = safeguard_caseload_find_scope (self, kind);
  const char *name = safeguard_caseload_get_measure_name (self, kind);
  GArray *counted = safeguard_caseload_find_counted (self, kind);
  Rows *rows = rows_new (self, NULL, counted);
  gboolean has_limit
      = scope.status == SAFEGUARD_SCOPE_IN_PART || scope.status == SAFEGUARD_SCOPE_TOO_HIGH;
  g_autofree char *title
      = scope.status == SAFEGUARD_SCOPE_NOT_KNOWN
            ? g_strdup_printf ("%s: not known, because %s", name, scope.reason)
        : safeguard_care_is_list (kind)
            ? g_strdup_printf ("%s: %u%s%s", name, counted->len,
                               scope.status == SAFEGUARD_SCOPE_IN_PART ? " or more, as " : "",
                               scope.reason)
            : g_strdup_printf ("%s: %u of %u%s%s", name, all->numerators[kind],
                               all->denominators[kind], has_limit ? ", but " : "",
                               has_limit ? scope.reason : "");

  rows->measure = kind;

  return safeguard_listing_new_computed ("counted", title, columns, counted->len, get_counted_cell,
                                         rows, rows_free);
}

/* --- JSON */

/* Leaves out an empty cell, and the days late of something that is not late. */
static void
write_cell (SafeguardListingCell cell, const SafeguardListingColumn *column, SafeguardJson *builder)
{
  if (cell.text != NULL)
    safeguard_json_add_text (builder, column->id, cell.text);
  else if (cell.has_number && column->type == SAFEGUARD_COLUMN_DAY)
    safeguard_json_add_day (builder, column->id, (SafeguardDayNumber)cell.number);
  else if (cell.has_number && column->type == SAFEGUARD_COLUMN_BOOLEAN)
    safeguard_json_add_boolean (builder, column->id, cell.number != 0);
  else if (cell.number != 0 || (cell.has_number && g_str_equal (column->id, "number")))
    safeguard_json_add_integer (builder, column->id, (gint64)cell.number);
}

void
safeguard_caseload_write_children (SafeguardCaseload *self,
                                   const char *id,
                                   const SafeguardCaseTableOptions *options,
                                   guint max_rows,
                                   SafeguardJson *builder)
{
  g_autoptr (SafeguardListing) table = safeguard_caseload_make_table (self, id, options);
  const SafeguardListingColumn *columns
      = &g_array_index (table->columns, SafeguardListingColumn, 0);
  guint n_rows = safeguard_listing_get_n_rows (table);

  safeguard_json_set_name (builder, id);
  safeguard_json_begin_object (builder);
  if (g_str_equal (id, "counted"))
    safeguard_json_add_text (builder, "measure", safeguard_measure_entries[options->measure].id);
  safeguard_json_add_integer (builder, "number", n_rows);
  safeguard_listing_write_columns (columns, table->columns->len, builder);
  safeguard_json_begin_list (builder, "rows");
  for (guint row = 0; row < MIN (n_rows, max_rows); row++)
    {
      safeguard_json_begin_object (builder);
      for (guint i = 0; i < table->columns->len; i++)
        write_cell (safeguard_listing_read_cell (table, row, i), &columns[i], builder);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  safeguard_json_end_object (builder);
}
