/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-interview-private.h"
#include "safeguard-answer-summary-private.h"
#include "safeguard-request-private.h"

/* What to ask somebody who writes a pack, and the pack of what was answered so far. */

#define SAVED_FORMAT "safeguard-pack-answers"
#define SAVED_VERSION 1

/* Returns the answers in a file that `policy new` saved, or NULL with an issue in the log. */
static const SafeguardNode *
find_saved_answers (SafeguardRequest *request, const SafeguardNode *root)
{
  gint64 version = SAVED_VERSION;

  if (!safeguard_node_is_map (root, request->log))
    return NULL;

  const SafeguardNode *format = safeguard_node_require (root, SAVED_FORMAT, request->log);

  safeguard_node_as_integer (format, 1, G_MAXINT, request->log, &version);
  if (version == SAVED_VERSION)
    return safeguard_node_require (root, "answers", request->log);
  safeguard_node_complain (
      format, request->log, SAFEGUARD_ERROR_NEWER_FORMAT, NULL,
      "these answers are in format %d, but this version of libsafeguard reads format %d",
      (int)version, SAVED_VERSION);

  return NULL;
}

static void
write_answers (const SafeguardNode *answers, SafeguardJson *builder)
{
  safeguard_json_set_name (builder, "answers");
  safeguard_json_begin_object (builder);
  SAFEGUARD_NODE_FOREACH (answer, answers)
    safeguard_json_add_text (builder, answer->key, answer->text);
  safeguard_json_end_object (builder);
}

gboolean
safeguard_door_policy_questions (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const SafeguardNode *answers = safeguard_node_get (request->root, "answers");
  gboolean is_saved = answers == NULL && request->n_beside > 0;

  if (is_saved)
    {
      gsize length;
      const char *text = g_bytes_get_data (request->beside[0].bytes, &length);
      SafeguardDocument *file = safeguard_document_read_settings (
          request->beside[0].name, text != NULL ? text : "", length, error);

      if (file == NULL)
        return FALSE;
      g_ptr_array_add (request->more, file);
      answers = find_saved_answers (request, safeguard_document_get_root (file));
    }
  if (safeguard_node_is_map (answers, request->log))
    SAFEGUARD_NODE_FOREACH (answer, answers)
      safeguard_node_as_text (answer, request->log);
  if (!safeguard_request_check (request, error))
    return FALSE;

  safeguard_door_begin_answer (builder);
  safeguard_interview_write (request->catalogue, answers, safeguard_request_get_asked_day (request),
                             builder);
  if (is_saved)
    write_answers (answers, builder);
  safeguard_answer_summary_write_kept (request, builder);
  safeguard_json_end_object (builder);

  return TRUE;
}
