/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "policy-questions": the questions for a pack's author, and the pack so far. */
#include "safeguard-interview-private.h"

#include <string.h>

#include "safeguard-answer-summary-private.h"
#include "safeguard-own-rules-private.h"
#include "safeguard-request-private.h"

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

static void
check_answers (SafeguardRequest *request, const SafeguardNode *answers)
{
  if (safeguard_node_is_map (answers, request->log))
    SAFEGUARD_NODE_FOREACH (answer, answers)
      safeguard_node_as_text (answer, request->log);
}

/* Returns the attachment or `input-text`, or NULL if the request has neither. */
static GBytes *
read_file (SafeguardRequest *request, const char **name)
{
  const char *text
      = safeguard_node_as_text (safeguard_node_get (request->root, "input-text"), request->log);

  *name = request->n_beside > 0 ? request->beside[0].name : "input-text";
  if (request->n_beside > 0)
    return g_bytes_ref (request->beside[0].bytes);

  return text != NULL ? g_bytes_new (text, strlen (text)) : NULL;
}

gboolean
safeguard_door_policy_questions (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const SafeguardNode *answers = safeguard_node_get (request->root, "answers");
  const char *name;
  g_autoptr (GBytes) saved = read_file (request, &name);
  gboolean is_saved = answers == NULL && saved != NULL;

  if (is_saved)
    {
      gsize length;
      const char *text = g_bytes_get_data (saved, &length);
      SafeguardDocument *file
          = safeguard_document_read_settings (name, text != NULL ? text : "", length, error);

      if (file == NULL)
        return FALSE;
      g_ptr_array_add (request->more, file);
      answers = find_saved_answers (request, safeguard_document_get_root (file));
    }
  check_answers (request, answers);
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

gboolean
safeguard_door_policy_adopt (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const SafeguardNode *answers = safeguard_node_get (request->root, "answers");
  const char *name;
  g_autoptr (GBytes) bytes = read_file (request, &name);
  SafeguardPackText file = {.name = name, .bytes = bytes};
  SafeguardDayNumber today = safeguard_request_get_asked_day (request);

  check_answers (request, answers);
  if (today == 0)
    safeguard_node_require (request->root, "today", request->log);
  if (!safeguard_request_check (request, error))
    return FALSE;

  safeguard_door_begin_answer (builder);
  safeguard_own_rules_write (request->catalogue, answers, bytes != NULL ? &file : NULL, today,
                             builder);
  safeguard_answer_summary_write_kept (request, builder);
  safeguard_json_end_object (builder);

  return TRUE;
}
