/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-door-caseload-private.h"

#include <string.h>

#include "safeguard-caseload-workbook-private.h"
#include "safeguard-json-private.h"
#include "safeguard-request-keys-private.h"

/* A caseload through the door: the files stand beside the request, as the bytes that they are. */

/* The Department for Education suppresses 1 to 5. */
#define LEAST_PUBLISHED 6

typedef struct
{
  SafeguardCaseSaid said;
  const char **names;           /* of the files; NULL: none were given */
  gint64 rows;                  /* of each list of children, at most */
  SafeguardMeasureKind measure; /* whose children are listed too; SAFEGUARD_MEASURE_N: none is */
  guint threshold; /* the least number that is published; 0: it is not for the public */
  gboolean workbook;
  gboolean deadlines;
} Asked;

static void
read_names (Asked *self, const SafeguardNode *node, guint n_files, SafeguardIssueLog *log)
{
  self->names = safeguard_node_as_texts (node, log);
  if (self->names != NULL && g_strv_length ((char **)self->names) != n_files)
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "found %u names, expected one for each file, of which there are %u",
                             g_strv_length ((char **)self->names), n_files);
}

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
read_period (Asked *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  const char *said = safeguard_node_as_text (node, log);
  SafeguardCaseYear period;

  if (said == NULL)
    return;
  if (self->said.year != NULL)
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "found a period and a year, expected one of them");
  else if (strpbrk (said, "Qq") == NULL || !safeguard_case_period_read (said, &period, NULL))
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "expected a quarter such as \"2024-25 Q3\"; Q1 is April to June");
  self->said.year = said;
}

static void
read_counting (Asked *self, const SafeguardNode *root, SafeguardIssueLog *log)
{
  gint64 population = 0;

  read_period (self, safeguard_node_get (root, "period"), log);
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
  gint64 threshold = LEAST_PUBLISHED;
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
read_asked (Asked *self, const SafeguardNode *root, guint n_files, SafeguardIssueLog *log)
{
  const SafeguardNode *verb = safeguard_node_get (root, "verb");
  const char *name = safeguard_node_as_text (verb, log);

  self->rows = G_MAXINT;
  if (name != NULL && !g_str_equal (name, "caseload"))
    {
      safeguard_node_complain (verb, log, SAFEGUARD_ERROR_UNKNOWN_VERB, "caseload",
                               "files are only read for a caseload");
      return;
    }
  if (!safeguard_node_check_keys (root, safeguard_request_caseload_keys, log))
    return;
  safeguard_request_check_format (root, log);
  safeguard_node_require (root, "verb", log);
  read_names (self, safeguard_node_get (root, "files"), n_files, log);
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

static SafeguardCaseload *
read_files (const Asked *asked,
            const SafeguardNode *root,
            const SafeguardCaseFiles *files,
            GError **error)
{
  g_autoptr (SafeguardCaseload) caseload = safeguard_caseload_read_bytes_watched (
      files->bytes, (const char *const *)asked->names, &asked->said, files->watch,
      files->watch_data, error);

  return caseload != NULL && check_day (caseload, asked, root, error) ? g_steal_pointer (&caseload)
                                                                      : NULL;
}

/* --- the workbook */

/* All has been told as read by then; the second reading can be stopped all the same. */
static gboolean
watch_again (gsize read, gpointer data)
{
  const SafeguardCaseFiles *files = data;

  return files->watch == NULL || files->watch (0, files->watch_data);
}

/* NULL without an error where the files have no year before. */
static SafeguardCaseload *
read_year_before (const SafeguardCaseload *caseload,
                  const Asked *asked,
                  const SafeguardCaseFiles *files,
                  GError **error)
{
  g_autofree char *year = safeguard_caseload_name_year_before (caseload, &asked->said);
  const SafeguardCaseSaid said = {year, asked->said.by, asked->said.area, asked->said.catalogue,
                                  .rolling = asked->said.rolling};

  return year != NULL ? safeguard_caseload_read_bytes_watched (files->bytes, NULL, &said,
                                                               watch_again, (gpointer)files, error)
                      : NULL;
}

static gboolean
write_workbook (SafeguardCaseload *caseload,
                const Asked *asked,
                const SafeguardCaseFiles *files,
                SafeguardJson *builder,
                GError **error)
{
  g_autoptr (GError) cause = NULL;
  g_autoptr (SafeguardCaseload) before
      = asked->threshold == 0 ? read_year_before (caseload, asked, files, &cause) : NULL;

  if (g_error_matches (cause, SAFEGUARD_ERROR, SAFEGUARD_ERROR_STOPPED))
    {
      g_propagate_error (error, g_steal_pointer (&cause));
      return FALSE;
    }

  g_autoptr (GBytes) book
      = safeguard_caseload_to_workbook (caseload, before, asked->threshold, error);

  if (book == NULL)
    return FALSE;

  g_autofree char *text = g_base64_encode (g_bytes_get_data (book, NULL), g_bytes_get_size (book));

  safeguard_json_add_text (builder, "workbook", text);
  if (cause != NULL)
    safeguard_json_add_text (builder, "last_year_left_out", cause->message);

  return TRUE;
}

/* --- the answer */

static void
write_children (SafeguardCaseload *caseload, const Asked *asked, SafeguardJson *builder)
{
  safeguard_caseload_write (caseload, builder);
  safeguard_caseload_write_deadlines (caseload, (guint)asked->rows, builder);
  if (asked->measure != SAFEGUARD_MEASURE_N)
    safeguard_caseload_write_counted (caseload, asked->measure, (guint)asked->rows, builder);
  if (asked->deadlines)
    safeguard_door_write_all_deadlines (caseload, builder);
}

/* One object with the members of two, none of which is empty; (transfer full). */
static char *
join_objects (char *one, const char *other)
{
  *strrchr (one, '}') = '\0';

  return g_strconcat (g_strchomp (one), ",", other + 1, NULL);
}

static char *
write_answer (SafeguardCaseload *caseload,
              const Asked *asked,
              const SafeguardCaseFiles *files,
              GError **error)
{
  g_autoptr (SafeguardJson) builder = safeguard_json_new ();

  if (asked->threshold == 0)
    write_children (caseload, asked, builder);
  else
    {
      safeguard_json_begin_object (builder);
      safeguard_json_end_object (builder);
    }
  if (asked->workbook && !write_workbook (caseload, asked, files, builder, error))
    return NULL;
  safeguard_door_add_version (builder);
  if (asked->threshold == 0)
    return safeguard_json_to_text (builder);

  g_autofree char *published = safeguard_caseload_publish (caseload, asked->threshold);
  g_autofree char *rest = safeguard_json_to_text (builder);

  return join_objects (published, rest);
}

static char *
answer (SafeguardDoor *door, const char *request, const SafeguardCaseFiles *files, GError **error)
{
  g_autoptr (SafeguardDocument) document = safeguard_document_read_request (request, error);
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (SafeguardCaseload) caseload = NULL;
  Asked asked = {.said = {.catalogue = safeguard_door_peek_catalogue (door)}};

  if (document == NULL)
    return NULL;

  const SafeguardNode *root = safeguard_document_get_root (document);

  read_asked (&asked, root, files->n, log);
  if (safeguard_issue_log_check (log, error))
    caseload = read_files (&asked, root, files, error);
  g_clear_pointer (&asked.names, g_free);

  return caseload != NULL ? write_answer (caseload, &asked, files, error) : NULL;
}

char *
safeguard_door_answer_caseload (SafeguardDoor *door,
                                const char *request,
                                const SafeguardCaseFiles *files)
{
  g_autoptr (GError) error = NULL;
  char *text = answer (door, request, files, &error);

  if (text != NULL)
    return text;

  g_autoptr (SafeguardJson) builder = safeguard_json_new ();

  safeguard_refusal_begin (builder, error);

  return safeguard_json_to_text (builder);
}
