/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-door-files-private.h"

#include "safeguard-json-private.h"
#include "safeguard-request-keys-private.h"

/* Which verbs read files. A further one is an entry here, and its keys in the schema of requests.
 */

typedef struct
{
  const char *name;
  const char *const *keys;
  char *(*answer) (SafeguardDoor *door,
                   const SafeguardNode *root,
                   const SafeguardCaseFiles *files,
                   GError **error);
} Verb;

static const Verb verbs[] = {
    {"caseload", safeguard_request_caseload_keys, safeguard_door_answer_caseload},
    {"year", safeguard_request_year_keys, safeguard_door_answer_year},
    {"report", safeguard_request_report_keys, safeguard_door_answer_report},
};

const char **
safeguard_case_files_read_names (const SafeguardCaseFiles *self,
                                 const SafeguardNode *root,
                                 SafeguardIssueLog *log)
{
  const SafeguardNode *node = safeguard_node_get (root, "files");
  const char **names = safeguard_node_as_texts (node, log);

  if (names != NULL && g_strv_length ((char **)names) != self->n)
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "found %u names, expected one for each file, of which there are %u",
                             g_strv_length ((char **)names), self->n);

  return names;
}

gboolean
safeguard_case_files_require (const SafeguardCaseFiles *self, GError **error)
{
  if (self->n == 0)
    safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, NULL,
                         "there is no file to read");

  return self->n > 0;
}

gboolean
safeguard_case_files_tell_watcher (const SafeguardCaseFiles *files, GError **error)
{
  for (guint i = 0; files->watch != NULL && i < files->n; i++)
    if (!files->watch (g_bytes_get_size (files->bytes[i]), files->watch_data))
      {
        safeguard_error_set (error, SAFEGUARD_ERROR_STOPPED, NULL, NULL, "the reading was stopped");
        return FALSE;
      }

  return TRUE;
}

gboolean
safeguard_door_add_workbook (GBytes *book, SafeguardJson *builder)
{
  if (book == NULL)
    return FALSE;

  g_autofree char *text = g_base64_encode (g_bytes_get_data (book, NULL), g_bytes_get_size (book));

  safeguard_json_add_text (builder, "workbook", text);
  g_bytes_unref (book);

  return TRUE;
}

/* Of a request without a verb the keys are told against the first. */
static const Verb *
find_verb (const SafeguardNode *node, SafeguardIssueLog *log)
{
  const char *name = safeguard_node_as_text (node, log);
  g_autoptr (GString) known = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (verbs); i++)
    {
      if (name == NULL || g_str_equal (name, verbs[i].name))
        return &verbs[i];
      g_string_append_printf (known, "%s\"%s\"", i > 0 ? ", " : "", verbs[i].name);
    }
  safeguard_node_complain (node, log, SAFEGUARD_ERROR_UNKNOWN_VERB, NULL,
                           "files are only read for the verbs %s", known->str);

  return NULL;
}

static char *
answer (SafeguardDoor *door, const char *request, const SafeguardCaseFiles *files, GError **error)
{
  g_autoptr (SafeguardDocument) document = safeguard_document_read_request (request, error);
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);

  if (document == NULL)
    return NULL;

  const SafeguardNode *root = safeguard_document_get_root (document);
  const Verb *verb = find_verb (safeguard_node_get (root, "verb"), log);

  if (verb != NULL && safeguard_node_check_keys (root, verb->keys, log))
    {
      safeguard_request_check_format (root, log);
      safeguard_node_require (root, "verb", log);
    }

  return safeguard_issue_log_check (log, error) && verb != NULL
             ? verb->answer (door, root, files, error)
             : NULL;
}

char *
safeguard_door_answer_files (SafeguardDoor *door,
                             const char *request,
                             const SafeguardCaseFiles *files)
{
  g_autoptr (GError) error = NULL;
  char *text = answer (door, request, files, &error);

  if (text != NULL)
    return text;

  g_autoptr (SafeguardJson) builder = safeguard_json_new ();

  safeguard_refusal_begin (builder, safeguard_door_peek_catalogue (door), error);

  return safeguard_json_to_text (builder);
}
