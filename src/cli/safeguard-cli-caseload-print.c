/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lays out the tables of a caseload for a terminal. */
#include "safeguard-cli-caseload-private.h"

#include "safeguard-cli-long-table-private.h"
#include "safeguard-cli-scroll-private.h"
#include "safeguard-moment-private.h"

/* How many of each are shown without an option that asks for all. */
#define FEW_CHILDREN 5
#define FEW_RULES 3

typedef struct
{
  SafeguardResponse *response;
  const SafeguardCliCaseloadView *view;
  SafeguardPage *page;
  guint period;          /* counted from 1; 0 if there is only one */
  SafeguardTable *notes; /* of that period */
} Printer;

/* (transfer full) */
static SafeguardTable *
make_table (const Printer *self, const char *id)
{
  g_autofree char *numbered = g_strdup_printf ("%s_%u", id, self->period);
  g_autoptr (GError) error = NULL;
  SafeguardTable *table
      = safeguard_response_make_table (self->response, self->period > 0 ? numbered : id, &error);

  /* A caseload's table fails only if its id is wrong. */
  g_assert_no_error (error);

  return table;
}

/* --- cells */

static guint
find_column (SafeguardTable *table, const char *id)
{
  return (guint)safeguard_table_find_column (table, id);
}

static const char *
get_text (SafeguardTable *table, guint row, const char *id)
{
  return safeguard_table_get_text (table, row, find_column (table, id));
}

static gboolean
has_number (SafeguardTable *table, guint row, const char *id)
{
  return safeguard_table_has_number (table, row, find_column (table, id));
}

/* 0 if the cell has no number. */
static double
get_number (SafeguardTable *table, guint row, const char *id)
{
  return has_number (table, row, id)
             ? safeguard_table_get_number (table, row, find_column (table, id))
             : 0;
}

/* Each of these returns the text of a cell, or NULL for a dash. (transfer full) */
typedef char *(*FormatCell) (SafeguardTable *table, guint row, const char *id);

static char *
format_plain (SafeguardTable *table, guint row, const char *id)
{
  guint column = find_column (table, id);
  g_autoptr (GDate) date = safeguard_table_dup_date (table, row, column);
  char text[G_ASCII_DTOSTR_BUF_SIZE];

  if (date != NULL)
    return safeguard_day_number_to_text (g_date_get_julian (date));
  if (!safeguard_table_has_number (table, row, column))
    return g_strdup (safeguard_table_get_text (table, row, column));

  double number = safeguard_table_get_number (table, row, column);

  switch (safeguard_table_get_column_type (table, column))
    {
    case SAFEGUARD_COLUMN_BOOLEAN:
      return g_strdup (number != 0 ? "yes" : "no");
    case SAFEGUARD_COLUMN_PERCENT:
      return g_strdup_printf ("%.1f%%", number);
    case SAFEGUARD_COLUMN_NUMBER:
      return g_strdup (g_ascii_formatd (text, sizeof text, "%.1f", number));
    default:
      return g_strdup_printf ("%.0f", number);
    }
}

static char *
format_unless_zero (SafeguardTable *table, guint row, const char *id)
{
  return get_number (table, row, id) != 0 ? format_plain (table, row, id) : NULL;
}

static char *
format_measure (SafeguardTable *table, guint row, const char *id)
{
  return g_strconcat (get_number (table, row, "is_reading") != 0 ? "  or " : "",
                      get_text (table, row, id), NULL);
}

static char *
format_percent (SafeguardTable *table, guint row, const char *id)
{
  g_autofree char *percent = format_plain (table, row, id);
  gboolean is_too_low = g_str_equal (get_text (table, row, "status"), "too-low");

  return percent != NULL ? g_strconcat (percent, is_too_low ? " or more" : "", (char *)NULL) : NULL;
}

static char *
format_fraction (SafeguardTable *table, guint row, const char *id)
{
  return g_strdup_printf ("%.0f of %.0f", get_number (table, row, id),
                          get_number (table, row, "denominator"));
}

/* The name of a total is not repeated for its groups. */
static char *
format_activity (SafeguardTable *table, guint row, const char *id)
{
  return g_strdup (get_text (table, row, "by") == NULL ? get_text (table, row, id) : "");
}

static char *
format_group (SafeguardTable *table, guint row, const char *id)
{
  const char *by = get_text (table, row, "by");

  return by != NULL ? g_strconcat (by, ": ", get_text (table, row, id), NULL) : g_strdup ("");
}

static char *
format_total (SafeguardTable *table, guint row, const char *id)
{
  g_autofree char *number = format_plain (table, row, id);

  return g_strconcat (number, get_number (table, row, "in_part") != 0 ? " or more" : "", NULL);
}

static char *
format_change (SafeguardTable *table, guint row, const char *id)
{
  double change = get_number (table, row, id);

  return change > 0 ? g_strdup_printf ("+%.0f", change) : format_plain (table, row, id);
}

/* --- tables */

/* A column to show, if the table has it. */
typedef struct
{
  const char *id;
  FormatCell format;   /* NULL: format_plain() */
  const char *heading; /* NULL: the table's own */
} Shown;

typedef struct
{
  SafeguardTable *table;
  const Shown *shown;
  const GArray *chosen; /* the numbers of the rows to show; NULL: the first ones */
} Rows;

static JsonObject *
make_row (guint position, gconstpointer data)
{
  const Rows *self = data;
  guint row = self->chosen != NULL ? g_array_index (self->chosen, guint, position) : position;
  JsonObject *cells = json_object_new ();

  for (const Shown *column = self->shown; column->id != NULL; column++)
    if (safeguard_table_find_column (self->table, column->id) >= 0)
      {
        FormatCell format = column->format != NULL ? column->format : format_plain;
        g_autofree char *text = format (self->table, row, column->id);

        json_object_set_string_member (cells, column->id, text);
      }

  return cells;
}

static void
print_rows (const Printer *self, const char *heading, const Rows *rows, guint n_rows)
{
  g_autoptr (GArray) columns = g_array_new (TRUE, TRUE, sizeof (SafeguardColumn));

  for (const Shown *shown = rows->shown; shown->id != NULL; shown++)
    {
      int index = safeguard_table_find_column (rows->table, shown->id);
      SafeguardColumn column = {shown->heading, shown->id, NULL, g_str_equal (shown->id, "child")};

      if (index < 0)
        continue;
      if (column.heading == NULL)
        column.heading = safeguard_table_get_column_heading (rows->table, (guint)index);
      g_array_append_val (columns, column);
    }
  safeguard_page_long_table (self->page, stdout, heading,
                             &g_array_index (columns, SafeguardColumn, 0), n_rows, make_row, rows);
}

static void
print_table (const Printer *self, const char *heading, SafeguardTable *table, const Shown *shown)
{
  print_rows (self, heading, &(Rows){table, shown}, safeguard_table_get_n_rows (table));
}

/* NULL if there is none. */
static const char *
find_note (SafeguardTable *notes, const char *topic)
{
  for (guint i = 0; i < safeguard_table_get_n_rows (notes); i++)
    if (g_str_equal (get_text (notes, i, "topic"), topic))
      return get_text (notes, i, "text");

  return NULL;
}

static void
print_notes (const Printer *self, const char *topic, SafeguardTone tone)
{
  for (guint i = 0; i < safeguard_table_get_n_rows (self->notes); i++)
    if (g_str_equal (get_text (self->notes, i, "topic"), topic))
      {
        if (tone == SAFEGUARD_TONE_ALARM)
          safeguard_page_mark_headline (self->page, tone, get_text (self->notes, i, "text"));
        safeguard_page_paragraph (self->page, tone, "", get_text (self->notes, i, "text"));
      }
}

/* --- one period */

static void
print_heading (const Printer *self)
{
  g_autoptr (SafeguardTable) period = make_table (self, "period");
  g_autofree char *last = format_plain (period, 0, "last_day_in_files");
  const char *start = find_note (self->notes, "period");

  safeguard_page_heading (self->page, safeguard_table_get_title (period));
  if (start != NULL)
    safeguard_page_line (self->page, SAFEGUARD_TONE_FAINT, start);
  if (last != NULL)
    {
      g_autofree char *text = g_strdup_printf (
          "The latest date in the files is %s. Use --year to choose another year or date.", last);

      safeguard_page_line (self->page, SAFEGUARD_TONE_FAINT, text);
    }
  print_notes (self, "unknown", SAFEGUARD_TONE_PLAIN);
}

static const Shown deadline_columns[]
    = {{"due"}, {"name"}, {"child"}, {"team"}, {"worker"}, {NULL}};

static void
print_deadlines (const Printer *self, const char *id)
{
  g_autoptr (SafeguardTable) table = make_table (self, id);

  print_table (self, safeguard_table_get_title (table), table, deadline_columns);
}

static void
print_overview (const Printer *self)
{
  static const Shown columns[] = {{"name"},
                                  {"overdue", format_unless_zero},
                                  {"due_soon", format_unless_zero},
                                  {"late", format_unless_zero},
                                  {"met", format_unless_zero},
                                  {NULL}};
  g_autoptr (SafeguardTable) duties = make_table (self, "duties");
  g_autoptr (SafeguardTable) overdue = make_table (self, "overdue");
  guint n = safeguard_table_get_n_rows (overdue);

  print_table (self, NULL, duties, columns);
  print_rows (self,
              n > FEW_CHILDREN ? "Longest overdue (--overdue lists them all)"
                               : safeguard_table_get_title (overdue),
              &(Rows){overdue, deadline_columns}, MIN (n, FEW_CHILDREN));
}

static void
print_measures (const Printer *self)
{
  static const Shown columns[]
      = {{"name", format_measure},       {"group"},       {"percent", format_percent},
         {"numerator", format_fraction}, {"published_1"}, {"published_2"},
         {"published_region"},           {NULL}};
  g_autoptr (SafeguardTable) table
      = make_table (self, self->view->explain ? "readings" : "measures");

  print_table (self, NULL, table, columns);
  print_notes (self, "measure-status", SAFEGUARD_TONE_PLAIN);
  print_notes (self, "left-out", SAFEGUARD_TONE_PLAIN);
  print_notes (self, "health", SAFEGUARD_TONE_PLAIN);
  print_notes (self, "source", SAFEGUARD_TONE_FAINT);
}

static void
print_visits (const Printer *self)
{
  static const Shown columns[] = {{"name"},
                                  {"group"},
                                  {"days_0_to_14"},
                                  {"days_15_to_28"},
                                  {"days_29_to_42"},
                                  {"days_43_to_84"},
                                  {"days_85_or_more"},
                                  {"no_visit"},
                                  {NULL}};
  g_autoptr (SafeguardTable) table = make_table (self, "visits");

  print_table (self, safeguard_table_get_title (table), table, columns);
}

static void
print_activity (const Printer *self)
{
  static const Shown columns[] = {{"name", format_activity},
                                  {"group", format_group},
                                  {"number", format_total},
                                  {"last_year"},
                                  {"change", format_change},
                                  {"rate", NULL, "Per 10,000"},
                                  {NULL}};
  gboolean in_full = self->view->activity || self->view->explain;
  gboolean in_part = FALSE, has_last_year = FALSE;
  g_autoptr (SafeguardTable) table = make_table (self, "activity");
  g_autoptr (GArray) chosen = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autofree char *heading
      = g_strconcat (safeguard_table_get_title (table),
                     in_full ? "" : " (--activity adds ages and categories)", NULL);

  for (guint i = 0; i < safeguard_table_get_n_rows (table); i++)
    {
      if (in_full || get_text (table, i, "by") == NULL)
        g_array_append_val (chosen, i);
      in_part |= get_number (table, i, "in_part") != 0;
      has_last_year
          |= has_number (table, i, "last_year") || get_text (table, i, "last_year") != NULL;
    }
  print_rows (self, heading, &(Rows){table, columns, chosen}, chosen->len);
  if (in_part)
    safeguard_page_paragraph (
        self->page, SAFEGUARD_TONE_PLAIN, "",
        "\"Or more\" means that the files seem to cover only part of this period.");
  if (!has_last_year && in_full)
    safeguard_page_paragraph (
        self->page, SAFEGUARD_TONE_FAINT, "",
        chosen->len > 0
            ? "To compare with last year, add last year's files."
            : "There is no activity to count, because the files do not cover this period.");
  if (chosen->len > 0)
    print_notes (self, "population", SAFEGUARD_TONE_FAINT);
}

static void
print_counted (const Printer *self)
{
  static const Shown columns[] = {{"child"},  {"in_numerator"}, {"from"},
                                  {"due"},    {"done"},         {"days_late", format_unless_zero},
                                  {"number"}, {"team"},         {"worker"},
                                  {NULL}};
  g_autoptr (SafeguardTable) table = make_table (self, "counted");

  print_heading (self);
  print_table (self, safeguard_table_get_title (table), table, columns);
  if (safeguard_table_get_n_rows (table) > 0)
    return;
  /* An empty table is not printed, and its title says whether the measure is known. */
  safeguard_page_paragraph (self->page, SAFEGUARD_TONE_PLAIN, "",
                            safeguard_table_get_title (table));
  safeguard_page_paragraph (self->page, SAFEGUARD_TONE_PLAIN, "",
                            "This measure does not count any child in the files.");
}

static void
print_published (const Printer *self)
{
  static const Shown columns[] = {{"name"},
                                  {"group"},
                                  {"numerator"},
                                  {"denominator"},
                                  {"percent", format_percent},
                                  {"authority_percent"},
                                  {"england_percent"},
                                  {"region_percent"},
                                  {NULL}};
  g_autoptr (SafeguardTable) table = make_table (self, "measures");

  print_table (self, safeguard_table_get_title (table), table, columns);
  print_notes (self, "measure-status", SAFEGUARD_TONE_PLAIN);
  print_notes (self, "too-low", SAFEGUARD_TONE_PLAIN);
  print_notes (self, "source", SAFEGUARD_TONE_FAINT);
  if (!self->view->grouped || self->view->activity)
    print_activity (self);
  print_notes (self, "unknown", SAFEGUARD_TONE_PLAIN);
}

static void
print_period (const Printer *self)
{
  const SafeguardCliCaseloadView *view = self->view;

  print_heading (self);
  if (view->measures)
    {
      print_measures (self);
      print_visits (self);
    }
  if ((view->measures && !view->grouped) || view->activity)
    print_activity (self);
  if (view->explain && (view->measures || view->activity))
    print_notes (self, "definition", SAFEGUARD_TONE_FAINT);
  if (view->overdue)
    {
      print_deadlines (self, "overdue");
      print_deadlines (self, "due_soon");
    }
  if (!view->measures && !view->activity && !view->overdue)
    print_overview (self);
}

/* --- the trend */

/* The rows and columns of the table "trend_by_month" that are shown. */
typedef struct
{
  SafeguardTable *table;
  GArray *rows;
  guint first_month, end_month;
  gboolean england_only;
} TrendLayout;

/* The widest text in a column, with the space after it. */
static glong
measure_column (const TrendLayout *self, guint column)
{
  glong width = g_utf8_strlen (safeguard_table_get_column_heading (self->table, column), -1);
  gboolean is_empty = TRUE;

  for (guint i = 0; i < self->rows->len; i++)
    {
      guint row = g_array_index (self->rows, guint, i);
      const char *text = safeguard_table_get_text (self->table, row, column);

      width = MAX (width, text != NULL ? g_utf8_strlen (text, -1) : 0);
      is_empty &= text == NULL && !safeguard_table_has_number (self->table, row, column);
    }

  return is_empty ? 0 : width + 2;
}

/* Leaves out comparisons and then the earliest months, until each row fits on one line. Returns
 * TRUE if it left out anything. */
static gboolean
fit_trend (TrendLayout *self, glong page_width)
{
  const guint min_months = 3;
  guint n_columns = safeguard_table_get_n_columns (self->table), first = self->first_month;
  glong width = 0;

  for (guint i = find_column (self->table, "name"); i < n_columns; i++)
    width += measure_column (self, i);
  if (width <= page_width)
    return FALSE;
  self->england_only = TRUE;
  for (guint i = self->end_month; i + 1 < n_columns; i++)
    width -= measure_column (self, i);
  while (width > page_width && self->first_month + min_months < self->end_month)
    width -= measure_column (self, self->first_month++);

  return self->first_month > first || self->end_month + 1 < n_columns;
}

/* Returns TRUE if it left out anything. */
static gboolean
print_trend_rows (const Printer *self, SafeguardTable *table, gboolean of_measures)
{
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autoptr (GArray) shown = g_array_new (TRUE, TRUE, sizeof (Shown));
  guint n_columns = safeguard_table_get_n_columns (table);
  guint n_unknown = 0;
  int published = safeguard_table_find_column (table, "published_1");
  TrendLayout layout = {table, rows, find_column (table, "month_1"),
                        published >= 0 ? (guint)published : n_columns};
  const Shown names[] = {{"name", NULL, of_measures ? "Measure" : "Activity"}, {"group"}};

  for (guint i = 0; i < safeguard_table_get_n_rows (table); i++)
    if (g_str_equal (get_text (table, i, "type"), "measure") == of_measures)
      {
        if (self->view->explain || get_number (table, i, "is_known") != 0)
          g_array_append_val (rows, i);
        else if (get_text (table, i, "group") == NULL)
          n_unknown++;
      }

  gboolean is_cut = !self->view->explain && fit_trend (&layout, self->page->width);

  g_array_append_vals (shown, names, G_N_ELEMENTS (names));
  for (guint i = layout.first_month; i < n_columns; i++)
    if (i < layout.end_month || i + 1 == n_columns || !layout.england_only)
      g_array_append_vals (shown, &(Shown){safeguard_table_get_column_id (table, i)}, 1);
  print_rows (self, NULL, &(Rows){table, &g_array_index (shown, Shown, 0), rows}, rows->len);
  if (n_unknown > 0)
    {
      g_autofree char *text
          = g_strdup_printf ("Not known in any month, so not shown: %u %s%s.", n_unknown,
                             of_measures ? "measure" : "count", n_unknown == 1 ? "" : "s");

      safeguard_page_line (self->page, SAFEGUARD_TONE_PLAIN, text);
    }

  return is_cut;
}

static void
print_trend (Printer *self)
{
  const SafeguardCliCaseloadView *view = self->view;
  g_autoptr (SafeguardTable) table = make_table (self, "trend_by_month");
  gboolean of_measures = view->measures || !view->activity, is_cut = FALSE;

  g_clear_object (&self->notes);
  self->notes = make_table (self, "trend_notes");
  safeguard_page_heading (self->page, safeguard_table_get_title (table));
  if (of_measures)
    is_cut |= print_trend_rows (self, table, TRUE);
  if (view->activity)
    is_cut |= print_trend_rows (self, table, FALSE);
  print_notes (self, "key", SAFEGUARD_TONE_PLAIN);
  if (of_measures)
    {
      print_notes (self, "too-low", SAFEGUARD_TONE_PLAIN);
      print_notes (self, "too-high", SAFEGUARD_TONE_PLAIN);
    }
  if (view->activity)
    print_notes (self, "latest-only", SAFEGUARD_TONE_PLAIN);
  if (view->explain)
    {
      print_notes (self, "reason", SAFEGUARD_TONE_PLAIN);
      print_notes (self, "method", SAFEGUARD_TONE_FAINT);
    }
  else if (is_cut || find_note (self->notes, "reason") != NULL)
    safeguard_page_line (self->page, SAFEGUARD_TONE_FAINT,
                         "--explain or --output trend.html shows everything, and explains gaps.");
  if (of_measures)
    print_notes (self, "source", SAFEGUARD_TONE_FAINT);
}

/* --- the files */

static void
print_files (const Printer *self)
{
  g_autoptr (SafeguardTable) files = make_table (self, "files");
  g_autoptr (SafeguardTable) columns = make_table (self, "columns");
  guint n_columns = safeguard_table_get_n_rows (columns);

  for (guint i = 0, j = 0; i < safeguard_table_get_n_rows (files); i++)
    {
      g_autofree char *file
          = g_strdup_printf ("%s: %s; children read: %.0f", get_text (files, i, "name"),
                             get_text (files, i, "kind"), get_number (files, i, "children"));

      safeguard_page_line (self->page, SAFEGUARD_TONE_PLAIN, file);
      for (; j < n_columns && get_number (columns, j, "file") == i + 1; j++)
        {
          g_autofree char *column = g_strconcat (get_text (columns, j, "name"), ": ",
                                                 get_text (columns, j, "meaning"), NULL);

          safeguard_page_paragraph (self->page, SAFEGUARD_TONE_PLAIN, "  ", column);
        }
    }
}

static void
print_rules (const Printer *self)
{
  g_autoptr (SafeguardTable) rules = make_table (self, "fault_rules");
  g_autofree char *heading = g_strconcat (safeguard_table_get_title (rules), ":", NULL);
  guint n_rules = safeguard_table_get_n_rows (rules);

  if (self->view->explain && n_rules > 0)
    safeguard_page_paragraph (self->page, SAFEGUARD_TONE_PLAIN, "", heading);
  for (guint i = 0; i < (self->view->explain ? n_rules : MIN (n_rules, FEW_RULES)); i++)
    {
      double n = get_number (rules, i, "children");
      g_autofree char *text
          = g_strdup_printf ("%s: %.0f %s; %s", get_text (rules, i, "rule"), n,
                             n == 1 ? "child" : "children", get_text (rules, i, "message"));

      safeguard_page_paragraph (self->page, SAFEGUARD_TONE_PLAIN, "  ", text);
    }
}

static void
print_faults (const Printer *self)
{
  g_autoptr (SafeguardTable) faults = make_table (self, "faults");
  g_autofree char *heading
      = g_strconcat (safeguard_table_get_title (faults),
                     self->view->explain ? ":" : " (--explain lists them)", NULL);

  if (safeguard_table_get_n_rows (faults) == 0)
    return;
  safeguard_page_break (self->page);
  safeguard_page_line (self->page, SAFEGUARD_TONE_PLAIN, heading);
  for (guint i = 0; self->view->explain && i < safeguard_table_get_n_rows (faults); i++)
    {
      g_autofree char *text
          = g_strdup_printf ("%s:%.0f: %s", get_text (faults, i, "file"),
                             get_number (faults, i, "line"), get_text (faults, i, "message"));

      safeguard_page_paragraph (self->page, SAFEGUARD_TONE_PLAIN, "  ", text);
    }
  print_rules (self);
}

/* --- the whole */

gboolean
safeguard_cli_caseload_print (SafeguardResponse *response, const SafeguardCliCaseloadView *view)
{
  SafeguardPage page;
  Printer self = {response, view, &page};

  safeguard_page_open (&page, stdout);
  for (guint i = 0; i < view->n_periods; i++)
    {
      self.period = view->n_periods > 1 ? i + 1 : 0;
      g_clear_object (&self.notes);
      self.notes = make_table (&self, "notes");
      if (i == 0)
        {
          print_notes (&self, "danger", SAFEGUARD_TONE_ALARM);
          print_notes (&self, "urgent", SAFEGUARD_TONE_ALARM);
          print_notes (&self, "out-of-date", SAFEGUARD_TONE_STRONG);
          print_notes (&self, "unreadable", SAFEGUARD_TONE_STRONG);
          print_notes (&self, "missing-overlay", SAFEGUARD_TONE_STRONG);
          print_notes (&self, "not-listed", SAFEGUARD_TONE_STRONG);
        }
      if (view->trend)
        print_trend (&self);
      else if (view->counted)
        print_counted (&self);
      else if (view->publish)
        print_published (&self);
      else
        print_period (&self);
    }
  /* The rest is the same for every period. */
  print_notes (&self, "suppressed", SAFEGUARD_TONE_FAINT);
  if (!view->publish && !view->counted)
    {
      if (view->explain)
        print_files (&self);
      print_faults (&self);
      print_notes (&self, "not-used", SAFEGUARD_TONE_PLAIN);
    }
  g_clear_object (&self.notes);

  return safeguard_page_close (&page, stdout);
}

void
safeguard_cli_caseload_print_warning (SafeguardResponse *response,
                                      const char *id,
                                      const char *topic)
{
  Printer self = {response};
  g_autoptr (SafeguardTable) notes = make_table (&self, id);

  for (guint i = 0; i < safeguard_table_get_n_rows (notes); i++)
    if (g_str_equal (get_text (notes, i, "topic"), topic))
      safeguard_cli_print_line (stderr, "%s", get_text (notes, i, "text"));
}

gboolean
safeguard_cli_caseload_has_note (SafeguardResponse *response, const char *id, const char *topic)
{
  Printer self = {response};
  g_autoptr (SafeguardTable) notes = make_table (&self, id);

  return find_note (notes, topic) != NULL;
}
