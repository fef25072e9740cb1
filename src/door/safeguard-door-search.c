/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "search", which also checks whether the query describes harm to a child. */
#include "safeguard-request-private.h"

#include <string.h>

#include "loader/safeguard-loader-private.h"
#include "safeguard-answer-summary-private.h"
#include "safeguard-headline-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-search-private.h"
#include "safeguard-who-private.h"
#include "safeguard-words-private.h"

/* Without "explain". */
#define MAX_RESULTS 10

/* The most serious thing that @query says of a child, if it is read as a note. */
static SafeguardLeadsTo
read_as_note (const char *query)
{
  g_autofree char *note
      = g_utf8_make_valid (query, (gssize)MIN (strlen (query), SAFEGUARD_WORDS_MAX_LENGTH - 8));
  g_autoptr (GPtrArray) found = safeguard_words_read (note);

  return safeguard_taken_get_highest (found, SAFEGUARD_SAID_PRESENT);
}

static gboolean
check_query (SafeguardRequest *request, const SafeguardNode *node, GError **error)
{
  glong length = g_utf8_strlen (node->text, -1);

  if (length > SAFEGUARD_SEARCH_MAX_QUERY)
    safeguard_node_complain_with_remedy (
        node, request->log, SAFEGUARD_ERROR_TOO_LARGE, "Search for a few key words.",
        "the query has %ld characters, and the limit is %d", length, SAFEGUARD_SEARCH_MAX_QUERY);
  else if (node->text[strspn (node->text, " \t\r\n")] == '\0')
    safeguard_node_complain_with_remedy (node, request->log, SAFEGUARD_ERROR_WRONG_VALUE,
                                         "Give the words to search for.", "the query is empty");

  return safeguard_request_check (request, error);
}

/* A query may describe a child, but nobody has confirmed how it was read. */
static void
write_summary (const SafeguardRequest *request, SafeguardLeadsTo concern, SafeguardJson *builder)
{
  SafeguardSummaryParts parts = safeguard_answer_summary_begin_with_headline (builder);

  parts.provisional = concern >= SAFEGUARD_LEADS_TO_SIGN;
  if (parts.provisional && !request->danger.is_named)
    {
      g_ptr_array_add (parts.notices, parts.headline);
      parts.headline
          = g_strdup ("If you are concerned about a child, tell children's social care today.");
      parts.brief = g_strdup ("If concerned, tell children's social care today");
      parts.urgency = SAFEGUARD_URGENCY_TODAY;
      parts.conditional = TRUE;
    }
  if (!safeguard_door_allows_reading (request->door, request->document))
    g_ptr_array_add (parts.notices, g_strdup ("Text is not read for harm or danger."));
  safeguard_answer_summary_write (request, &parts, builder);
}

/* A list of rules cannot say that no rule names a chair, and may start with another area's. */
static void
write_direct_answer (SafeguardPolicy *policy, const char *query, SafeguardJson *builder)
{
  SafeguardGovernance *governance = safeguard_policy_get_governance (policy, NULL);
  g_autofree char *answer
      = governance != NULL ? safeguard_who_answer_question (governance, query) : NULL;

  safeguard_json_add_optional_text (builder, "answer", answer);
  if (answer != NULL)
    safeguard_headline_keep (builder, NULL, answer, NULL);
}

gboolean
safeguard_door_search (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const SafeguardNode *node = safeguard_node_require (request->root, "query", request->log);
  const char *query = safeguard_node_as_text (node, request->log);

  if (query == NULL)
    return safeguard_request_check (request, error);

  SafeguardLeadsTo concern = safeguard_door_allows_reading (request->door, request->document)
                                 ? read_as_note (query)
                                 : SAFEGUARD_LEADS_TO_NONE;

  if (concern == SAFEGUARD_LEADS_TO_DANGER)
    {
      safeguard_danger_keep (&request->danger, safeguard_door_get_danger (request->door), node);
      g_free (request->danger.path);
      request->danger.path = g_strdup ("query");
    }
  if (!check_query (request, node, error))
    return FALSE;

  g_autoptr (SafeguardPolicy) policy = safeguard_request_get_policy (request, "england", 0, error);

  if (policy == NULL)
    return FALSE;

  SafeguardLayers *layers = safeguard_policy_peek_layers (policy);
  SafeguardSearch search = {
      .query = query,
      .layers = layers,
      .catalogue = request->catalogue,
      .area_was_named = safeguard_node_get (request->root, "policy") != NULL,
      .is_today = safeguard_layers_get_on (layers) == request->today,
      .max_results = request->explain ? G_MAXUINT : MAX_RESULTS,
  };

  safeguard_door_begin_answer_of (policy, builder);
  safeguard_json_add_boolean (builder, "may_be_a_concern", concern >= SAFEGUARD_LEADS_TO_SIGN);
  safeguard_search_write (&search, builder);
  write_direct_answer (policy, query, builder);
  write_summary (request, concern, builder);
  safeguard_json_end_object (builder);

  return TRUE;
}
