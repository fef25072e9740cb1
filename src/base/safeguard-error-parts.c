/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-error-parts-private.h"

#include <string.h>

#include "safeguard-phrase-private.h"

/* An error that comes back from a binding has only its code and its message. So the message ends
 * with tags, which do not depend on its wording or on the name of a file:
 *
 *     ... Correct the value. [field=events[0].at] [danger] [wrong-value]
 *
 * The first two are optional. No tag contains a space. */
#define FIELD_TAG " [field="
#define DANGER_TAG " [danger]"

/* Where each tag starts. One that is absent starts where the next does. */
typedef struct
{
  gsize field, danger, code;
} Tags;

/* Where the word that ends at @end starts, including its space. Returns @end unless that word is a
 * tag that starts with @prefix. */
static gsize
find_tag (const char *message, gsize end, const char *prefix)
{
  gsize start = end;

  while (start > 0 && message[--start] != ' ')
    ;

  return end > 0 && message[end - 1] == ']' && g_str_has_prefix (message + start, prefix) ? start
                                                                                          : end;
}

static Tags
find_tags (const char *message)
{
  Tags tags = {.code = find_tag (message, strlen (message), " [")};

  tags.danger = find_tag (message, tags.code, DANGER_TAG);
  tags.field = find_tag (message, tags.danger, FIELD_TAG);

  return tags;
}

char *
safeguard_error_write_message (SafeguardIssue *issue)
{
  g_autofree char *text = safeguard_issue_to_text (issue);
  const char *path = safeguard_issue_get_path (issue);

  if (path == NULL)
    return g_steal_pointer (&text);

  g_autofree char *field = g_uri_escape_string (path, "[]/:'", TRUE);
  char *code = text + find_tags (text).code;

  *code = '\0';

  return g_strconcat (text, FIELD_TAG, field, "] ", code + 1, NULL);
}

gboolean
safeguard_error_has_danger (const GError *error)
{
  Tags tags = find_tags (error->message);
  const char *advice = safeguard_phrase ("danger-named");

  /* A caller may have added its own text at either end of the message. */
  return (error->domain == SAFEGUARD_ERROR && tags.danger < tags.code)
         || (g_str_has_prefix (error->message, advice) && error->message[strlen (advice)] == '\n');
}

void
safeguard_error_add_danger (GError *error)
{
  if (safeguard_error_has_danger (error))
    return;

  GString *message = g_string_new (error->message);

  g_string_insert (message, (gssize)find_tags (message->str).code, DANGER_TAG);
  g_string_prepend (g_string_prepend_c (message, '\n'), safeguard_phrase ("danger-named"));
  g_free (error->message);
  error->message = g_string_free (message, FALSE);
}

char *
safeguard_error_remove_tags (const GError *error)
{
  Tags tags = find_tags (error->message);
  const char *code = error->message + tags.code;

  memmove (error->message + tags.field, code, strlen (code) + 1);

  return error->message;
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

  Tags tags = find_tags (error->message);

  if (error->domain != SAFEGUARD_ERROR || tags.field == tags.danger)
    return NULL;

  return g_uri_unescape_segment (error->message + tags.field + strlen (FIELD_TAG),
                                 error->message + tags.danger - strlen ("]"), NULL);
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

  return safeguard_error_has_danger (error) ? g_strdup (safeguard_phrase ("danger-named")) : NULL;
}
