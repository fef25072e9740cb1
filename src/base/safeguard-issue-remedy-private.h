/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-issue-private.h"

/* Before the issue is shared: replaces its remedy. NULL means the remedy of its code. */
void safeguard_issue_set_remedy (SafeguardIssue *self, const char *remedy);
/* Like safeguard_error_set(), for a problem that the usual remedy of @code would not fix. */
void safeguard_error_set_with_remedy (GError **error,
                                      SafeguardError code,
                                      const SafeguardPlace *place,
                                      const char *remedy,
                                      const char *format,
                                      ...) G_GNUC_PRINTF (5, 6);
/* Replaces the remedy of @error, which may be NULL or unset. */
void safeguard_error_set_remedy (GError **error, const char *remedy);
/* The remedy that was given for this issue, or NULL if it has the usual remedy of its code. */
const char *safeguard_issue_peek_own_remedy (SafeguardIssue *self);
/* Before the issue is shared: its message names the field, so its text leaves out the path. */
void safeguard_issue_set_names_field (SafeguardIssue *self);
/* The message without the ids of an event and its field, for a form to show beside that field. It
 * is NULL unless it was set, which must be before the issue is shared. */
void safeguard_issue_set_brief (SafeguardIssue *self, const char *brief);
const char *safeguard_issue_peek_brief (SafeguardIssue *self);

/* Sets @error, with a remedy and no position. Returns FALSE. */
static inline gboolean
safeguard_error_set_advised (GError **error,
                             SafeguardError code,
                             const char *message,
                             const char *remedy)
{
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (code, NULL, message, remedy);

  safeguard_error_set_issue (error, issue);

  return FALSE;
}
