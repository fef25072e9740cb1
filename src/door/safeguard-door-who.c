/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "who": a group's members, powers and duties, or who decides a matter. */
#include "safeguard-request-private.h"

#include "safeguard-answer-summary-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-json-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-who-page-private.h"
#include "safeguard-who-private.h"

typedef struct
{
  const char *who;
  const char *decides;
  gboolean page; /* write a page to print, instead of members */
} Question;

static gboolean
read_question (SafeguardRequest *request, Question *out, GError **error)
{
  static const char *const formats[] = {"html", NULL};
  const SafeguardNode *who = safeguard_node_get (request->root, "who");
  const SafeguardNode *decides = safeguard_node_get (request->root, "decides");
  const SafeguardNode *format = safeguard_node_get (request->root, "format");

  out->who = safeguard_node_as_text (who, request->log);
  out->decides = safeguard_node_as_text (decides, request->log);
  out->page = format != NULL && safeguard_node_as_choice (format, formats, request->log) >= 0;
  if (who != NULL && decides != NULL)
    safeguard_node_complain_with_remedy (
        decides, request->log, SAFEGUARD_ERROR_WRONG_VALUE,
        "Use 'who' for a group, agency or role, or 'decides' for a decision.",
        "'who' and 'decides' cannot be used together");
  if (format != NULL && decides != NULL)
    safeguard_node_complain_with_remedy (format, request->log, SAFEGUARD_ERROR_WRONG_VALUE,
                                         "Leave out the format, or ask about a group instead.",
                                         "there is no printable page for a decision");

  return safeguard_request_check (request, error);
}

/* FALSE, with an error at its place. */
static gboolean
write_answer (SafeguardRequest *request,
              const Question *question,
              SafeguardGovernance *governance,
              SafeguardJson *builder,
              GError **error)
{
  const char *key = question->who != NULL ? "who" : "decides";
  gboolean good;

  if (question->who == NULL && question->decides == NULL)
    {
      safeguard_who_write_bodies (governance, builder);
      return TRUE;
    }
  safeguard_json_set_name (builder, key);
  good = question->who != NULL
             ? safeguard_who_write (governance, question->who, builder, error)
             : safeguard_deciders_write (governance, question->decides, builder, error);
  if (!good)
    safeguard_request_locate (safeguard_node_get (request->root, key), error);

  return good;
}

/* The answer as the page takes it. */
typedef struct
{
  SafeguardRequest *request;
  const Question *question;
  SafeguardPolicy *policy;
  SafeguardGovernance *governance;
  gboolean good;
  GError *error; /* set if there is no answer */
} Answer;

static void
write_for_page (gpointer item, SafeguardJson *json)
{
  Answer *self = item;

  safeguard_door_begin_answer_of (self->policy, json);
  self->good = write_answer (self->request, self->question, self->governance, json, &self->error);
  safeguard_json_end_object (json);
}

static gboolean
write_page (Answer *answer, SafeguardJson *builder, GError **error)
{
  g_autoptr (SafeguardDocument) document
      = safeguard_document_write ("answer", write_for_page, answer, error);

  if (!answer->good)
    {
      g_clear_error (error);
      g_propagate_error (error, answer->error);
      return FALSE;
    }
  if (document == NULL)
    return FALSE;

  g_autofree char *text = safeguard_who_page_write (safeguard_document_get_root (document),
                                                    safeguard_policy_get_notice (answer->policy));

  safeguard_door_begin_answer_of (answer->policy, builder);
  safeguard_json_add_text (builder, "format", "html");
  safeguard_json_add_text (builder, "text", text);

  const SafeguardNode *who = safeguard_node_get (safeguard_document_get_root (document), "who");

  safeguard_answer_summary_printf (answer->request, builder, "The page about %s is ready to print.",
                                   who != NULL ? safeguard_node_say (who, "name")
                                               : "the partnership's groups");

  return TRUE;
}

gboolean
safeguard_door_who (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  Question question = {0};
  g_autoptr (SafeguardPolicy) policy = NULL;
  SafeguardGovernance *governance;

  if (!read_question (request, &question, error))
    return FALSE;
  policy = safeguard_request_get_policy (request, "england", 0, error);
  governance = policy != NULL ? safeguard_policy_get_governance (policy, error) : NULL;
  if (governance == NULL)
    {
      safeguard_request_place (request, "policy", error);
      return FALSE;
    }
  if (question.page)
    {
      Answer answer = {.request = request,
                       .question = &question,
                       .policy = policy,
                       .governance = governance,
                       .good = FALSE,
                       .error = NULL};

      if (!write_page (&answer, builder, error))
        return FALSE;
    }
  else
    {
      safeguard_door_begin_answer_of (policy, builder);
      if (!write_answer (request, &question, governance, builder, error))
        return FALSE;
      safeguard_answer_summary_write_kept (request, builder);
    }
  safeguard_json_end_object (builder);

  return TRUE;
}
