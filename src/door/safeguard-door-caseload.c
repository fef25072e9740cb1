/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-door-caseload-private.h"

#include "safeguard-json-private.h"
#include "safeguard-request-keys-private.h"

/* A caseload through the door: the files stand beside the request, as the bytes that they are. */

typedef struct
{
  SafeguardCaseSaid said;
  const char **names;           /* of the files; NULL: none were given */
  gint64 rows;                  /* of each list of children, at most */
  SafeguardMeasureKind measure; /* whose children are listed too; SAFEGUARD_MEASURE_N: none is */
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

static gboolean
answer (SafeguardDoor *door,
        const char *request,
        const SafeguardCaseFiles *files,
        SafeguardJson *builder,
        GError **error)
{
  g_autoptr (SafeguardDocument) document = safeguard_document_read_request (request, error);
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (SafeguardCaseload) caseload = NULL;
  Asked asked = {.said = {.catalogue = safeguard_door_peek_catalogue (door)}};

  if (document == NULL)
    return FALSE;

  const SafeguardNode *root = safeguard_document_get_root (document);

  read_asked (&asked, root, files->n, log);
  if (safeguard_issue_log_check (log, error))
    caseload = read_files (&asked, root, files, error);
  g_free (asked.names);
  if (caseload == NULL)
    return FALSE;
  safeguard_caseload_write (caseload, builder);
  safeguard_caseload_write_deadlines (caseload, (guint)asked.rows, builder);
  if (asked.measure != SAFEGUARD_MEASURE_N)
    safeguard_caseload_write_counted (caseload, asked.measure, (guint)asked.rows, builder);
  safeguard_door_add_version (builder);

  return TRUE;
}

char *
safeguard_door_answer_caseload (SafeguardDoor *door,
                                const char *request,
                                const SafeguardCaseFiles *files)
{
  g_autoptr (SafeguardJson) builder = safeguard_json_new ();
  g_autoptr (GError) error = NULL;

  if (!answer (door, request, files, builder, &error))
    safeguard_refusal_begin (builder, error);

  return safeguard_json_to_text (builder);
}
