/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a council's files into a caseload for one period, and gives its measures and deadlines. */
#include "safeguard-caseload-private.h"

#include <string.h>

#include "safeguard-case-dataset-private.h"
#include "safeguard-case-open-duties-private.h"
#include "safeguard-case-unclear-private.h"
#include "safeguard-table-codes-private.h"
#include "safeguard-caseload-care-private.h"
#include "safeguard-case-unsupported-private.h"
#include "safeguard-case-gaps-private.h"
#include "safeguard-catalogue-private.h"
#include "safeguard-error-private.h"
#include "safeguard-extract-private.h"
#include "safeguard-file-private.h"
#include "safeguard-job-private.h"
#include "safeguard-json-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-list-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-workbook-private.h"
#include "safeguard-join-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-case-concerns-private.h"

/**
 * SafeguardCaseload:
 *
 * The children in a local authority's data files for one year to 31 March, with each child's
 * deadlines and the overall performance measures.
 *
 * A caseload can read the children in need census, the children looked after return (SSDA903),
 * Ofsted's Annex A lists, the Standard Safeguarding Dataset and plain tables, including tables in
 * workbooks. It also reads stored concerns, as [method@AreaRecord.to_json] writes them. Records
 * from different files are matched by child ID. If the files cannot show whether a duty was done,
 * it is treated as not known, never as overdue.
 *
 * ```c
 * const char *paths[] = {"census.xml", NULL};
 * g_autoptr (SafeguardCaseload) caseload
 *     = safeguard_caseload_read (paths, NULL, NULL, NULL, NULL, &error);
 *
 * if (caseload != NULL)
 *   {
 *     g_autoptr (GListModel) overdue = safeguard_caseload_get_overdue (caseload);
 *
 *     g_print ("%u overdue\n", g_list_model_get_n_items (overdue));
 *   }
 * ```
 *
 * A caseload is immutable and may be shared between threads. Its summaries contain totals only.
 * Child IDs are returned only by the functions that list children or their deadlines.
 *
 * Since: 1.1
 */
G_DEFINE_FINAL_TYPE (SafeguardCaseload, safeguard_caseload, G_TYPE_OBJECT)

static void
safeguard_caseload_finalize (GObject *object)
{
  SafeguardCaseload *self = SAFEGUARD_CASELOAD (object);

  if (self->reader != NULL)
    g_free (self->rows);
  else
    safeguard_case_rows_free (self->rows);
  g_clear_object (&self->reader);
  g_free (self->kept_back);
  g_clear_pointer (&self->rules, safeguard_case_rules_free);
  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    g_free (self->timed_names[kind]);
  g_clear_pointer (&self->layers, safeguard_layers_unref);
  g_free (self->edition);
  g_free (self->authority);
  g_clear_pointer (&self->duties, g_array_unref);
  g_clear_pointer (&self->unknown_work, g_array_unref);
  g_clear_pointer (&self->tallies, g_array_unref);
  g_clear_pointer (&self->groups, g_ptr_array_unref);
  g_clear_pointer (&self->published, g_ptr_array_unref);
  g_clear_pointer (&self->region, safeguard_published_free);

  G_OBJECT_CLASS (safeguard_caseload_parent_class)->finalize (object);
}

static void
safeguard_caseload_class_init (SafeguardCaseloadClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_caseload_finalize;
}

static void
safeguard_caseload_init (SafeguardCaseload *self)
{
}

/* The calendar's last year. */
#define LAST_YEAR SAFEGUARD_LEDGER_LAST_YEAR

/* --- reading */

/* The first character after any byte order mark and white space. */
static char
find_first (const char *start, gsize length)
{
  for (gsize i = 0; i < length; i++)
    if (strchr ("\xef\xbb\xbf\xff\xfe \t\r\n", start[i]) == NULL)
      return start[i];

  return '\0';
}

static gboolean
is_xml (GBytes *start)
{
  gsize length;
  const char *text = g_bytes_get_data (start, &length);

  return find_first (text, length) == '<';
}

/* A list, a workbook of lists or stored concerns. */
static gboolean
read_lists (SafeguardCaseRows *rows, const char *name, GBytes *bytes, GError **error)
{
  gboolean is_misnamed = safeguard_walk_report_is_misnamed (rows->found, name);

  if (safeguard_codes_file_has_name (name))
    return safeguard_case_rows_read_codes (rows, name, bytes, error);
  if (is_misnamed || safeguard_record_file_inspect (name, bytes) != SAFEGUARD_FILE_OTHER)
    return safeguard_case_rows_add_record_file (rows, name, bytes, is_misnamed, error);

  return (safeguard_workbook_may_be (bytes)
              ? safeguard_case_rows_read_workbook
              : safeguard_case_rows_read_table) (rows, name, bytes, error);
}

gboolean
safeguard_case_rows_read_bytes (SafeguardCaseRows *rows,
                                const char *name,
                                GBytes *bytes,
                                GError **error)
{
  g_autoptr (GInputStream) stream
      = is_xml (bytes) ? g_memory_input_stream_new_from_bytes (bytes) : NULL;

  rows->untold = g_bytes_get_size (bytes);

  return (stream != NULL ? safeguard_case_rows_read_xml (rows, name, stream, error)
                         : read_lists (rows, name, bytes, error))
         && safeguard_case_rows_report_progress (rows, rows->untold, error);
}

/* Enough of a file to tell whether it is XML. */
#define START_BYTES 64

/* Does not consume the bytes. (transfer full) */
static GBytes *
peek_start (GBufferedInputStream *stream, const char *source, GError **error)
{
  g_autoptr (GError) cause = NULL;
  char start[START_BYTES];

  while (g_buffered_input_stream_get_available (stream) < sizeof start
         && g_buffered_input_stream_fill (stream, -1, NULL, &cause) > 0)
    continue;

  return cause == NULL
             ? g_bytes_new (start, g_buffered_input_stream_peek (stream, start, 0, sizeof start))
             : safeguard_file_fail (source, cause, error);
}

/* A folder gives only its stored records, because returns and lists must be about the same
 * children. */
static gboolean
read_folder (SafeguardCaseRows *rows, const char *folder, GError **error)
{
  g_auto (SafeguardWalkReport) found = {NULL, 0};
  g_autoptr (GPtrArray) paths = safeguard_folder_find_records (folder, &found);

  rows->n_other_files += found.n_other_files;
  if (paths->len == 0)
    safeguard_error_set_with_remedy (
        error, SAFEGUARD_ERROR_FILE_UNREADABLE, &(SafeguardPlace){folder},
        "Give each return or list by its own name.", "the folder has no stored records");
  for (guint i = 0; i < paths->len; i++)
    {
      g_autofree char *name = g_filename_display_name (paths->pdata[i]);
      g_autoptr (GBytes) bytes
          = g_file_test (paths->pdata[i], G_FILE_TEST_IS_REGULAR)
                ? safeguard_file_read (paths->pdata[i], SAFEGUARD_EXTRACT_MAX_BYTES + 1, NULL)
                : NULL;

      /* An unreadable file is passed on as empty, and the loader reports it. */
      if (bytes == NULL)
        bytes = g_bytes_new (NULL, 0);
      if (!safeguard_case_rows_add_record_file (
              rows, name, bytes, safeguard_walk_report_is_misnamed (&found, name), error))
        return FALSE;
      safeguard_case_rows_find_nights (rows, paths->pdata[i]);
    }

  return paths->len > 0;
}

static gboolean
read_input (SafeguardCaseRows *rows, SafeguardInput *input, GError **error)
{
  const char *name = safeguard_input_get_name (input), *source = safeguard_input_get_source (input);

  if (safeguard_input_peek_bytes (input) != NULL)
    return safeguard_case_rows_read_bytes (rows, name, safeguard_input_peek_bytes (input), error);
  if (safeguard_input_get_path (input) != NULL
      && g_file_test (safeguard_input_get_path (input), G_FILE_TEST_IS_DIR))
    return read_folder (rows, safeguard_input_get_path (input), error);

  g_autoptr (GInputStream) opened = safeguard_input_open (input, error);
  g_autoptr (GInputStream) stream = opened != NULL ? g_buffered_input_stream_new (opened) : NULL;
  g_autoptr (GBytes) start
      = stream != NULL ? peek_start (G_BUFFERED_INPUT_STREAM (stream), source, error) : NULL;

  if (start == NULL)
    return FALSE;
  if (!is_xml (start))
    {
      g_autoptr (GBytes) bytes
          = safeguard_file_read_stream (source, stream, SAFEGUARD_EXTRACT_MAX_BYTES + 1, error);

      if (bytes == NULL || !safeguard_case_rows_read_bytes (rows, name, bytes, error))
        return FALSE;
      safeguard_case_rows_find_nights (rows, safeguard_input_get_path (input));

      return TRUE;
    }

  gint64 size = safeguard_input_find_size (input);

  rows->untold = size >= 0 ? (gsize)size : G_MAXSIZE;

  return safeguard_case_rows_read_xml (rows, name, stream, error)
         && (size < 0 || safeguard_case_rows_report_progress (rows, rows->untold, error));
}

/* --- the year */

/* The later of the row's dates, ignoring a future date. */
static SafeguardDayNumber
find_last_day (const SafeguardCaseRow *row, SafeguardDayNumber today)
{
  SafeguardDayNumber last = today != 0 ? today : G_MAXUINT32;

  return MAX (row->from <= last ? row->from : 0, row->to <= last ? row->to : 0);
}

/* Whether a year is a likely typo, because it has few dates and the five years before it have
 * none. */
static gboolean
is_isolated_year (const guint *numbers, gint year, guint n)
{
  const gint gap = 5;

  if (numbers[year] >= (n + 3) / 4)
    return FALSE;
  for (gint before = year - 1; before > 0 && before >= year - gap; before--)
    if (numbers[before] > 0)
      return FALSE;

  return TRUE;
}

/* The last year that has at least one in a hundred of the dates, so that a typo does not count.
 * Returns 0 if there are no dates. */
static gint
guess_year (const SafeguardCaseRows *rows)
{
  g_autofree guint *numbers = g_new0 (guint, LAST_YEAR + 1);
  guint n = 0;
  gint alone = 0;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardCaseRow, row, rows->rows)
    {
      SafeguardDayNumber day = find_last_day (row, rows->today);
      gint year = day != 0 ? safeguard_day_number_get_financial_year (day) : 0;

      if (year < 1 || year > LAST_YEAR)
        continue;
      numbers[year]++;
      n++;
    }
  for (gint year = LAST_YEAR; n > 0 && year > 0; year--)
    if (numbers[year] > 0 && numbers[year] >= n / 100)
      {
        /* Future dates have already been removed if today's date is known. */
        if (rows->today != 0 || !is_isolated_year (numbers, year, n))
          return year;
        alone = MAX (alone, year);
      }

  return alone;
}

static void
reject_year (const SafeguardCaseRows *rows, GError **error)
{
  if (rows->has_later)
    {
      g_autofree char *today = safeguard_day_number_to_text (rows->today);

      g_autofree char *message
          = g_strdup_printf ("every date in the files is later than today, %s", today);
      g_autoptr (SafeguardIssue) issue
          = safeguard_issue_new_advised (SAFEGUARD_ERROR_WRONG_VALUE, NULL, message,
                                         "Correct the dates, or choose the year to report on.");

      safeguard_error_set_issue (error, issue);
      return;
    }

  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_MISSING_KEY, NULL, "the files have no dates from which to count timescales",
      "Add a file with the dates of referrals, child protection plans or episodes of care.");

  safeguard_error_set_issue (error, issue);
}

/* The Standard Safeguarding Dataset also has episodes of care, but it is exported on any date. */
static gboolean
has_return_of_care (const SafeguardCaseRows *rows)
{
  for (guint i = 0; rows->care_year != 0 && i < rows->files->len; i++)
    {
      const SafeguardCaseFile *file = g_ptr_array_index (rows->files, i);

      if (file->is_return
          && (file->fields & SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_CARE_EPISODE)) != 0)
        return TRUE;
    }

  return FALSE;
}

static gboolean
find_year (SafeguardCaseload *self, const char *said, GError **error)
{
  gint year = 0;
  SafeguardCaseYear period = {0, 0};

  if (said != NULL && !safeguard_case_period_read (said, &period, error))
    return FALSE;
  if (said != NULL)
    year = safeguard_day_number_get_financial_year (period.to);
  else if (self->rows->year_end != 0)
    year = safeguard_day_number_get_financial_year (self->rows->year_end);
  else if (self->rows->concerns != NULL && (period.to = self->rows->concerns->as_at) != 0)
    year = safeguard_day_number_get_financial_year (period.to);
  self->year_is_guessed = year == 0;
  self->rows->is_undated = said == NULL;
  if (year == 0)
    {
      guint slack;
      SafeguardDayNumber day = safeguard_case_rows_find_last_day (self->rows, &slack);

      year = day != 0 ? MIN (guess_year (self->rows), safeguard_day_number_get_financial_year (day))
                      : 0;
      self->last_told = day;
      self->is_small = slack == 0;
      /* A list gives the position on its export date. A return gives it at the end of its year,
       * unless its dates end before March. */
      if (slack != 0
          && (!has_return_of_care (self->rows)
              || day + MAX (slack, 31) <= safeguard_financial_year_end (year)))
        period.to = MIN (day, safeguard_financial_year_end (year));
    }
  if (year == 0)
    {
      reject_year (self->rows, error);
      return FALSE;
    }
  self->year.from = period.from != 0 ? period.from : safeguard_financial_year_begin (year);
  self->year.to = period.to != 0 ? period.to : safeguard_financial_year_end (year);

  return TRUE;
}

/* --- evaluating */

/* The published figures for the requested authority, or for the one in the files. */
static void
find_published (SafeguardCaseload *self, const char *area)
{
  gint year = safeguard_day_number_get_financial_year (self->year.to);
  const char *authority = area != NULL && strcmp (area, "england") != 0 ? area
                          : !self->rows->mixed                          ? self->rows->authority
                                                                        : NULL;
  SafeguardPublished *found[]
      = {authority != NULL ? safeguard_published_find (authority, year) : NULL,
         safeguard_published_find (NULL, year)};

  self->published = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_published_free);
  for (guint i = 0; i < G_N_ELEMENTS (found); i++)
    if (found[i] != NULL)
      g_ptr_array_add (self->published, found[i]);
  self->region = authority != NULL ? safeguard_published_find_region (authority, year) : NULL;
}

/* The date may come from the files, so the error does not assume that somebody chose it. */
static SafeguardPolicy *
get_policy (SafeguardCatalogue *catalogue, const char *area, const GDate *date, GError **error)
{
  g_autoptr (GError) cause = NULL;
  SafeguardPolicy *policy = safeguard_catalogue_get_policy_or_lapsed (
      catalogue, area != NULL ? area : "england", date, &cause);

  if (area == NULL && g_error_matches (cause, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NO_EDITION))
    {
      g_autofree char *text = safeguard_day_number_to_text (safeguard_day_number_from_date (date));

      safeguard_error_set_with_remedy (
          error, SAFEGUARD_ERROR_NO_EDITION, NULL,
          "Check the dates in the files, or choose a later date.",
          "libsafeguard does not include the national guidance that applied on %s", text);
    }
  else if (cause != NULL)
    g_propagate_error (error, g_steal_pointer (&cause));

  return policy;
}

static gboolean
find_rules (SafeguardCaseload *self,
            SafeguardCatalogue *catalogue,
            const char *area,
            GError **error)
{
  g_autoptr (GDate) day = safeguard_day_number_to_date (self->year.to);
  g_autoptr (SafeguardCatalogue) installed
      = catalogue == NULL ? safeguard_catalogue_new (NULL, error) : NULL;
  g_autoptr (SafeguardPolicy) policy = NULL;

  if (catalogue == NULL && installed == NULL)
    return FALSE;
  catalogue = catalogue != NULL ? catalogue : installed;
  policy = get_policy (catalogue, area, day, error);
  if (policy == NULL)
    return FALSE;
  self->layers = safeguard_layers_ref (safeguard_policy_peek_layers (policy));
  self->edition = g_strdup (safeguard_policy_get_edition (policy));
  /* An area with no pack uses England's policy. */
  area = area != NULL ? safeguard_catalogue_find_area (catalogue, area) : NULL;
  find_published (self, area);
  if (self->rows->authority != NULL && !self->rows->mixed)
    area = self->rows->authority;
  self->authority = area != NULL ? safeguard_published_find_authority (area) : NULL;
  if (self->authority == NULL)
    self->authority = g_strdup (area != NULL ? area : "england");

  g_autoptr (GError) cause = NULL;
  g_autofree char *date = safeguard_day_number_to_text (self->year.to);

  self->rules = safeguard_case_rules_new (safeguard_policy_peek_timescales (policy), &cause);
  if (g_error_matches (cause, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_TIMESCALE))
    safeguard_error_set_with_remedy (
        error, SAFEGUARD_ERROR_UNKNOWN_TIMESCALE, NULL,
        "Choose a later period. If you meant a month, write its name, such as \"October 2025\".",
        "the rules in force on %s do not have all the timescales that a caseload needs", date);
  else if (cause != NULL)
    g_propagate_error (error, g_steal_pointer (&cause));
  else
    safeguard_caseload_name_measures (self);

  return self->rules != NULL;
}

const char *
safeguard_caseload_get_group_of (const SafeguardCaseload *self, guint32 child)
{
  const char *said = g_array_index (self->rows->groups, SafeguardCaseGroup, child).text;

  return said != NULL ? said : "not recorded";
}

/* Returns each child's group, or NULL if they are not grouped. @names gets the groups' names.
 * (transfer full) */
static guint32 *
find_groups (const SafeguardCaseload *self, GPtrArray *names)
{
  g_autoptr (GHashTable) places = g_hash_table_new (g_str_hash, g_str_equal);
  guint32 *group_of;

  g_ptr_array_add (names, NULL);
  if (self->rows->by == NULL)
    return NULL;
  group_of = g_new0 (guint32, (gsize)self->rows->ids->len + 1);
  for (guint i = 0; i < self->rows->ids->len; i++)
    {
      const char *text = safeguard_caseload_get_group_of (self, i);
      guint place = GPOINTER_TO_UINT (g_hash_table_lookup (places, text));

      if (place == 0)
        {
          place = names->len;
          g_ptr_array_add (names, (gpointer)text);
          g_hash_table_insert (places, (gpointer)text, GUINT_TO_POINTER (place));
        }
      group_of[i] = place;
    }

  return group_of;
}

static void
add_up (GArray *tallies)
{
  SafeguardTally *all = &g_array_index (tallies, SafeguardTally, 0);

  for (guint i = 1; i < tallies->len; i++)
    for (guint j = 0; j < SAFEGUARD_MEASURE_N; j++)
      {
        const SafeguardTally *group = &g_array_index (tallies, SafeguardTally, i);

        all->numerators[j] += group->numerators[j];
        all->denominators[j] += group->denominators[j];
        all->left_out[j] += group->left_out[j];
      }
}

static void
judge (SafeguardCaseload *self)
{
  self->groups = g_ptr_array_new ();
  /* Reserve most of the space now, because repeated doubling fragments memory. */
  self->duties
      = g_array_sized_new (FALSE, FALSE, sizeof (SafeguardCaseDuty), self->rows->rows->len / 2);
  self->unknown_work = g_array_copy (self->rows->unknown_work);
  self->tallies = g_array_new (FALSE, TRUE, sizeof (SafeguardTally));

  g_autofree guint32 *group_of = find_groups (self, self->groups);

  g_array_set_size (self->tallies, self->groups->len);
  safeguard_case_rows_judge (self->rows, self->rules, &self->year, self->duties, self->tallies,
                             group_of, NULL, self->unknown_work);
  add_up (self->tallies);
}

GArray *
safeguard_caseload_tally (const SafeguardCaseload *self, const SafeguardCaseYear *days)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  g_autofree guint32 *group_of = find_groups (self, names);
  g_autoptr (GArray) duties = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseDuty));
  GArray *tallies = g_array_new (FALSE, TRUE, sizeof (SafeguardTally));
  SafeguardCaseCounting nobody = {{NULL}}; /* passing this leaves the rows unchanged */

  g_array_set_size (tallies, names->len);
  safeguard_case_rows_judge (self->rows, self->rules, days, duties, tallies, group_of, &nobody,
                             NULL);
  add_up (tallies);

  return tallies;
}

/* --- what is not known */

/* Names the earlier referrals that the files lack, which can make the count of re-referrals too
 * low. (transfer full) */
static char *
name_earlier_referrals (SafeguardDayNumber from)
{
  gint year = safeguard_day_number_get_financial_year (from);
  gboolean is_april = from == safeguard_financial_year_begin (year);
  g_autofree char *when = is_april ? safeguard_financial_year_to_text (year - 1)
                                   : safeguard_day_number_to_text (from);

  return g_strdup_printf ("%s %s (so \"Referred again\" may be too low)",
                          is_april ? "referrals in" : "referrals from the 12 months before", when);
}

static gboolean
has_only_returns (const SafeguardCaseRows *rows)
{
  for (guint i = 0; i < rows->files->len; i++)
    if (!((const SafeguardCaseFile *)g_ptr_array_index (rows->files, i))->is_return)
      return FALSE;

  return TRUE;
}

GPtrArray *
safeguard_caseload_list_uncovered (const SafeguardCaseload *self)
{
  const SafeguardTally *all = &g_array_index (self->tallies, SafeguardTally, 0);
  SafeguardMeasureScope again
      = safeguard_caseload_find_scope (self, SAFEGUARD_MEASURE_RE_REFERRALS);
  GPtrArray *unknown = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < SAFEGUARD_CASE_KNOWS_N; i++)
    if (safeguard_case_rows_get_unknown (self->rows, (SafeguardCaseKnows)i) != NULL)
      g_ptr_array_add (
          unknown, g_strdup (safeguard_case_rows_get_unknown (self->rows, (SafeguardCaseKnows)i)));
  if (all->denominators[SAFEGUARD_MEASURE_RE_REFERRALS] > 0
      && again.status == SAFEGUARD_SCOPE_TOO_LOW)
    g_ptr_array_add (unknown, name_earlier_referrals (again.dates.from));
  safeguard_case_rows_list_limits (self->rows, &self->year, unknown);
  if (self->rows->since > self->year.from)
    {
      g_autofree char *day = safeguard_day_number_to_text (self->rows->since);

      g_ptr_array_add (unknown, g_strdup_printf ("cases that closed before %s", day));
    }
  if (self->rows->year_end != 0 && self->rows->year_end < self->year.to
      && has_only_returns (self->rows))
    {
      g_autofree char *day = safeguard_day_number_to_text (self->rows->year_end);

      g_ptr_array_add (
          unknown,
          g_strdup_printf (
              "work done after %s (so duties that were overdue then may have been completed)",
              day));
    }

  return unknown;
}

GPtrArray *
safeguard_caseload_list_unknown (const SafeguardCaseload *self)
{
  GPtrArray *unknown = safeguard_caseload_list_uncovered (self);

  safeguard_case_rows_list_gaps (self->rows, self->duties, unknown);
  if (self->rows->n_doubted > 0)
    g_ptr_array_add (
        unknown,
        g_strdup_printf (
            "the status of %u %s that may be due, because a code or an earlier date is not known",
            self->rows->n_doubted, self->rows->n_doubted == 1 ? "duty" : "duties"));
  if (self->rows->n_too_large > 0)
    g_ptr_array_add (unknown,
                     g_strdup_printf ("the open duties of %u child %s with too many rows to check",
                                      self->rows->n_too_large,
                                      self->rows->n_too_large == 1 ? "ID" : "IDs"));
  if (self->rows->n_lost > 0)
    g_ptr_array_add (unknown,
                     g_strdup_printf ("the outcome for %u %s found only in an earlier return",
                                      self->rows->n_lost,
                                      self->rows->n_lost == 1 ? "child" : "children"));
  if (self->rows->n_partly_lost > 0)
    g_ptr_array_add (unknown,
                     g_strdup_printf ("the outcome of open work with %u %s that is recorded only "
                                      "in an earlier return or list",
                                      self->rows->n_partly_lost,
                                      self->rows->n_partly_lost == 1 ? "child" : "children"));
  for (guint i = 0; i < SAFEGUARD_CASE_DUTY_N; i++)
    if (self->rows->n_uncovered[i] > 0)
      {
        g_autofree char *name = g_ascii_strdown (safeguard_case_duty_get_name (i), -1);
        g_autofree char *day = safeguard_day_number_to_text (self->year.to);

        g_ptr_array_add (unknown,
                         g_strdup_printf ("the status of %u %s%s on %s", self->rows->n_uncovered[i],
                                          name, self->rows->n_uncovered[i] == 1 ? "" : "s", day));
      }

  return unknown;
}

static guint
count_uncovered (const SafeguardCaseRows *rows)
{
  guint n = 0;

  for (guint i = 0; i < SAFEGUARD_CASE_DUTY_N; i++)
    n += rows->n_uncovered[i];

  return n;
}

guint
safeguard_caseload_count_unknown_work (const SafeguardCaseload *self)
{
  const SafeguardCaseRows *rows = self->rows;

  /* The other gaps are about work that has ended, or about a measure. */
  return count_uncovered (rows) + rows->n_lost + rows->n_partly_lost + (guint)rows->n_left_out
         + rows->n_doubted + rows->n_too_large + rows->n_unread_starts
         + rows->n_gaps[SAFEGUARD_CASE_GAP_ASSESSMENT] + rows->n_gaps[SAFEGUARD_CASE_GAP_REFERRAL]
         + rows->n_gaps[SAFEGUARD_CASE_GAP_PLAN_STATUS]
         + (rows->concerns != NULL ? rows->concerns->n_unknown : 0);
}

gboolean
safeguard_caseload_needs_export_date (const SafeguardCaseload *self)
{
  return self->year_is_guessed && count_uncovered (self->rows) > 0;
}

char *
safeguard_caseload_describe_missing_work (const SafeguardCaseload *self)
{
  g_autoptr (GPtrArray) sentences = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) unchecked = safeguard_caseload_list_unchecked (self);
  char *omissions = safeguard_case_rows_describe_omissions (self->rows);
  guint n = safeguard_caseload_count_unknown_work (self);

  if (omissions != NULL)
    g_ptr_array_add (sentences, omissions);
  if (n > 0)
    g_ptr_array_add (sentences,
                     g_strdup_printf ("The status of %u %s is not known. %s", n,
                                      n == 1 ? "duty" : "duties",
                                      safeguard_caseload_needs_export_date (self)
                                          ? "To check work that was due after the files' latest "
                                            "date, give the date of the export."
                                          : "Add or correct the data in the files."));
  if (unchecked->len > 0)
    {
      g_autofree char *names = safeguard_join (unchecked, " and ");

      g_ptr_array_add (
          sentences, g_strdup_printf ("Not checked, because the files leave them out: %s.", names));
    }
  if (sentences->len == 0)
    return NULL;
  g_ptr_array_add (sentences, NULL);

  return g_strjoinv (" ", (char **)sentences->pdata);
}

/* No single population applies to several authorities. */
static void
find_population (SafeguardCaseload *self, guint said)
{
  gint year = safeguard_day_number_get_financial_year (self->year.to);

  self->population = said;
  if (said != 0 || self->rows->mixed)
    return;
  self->population = safeguard_published_find_population (self->authority, &year);
  self->population_year = self->population != 0 ? year : 0;
}

static const char *
choose_area (const SafeguardCaseload *self, const SafeguardCaseOptions *said)
{
  return said->area == NULL && self->rows->concerns != NULL ? self->rows->concerns->area
                                                            : said->area;
}

static gboolean
find_duties_and_measures (SafeguardCaseload *self, const SafeguardCaseOptions *said, GError **error)
{
  judge (self);
  if (!safeguard_caseload_take_open_duties (self, said->catalogue, choose_area (self, said), error))
    return FALSE;
  safeguard_unknown_work_sort (self->unknown_work);

  return TRUE;
}

/* Chooses the period and the rules. */
static gboolean
settle (SafeguardCaseload *self, const SafeguardCaseOptions *said, GError **error)
{
  self->year = said->days;
  if (said->days.to == 0 && !find_year (self, said->year, error))
    return FALSE;
  /* The period cannot end in the future, or work would be overdue too early. */
  if (safeguard_case_year_has (&self->year, self->rows->today))
    self->year.to = self->rows->today;
  if (!find_rules (self, said->catalogue, choose_area (self, said), error))
    return FALSE;
  if (said->rolling || said->months > 0)
    self->year.from
        = safeguard_case_find_months_before (self->year.to + 1, said->rolling ? 12 : said->months);
  find_population (self, said->population);

  return TRUE;
}

/* Completes the caseload after the files are read. */
static gboolean
finish (SafeguardCaseload *self, const SafeguardCaseOptions *said, GError **error)
{
  if (!safeguard_case_rows_load_concerns (self->rows, error)
      || !safeguard_case_rows_read_dataset (self->rows, error)
      || !safeguard_case_rows_add_concerns (self->rows, error)
      || !safeguard_case_rows_check_supported (self->rows, error))
    return FALSE;
  safeguard_case_rows_settle_unclear (self->rows);
  safeguard_case_rows_end_children (self->rows);
  if (self->rows->history != NULL)
    safeguard_dataset_mark_periods (self->rows);
  if (!safeguard_case_rows_check_by (self->rows, error) || !settle (self, said, error))
    return FALSE;
  if (self->rows->by != NULL)
    g_array_set_size (self->rows->groups, self->rows->ids->len);
  safeguard_case_rows_check_whole (self->rows,
                                   said->year == NULL && said->days.to == 0 ? self->year.to : 0);
  /* All errors have been reported, so free this memory for the duties. */
  g_clear_pointer (&self->rows->marks, g_array_unref);
  safeguard_case_rows_find_coverage (self->rows, self->year.to);
  safeguard_care_finish (self->rows);

  return find_duties_and_measures (self, said, error);
}

/* (transfer full) */
static SafeguardCaseload *
begin_period (SafeguardCaseload *reader, const SafeguardCaseOptions *said, GError **error)
{
  g_autoptr (SafeguardCaseload) self = g_object_new (SAFEGUARD_TYPE_CASELOAD, NULL);

  self->reader = g_object_ref (reader);
  /* Evaluating writes this period's counts of unknown work to the rows, so copy them. */
  self->rows = g_memdup2 (reader->rows, sizeof *reader->rows);
  self->rows->n_doubted = self->rows->n_too_large = 0;

  return settle (self, said, error) ? g_steal_pointer (&self) : NULL;
}

SafeguardCaseload *
safeguard_caseload_for_period (SafeguardCaseload *reader,
                               const SafeguardCaseOptions *said,
                               GError **error)
{
  g_autoptr (SafeguardCaseload) self = begin_period (reader, said, error);

  return self != NULL && find_duties_and_measures (self, said, error) ? g_steal_pointer (&self)
                                                                      : NULL;
}

SafeguardCaseload *
safeguard_caseload_count_period (SafeguardCaseload *reader,
                                 const SafeguardCaseOptions *said,
                                 GError **error)
{
  SafeguardCaseload *self = begin_period (reader, said, error);

  if (self == NULL)
    return NULL;
  judge (self);
  /* These take most of a period's memory. */
  g_free (g_array_steal (self->duties, NULL));
  g_free (g_array_steal (self->unknown_work, NULL));

  return self;
}

static SafeguardCaseload *
begin (const SafeguardCaseOptions *said, SafeguardCaseWatch watch, gpointer data)
{
  SafeguardCaseload *self = g_object_new (SAFEGUARD_TYPE_CASELOAD, NULL);

  self->rows = safeguard_case_rows_new (said->by);
  self->rows->watch = watch;
  self->rows->watch_data = data;
  self->rows->today = said->today;
  self->rows->catalogue = said->catalogue;
  self->rows->found = &said->found;
  self->rows->n_other_files = said->found.n_other_files;

  return self;
}

SafeguardCaseload *
safeguard_caseload_read_inputs (SafeguardInput *const *inputs,
                                const SafeguardCaseOptions *said,
                                SafeguardCaseWatch watch,
                                gpointer data,
                                GError **error)
{
  g_autoptr (SafeguardCaseload) self = begin (said, watch, data);

  for (guint i = 0; inputs[i] != NULL; i++)
    if (!read_input (self->rows, inputs[i], error))
      return NULL;
  for (guint i = 0; self->rows->dataset != NULL && inputs[i] != NULL; i++)
    if (safeguard_input_get_path (inputs[i]) != NULL
        && !safeguard_case_rows_read_codes_beside (self->rows, safeguard_input_get_path (inputs[i]),
                                                   error))
      return NULL;

  return finish (self, said, error) ? g_steal_pointer (&self) : NULL;
}

SafeguardCaseload *
safeguard_caseload_read_watched (const char *const *paths,
                                 const SafeguardCaseOptions *said,
                                 SafeguardCaseWatch watch,
                                 gpointer data,
                                 GError **error)
{
  g_autoptr (GPtrArray) inputs = safeguard_inputs_new_for_paths (paths);

  return safeguard_caseload_read_inputs ((SafeguardInput *const *)inputs->pdata, said, watch, data,
                                         error);
}

SafeguardCaseload *
safeguard_caseload_read_bytes_watched (GBytes *const *files,
                                       const char *const *names,
                                       const SafeguardCaseOptions *said,
                                       SafeguardCaseWatch watch,
                                       gpointer data,
                                       GError **error)
{
  g_autoptr (SafeguardCaseload) self = begin (said, watch, data);

  for (gsize i = 0; files[i] != NULL; i++)
    {
      g_autofree char *name
          = names != NULL ? g_strdup (names[i]) : g_strdup_printf ("file %" G_GSIZE_FORMAT, i + 1);

      if (!safeguard_case_rows_read_bytes (self->rows, name, files[i], error))
        return NULL;
    }

  return finish (self, said, error) ? g_steal_pointer (&self) : NULL;
}

/**
 * safeguard_caseload_read:
 * @paths: (array zero-terminated=1) (element-type filename): files about the same children
 * @year: (nullable): a financial year ("2023-24"), a date to report up to ("2023-12-15") or a
 *   quarter ("2023-24 Q3"), or %NULL for the year that the files cover
 * @by: (nullable): a column or XML element by which to break down the measures
 * @area: (nullable): the area whose timescales apply, or %NULL for the national ones
 * @catalogue: (nullable): the packs to use, or %NULL for the bundled and installed packs
 * @error: return location for an error
 *
 * Reads a local authority's files, and checks each child's deadlines against the rules in force at
 * the end of the year.
 *
 * Data that cannot be read is skipped, and the rest of the file is still used. Call
 * [method@Caseload.get_issues] for a list of the problems.
 *
 * Returns: (transfer full): the caseload, or %NULL on error. Errors include
 *   %SAFEGUARD_ERROR_FILE_UNREADABLE, %SAFEGUARD_ERROR_MALFORMED_TEXT,
 *   %SAFEGUARD_ERROR_UNKNOWN_COLUMN for a file that is not recognised, %SAFEGUARD_ERROR_WRONG_VALUE
 *   for an invalid @year, and any error from loading the policy
 *
 * Since: 1.1
 */
SafeguardCaseload *
safeguard_caseload_read (const char *const *paths,
                         const char *year,
                         const char *by,
                         const char *area,
                         SafeguardCatalogue *catalogue,
                         GError **error)
{
  g_return_val_if_fail (paths != NULL, NULL);
  g_return_val_if_fail (catalogue == NULL || SAFEGUARD_IS_CATALOGUE (catalogue), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  const SafeguardCaseOptions said
      = {.year = year, .by = by, .area = area, .catalogue = catalogue, .today = 0};

  return safeguard_caseload_read_watched (paths, &said, NULL, NULL, error);
}

/**
 * safeguard_caseload_read_bytes:
 * @files: (array zero-terminated=1): the contents of files about the same children
 * @year: (nullable): a financial year ("2023-24"), a date to report up to ("2023-12-15") or a
 *   quarter ("2023-24 Q3"), or %NULL for the year that the files cover
 * @by: (nullable): a column or XML element by which to break down the measures
 * @area: (nullable): the area whose timescales apply, or %NULL for the national ones
 * @catalogue: (nullable): the packs to use, or %NULL for the bundled and installed packs
 * @error: return location for an error
 *
 * Reads files from memory, in the same way as [func@Caseload.read]. Issues refer to the files as
 * "file 1", "file 2" and so on.
 *
 * Returns: (transfer full): the caseload, or %NULL with the errors of [func@Caseload.read]
 *
 * Since: 1.1
 */
SafeguardCaseload *
safeguard_caseload_read_bytes (GBytes *const *files,
                               const char *year,
                               const char *by,
                               const char *area,
                               SafeguardCatalogue *catalogue,
                               GError **error)
{
  g_return_val_if_fail (files != NULL, NULL);
  g_return_val_if_fail (catalogue == NULL || SAFEGUARD_IS_CATALOGUE (catalogue), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  const SafeguardCaseOptions said
      = {.year = year, .by = by, .area = area, .catalogue = catalogue, .today = 0};

  return safeguard_caseload_read_bytes_watched (files, NULL, &said, NULL, NULL, error);
}

typedef struct
{
  char *year, *by, *area;
} Options;

static void
options_free (gpointer data)
{
  Options *self = data;

  g_free (self->year);
  g_free (self->by);
  g_free (self->area);
  g_free (self);
}

static gpointer
read_in_thread (gpointer source,
                const SafeguardJobArguments *arguments,
                SafeguardMonitor *monitor,
                GError **error)
{
  const Options *options = arguments->data;
  const SafeguardCaseOptions said = {.year = options->year,
                                     .by = options->by,
                                     .area = options->area,
                                     .catalogue = arguments->catalogue,
                                     .today = 0};
  g_autoptr (GPtrArray) inputs
      = safeguard_monitor_begin (monitor, (SafeguardInput *const *)arguments->inputs->pdata, NULL);

  return safeguard_caseload_read_inputs ((SafeguardInput *const *)inputs->pdata, &said,
                                         safeguard_monitor_advance, monitor, error);
}

/**
 * safeguard_caseload_read_async:
 * @files: (array zero-terminated=1): files about the same children
 * @year: (nullable): the year, as for [func@Caseload.read]
 * @by: (nullable): a column or an element by which to break down the measures
 * @area: (nullable): the area whose timescales apply, or %NULL for the national ones
 * @catalogue: (nullable): the packs to use, or %NULL for the bundled and installed packs
 * @cancellable: (nullable): cancels the work
 * @progress: (nullable) (scope notified) (closure progress_data) (destroy progress_destroy): called
 *   in the thread-default main context of the caller, before @callback
 * @progress_data: data for @progress
 * @progress_destroy: (nullable): frees @progress_data, in the same main context
 * @callback: (nullable) (scope async) (closure user_data): called when the work has ended
 * @user_data: data for @callback
 *
 * Runs [func@Caseload.read] in another thread.
 *
 * Since: 1.3
 */
void
safeguard_caseload_read_async (GFile *const *files,
                               const char *year,
                               const char *by,
                               const char *area,
                               SafeguardCatalogue *catalogue,
                               GCancellable *cancellable,
                               SafeguardProgressCallback progress,
                               gpointer progress_data,
                               GDestroyNotify progress_destroy,
                               GAsyncReadyCallback callback,
                               gpointer user_data)
{
  g_return_if_fail (files != NULL);
  g_return_if_fail (catalogue == NULL || SAFEGUARD_IS_CATALOGUE (catalogue));
  g_return_if_fail (cancellable == NULL || G_IS_CANCELLABLE (cancellable));

  Options *options = g_new (Options, 1);

  *options = (Options){g_strdup (year), g_strdup (by), g_strdup (area)};
  safeguard_job_start (NULL, read_in_thread,
                       &(SafeguardJobArguments){safeguard_inputs_new_for_files (files), catalogue,
                                                options, options_free},
                       &(SafeguardJobCallbacks){.cancellable = cancellable,
                                                .progress = progress,
                                                .progress_data = progress_data,
                                                .progress_destroy = progress_destroy,
                                                .callback = callback,
                                                .user_data = user_data});
}

/**
 * safeguard_caseload_read_finish:
 * @result: the result that was passed to the callback
 * @error: return location for an error
 *
 * Finishes [func@Caseload.read_async].
 *
 * Returns: (transfer full): the caseload, or %NULL with the errors of [func@Caseload.read] or
 *   %G_IO_ERROR_CANCELLED
 *
 * Since: 1.3
 */
SafeguardCaseload *
safeguard_caseload_read_finish (GAsyncResult *result, GError **error)
{
  g_return_val_if_fail (safeguard_job_is_result (result, NULL, read_in_thread), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return g_task_propagate_pointer (G_TASK (result), error);
}

/* --- getters */

/**
 * safeguard_caseload_get_n_children:
 * @self: a caseload
 *
 * Gets the number of children in the files.
 *
 * Returns: the number of children
 *
 * Since: 1.1
 */
guint
safeguard_caseload_get_n_children (SafeguardCaseload *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, 0);

  return self->rows->ids->len;
}

/**
 * safeguard_caseload_get_children:
 * @self: a caseload
 *
 * Gets the child IDs, in the order in which they first appear in the files.
 *
 * Returns: (transfer full) (array zero-terminated=1): the IDs
 *
 * Since: 1.1
 */
char **
safeguard_caseload_get_children (SafeguardCaseload *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);

  char **ids = g_new0 (char *, (gsize)self->rows->ids->len + 1);

  for (guint i = 0; i < self->rows->ids->len; i++)
    ids[i] = g_strdup (g_ptr_array_index (self->rows->ids, i));

  return ids;
}

/**
 * safeguard_caseload_get_first_day:
 * @self: a caseload
 *
 * Gets the first date of the reporting period. This is 1 April, or the start of the quarter if one
 * was requested.
 *
 * Returns: (transfer full): a new date
 *
 * Since: 1.1
 */
GDate *
safeguard_caseload_get_first_day (SafeguardCaseload *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);

  return safeguard_day_number_to_date (self->year.from);
}

/**
 * safeguard_caseload_get_last_day:
 * @self: a caseload
 *
 * Gets the last date of the reporting period. This is 31 March unless another date or a quarter was
 * requested. Deadlines are checked as at the end of this date.
 *
 * Returns: (transfer full): a new date
 *
 * Since: 1.1
 */
GDate *
safeguard_caseload_get_last_day (SafeguardCaseload *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);

  return safeguard_day_number_to_date (self->year.to);
}

/**
 * safeguard_caseload_get_measures:
 * @self: a caseload
 *
 * Gets the performance measures for all children. If the caseload was read with a column to group
 * by, the measures for each group follow. A measure is omitted if it counts nothing, or if the
 * files cannot show it. [method@Caseload.to_json] gives the reason in `measures_not_known`.
 *
 * Returns: (transfer full): a list of [class@Measure]
 *
 * Since: 1.1
 */
GListModel *
safeguard_caseload_get_measures (SafeguardCaseload *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);

  GPtrArray *measures = g_ptr_array_new_with_free_func (g_object_unref);
  gint year = safeguard_day_number_get_financial_year (self->year.to);

  for (guint i = 0; i < self->groups->len; i++)
    for (guint j = 0; j < SAFEGUARD_MEASURE_N; j++)
      {
        const SafeguardTally *tally = &g_array_index (self->tallies, SafeguardTally, i);

        if (!safeguard_measure_entries[j].is_reading && tally->denominators[j] > 0)
          g_ptr_array_add (measures,
                           safeguard_measure_new ((SafeguardMeasureKind)j,
                                                  safeguard_caseload_get_measure_name (self, j),
                                                  g_ptr_array_index (self->groups, i), year, tally,
                                                  i == 0 ? self->published : NULL));
      }
  safeguard_measures_set_scopes (measures, self);

  return safeguard_list_new_take (SAFEGUARD_TYPE_MEASURE, measures);
}

/* The earliest day first. */
static int
compare_due (gconstpointer a, gconstpointer b)
{
  const SafeguardCaseDuty *one = *(const SafeguardCaseDuty *const *)a;
  const SafeguardCaseDuty *two = *(const SafeguardCaseDuty *const *)b;

  if (one->due != two->due)
    return one->due < two->due ? -1 : 1;

  return one->child < two->child ? -1 : one->child > two->child;
}

static GPtrArray *
find_duties (SafeguardCaseload *self, SafeguardCaseState state, SafeguardDayNumber until)
{
  GPtrArray *found = g_ptr_array_new ();

  SAFEGUARD_ARRAY_FOREACH (SafeguardCaseDuty, duty, self->duties)
    if (duty->state == state && duty->due <= until)
      g_ptr_array_add (found, duty);
  g_ptr_array_sort (found, compare_due);

  return found;
}

GPtrArray *
safeguard_caseload_find_overdue (SafeguardCaseload *self)
{
  return find_duties (self, SAFEGUARD_CASE_STATE_OVERDUE, G_MAXUINT32);
}

GPtrArray *
safeguard_caseload_find_due_within (SafeguardCaseload *self, guint working_days)
{
  return find_duties (self, SAFEGUARD_CASE_STATE_RUNNING,
                      safeguard_case_rules_add_working_days (self->rules, self->year.to,
                                                             (int)MIN (working_days, 2500)));
}

guint
safeguard_caseload_count_days_late (const SafeguardCaseload *self,
                                    SafeguardDayNumber due,
                                    SafeguardDayNumber done)
{
  SafeguardDayNumber day = done != 0 ? done : self->year.to;

  return due != 0 && day > due ? day - due : 0;
}

static int
compare_counted (gconstpointer a, gconstpointer b, gpointer data)
{
  const SafeguardCaseCounted *one = a, *two = b;
  guint late = safeguard_caseload_count_days_late (data, one->due, one->done);
  guint later = safeguard_caseload_count_days_late (data, two->due, two->done);

  if (late != later)
    return late > later ? -1 : 1;
  if (one->hit != two->hit)
    return one->hit ? -1 : 1;

  return one->child < two->child ? -1 : one->child > two->child;
}

void
safeguard_caseload_fill_counting (SafeguardCaseload *self, SafeguardCaseCounting *counting)
{
  g_autoptr (GArray) duties = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseDuty));
  g_autoptr (GArray) tallies = g_array_new (FALSE, TRUE, sizeof (SafeguardTally));

  g_array_set_size (tallies, 1);
  safeguard_case_rows_judge (self->rows, self->rules, &self->year, duties, tallies, NULL, counting,
                             NULL);
  for (guint i = 0; i < SAFEGUARD_MEASURE_N; i++)
    if (counting->found[i] != NULL && safeguard_care_is_measure (i))
      safeguard_care_sort_counted (counting->found[i], i);
    else if (counting->found[i] != NULL)
      g_array_sort_with_data (counting->found[i], compare_counted, self);
}

GArray *
safeguard_caseload_find_counted (SafeguardCaseload *self, SafeguardMeasureKind kind)
{
  SafeguardCaseCounting counting = {{NULL}};

  counting.found[kind] = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseCounted));
  safeguard_caseload_fill_counting (self, &counting);

  return counting.found[kind];
}

GListModel *
safeguard_caseload_list_deadlines (SafeguardCaseload *self, const GPtrArray *found, guint most)
{
  GPtrArray *deadlines = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < MIN (found->len, most); i++)
    {
      const SafeguardCaseDuty *duty = g_ptr_array_index (found, i);
      const char *child = g_ptr_array_index (self->rows->ids, duty->child);

      g_ptr_array_add (
          deadlines,
          safeguard_deadline_new (child, safeguard_case_rows_get_holder (self->rows, child), duty));
    }

  return safeguard_list_new_take (SAFEGUARD_TYPE_DEADLINE, deadlines);
}

/**
 * safeguard_caseload_get_overdue:
 * @self: a caseload
 *
 * Gets the deadlines that are overdue at the end of the reporting period, with the longest overdue
 * first.
 *
 * Returns: (transfer full): a list of [class@Deadline]
 *
 * Since: 1.1
 */
GListModel *
safeguard_caseload_get_overdue (SafeguardCaseload *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);

  g_autoptr (GPtrArray) overdue = safeguard_caseload_find_overdue (self);

  return safeguard_caseload_list_deadlines (self, overdue, G_MAXUINT);
}

/**
 * safeguard_caseload_get_due_within:
 * @self: a caseload
 * @working_days: how many working days to look ahead from the end of the period
 *
 * Gets the outstanding deadlines that fall due within @working_days, with the earliest first.
 *
 * Returns: (transfer full): a list of [class@Deadline]
 *
 * Since: 1.1
 */
GListModel *
safeguard_caseload_get_due_within (SafeguardCaseload *self, guint working_days)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);

  g_autoptr (GPtrArray) soon = safeguard_caseload_find_due_within (self, working_days);

  return safeguard_caseload_list_deadlines (self, soon, G_MAXUINT);
}

/**
 * safeguard_caseload_get_issues:
 * @self: a caseload
 *
 * Gets the first 1,000 data errors in the files, such as unreadable values and impossible dates.
 * Each issue gives the file and line. The messages never quote the data.
 *
 * Returns: (transfer full): a list of [class@Issue]
 *
 * Since: 1.1
 */
GListModel *
safeguard_caseload_get_issues (SafeguardCaseload *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);

  GPtrArray *issues = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < self->rows->faults->len; i++)
    g_ptr_array_add (
        issues, g_object_ref (g_array_index (self->rows->faults, SafeguardCaseFault, i).issue));

  return safeguard_list_new_take (SAFEGUARD_TYPE_ISSUE, issues);
}
