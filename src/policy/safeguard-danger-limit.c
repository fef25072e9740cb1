/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-danger-limit-private.h"

#include <string.h>

#include "safeguard-hint-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-node-private.h"

/* The latest entries are the likeliest to report danger that is still there. This is more than the
 * longest note. */
#define MAX_SEARCHED_BYTES (256 * 1024)

gboolean
safeguard_danger_search_is_limited (const GError *error, gsize length)
{
  if (g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE))
    return length > MAX_SEARCHED_BYTES;

  /* The file of a record is decoded before anything finds that it is too long. */
  return length > SAFEGUARD_DOCUMENT_MAX_BYTES
         && (g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_CONTAINS_NUL)
             || g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NOT_UTF8));
}

gsize
safeguard_danger_find_search_start (const char *text, gsize length)
{
  gsize start = length - MIN (length, MAX_SEARCHED_BYTES);
  /* Half a sentence could mean something else. */
  const char *entry = memchr (text + start, '{', length - start);

  return entry != NULL ? (gsize)(entry - text) : start;
}

void
safeguard_error_add_unchecked (GError **error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (*error);
  SafeguardPlace place = {.source = safeguard_issue_get_source (issue),
                          .line = safeguard_issue_get_line (issue),
                          .column = safeguard_issue_get_column (issue),
                          .path = safeguard_issue_get_path (issue)};
  g_autofree char *message
      = g_strconcat (safeguard_issue_peek_hinted_message (issue),
                     ". Apart from the latest, its notes were not checked for danger", NULL);
  g_autofree char *remedy = safeguard_issue_dup_hinted_remedy (issue);
  g_autoptr (SafeguardIssue) longer
      = safeguard_issue_new_advised (safeguard_issue_get_code (issue), &place, message, remedy);

  g_clear_error (error);
  safeguard_error_set_issue (error, longer);
}
