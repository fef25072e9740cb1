/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gets the field and the advice about danger from an error. */
#include "safeguard-error-private.h"

#include <string.h>

#include "safeguard-phrase-private.h"

/* An error that comes back from a binding has only its code and its message. So this is the one
 * place that reads the layout of safeguard_issue_to_text() and safeguard_error_name_event(). */

/* Returns the rest of @message, or all of it if it does not start with the advice. */
static const char *
skip_danger (const char *message)
{
  const char *advice = safeguard_phrase ("danger-named");

  return g_str_has_prefix (message, advice) && message[strlen (advice)] == '\n'
             ? message + strlen (advice) + 1
             : message;
}

/* The first group of @pattern in @text, or NULL. (transfer full) */
static char *
find_group (const char *pattern, const char *text)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_ANCHORED | G_REGEX_RAW, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  return g_regex_match (regex, text, 0, &match) ? g_match_info_fetch (match, 1) : NULL;
}

static char *
read_field (const char *message, SafeguardError code)
{
  /* A source has a line and a column, is one of our own names, or looks like a file. */
  static const char source[]
      = "(.+?:\\d+:\\d+: |(?:record|event|fields|mapping|extract): "
        "|(?:[A-Za-z]:)?[^:']*(?:[/\\\\][^:']*|\\.(?i:jsonl?|ya?ml|csv|txt|bak)): )";

  if (code == SAFEGUARD_ERROR_FILE_UNREADABLE || code == SAFEGUARD_ERROR_FILE_UNWRITABLE
      || code == SAFEGUARD_ERROR_SAVE_CONFLICT)
    return NULL;
  if (g_str_has_prefix (message, "in the event"))
    return find_group ("in the event[^:]*, field '([^\\s:]+)': ", message);

  g_autofree char *start = find_group (source, message);

  return find_group ("(?:[^\\s:]+: )?([^\\s:]+): ", message + (start != NULL ? strlen (start) : 0));
}

/**
 * safeguard_error_dup_field:
 * @error: an error
 *
 * Gets the field that an error is about, such as "pence", so that a form can mark it. For a stored
 * record or a pack, it is a path such as "events[2].at".
 *
 * Returns: (transfer full) (nullable): the field, or %NULL if the error is not about one field or
 *   is from another library
 *
 * Since: 1.9
 */
char *
safeguard_error_dup_field (const GError *error)
{
  g_return_val_if_fail (error != NULL, NULL);

  SafeguardIssue *issue = safeguard_error_peek_issue (error);

  if (issue != NULL)
    return g_strdup (safeguard_issue_get_path (issue));

  return error->domain == SAFEGUARD_ERROR
             ? read_field (skip_danger (error->message), (SafeguardError)error->code)
             : NULL;
}

/**
 * safeguard_error_dup_danger:
 * @error: an error
 *
 * Gets the advice to call 999, if the rejected input or its record reports immediate danger. Show
 * it before anything else. The error's message starts with the same advice.
 *
 * Returns: (transfer full) (nullable): the advice, or %NULL if the error reports no danger. That
 *   does not mean that the child is safe
 *
 * Since: 1.9
 */
char *
safeguard_error_dup_danger (const GError *error)
{
  g_return_val_if_fail (error != NULL, NULL);

  const char *rest = skip_danger (error->message);

  return rest != error->message ? g_strndup (error->message, (gsize)(rest - error->message) - 1)
                                : NULL;
}
