/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-door-caseload-private.h"

#include "safeguard-case-periods-private.h"
#include "safeguard-caseload-publish-private.h"
#include "safeguard-caseload-workbook-private.h"
#include "safeguard-door-place-private.h"
#include "safeguard-json-private.h"

/* A caseload through the door: the files stand beside the request, as the bytes that they are. */

typedef struct
{
  SafeguardCaseSaid said;
  GPtrArray *caseloads;         /* one for each period */
  const char **periods;         /* NULL: there is that of the year */
  gboolean is_listed;           /* they were given as a list, and are answered as one */
  gint64 rows;                  /* of each list of children, at most */
  SafeguardMeasureKind measure; /* whose children are listed too; SAFEGUARD_MEASURE_N: none is */
  guint threshold; /* the least number that is published; 0: it is not for the public */
  gboolean workbook;
  gboolean deadlines;
} Asked;

static void
asked_free (gpointer data)
{
  Asked *self = data;

  g_clear_pointer (&self->caseloads, g_ptr_array_unref);
  g_free (self->periods);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Asked, asked_free)

static void
read_measure (Asked *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  const char *id = safeguard_node_as_text (node, log);

  self->measure = id != NULL ? safeguard_measure_find (id) : SAFEGUARD_MEASURE_N;
  if (id != NULL && self->measure == SAFEGUARD_MEASURE_N)
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "no measure has this id; the answer gives each with its own");
}

static void
check_period (const SafeguardNode *node, SafeguardIssueLog *log)
{
  if (!safeguard_case_periods_understand (safeguard_node_as_text (node, log)))
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "expected a quarter such as \"2024-25 Q3\" (Q1 is April to June), a "
                             "year, a day, or rolling");
}

static void
read_periods (Asked *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  self->periods = safeguard_node_as_texts (node, log);
  if (self->periods == NULL)
    return;
  self->is_listed = node->kind == SAFEGUARD_NODE_LIST;
  if (self->said.year != NULL)
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "found a period and a year, expected one of them");
  else if (self->periods[0] == NULL)
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "found an empty list, expected one period at least");
  else if (!self->is_listed)
    check_period (node, log);
  else
    SAFEGUARD_NODE_FOREACH (period, node)
      {
        check_period (period, log);
      }
}

static void
read_counting (Asked *self, const SafeguardNode *root, SafeguardIssueLog *log)
{
  gint64 population = 0;

  read_periods (self, safeguard_node_get (root, "period"), log);
  safeguard_node_as_boolean (safeguard_node_get (root, "rolling"), log, &self->said.rolling);
  safeguard_node_as_integer (safeguard_node_get (root, "population"), 1, G_MAXINT, log,
                             &population);
  self->said.population = (guint)population;
}

/* Who gives a threshold means to publish, and is not to get children instead. */
static void
read_publishing (Asked *self, const SafeguardNode *root, SafeguardIssueLog *log)
{
  const SafeguardNode *least = safeguard_node_get (root, "threshold");
  gint64 threshold = SAFEGUARD_DEFAULT_THRESHOLD;
  gboolean publish = FALSE;

  safeguard_node_as_boolean (safeguard_node_get (root, "publish"), log, &publish);
  if (safeguard_node_as_integer (least, 2, G_MAXINT, log, &threshold) && !publish)
    safeguard_node_complain (least, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "a threshold goes with \"publish\": true");
  if (publish && self->measure != SAFEGUARD_MEASURE_N)
    safeguard_node_complain (safeguard_node_get (root, "measure"), log, SAFEGUARD_ERROR_WRONG_VALUE,
                             NULL, "what is published names no child: leave the measure out");
  if (publish && self->deadlines)
    safeguard_node_complain (safeguard_node_get (root, "deadlines"), log,
                             SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "what is published names no child: leave the deadlines out");
  self->threshold = publish ? (guint)threshold : 0;
}

static void
read_asked (Asked *self, const SafeguardNode *root, SafeguardIssueLog *log)
{
  self->rows = G_MAXINT;
  self->said.year = safeguard_node_as_text (safeguard_node_get (root, "year"), log);
  self->said.by = safeguard_node_as_text (safeguard_node_get (root, "by"), log);
  self->said.area = safeguard_node_as_text (safeguard_node_get (root, "policy"), log);
  safeguard_node_as_day (safeguard_node_get (root, "on"), log, &self->said.today);
  safeguard_node_as_integer (safeguard_node_get (root, "rows"), 0, G_MAXINT, log, &self->rows);
  read_measure (self, safeguard_node_get (root, "measure"), log);
  safeguard_node_as_boolean (safeguard_node_get (root, "deadlines"), log, &self->deadlines);
  read_counting (self, root, log);
  read_publishing (self, root, log);
  safeguard_node_as_boolean (safeguard_node_get (root, "workbook"), log, &self->workbook);
}

/* What is judged at the end of a year is not as it stood on a day before it. */
static gboolean
check_day (const SafeguardCaseload *caseload,
           const Asked *asked,
           const SafeguardNode *root,
           GError **error)
{
  g_autofree char *from = safeguard_day_number_to_text (caseload->year.from);

  if (asked->said.today == 0 || asked->said.today >= caseload->year.from)
    return TRUE;
  safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, NULL,
                       "the day lies before the year that is looked at, which begins on %s", from);
  safeguard_request_place_at (safeguard_node_get (root, "on"), error);

  return FALSE;
}

/* A caseload for each period; (transfer full) */
static GPtrArray *
read_files (const Asked *asked, const SafeguardFileRequest *request, GError **error)
{
  g_autoptr (GPtrArray) periods = safeguard_case_periods_read (
      request->inputs, &asked->said, (const char *const *)asked->periods, safeguard_monitor_advance,
      request->monitor, error);

  if (periods == NULL)
    return NULL;
  for (guint i = 0; i < periods->len; i++)
    if (!check_day (periods->pdata[i], asked, request->root, error))
      return NULL;
  if (asked->threshold > 0 && !safeguard_case_periods_suppress (periods, asked->threshold, error))
    return NULL;

  return g_steal_pointer (&periods);
}

/* --- the answer */

static gboolean
write_workbook (const GPtrArray *periods,
                const Asked *asked,
                SafeguardJson *builder,
                GError **error)
{
  g_autoptr (GError) cause = NULL;
  g_autoptr (GPtrArray) befores
      = asked->threshold == 0 ? safeguard_case_periods_look_back (periods, &asked->said, &cause)
                              : NULL;
  g_autoptr (GBytes) book
      = safeguard_case_periods_to_workbook (periods, befores, asked->threshold, error);

  if (book == NULL)
    return FALSE;

  g_autofree char *text = g_base64_encode (g_bytes_get_data (book, NULL), g_bytes_get_size (book));

  safeguard_json_add_text (builder, "workbook", text);
  if (cause != NULL)
    safeguard_json_add_text (builder, "last_year_left_out", cause->message);

  return TRUE;
}

static void
write_period (SafeguardCaseload *caseload, const Asked *asked, SafeguardJson *builder)
{
  if (asked->threshold > 0)
    {
      safeguard_caseload_write_published (caseload, asked->threshold, builder);
      return;
    }
  safeguard_json_begin_object (builder);
  safeguard_caseload_write_totals (caseload, builder);
  safeguard_caseload_write_deadlines (caseload, (guint)asked->rows, builder);
  if (asked->measure != SAFEGUARD_MEASURE_N)
    safeguard_caseload_write_counted (caseload, asked->measure, (guint)asked->rows, builder);
  if (asked->deadlines)
    safeguard_door_write_all_deadlines (caseload, builder);
  safeguard_json_end_object (builder);
}

static gboolean
write_json (gpointer content, SafeguardJson *builder, GError **error)
{
  const Asked *asked = content;
  const GPtrArray *periods = asked->caseloads;

  if (asked->is_listed)
    {
      safeguard_json_begin_object (builder);
      safeguard_json_begin_list (builder, "periods");
      for (guint i = 0; i < periods->len; i++)
        write_period (periods->pdata[i], asked, builder);
      safeguard_json_end_array (builder);
      safeguard_json_end_object (builder);
    }
  else
    write_period (periods->pdata[0], asked, builder);
  if (asked->workbook && !write_workbook (periods, asked, builder, error))
    return FALSE;
  safeguard_door_add_place (asked->said.catalogue, asked->said.area, builder);
  safeguard_door_add_version (asked->said.catalogue, builder);

  return TRUE;
}

SafeguardResponse *
safeguard_door_answer_caseload (const SafeguardFileRequest *request, GError **error)
{
  static const SafeguardResponseFuncs funcs = {.write_json = write_json, .free = asked_free};
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (Asked) asked = g_new0 (Asked, 1);

  asked->said.catalogue = request->catalogue;
  read_asked (asked, request->root, log);
  if (safeguard_file_request_require_input (request, error)
      && safeguard_issue_log_check (log, error))
    asked->caseloads = read_files (asked, request, error);

  return asked->caseloads != NULL ? safeguard_response_new (&funcs, g_steal_pointer (&asked))
                                  : NULL;
}
