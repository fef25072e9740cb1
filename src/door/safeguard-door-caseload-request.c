/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads and checks a caseload request. The command shows these messages after the name of its
 * option, so they must make sense for both. */
#include "safeguard-door-caseload-private.h"

#include <string.h>

#include "safeguard-disclosure-private.h"
#include "safeguard-hint-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-request-keys-private.h"

static const SafeguardCaseloadProblem names_children
    = {"this output would identify children, so it cannot be published",
       "Ask for it separately from the published figures."};

static const SafeguardCaseloadProblem needs_trend
    = {"this output shows a trend", "Set 'trend' as well."};

static void
reject (const SafeguardNode *node, SafeguardIssueLog *log, const char *message, const char *remedy)
{
  safeguard_node_complain_with_remedy (node, log, SAFEGUARD_ERROR_WRONG_VALUE, remedy, "%s",
                                       message);
}

/* Does nothing if @problem is NULL. */
static void
report (const SafeguardNode *node, SafeguardIssueLog *log, const SafeguardCaseloadProblem *problem)
{
  if (problem != NULL)
    reject (node, log, problem->message, problem->remedy);
}

/* Replaces the usual message, which only gives a range, with @expected. */
static gboolean
read_number (const SafeguardNode *node,
             gint64 min,
             const char *expected,
             SafeguardIssueLog *log,
             gint64 *number)
{
  g_autoptr (SafeguardIssueLog) trial = safeguard_issue_log_new (TRUE);
  g_autoptr (GError) error = NULL;
  gboolean is_read = safeguard_node_as_integer (node, min, G_MAXINT, trial, number);

  if (!safeguard_issue_log_check (trial, &error))
    safeguard_node_complain (node, log, error->code, NULL, "expected %s", expected);

  return is_read;
}

/* --- what to count */

/* Part of an id is enough if no other id has it. */
static SafeguardMeasureKind
read_measure (const SafeguardNode *node, SafeguardIssueLog *log)
{
  const char *text = safeguard_node_as_text (node, log);

  if (text == NULL)
    return SAFEGUARD_MEASURE_N;

  g_autofree char *words = g_strdelimit (g_ascii_strdown (text, -1), " _", '-');
  g_autoptr (GString) ids = g_string_new (NULL);
  SafeguardMeasureKind found = safeguard_measure_find (words);
  guint n_matches = 0;

  if (found != SAFEGUARD_MEASURE_N)
    return found;
  for (guint i = 0; i < SAFEGUARD_MEASURE_N; i++)
    {
      const SafeguardMeasureEntry *entry = &safeguard_measure_entries[i];

      if (entry->is_reading)
        continue;
      g_string_append_printf (ids, "%s%s", ids->len > 0 ? ", " : "", entry->id);
      if (strstr (entry->id, words) == NULL)
        continue;
      n_matches++;
      found = (SafeguardMeasureKind)i;
    }
  if (n_matches == 1)
    return found;
  safeguard_node_complain_with_remedy (node, log, SAFEGUARD_ERROR_WRONG_VALUE,
                                       "Use one of the listed measures.",
                                       "this matches %s measure. The choices are: %s",
                                       n_matches == 0 ? "no" : "more than one", ids->str);

  return SAFEGUARD_MEASURE_N;
}

static void
check_period (const SafeguardNode *node, SafeguardIssueLog *log)
{
  SafeguardCaseOptions said = {NULL};

  report (node, log, safeguard_case_periods_parse (safeguard_node_as_text (node, log), &said));
}

static void
read_periods (SafeguardCaseloadRequest *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  self->periods = safeguard_node_as_texts (node, log);
  if (self->periods == NULL)
    return;
  self->is_list = node->kind == SAFEGUARD_NODE_LIST;
  if (self->said.year != NULL)
    reject (node, log, "a period and a year cannot both be given", "Leave one of them out.");
  else if (self->periods[0] == NULL)
    reject (node, log, "the list of periods is empty", "Give at least one period.");
  else if (!self->is_list)
    check_period (node, log);
  else
    SAFEGUARD_NODE_FOREACH (period, node)
      {
        check_period (period, log);
      }
}

static const char *
read_by (const SafeguardNode *node, SafeguardIssueLog *log)
{
  if (node == NULL || node->kind != SAFEGUARD_NODE_LIST)
    return safeguard_node_as_text (node, log);
  safeguard_node_complain_with_remedy (
      node, log, SAFEGUARD_ERROR_WRONG_TYPE,
      "Give one column name. To combine two columns, add a column that joins them.",
      "the measures can be broken down by only one column at a time");

  return NULL;
}

static void
read_counting (SafeguardCaseloadRequest *self, const SafeguardNode *root, SafeguardIssueLog *log)
{
  gint64 population = 0;

  self->said.year = safeguard_node_as_text (safeguard_node_get (root, "year"), log);
  self->said.by = read_by (safeguard_node_get (root, "by"), log);
  self->said.area = safeguard_node_as_text (safeguard_node_get (root, "policy"), log);
  safeguard_node_as_day (safeguard_node_get (root, "on"), log, &self->said.today);
  self->has_at = safeguard_node_as_moment (safeguard_node_get (root, "at"), log, &self->at);
  self->future = safeguard_node_get_flag (root, "future", log);
  read_periods (self, safeguard_node_get (root, "period"), log);
  self->said.rolling = safeguard_node_get_flag (root, "rolling", log);
  read_number (safeguard_node_get (root, "population"), 1,
               "the number of children who live in the area, such as 62500", log, &population);
  self->said.population = (guint)population;
}

/* Someone who gives a threshold means to publish, and must not get a list of children instead. */
static guint
read_threshold (const SafeguardNode *root, SafeguardIssueLog *log)
{
  const SafeguardNode *node = safeguard_node_get (root, "threshold");
  gboolean publish = safeguard_node_get_flag (root, "publish", log);
  gint64 threshold = SAFEGUARD_DEFAULT_THRESHOLD;

  if (read_number (node, 2, "the smallest number to publish, which must be 2 or more", log,
                   &threshold)
      && !publish)
    reject (node, log, "this only applies to published figures",
            SAFEGUARD_HINT ("publish", "Set 'publish' as well") ".");

  return publish ? (guint)threshold : 0;
}

/* --- what to return */

const SafeguardCaseloadProblem *
safeguard_caseload_request_check_picture (const SafeguardCaseloadRequest *self)
{
  static const SafeguardCaseloadProblem small
      = {"the picture shows small numbers, so it cannot be published",
         "Ask for it separately from the published figures."};
  static const SafeguardCaseloadProblem periods
      = {"the picture compares years to 31 March",
         SAFEGUARD_HINT ("leave-out-period", "Leave out 'period' and 'rolling'") "."};

  if (self->tables.threshold > 0)
    return &small;
  if (self->periods != NULL || self->said.rolling)
    return &periods;

  return NULL;
}

const SafeguardCaseloadProblem *
safeguard_caseload_request_check_list (const SafeguardCaseloadRequest *self)
{
  static const SafeguardCaseloadProblem periods
      = {"this shows the position on one date", "Give only one period."};

  if (self->tables.threshold > 0)
    return &names_children;

  return self->periods != NULL && self->periods[0] != NULL && self->periods[1] != NULL ? &periods
                                                                                       : NULL;
}

static gboolean
read_list_flag (const SafeguardCaseloadRequest *self,
                const SafeguardNode *root,
                const char *key,
                SafeguardIssueLog *log)
{
  gboolean value = safeguard_node_get_flag (root, key, log);

  if (value)
    report (safeguard_node_get (root, key), log, safeguard_caseload_request_check_list (self));

  return value;
}

/* "document" checks that there can be a picture, but leaves it out of the JSON. */
static void
read_svg (SafeguardCaseloadRequest *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  gboolean is_document
      = node != NULL && node->kind == SAFEGUARD_NODE_SCALAR && g_str_equal (node->text, "document");

  if (!is_document)
    safeguard_node_as_boolean (node, log, &self->svg);
  if (is_document || self->svg)
    report (node, log, safeguard_caseload_request_check_picture (self));
}

static void
read_csv (SafeguardCaseloadRequest *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  g_autofree const char **ids = safeguard_caseload_list_table_ids (&self->tables);

  self->csv = safeguard_node_as_text (node, log);
  if (self->csv == NULL || g_strv_contains (ids, self->csv))
    return;
  if (g_strv_contains (safeguard_trend_table_ids, self->csv))
    {
      report (node, log, self->trend ? NULL : &needs_trend);
      return;
    }

  g_autofree char *all = g_strjoinv (", ", (char **)ids);

  safeguard_node_complain_with_remedy (node, log, SAFEGUARD_ERROR_WRONG_VALUE,
                                       "Use one of the listed tables.",
                                       "the answer has no such table. The choices are: %s", all);
}

/* An unknown duty would give an empty list, which reads as nobody overdue. */
static const char *
read_duty (const SafeguardNode *node, SafeguardIssueLog *log)
{
  const char *id = safeguard_node_as_text (node, log);

  if (id == NULL)
    return NULL;

  g_autoptr (GString) ids = g_string_new (NULL);

  for (SafeguardCaseDutyKind kind = 0; kind < SAFEGUARD_CASE_DUTY_N; kind++)
    {
      if (g_str_equal (id, safeguard_case_duty_get_id (kind)))
        return id;
      g_string_append_printf (ids, "%s%s", kind > 0 ? ", " : "", safeguard_case_duty_get_id (kind));
    }
  safeguard_node_complain_with_remedy (node, log, SAFEGUARD_ERROR_WRONG_VALUE,
                                       "Use one of the listed duties.",
                                       "there is no such duty. The choices are: %s", ids->str);

  return NULL;
}

static void
read_csv_filter (SafeguardCaseloadRequest *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  if (node == NULL || !safeguard_node_refuse_keys (node, safeguard_request_csv_filter_keys, log))
    return;
  if (self->csv == NULL || !safeguard_case_table_lists_duties (self->csv))
    reject (node, log, "only a list of duties can be filtered",
            "Set 'csv' to 'due', 'overdue' or 'due_soon'.");
  self->csv_filter.child = safeguard_node_as_text (safeguard_node_get (node, "child"), log);
  self->csv_filter.team = safeguard_node_as_text (safeguard_node_get (node, "team"), log);
  self->csv_filter.duty = read_duty (safeguard_node_get (node, "duty"), log);
}

static void
read_trend (SafeguardCaseloadRequest *self, const SafeguardNode *root, SafeguardIssueLog *log)
{
  self->trend = safeguard_node_get_flag (root, "trend", log);
  self->html = safeguard_node_get_flag (root, "html", log);
  if (self->trend && self->is_list)
    reject (safeguard_node_get (root, "trend"), log, "a trend shows the months of one period",
            "Give one period that covers all the months, such as 2024-04..2025-09.");
  if (self->html && !self->trend)
    report (safeguard_node_get (root, "html"), log, &needs_trend);
}

static void
read_outputs (SafeguardCaseloadRequest *self, const SafeguardNode *root, SafeguardIssueLog *log)
{
  const SafeguardNode *measure = safeguard_node_get (root, "measure");

  self->max_rows = G_MAXINT;
  safeguard_node_as_integer (safeguard_node_get (root, "rows"), 0, G_MAXINT, log, &self->max_rows);
  self->tables.measure = read_measure (measure, log);
  self->tables.threshold = read_threshold (root, log);
  self->deadlines = safeguard_node_get_flag (root, "deadlines", log);
  if (self->tables.threshold > 0 && self->tables.measure != SAFEGUARD_MEASURE_N)
    report (measure, log, &names_children);
  if (self->tables.threshold > 0 && self->deadlines)
    report (safeguard_node_get (root, "deadlines"), log, &names_children);
  self->workbook = safeguard_node_get_flag (root, "workbook", log);
  self->ics = read_list_flag (self, root, "ics", log);
  self->jsonl = read_list_flag (self, root, "jsonl", log);
  read_svg (self, safeguard_node_get (root, "svg"), log);
  read_csv (self, safeguard_node_get (root, "csv"), log);
  read_csv_filter (self, safeguard_node_get (root, "csv-filter"), log);
}

static void
read_child (SafeguardCaseloadRequest *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  self->child = safeguard_node_as_text (node, log);
  if (self->child == NULL)
    return;
  report (node, log, safeguard_caseload_request_check_list (self));
  if (self->tables.measure != SAFEGUARD_MEASURE_N || self->csv != NULL || self->deadlines
      || self->workbook || self->svg || self->ics || self->jsonl || self->trend)
    reject (node, log, "a request about one child only returns that child's journey",
            "Ask for lists and files in a separate request.");
}

gboolean
safeguard_caseload_request_read (SafeguardCaseloadRequest *self,
                                 const SafeguardNode *root,
                                 GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);

  read_counting (self, root, log);
  self->said.found = safeguard_walk_report_read (root, log);
  read_trend (self, root, log);
  read_outputs (self, root, log);
  read_child (self, safeguard_node_get (root, "child"), log);

  return safeguard_issue_log_check (log, error);
}

void
safeguard_caseload_request_clear (SafeguardCaseloadRequest *self)
{
  g_clear_pointer (&self->periods, g_free);
  safeguard_walk_report_clear (&self->said.found);
}
