/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Handles keys that belong to other request types. One that could have changed the answer is
 * rejected, and any other is listed. */
#include "safeguard-request-types-private.h"

#include <string.h>

#include "safeguard-ids-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-request-keys-private.h"

static const char *const day_keys[] = {"on", "at", "date", "from", "to", NULL};

/* Keys for events and facts, which may report danger. */
static const char *const happened_keys[] = {"events", "event", "entries", NULL};

/* The part of the request that was read instead of @node, or NULL. */
static const char *
find_instead (const SafeguardRequest *request, const SafeguardVerbKeys *own, const char *key)
{
  if (own->alone != NULL && g_str_has_prefix (key, "input"))
    return own->alone;

  return strcmp (key, "input") == 0 && safeguard_node_get (request->root, "input-text") != NULL
             ? "input-text"
             : NULL;
}

/* Whether the input is the same as the text that replaced it. */
static gboolean
is_repeated (const SafeguardRequest *request, const SafeguardNode *input)
{
  const SafeguardNode *text = safeguard_node_get (request->root, "input-text");

  if (text == NULL || text->kind != SAFEGUARD_NODE_SCALAR)
    return FALSE;

  g_autoptr (SafeguardDocument) read
      = safeguard_document_read_record ("input", text->text, strlen (text->text), NULL);

  return read != NULL && safeguard_node_equal (input, safeguard_document_get_root (read));
}

/* Whether the answer is of the day that @node names. */
static gboolean
is_same_date (const SafeguardRequest *request, const SafeguardNode *node)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  SafeguardMoment moment = SAFEGUARD_MOMENT_NONE;
  SafeguardDayNumber judged = request->judged_on != 0 ? request->judged_on
                              : request->on != 0      ? request->on
                                                      : safeguard_request_get_asked_day (request);

  return safeguard_node_as_moment (node, log, &moment) && moment.day == judged;
}

/* Whether reading @node would have changed the answer's date or added to its input. */
static gboolean
changes_answer (const SafeguardRequest *request,
                const SafeguardVerbKeys *own,
                const SafeguardNode *node)
{
  gboolean is_empty
      = node->kind == SAFEGUARD_NODE_SCALAR ? *node->text == '\0' : node->first == NULL;

  if (own->day == NULL || is_empty || strcmp (node->key, "input-name") == 0)
    return FALSE;
  if (safeguard_ids_contain (day_keys, node->key))
    return !is_same_date (request, node);
  if (g_str_has_prefix (node->key, "input"))
    return own->alone == NULL && !is_repeated (request, node);

  return safeguard_ids_contain (happened_keys, node->key)
         || (own->record != NULL && safeguard_ids_contain (own->record, node->key));
}

static const char *
find_meant (const SafeguardVerbKeys *own, const char *const *keys, const char *key)
{
  if (own->day != NULL && safeguard_ids_contain (day_keys, key))
    return own->day;
  if (own->record != NULL && safeguard_ids_contain (own->record, key))
    return "input";

  return safeguard_nearest (key, keys);
}

gboolean
safeguard_request_check_unread (SafeguardRequest *request,
                                const SafeguardVerbKeys *own,
                                GError **error)
{
  const char *const *keys = safeguard_request_type_find (request->verb)->keys;

  SAFEGUARD_NODE_FOREACH (node, request->root)
    {
      const char *instead = find_instead (request, own, node->key);
      gboolean is_read = safeguard_ids_contain (safeguard_request_any_verb_keys, node->key)
                         || safeguard_ids_contain (keys, node->key);

      /* The layout is chosen before the request is read, so most handlers never see this key. */
      if (is_read && safeguard_id_equal (node->key, "compact"))
        safeguard_node_as_boolean (node, request->log, &(gboolean){FALSE});
      if (is_read && instead == NULL)
        continue;

      gboolean refused = changes_answer (request, own, node);
      /* The key is part of the request format, so the path can show it even if its value is
       * personal. */
      SafeguardPlace place = {safeguard_document_get_name (request->document), node->key_line,
                              node->key_column, node->key};
      g_autofree char *why
          = instead != NULL ? g_strdup_printf (", because '%s' is given", instead) : g_strdup ("");

      safeguard_issue_log_add_at (
          refused ? request->log : request->unread, SAFEGUARD_ERROR_UNKNOWN_KEY,
          refused ? SAFEGUARD_ISSUE_SEVERITY_ERROR : SAFEGUARD_ISSUE_SEVERITY_WARNING, &place,
          instead != NULL ? instead : find_meant (own, keys, node->key),
          "the '%s' request does not use the key '%s'%s", request->verb, node->key, why);
    }

  return safeguard_request_check (request, error);
}
