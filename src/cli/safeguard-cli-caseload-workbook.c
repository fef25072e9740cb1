/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-caseload-private.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <xlsxwriter.h>
#include <zip.h>

#include "safeguard-cli-append-private.h"

/* A caseload as a workbook: the measures, and behind each of them its children. Whatever a file
 * said is written as text, so that none of it becomes a number or a formula. */

#define AUTHOR "libsafeguard"

typedef struct
{
  SafeguardCaseload *caseload;
  lxw_workbook *book;
  lxw_format *heading, *text, *day, *share, *rate;
  SafeguardDayNumber day_0; /* from which a spreadsheet counts */
  /* The next cell. Rows go to a temporary file one by one, and none is written twice. */
  lxw_worksheet *sheet;
  lxw_row_t row;
  lxw_col_t column, n_columns;
  lxw_error failure; /* the first */
} Writer;

typedef struct
{
  const char *name; /* NULL: there is no further one */
  double width;
} Heading;

static void
note (Writer *self, lxw_error result)
{
  if (self->failure == LXW_NO_ERROR)
    self->failure = result;
}

/* --- cells */

static void
put_text (Writer *self, const char *text)
{
  if (text != NULL)
    note (self, worksheet_write_string (self->sheet, self->row, self->column, text, self->text));
  self->column++;
}

static void
put_number (Writer *self, gboolean is_known, double number, lxw_format *format)
{
  if (is_known)
    note (self, worksheet_write_number (self->sheet, self->row, self->column, number, format));
  self->column++;
}

/* A spreadsheet has no days before March 1900 that can be trusted: a mistyped year stays text. */
static void
put_day (Writer *self, SafeguardDayNumber day)
{
  g_autofree char *early
      = day != 0 && day <= self->day_0 + 60 ? safeguard_day_number_to_iso (day) : NULL;

  if (early != NULL)
    put_text (self, early);
  else
    put_number (self, day != 0, day - self->day_0, self->day);
}

static void
put_share (Writer *self, double numerator, double denominator)
{
  put_number (self, denominator > 0, denominator > 0 ? numerator / denominator : 0, self->share);
}

static void
end_row (Writer *self)
{
  self->row++;
  self->column = 0;
}

/* --- sheets */

static gboolean
begin_sheet (Writer *self, const char *name, const Heading *headings)
{
  self->sheet = workbook_add_worksheet (self->book, name);
  if (self->sheet == NULL)
    {
      note (self, LXW_ERROR_CREATING_TMPFILE);
      return FALSE;
    }
  self->row = 0;
  for (lxw_col_t i = 0; headings[i].name != NULL; i++)
    {
      note (self, worksheet_set_column (self->sheet, i, i, headings[i].width, NULL));
      note (self, worksheet_write_string (self->sheet, 0, i, headings[i].name, self->heading));
      self->n_columns = i + 1;
    }
  worksheet_freeze_panes (self->sheet, 1, 0);
  end_row (self);

  return TRUE;
}

static void
end_table (Writer *self)
{
  note (self, worksheet_autofilter (self->sheet, 0, 0, self->row - 1, self->n_columns - 1));
}

/* "Assessments in 45 days": the names of measures are too long for a sheet. (transfer full) */
static char *
name_sheet (SafeguardMeasureKind kind)
{
  char *name = g_strdelimit (g_strdup (safeguard_measure_entries[kind].id), "-", ' ');

  name[0] = g_ascii_toupper (name[0]);

  return name;
}

static gboolean
is_counted (const SafeguardTally *tally, guint kind)
{
  return !safeguard_measure_entries[kind].is_reading && tally->denominators[kind] > 0;
}

static const SafeguardTally *
tally_at (const SafeguardCaseload *caseload, guint group)
{
  return &g_array_index (caseload->tallies, SafeguardTally, group);
}

static void
put_share_of (Writer *self, const SafeguardTally *tally, guint kind)
{
  put_share (self, tally != NULL ? tally->numerators[kind] : 0,
             tally != NULL ? tally->denominators[kind] : 0);
}

/* Last year's and the published figures are of all children. */
static void
write_measure (Writer *self, guint kind, guint group, const SafeguardCaseload *before)
{
  const SafeguardTally *tally = tally_at (self->caseload, group);
  const GPtrArray *published = self->caseload->published;
  g_autofree char *sheet = name_sheet ((SafeguardMeasureKind)kind);
  g_autofree char *link = g_strdup_printf ("internal:'%s'!A1", sheet);

  note (self, worksheet_write_url_opt (self->sheet, self->row, self->column++, link, NULL,
                                       safeguard_measure_entries[kind].name, NULL));
  put_text (self, group > 0 ? g_ptr_array_index (self->caseload->groups, group) : "All");
  put_number (self, TRUE, tally->numerators[kind], NULL);
  put_number (self, TRUE, tally->denominators[kind], NULL);
  put_share_of (self, tally, kind);
  put_share_of (self, before != NULL && group == 0 ? tally_at (before, 0) : NULL, kind);
  for (guint i = 0; i < published->len && group == 0; i++)
    put_share_of (self, &((SafeguardPublished *)g_ptr_array_index (published, i))->tally, kind);
  end_row (self);
}

static void
write_measures (Writer *self, const SafeguardCaseload *before)
{
  const GPtrArray *published = self->caseload->published;
  g_autofree char *one
      = published->len > 0 ? safeguard_published_to_name (published->pdata[0]) : NULL;
  g_autofree char *two
      = published->len > 1 ? safeguard_published_to_name (published->pdata[1]) : NULL;
  const Heading headings[] = {{"Measure", 52},     {"Group", 18},      {"Numerator", 13},
                              {"Denominator", 15}, {"Percentage", 14}, {"Last year", 12},
                              {one, 24},           {two, 20},          {NULL, 0}};

  if (!begin_sheet (self, "Measures", headings))
    return;
  for (guint group = 0; group < self->caseload->groups->len; group++)
    for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
      if (is_counted (tally_at (self->caseload, group), kind))
        write_measure (self, kind, group, before);
  end_table (self);
}

/* A number that is suppressed is a star; it gives the number, or -1. */
static double
put_published_number (Writer *self, JsonObject *measure, const char *member)
{
  gint64 number = json_object_get_null_member (measure, member)
                      ? -1
                      : json_object_get_int_member (measure, member);

  if (number < 0)
    put_text (self, "*");
  else
    put_number (self, TRUE, (double)number, NULL);

  return (double)number;
}

static void
write_published (Writer *self, JsonObject *published)
{
  static const Heading headings[] = {{"Measure", 52},     {"Group", 18},      {"Numerator", 13},
                                     {"Denominator", 15}, {"Percentage", 14}, {NULL, 0}};
  JsonArray *measures = json_object_get_array_member (published, "measures");

  if (!begin_sheet (self, "Measures", headings))
    return;
  for (guint i = 0; i < json_array_get_length (measures); i++)
    {
      JsonObject *measure = json_array_get_object_element (measures, i);

      put_text (self, json_object_get_string_member (measure, "name"));
      put_text (self, json_object_get_string_member_with_default (measure, "group", "All"));

      double numerator = put_published_number (self, measure, "numerator");
      double denominator = put_published_number (self, measure, "denominator");

      put_share (self, numerator, numerator >= 0 ? denominator : 0);
      end_row (self);
    }
  end_table (self);
}

/* What the files do not cover stays empty. */
static void
put_count (Writer *self, double number, lxw_format *format)
{
  if (number == SAFEGUARD_ACTIVITY_SUPPRESSED)
    put_text (self, "*");
  else
    put_number (self, number >= 0, number, format);
}

static void
write_activity (Writer *self, guint threshold)
{
  static const Heading headings[]
      = {{"What", 40},   {"By", 10},         {"Group", 22}, {"Number", 11}, {"Last year", 12},
         {"Change", 11}, {"Per 10,000", 13}, {"Note", 48},  {NULL, 0}};
  g_autoptr (GArray) rows = safeguard_caseload_list_activity (self->caseload, threshold);

  if (!begin_sheet (self, "Activity", headings))
    return;
  for (guint i = 0; i < rows->len; i++)
    {
      const SafeguardActivityRow *row = &g_array_index (rows, SafeguardActivityRow, i);

      put_text (self, row->name);
      put_text (self, row->by);
      put_text (self, row->group != NULL ? row->group : "All");
      put_count (self, (double)row->number, NULL);
      put_count (self, (double)row->last_year, NULL);
      put_number (self, safeguard_activity_row_has_change (row),
                  (double)(row->number - row->last_year), NULL);
      put_count (self, row->rate, self->rate);
      put_text (self, row->in_part ? "or more: the files seem to have a part of these days" : NULL);
      end_row (self);
    }
  end_table (self);
}

static void
put_child (Writer *self, const SafeguardListedChild *child)
{
  put_text (self, child->id);
  put_text (self, child->team);
  put_text (self, child->worker);
}

static void
write_counted (Writer *self, SafeguardMeasureKind kind, const GArray *counted)
{
  const SafeguardCaseRows *rows = self->caseload->rows;
  const Heading headings[] = {{"Child", 16},
                              {"Team", 22},
                              {"Worker", 20},
                              {safeguard_cli_caseload_name_hit (kind), 20},
                              {"From", 12},
                              {"Due", 12},
                              {"Done", 12},
                              {"Days late", 12},
                              {rows->by != NULL ? "Group" : NULL, 18},
                              {NULL, 0}};
  g_autofree char *name = name_sheet (kind);

  if (!begin_sheet (self, name, headings))
    return;
  for (guint i = 0; i < counted->len && self->failure == LXW_NO_ERROR; i++)
    {
      const SafeguardCaseCounted *one = &g_array_index (counted, SafeguardCaseCounted, i);
      SafeguardListedChild child = safeguard_cli_caseload_get_listed (self->caseload, one);

      put_child (self, &child);
      put_text (self, one->hit ? "yes" : "no");
      put_day (self, one->from);
      put_day (self, one->due);
      put_day (self, one->done);
      put_number (self, one->due != 0, child.days_late, NULL);
      if (rows->by != NULL)
        put_text (self, safeguard_caseload_get_group_of (self->caseload, one->child));
      end_row (self);
    }
  end_table (self);
}

static void
write_all_counted (Writer *self)
{
  SafeguardCaseCounting counting = {{NULL}};

  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    if (is_counted (tally_at (self->caseload, 0), kind))
      counting.found[kind] = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseCounted));
  safeguard_caseload_fill_counting (self->caseload, &counting);
  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    if (counting.found[kind] != NULL)
      {
        write_counted (self, (SafeguardMeasureKind)kind, counting.found[kind]);
        g_array_unref (counting.found[kind]);
      }
}

static SafeguardListedChild
get_owed_child (const SafeguardCaseload *caseload, const SafeguardCaseDuty *duty)
{
  return safeguard_cli_caseload_get_listed (
      caseload, &(SafeguardCaseCounted){.child = duty->child, .due = duty->due});
}

/* Children without a team come first: nobody else will look for them. */
static int
compare_teams (gconstpointer a, gconstpointer b, gpointer caseload)
{
  return g_strcmp0 (get_owed_child (caseload, *(const SafeguardCaseDuty *const *)a).team,
                    get_owed_child (caseload, *(const SafeguardCaseDuty *const *)b).team);
}

static void
write_owed (Writer *self)
{
  static const Heading headings[]
      = {{"Child", 16}, {"Team", 22}, {"Worker", 20},    {"What", 24}, {"State", 12},
         {"From", 12},  {"Due", 12},  {"Days late", 12}, {NULL, 0}};
  g_autoptr (GPtrArray) owed = safeguard_caseload_find_overdue (self->caseload);

  g_ptr_array_extend_and_steal (
      owed, safeguard_caseload_find_due_within (self->caseload, SAFEGUARD_CASE_SOON));
  /* It keeps the order of the days within a team. */
  g_ptr_array_sort_with_data (owed, compare_teams, self->caseload);
  if (!begin_sheet (self, "Overdue and due soon", headings))
    return;
  for (guint i = 0; i < owed->len; i++)
    {
      const SafeguardCaseDuty *duty = g_ptr_array_index (owed, i);
      SafeguardListedChild child = get_owed_child (self->caseload, duty);

      put_child (self, &child);
      put_text (self, safeguard_case_duty_get_name (duty->kind));
      put_text (self, duty->state == SAFEGUARD_CASE_STATE_OVERDUE ? "overdue" : "due soon");
      put_day (self, duty->from);
      put_day (self, duty->due);
      put_number (self, TRUE, child.days_late, NULL);
      end_row (self);
    }
  end_table (self);
}

static void
write_faults (Writer *self)
{
  static const Heading headings[] = {{"Left out", 12}, {"File", 28},   {"Row or line", 14},
                                     {"Column", 24},   {"Fault", 110}, {NULL, 0}};
  static const struct
  {
    guint cost;
    const char *name;
  } costs[] = {{SAFEGUARD_CASE_COSTS_ROW, "the row"},
               {SAFEGUARD_CASE_COSTS_VALUE, "the value"},
               {SAFEGUARD_CASE_COSTS_NOTHING, "nothing"}};
  const GArray *faults = self->caseload->rows->faults;

  if (!begin_sheet (self, "Faults", headings))
    return;
  for (guint i = 0; i < G_N_ELEMENTS (costs); i++)
    for (guint j = 0; j < faults->len; j++)
      {
        const SafeguardCaseFault *fault = &g_array_index (faults, SafeguardCaseFault, j);
        guint place = fault->row != 0 ? fault->row : safeguard_issue_get_line (fault->issue);

        if (fault->cost != costs[i].cost)
          continue;
        put_text (self, costs[i].name);
        put_text (self, safeguard_issue_get_source (fault->issue));
        put_number (self, place != 0, place, NULL);
        put_text (self, safeguard_issue_get_path (fault->issue));
        put_text (self, safeguard_issue_get_message (fault->issue));
        end_row (self);
      }
  end_table (self);
}

static void write_line (Writer *self, const char *format, ...) G_GNUC_PRINTF (2, 3);

static void
write_line (Writer *self, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_autofree char *line = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  put_text (self, line);
  end_row (self);
}

static void
write_notes (Writer *self, const SafeguardCaseload *before, JsonObject *published)
{
  static const Heading headings[] = {{"Notes", 140}, {NULL, 0}};
  const SafeguardCaseload *caseload = self->caseload;
  g_autofree char *from = safeguard_day_number_to_text (caseload->year.from);
  g_autofree char *to = safeguard_day_number_to_text (caseload->year.to);
  g_autoptr (GPtrArray) unknown = published != NULL ? safeguard_caseload_list_uncovered (caseload)
                                                    : safeguard_caseload_list_unknown (caseload);

  if (!begin_sheet (self, "Notes", headings))
    return;
  write_line (self, "From %s to %s, as things stood at the end of that day.", from, to);
  for (guint i = 0; i < unknown->len; i++)
    write_line (self, "Not in the files, and so not judged: %s.", (const char *)unknown->pdata[i]);
  if (published != NULL)
    {
      write_line (self, SAFEGUARD_CLI_SUPPRESSED,
                  json_object_get_int_member (published, "threshold") - 1);
      return;
    }
  write_line (self, "This workbook names children by their ids, and is not to be published.");
  if (before == NULL)
    write_line (self, "Last year's figures take last year's return beside this one.");
  if (caseload->rows->n_told > caseload->rows->faults->len)
    write_line (self, "The first %u of %" G_GUINT64_FORMAT " faults are listed.",
                caseload->rows->faults->len, caseload->rows->n_told);
  if (caseload->published->len > 0)
    write_line (self, "Published figures: " SAFEGUARD_PUBLISHED_CREDIT ".");
}

/* --- the whole */

static lxw_format *
add_format (lxw_workbook *book, const char *number_format)
{
  lxw_format *format = workbook_add_format (book);

  format_set_num_format (format, number_format);

  return format;
}

static lxw_error
write_book (const char *path,
            SafeguardCaseload *caseload,
            const SafeguardCaseload *before,
            JsonObject *published)
{
  lxw_workbook_options options = {.constant_memory = LXW_TRUE};
  Writer self = {.caseload = caseload, .book = workbook_new_opt (path, &options)};

  if (self.book == NULL)
    return LXW_ERROR_MEMORY_MALLOC_FAILED;
  note (&self,
        workbook_set_properties (self.book, &(lxw_doc_properties){.author = (char *)AUTHOR}));
  self.heading = add_format (self.book, "@");
  format_set_bold (self.heading);
  self.text = add_format (self.book, "@");
  self.day = add_format (self.book, "dd/mm/yyyy");
  self.share = add_format (self.book, "0.0%");
  self.rate = add_format (self.book, "0.0");
  safeguard_day_number_from_ymd (1899, 12, 30, &self.day_0);
  if (published != NULL)
    {
      write_published (&self, published);
      write_activity (&self, (guint)json_object_get_int_member (published, "threshold"));
    }
  else
    {
      write_measures (&self, before);
      write_activity (&self, 1);
      write_owed (&self);
      write_all_counted (&self);
      write_faults (&self);
    }
  write_notes (&self, before, published);
  note (&self, workbook_close (self.book));

  return self.failure;
}

/* Whether it is one of ours, and nobody has saved it since: any other may be somebody's work. */
static gboolean
is_replaceable (const char *path)
{
  zip_t *zip = zip_open (path, ZIP_RDONLY, NULL);
  zip_file_t *part = zip != NULL ? zip_fopen (zip, "docProps/core.xml", 0) : NULL;
  char text[2048] = "";
  gboolean is_read = part != NULL && zip_fread (part, text, sizeof text - 1) > 0;

  g_clear_pointer (&part, zip_fclose);
  g_clear_pointer (&zip, zip_discard);

  return is_read && strstr (text, "<cp:lastModifiedBy>" AUTHOR "<") != NULL;
}

gboolean
safeguard_cli_caseload_write_workbook (const char *path,
                                       SafeguardCaseload *caseload,
                                       const SafeguardCaseload *before,
                                       JsonObject *published,
                                       GError **error)
{
  g_autofree char *draft = g_strconcat (path, ".XXXXXX", NULL);

  if (g_file_test (path, G_FILE_TEST_EXISTS) && !is_replaceable (path))
    return safeguard_held_file_refuse (path, "another program has saved it: name another file",
                                       error);

  int file = g_mkstemp_full (draft, O_WRONLY, published != NULL ? 0666 : 0600);

  if (file < 0)
    return safeguard_held_file_refuse (path, g_strerror (errno), error);
  g_close (file, NULL);

  lxw_error result = write_book (draft, caseload, before, published);

  if (result == LXW_NO_ERROR && g_rename (draft, path) == 0)
    return TRUE;

  const char *why = result == LXW_NO_ERROR ? g_strerror (errno)
                    : result == LXW_ERROR_WORKSHEET_INDEX_OUT_OF_RANGE
                        ? "a sheet holds 1,048,575 rows: --list with --csv gives any number"
                        : lxw_strerror (result);

  g_unlink (draft);

  return safeguard_held_file_refuse (path, why, error);
}
