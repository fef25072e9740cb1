/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>
#include <unistd.h>

#include "safeguard-case-periods-private.h"
#include "safeguard-caseload-publish-private.h"
#include "safeguard-cli-caseload-private.h"
#include "safeguard-cli-day-private.h"
#include "safeguard-cli-json-private.h"
#include "safeguard-cli-output-private.h"
#include "safeguard-cli-save-private.h"
#include "safeguard-cli-packs-private.h"
#include "safeguard-cli-private.h"
#include "safeguard-error-private.h"
#include "safeguard-input-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-json-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-list-private.h"
#include "safeguard-request-private.h"
#include "safeguard-caseload-icalendar-private.h"
#include "safeguard-cli-long-table-private.h"
#include "safeguard-whole-number-private.h"

/* The files of a council: a summary first, then who is overdue or falls due soon. */

static struct
{
  gboolean ics;
  gboolean measures;
  gboolean activity;
  char **periods;
  gboolean rolling;
  char *population;
  gboolean overdue;
  gboolean children;
  gboolean csv;
  gboolean publish;
  int threshold;
  char *list;
  char *output;
  char *by;
} options = {.threshold = SAFEGUARD_NO_THRESHOLD};

static const GOptionEntry option_entries[] = {
    {"ics", 0, 0, G_OPTION_ARG_NONE, &options.ics, "as an iCalendar file, with alarms", NULL},
    {"measures", 0, 0, G_OPTION_ARG_NONE, &options.measures,
     "what is counted over all children, as it is published", NULL},
    {"activity", 0, 0, G_OPTION_ARG_NONE, &options.activity,
     "referrals, plans and children by age and category, beside last year's", NULL},
    {"period", 0, 0, G_OPTION_ARG_STRING_ARRAY, &options.periods,
     "count \"2024-25 Q3\", 2024-25 or rolling; several stand side by side", "PERIOD"},
    {"rolling", 0, 0, G_OPTION_ARG_NONE, &options.rolling, "count the last 12 months", NULL},
    {"population", 0, 0, G_OPTION_ARG_STRING, &options.population,
     "the children of the area, for rates (default: as published)", "N"},
    {"overdue", 0, 0, G_OPTION_ARG_NONE, &options.overdue,
     "every child for whom something is overdue, or due within ten working days", NULL},
    {"children", 0, 0, G_OPTION_ARG_NONE, &options.children,
     "what was owed to each child, as JSON, a child a line", NULL},
    {"csv", 0, 0, G_OPTION_ARG_NONE, &options.csv,
     "for a spreadsheet: the children, or the --measures, or the --activity", NULL},
    {"publish", 0, 0, G_OPTION_ARG_NONE, &options.publish,
     "the measures without numbers from 1 to 5, and without what would tell them", NULL},
    {"threshold", 0, 0, G_OPTION_ARG_INT, &options.threshold,
     "the least number that --publish shows (default: 6)", "N"},
    {"list", 0, 0, G_OPTION_ARG_STRING, &options.list,
     "every child whom a measure counts, the latest first", "MEASURE"},
    {"output", 'o', 0, G_OPTION_ARG_FILENAME, &options.output,
     "a workbook too: the measures, and the children behind each", "FILE.xlsx"},
    {"by", 0, 0, G_OPTION_ARG_STRING, &options.by,
     "the measures for each team, ethnicity or whatever the column holds", "COLUMN"},
    {NULL},
};

/* Of a list on the first screen. */
#define A_FEW 5

/* The least number that is shown. */
static guint
find_threshold (void)
{
  if (!options.publish)
    return 1;

  return options.threshold != SAFEGUARD_NO_THRESHOLD ? (guint)options.threshold
                                                     : SAFEGUARD_DEFAULT_THRESHOLD;
}

/* --- rows for a table */

/* Of an authority and of England. */
static const char *const published_members[] = {"published-1", "published-2"};

static char *
to_percent (guint numerator, guint denominator)
{
  return denominator > 0 ? g_strdup_printf ("%.1f %%", 100.0 * numerator / denominator) : NULL;
}

/* Under a column for each of @published; nothing stands where its figure is not published. */
static void
add_published (JsonObject *row, SafeguardMeasure *measure, const GPtrArray *published)
{
  GListModel *figures = safeguard_measure_get_published_figures (measure);

  for (guint i = 0; i < g_list_model_get_n_items (figures); i++)
    {
      SafeguardMeasure *figure = safeguard_list_peek (figures, i);
      guint place = 0;

      while (strcmp (((SafeguardPublished *)g_ptr_array_index (published, place))->name,
                     safeguard_measure_get_group (figure))
             != 0)
        place++;

      g_autofree char *share = to_percent (safeguard_measure_get_numerator (figure),
                                           safeguard_measure_get_denominator (figure));
      json_object_set_string_member (row, published_members[place], share);
    }
}

static void
add_measure (GPtrArray *rows,
             SafeguardMeasure *measure,
             const char *before,
             const GPtrArray *published)
{
  JsonObject *row = json_object_new ();
  guint numerator = safeguard_measure_get_numerator (measure);
  guint denominator = safeguard_measure_get_denominator (measure);
  g_autofree char *share = to_percent (numerator, denominator);
  g_autofree char *of = g_strdup_printf ("%u of %u", numerator, denominator);
  g_autofree char *name = g_strconcat (before, safeguard_measure_get_name (measure), NULL);

  json_object_set_string_member (row, "name", name);
  json_object_set_string_member (row, "group", safeguard_measure_get_group (measure));
  json_object_set_string_member (row, "share", share);
  json_object_set_string_member (row, "of", of);
  add_published (row, measure, published);
  g_ptr_array_add (rows, row);
}

typedef struct
{
  const SafeguardCaseload *caseload;
  const GPtrArray *duties;
} Deadlines;

static JsonObject *
make_deadline (guint position, gconstpointer data)
{
  const Deadlines *self = data;
  g_autoptr (SafeguardDeadline) deadline
      = safeguard_cli_caseload_get_deadline (self->caseload, self->duties->pdata[position]);
  JsonObject *row = json_object_new ();
  g_autoptr (GDate) due = safeguard_deadline_get_due_day (deadline);
  g_autofree char *day = safeguard_day_number_to_text (safeguard_day_number_from_date (due));

  json_object_set_string_member (row, "child", safeguard_deadline_get_child (deadline));
  json_object_set_string_member (row, "name", safeguard_deadline_get_name (deadline));
  json_object_set_string_member (row, "due", day);
  json_object_set_string_member (row, "team", safeguard_deadline_get_team (deadline));
  json_object_set_string_member (row, "worker", safeguard_deadline_get_worker (deadline));

  return row;
}

static const SafeguardColumn deadline_columns[]
    = {{"Due", "due", NULL},   {"What", "name", NULL},     {"Child", "child", NULL, TRUE},
       {"Team", "team", NULL}, {"Worker", "worker", NULL}, {NULL, NULL, NULL}};

/* --- pages */

static void
print_deadlines (SafeguardPage *page,
                 const char *heading,
                 SafeguardCaseload *caseload,
                 const GPtrArray *duties,
                 guint most)
{
  safeguard_page_long_table (page, stdout, heading, deadline_columns, MIN (duties->len, most),
                             make_deadline, &(Deadlines){caseload, duties});
}

/* "England 2023-24", the heading of a column that stays empty if there is none; (transfer full) */
static char *
name_published (const GPtrArray *published, guint place)
{
  return place < published->len ? safeguard_published_to_name (published->pdata[place])
                                : g_strdup ("");
}

/* Beside a share of what was done, what was not. */
static void
print_left_out (SafeguardPage *page, SafeguardMeasure *measure)
{
  guint n = safeguard_measure_get_left_out (measure);
  g_autofree char *text = g_strdup_printf (
      "%s: %u more %s %s, and not counted here.", safeguard_measure_get_name (measure), n,
      n == 1 ? "is" : "are", n > 0 ? safeguard_measure_get_left_out_reason (measure) : "");

  if (n > 0 && safeguard_measure_get_group (measure) == NULL)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "", text);
}

static void
print_measures (SafeguardPage *page, SafeguardCaseload *caseload, gboolean readings)
{
  const GPtrArray *published = caseload->published;
  g_autofree char *one = name_published (published, 0), *other = name_published (published, 1);
  const SafeguardColumn columns[] = {{"Measure", "name", NULL},
                                     {"Group", "group", NULL},
                                     {"Share", "share", NULL},
                                     {"Number", "of", NULL},
                                     {one, published_members[0], NULL},
                                     {other, published_members[1], NULL},
                                     {NULL, NULL, NULL}};
  g_autoptr (GListModel) measures = safeguard_caseload_get_measures (caseload);
  g_autoptr (GPtrArray) rows = g_ptr_array_new_with_free_func ((GDestroyNotify)json_object_unref);

  for (guint i = 0; i < g_list_model_get_n_items (measures); i++)
    {
      SafeguardMeasure *measure = safeguard_list_peek (measures, i);
      GListModel *others = safeguard_measure_get_readings (measure);

      add_measure (rows, measure, "", published);
      for (guint j = 0; readings && j < g_list_model_get_n_items (others); j++)
        add_measure (rows, safeguard_list_peek (others, j), "  or ", published);
    }
  safeguard_page_table (page, NULL, columns, rows);
  for (guint i = 0; i < g_list_model_get_n_items (measures); i++)
    print_left_out (page, safeguard_list_peek (measures, i));
  if (published->len > 0)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "",
                              "Published: " SAFEGUARD_PUBLISHED_CREDIT ".");
}

static guint
count_state (const SafeguardCaseload *caseload,
             SafeguardCaseDutyKind kind,
             SafeguardCaseState state,
             SafeguardDayNumber until)
{
  guint n = 0;

  for (guint i = 0; i < caseload->duties->len; i++)
    {
      const SafeguardCaseDuty *duty = &g_array_index (caseload->duties, SafeguardCaseDuty, i);

      if (duty->kind == kind && duty->state == state && duty->due <= until)
        n++;
    }

  return n;
}

static void
add_number (JsonObject *row, const char *name, guint number)
{
  g_autofree char *text = number > 0 ? g_strdup_printf ("%u", number) : NULL;

  json_object_set_string_member (row, name, text);
}

static void
print_summary (SafeguardPage *page, SafeguardCaseload *caseload)
{
  SafeguardDayNumber soon = safeguard_case_rules_add_working_days (
      caseload->rules, caseload->year.to, SAFEGUARD_CASE_SOON);
  g_autofree char *day = safeguard_day_number_to_text (soon);
  g_autofree char *heading = g_strdup_printf ("Due by %s", day);
  const SafeguardColumn columns[]
      = {{"What", "name", NULL},      {"Overdue", "overdue", NULL},  {heading, "soon", NULL},
         {"Done late", "late", NULL}, {"Done in time", "met", NULL}, {NULL, NULL, NULL}};
  g_autoptr (GPtrArray) rows = g_ptr_array_new_with_free_func ((GDestroyNotify)json_object_unref);

  for (guint i = 0; i < SAFEGUARD_CASE_DUTY_N; i++)
    {
      guint numbers[] = {count_state (caseload, i, SAFEGUARD_CASE_STATE_OVERDUE, G_MAXUINT32),
                         count_state (caseload, i, SAFEGUARD_CASE_STATE_RUNNING, soon),
                         count_state (caseload, i, SAFEGUARD_CASE_STATE_LATE, G_MAXUINT32),
                         count_state (caseload, i, SAFEGUARD_CASE_STATE_MET, G_MAXUINT32)};

      if (numbers[0] + numbers[1] + numbers[2] + numbers[3] == 0)
        continue;

      JsonObject *row = json_object_new ();

      json_object_set_string_member (row, "name", safeguard_case_duty_get_name (i));
      add_number (row, "overdue", numbers[0]);
      add_number (row, "soon", numbers[1]);
      add_number (row, "late", numbers[2]);
      add_number (row, "met", numbers[3]);
      g_ptr_array_add (rows, row);
    }
  safeguard_page_table (page, NULL, columns, rows);
}

static void
print_heading (SafeguardPage *page, SafeguardCaseload *caseload)
{
  guint n = safeguard_caseload_get_n_children (caseload);
  g_autofree char *day = safeguard_day_number_to_text (caseload->year.to);
  g_autofree char *text
      = g_strdup_printf ("%u %s, as they stood on %s", n, n == 1 ? "child" : "children", day);

  safeguard_page_heading (page, text);
  if (caseload->year.from != safeguard_case_year_find_april (&caseload->year))
    {
      g_autofree char *from = safeguard_day_number_to_text (caseload->year.from);
      g_autofree char *told = g_strdup_printf ("Measures and activity are counted from %s.", from);

      safeguard_page_line (page, SAFEGUARD_TONE_FAINT, told);
    }
  if (caseload->year_is_guessed)
    {
      g_autofree char *last = safeguard_day_number_to_text (caseload->last_told);
      g_autofree char *told = g_strdup_printf (
          "The last day in the files is %s; --year names another year or day.", last);

      safeguard_page_line (page, SAFEGUARD_TONE_FAINT, told);
    }
}

static void
print_unknown (SafeguardPage *page, const SafeguardCaseload *caseload, gboolean is_published)
{
  g_autoptr (GPtrArray) unknown = is_published ? safeguard_caseload_list_uncovered (caseload)
                                               : safeguard_caseload_list_unknown (caseload);

  for (guint i = 0; i < unknown->len; i++)
    {
      g_autofree char *text = g_strdup_printf ("Not in the files, and so not judged: %s.",
                                               (const char *)g_ptr_array_index (unknown, i));

      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "", text);
    }
}

static void
print_files (SafeguardPage *page, SafeguardCaseload *caseload)
{
  for (guint i = 0; i < caseload->rows->files->len; i++)
    {
      const SafeguardCaseFile *file = g_ptr_array_index (caseload->rows->files, i);
      g_autofree char *text
          = g_strdup_printf ("%s: %s; read: %u", file->name, file->kind, file->n_children);

      safeguard_page_line (page, SAFEGUARD_TONE_PLAIN, text);
      for (guint j = 0; j < file->understood->len; j += 2)
        {
          g_autofree char *column = g_strconcat (g_ptr_array_index (file->understood, j), ": ",
                                                 g_ptr_array_index (file->understood, j + 1), NULL);

          safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", column);
        }
    }
}

/* Of the rules that are broken, on the first screen. */
#define A_FEW_RULES 3

static void
print_rules (SafeguardPage *page, const GPtrArray *rules, guint most)
{
  for (guint i = 0; i < MIN (rules->len, most); i++)
    {
      const SafeguardCaseBroken *broken = g_ptr_array_index (rules, i);
      guint n = g_hash_table_size (broken->children);
      g_autofree char *text = g_strdup_printf ("%s: %u %s; %s", broken->rule, n,
                                               n == 1 ? "child" : "children", broken->message);

      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", text);
    }
}

static void
print_issues (SafeguardPage *page, SafeguardCaseload *caseload, gboolean all)
{
  g_autoptr (GListModel) issues = safeguard_caseload_get_issues (caseload);
  guint n = g_list_model_get_n_items (issues);
  g_autofree char *text = NULL;

  if (n == 0)
    return;
  safeguard_page_break (page);
  text = g_strdup_printf ("%" G_GUINT64_FORMAT " %s in the files%s", caseload->rows->n_told,
                          n == 1 ? "fault" : "faults", all ? ":" : "; --explain lists them");
  safeguard_page_line (page, SAFEGUARD_TONE_PLAIN, text);
  for (guint i = 0; all && i < n; i++)
    {
      SafeguardIssue *issue = safeguard_list_peek (issues, i);
      g_autofree char *said
          = g_strdup_printf ("%s:%u: %s", safeguard_issue_get_source (issue),
                             safeguard_issue_get_line (issue), safeguard_issue_get_message (issue));

      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", said);
    }
  if (all && caseload->rows->broken->len > 0)
    safeguard_page_line (page, SAFEGUARD_TONE_PLAIN,
                         "By the rules of the Department for Education:");
  print_rules (page, caseload->rows->broken, all ? G_MAXUINT : A_FEW_RULES);
}

static void
print_activity (const SafeguardCommand *command, SafeguardCaseload *caseload, SafeguardPage *page)
{
  g_autoptr (GArray) activity = safeguard_caseload_list_activity (caseload, find_threshold ());

  safeguard_cli_caseload_print_activity (page, caseload, activity,
                                         options.activity || command->explain);
}

static void
print_page (SafeguardCommand *command, SafeguardCaseload *caseload, SafeguardPage *page)
{
  g_autoptr (GPtrArray) overdue = safeguard_caseload_find_overdue (caseload);
  g_autoptr (GPtrArray) soon = safeguard_caseload_find_due_within (caseload, SAFEGUARD_CASE_SOON);
  guint n = overdue->len;

  print_heading (page, caseload);
  print_unknown (page, caseload, FALSE);
  if (options.measures)
    print_measures (page, caseload, command->explain);
  if ((options.measures && options.by == NULL) || options.activity)
    print_activity (command, caseload, page);
  if (options.overdue)
    {
      print_deadlines (page, "Overdue", caseload, overdue, G_MAXUINT);
      print_deadlines (page, "Due within ten working days", caseload, soon, G_MAXUINT);
    }
  if (!options.measures && !options.activity && !options.overdue)
    {
      print_summary (page, caseload);
      print_deadlines (page, n > A_FEW ? "Longest overdue (--overdue lists all)" : "Overdue",
                       caseload, overdue, A_FEW);
    }
}

static int
print_children (SafeguardCaseload *caseload)
{
  for (guint i = 0; i < caseload->rows->ids->len; i++)
    {
      g_autofree char *line = safeguard_caseload_child_to_json (
          caseload, g_ptr_array_index (caseload->rows->ids, i), NULL);

      if (puts (line) == EOF)
        return SAFEGUARD_EXIT_REFUSED;
    }

  return SAFEGUARD_EXIT_ANSWERED;
}

/* --- to be published */

typedef struct
{
  const SafeguardCommand *command;
  SafeguardCaseload *caseload;
} Totals;

static void
write_totals (gpointer item, SafeguardJson *json)
{
  const Totals *self = item;

  if (options.publish)
    safeguard_caseload_write_published (self->caseload, find_threshold (), json);
  else
    safeguard_caseload_write (self->caseload, json);
}

static char *
to_count (JsonObject *row, const char *member)
{
  char *count = safeguard_json_number (row, member);

  return count != NULL ? count : g_strdup ("*");
}

static void
print_published (const SafeguardCommand *command, SafeguardPage *page, SafeguardCaseload *caseload)
{
  static const SafeguardColumn columns[] = {{"Measure", "name", NULL},
                                            {"Group", "group", NULL},
                                            {"Number", "numerator", to_count},
                                            {"Of", "denominator", to_count},
                                            {NULL, NULL, NULL}};
  g_autoptr (JsonNode) root = safeguard_json_build (write_totals, &(Totals){command, caseload});
  g_autoptr (GPtrArray) rows = g_ptr_array_new ();
  g_autofree char *day = safeguard_day_number_to_text (caseload->year.to);
  g_autofree char *from = safeguard_day_number_to_text (caseload->year.from);
  g_autofree char *heading
      = caseload->year.from != safeguard_case_find_year_before (caseload->year.to + 1)
            ? g_strdup_printf ("Children's social care, %s to %s", from, day)
            : g_strdup_printf ("Children's social care, year to %s", day);

  safeguard_json_add_elements (rows, json_node_get_object (root), "measures");
  safeguard_page_table (page, heading, columns, rows);
  if (options.by == NULL || options.activity)
    print_activity (command, caseload, page);
  print_unknown (page, caseload, TRUE);
}

/* --- for other programs */

static int
print_calendar (SafeguardCaseload *caseload)
{
  g_autoptr (GDateTime) now = g_date_time_new_now_utc ();

  return safeguard_caseload_print_icalendar (caseload, SAFEGUARD_CASE_SOON, now, stdout)
             ? SAFEGUARD_EXIT_ANSWERED
             : SAFEGUARD_EXIT_REFUSED;
}

/* (transfer full) */
static char *
to_json (const SafeguardCommand *command, SafeguardCaseload *caseload)
{
  return options.publish ? safeguard_caseload_publish (caseload, find_threshold ())
                         : safeguard_caseload_to_json (caseload);
}

static int
print_json (const SafeguardCommand *command, const GPtrArray *periods)
{
  g_autofree char *totals = periods->len > 1
                                ? safeguard_case_periods_to_json (periods, find_threshold ())
                                : to_json (command, periods->pdata[0]);
  g_autofree char *text = safeguard_cli_add_versions (totals);

  return puts (text) != EOF ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_REFUSED;
}

/* (transfer full) */
static char *
to_csv (const SafeguardCommand *command, SafeguardCaseload *caseload, SafeguardMeasureKind listed)
{
  if (options.list != NULL)
    return safeguard_cli_caseload_counted_to_csv (caseload, listed);
  if (options.activity)
    {
      g_autoptr (GArray) activity = safeguard_caseload_list_activity (caseload, find_threshold ());

      return safeguard_cli_caseload_activity_to_csv (activity);
    }
  if (!options.publish && !options.measures)
    return safeguard_cli_caseload_deadlines_to_csv (caseload, SAFEGUARD_CASE_SOON);

  g_autoptr (JsonNode) root = safeguard_json_build (write_totals, &(Totals){command, caseload});

  return safeguard_cli_caseload_measures_to_csv (json_node_get_object (root));
}

static int
print_sheet (const SafeguardCommand *command, const GPtrArray *periods, SafeguardMeasureKind listed)
{
  g_autoptr (GPtrArray) tables = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < periods->len; i++)
    g_ptr_array_add (tables, to_csv (command, periods->pdata[i], listed));
  if (periods->len == 1)
    return safeguard_cli_print_csv (tables->pdata[0]);

  g_autofree char *text = safeguard_case_periods_join_csv (periods, tables);

  return safeguard_cli_print_csv (text);
}

static void
tell_left_out (const GError *cause)
{
  if (cause != NULL)
    safeguard_cli_print_line (stderr, "safeguard: the year before is left out: %s", cause->message);
}

static gboolean
add_picture (SafeguardCliFiles *files,
             SafeguardCommand *command,
             SafeguardCaseload *caseload,
             SafeguardCatalogue *catalogue,
             GError **error)
{
  gint year = safeguard_day_number_get_financial_year (caseload->year.to) - 1;
  const SafeguardCaseSaid said
      = {.area = command->policy,
         .catalogue = catalogue,
         .days = {safeguard_financial_year_begin (year), safeguard_financial_year_end (year)}};
  g_autoptr (GError) cause = NULL;
  g_autoptr (SafeguardCaseload) before = safeguard_caseload_look_again (caseload, &said, &cause);
  g_autofree char *svg = safeguard_caseload_to_svg (caseload, before);

  tell_left_out (cause);

  return safeguard_cli_files_add_picture (files, svg, error);
}

static gboolean
add_workbook (SafeguardCliFiles *files,
              SafeguardCommand *command,
              const GPtrArray *periods,
              SafeguardCatalogue *catalogue,
              GError **error)
{
  const SafeguardCaseSaid said = {.area = command->policy, .catalogue = catalogue};
  g_autoptr (GError) cause = NULL;
  g_autoptr (GPtrArray) befores
      = options.publish ? NULL : safeguard_case_periods_look_back (periods, &said, &cause);

  tell_left_out (cause);
  g_clear_error (&cause);

  g_autoptr (GBytes) book = safeguard_case_periods_to_workbook (
      periods, befores, options.publish ? find_threshold () : 0, &cause);

  if (book == NULL)
    return safeguard_cli_explain_no_workbook (options.output, cause, error);
  safeguard_cli_files_add (files, options.output, book,
                           options.publish ? SAFEGUARD_CLI_PUBLIC : SAFEGUARD_CLI_PRIVATE);

  return TRUE;
}

/* What names children is not to be published, and one answer has one form. */
static gboolean
check_forms (SafeguardCommand *command)
{
  if (options.publish && command->svg != NULL)
    return safeguard_command_misuse (command, "--svg shows the small numbers that --publish leaves "
                                              "out")
           == SAFEGUARD_EXIT_ANSWERED;
  if (options.publish
      && (options.overdue || options.children || options.ics || options.list != NULL))
    return safeguard_command_misuse (command, "--publish has measures alone, and names no child")
           == SAFEGUARD_EXIT_ANSWERED;
  if (options.threshold != SAFEGUARD_NO_THRESHOLD && (!options.publish || options.threshold < 2))
    return safeguard_command_misuse (command, "--threshold goes with --publish, and is 2 at least")
           == SAFEGUARD_EXIT_ANSWERED;
  if (options.list != NULL
      && (command->json || options.ics || options.children || options.overdue || options.measures
          || options.activity))
    return safeguard_command_misuse (command, "--list is a table by itself, or with --csv")
           == SAFEGUARD_EXIT_ANSWERED;
  if (options.output != NULL && !safeguard_cli_has_ending (options.output, ".xlsx"))
    return safeguard_command_misuse (command,
                                     "--output writes a workbook, whose name ends in .xlsx")
           == SAFEGUARD_EXIT_ANSWERED;
  if (command->json + options.csv + options.ics + options.children > 1)
    return safeguard_command_misuse (command, "it takes one of --json, --csv, --ics and --children")
           == SAFEGUARD_EXIT_ANSWERED;

  return TRUE;
}

/* The children of the area, "62,500" too; 0 if it is none that can be. */
static guint
read_population (const char *typed)
{
  g_autoptr (GString) digits = g_string_new (typed);
  gint64 number = 0;

  for (gsize end = strcspn (digits->str, "."); end > 4 && digits->str[end - 4] == ','; end -= 4)
    g_string_erase (digits, (gssize)end - 4, 1);

  return safeguard_whole_number_parse (digits->str, 1, G_MAXINT, &number) ? (guint)number : 0;
}

static gboolean
are_periods (char **periods)
{
  for (guint i = 0; periods[i] != NULL; i++)
    if (!safeguard_case_periods_understand (periods[i]))
      return FALSE;

  return TRUE;
}

static gboolean
check_counting (SafeguardCommand *command)
{
  const char *fault = NULL;

  if (options.periods != NULL && command->year != NULL)
    fault = "it takes one of --period and --year; a year is a --period too";
  else if (options.periods != NULL && !are_periods (options.periods))
    fault = "--period is a quarter such as \"2024-25 Q3\" (Q1 is April to June), a year, a day, or "
            "rolling";
  else if (options.periods != NULL && options.periods[1] != NULL
           && (options.ics || options.children))
    fault = "--ics and --children are of one day, and take one --period";
  else if (command->svg != NULL && (options.periods != NULL || options.rolling))
    fault = "--svg compares years to 31 March, without --period and --rolling";
  else if (options.population != NULL && read_population (options.population) == 0)
    fault = "--population is the number of children who live in the area, such as 62500";
  else if (options.activity
           && (options.ics || options.children
               || (options.csv && (options.measures || options.overdue))))
    fault = "--activity is a table by itself in --csv, and has no --ics or --children";

  return fault == NULL
         || safeguard_command_misuse (command, "%s", fault) == SAFEGUARD_EXIT_ANSWERED;
}

/* --- long files */

#define TELL_EACH ((gsize)16 << 20)

/* How much has been read, on a terminal; wiped away at the end. */
static gboolean
show_progress (gsize read, gpointer data)
{
  gsize *all = data, before = *all;

  *all += read;
  if (*all / TELL_EACH != before / TELL_EACH)
    fprintf (stderr, "\r%" G_GSIZE_FORMAT " MB read", *all >> 20);

  return TRUE;
}

/* A caseload for each period; (transfer full) */
static GPtrArray *
read_files (SafeguardCommand *command, SafeguardCatalogue *catalogue, GError **error)
{
  const SafeguardCaseSaid said = {command->year,
                                  options.by,
                                  command->policy,
                                  catalogue,
                                  safeguard_cli_today_number (),
                                  options.rolling,
                                  read_population (options.population)};
  g_autoptr (GPtrArray) inputs
      = safeguard_inputs_new_for_paths ((const char *const *)command->rest);
  gsize read = 0;
  GPtrArray *periods = safeguard_case_periods_read (
      (SafeguardInput *const *)inputs->pdata, &said, (const char *const *)options.periods,
      isatty (STDERR_FILENO) ? show_progress : NULL, &read, error);

  if (read >= TELL_EACH)
    fprintf (stderr, "\r%*s\r", 20, "");

  return periods;
}

/* One period after the other; what holds for all of them comes last. */
static void
print_periods (SafeguardCommand *command,
               const GPtrArray *periods,
               SafeguardMeasureKind listed,
               SafeguardPage *page)
{
  g_autofree char *star
      = g_strdup_printf (SAFEGUARD_CASE_SUPPRESSED, (gint64)find_threshold () - 1);

  for (guint i = 0; i < periods->len; i++)
    if (options.list != NULL)
      {
        print_heading (page, periods->pdata[i]);
        print_unknown (page, periods->pdata[i], FALSE);
        safeguard_cli_caseload_print_counted (page, periods->pdata[i], listed);
      }
    else if (options.publish)
      print_published (command, page, periods->pdata[i]);
    else
      print_page (command, periods->pdata[i], page);
  if (options.publish)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "", star);
  else if (options.list == NULL)
    {
      if (command->explain)
        print_files (page, periods->pdata[0]);
      print_issues (page, periods->pdata[0], command->explain);
    }
}

static int
print_answer (SafeguardCommand *command, const GPtrArray *periods, SafeguardMeasureKind listed)
{
  SafeguardPage page;

  if (options.children)
    return print_children (periods->pdata[0]);
  if (options.ics)
    return print_calendar (periods->pdata[0]);
  if (options.csv)
    return print_sheet (command, periods, listed);
  if (command->json)
    return print_json (command, periods);
  safeguard_page_open (&page, stdout);
  print_periods (command, periods, listed, &page);

  return safeguard_page_close (&page, stdout) ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_REFUSED;
}

static int
run_caseload (SafeguardCommand *command)
{
  command->prints_file = options.ics || options.csv;
  command->picture_is_public = options.by == NULL;

  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCatalogue) catalogue = NULL;
  g_autoptr (GPtrArray) periods = NULL;
  SafeguardMeasureKind listed = SAFEGUARD_MEASURE_N;

  if (!safeguard_command_check_arguments (command, 1, G_MAXUINT) || !check_forms (command)
      || !check_counting (command))
    return SAFEGUARD_EXIT_MISUSED;
  if (options.list != NULL
      && (listed = safeguard_cli_caseload_find_measure (command, options.list))
             == SAFEGUARD_MEASURE_N)
    return SAFEGUARD_EXIT_MISUSED;
  catalogue = safeguard_command_load (command, &error);
  if (catalogue != NULL)
    periods = read_files (command, catalogue, &error);
  if (periods == NULL
      || (options.publish && !safeguard_case_periods_suppress (periods, find_threshold (), &error)))
    return safeguard_command_refuse (command, error);

  int status = print_answer (command, periods, listed);
  g_autoptr (SafeguardCliFiles) files = safeguard_cli_files_new (command, NULL);
  g_autofree char *unnamed
      = options.publish && !command->json
            ? safeguard_caseload_tell_unnamed (periods->pdata[0], find_threshold ())
            : NULL;

  if (unnamed != NULL)
    safeguard_cli_print_line (stderr, "%s", unnamed);

  /* One that cannot be written costs nobody the answer. */
  if ((command->svg == NULL || add_picture (files, command, periods->pdata[0], catalogue, &error))
      && (options.output == NULL || add_workbook (files, command, periods, catalogue, &error))
      && safeguard_cli_files_save (files, &error))
    return status;
  safeguard_cli_print_line (stderr, "safeguard: %s", error->message);

  return SAFEGUARD_EXIT_REFUSED;
}

const SafeguardCliVerb safeguard_cli_caseload = {
    .name = "caseload",
    .arguments = "FILE...",
    .summary = "overdue duties and published measures, from a council's files",
    .details
    = "FILEs are the children in need census, the looked-after return (SSDA903), lists of Annex "
      "A,\n"
      "or tables with a column for the id of a child, in a workbook (.xlsx, .ods) or as CSV.\n"
      "Those of the same children go together.\n"
      "--json gives totals and measures, and names no child.\n\n"
      "Examples:\n"
      "  safeguard caseload census.xml\n"
      "  safeguard caseload census.xml --measures\n"
      "  safeguard caseload census.xml --measures --svg measures.svg\n"
      "  safeguard caseload census.xml --activity --period \"2023-24 Q3\" --population 62500\n"
      "  safeguard caseload census.xml --publish --period 2023-24 --period rolling --json\n"
      "  safeguard caseload census.xml --list assessments\n"
      "  safeguard caseload census.xml --output caseload.xlsx\n"
      "  safeguard caseload census.xml --overdue\n"
      "  safeguard caseload census.xml --overdue --csv > overdue.csv\n"
      "  safeguard caseload census.xml --ics > overdue.ics\n"
      "  safeguard caseload census.xml --by PrimaryNeedCode --publish",
    .options
    = {safeguard_cli_policy_options, safeguard_cli_packs_options, safeguard_cli_json_options,
       safeguard_cli_explain_options, safeguard_cli_svg_options, safeguard_cli_year_options,
       option_entries, safeguard_cli_force_options},
    .run = run_caseload,
};
