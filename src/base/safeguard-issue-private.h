/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-error-private.h"

SafeguardIssue *safeguard_issue_new (SafeguardError code,
                                     SafeguardIssueSeverity severity,
                                     const SafeguardPlace *place,
                                     const char *nearest,
                                     const char *message);
/* The same as @issue, at another place. */
SafeguardIssue *safeguard_issue_new_at (SafeguardIssue *issue, const SafeguardPlace *place);
/* An error with a remedy of its own, where that of its code would be no help. */
SafeguardIssue *safeguard_issue_new_advised (SafeguardError code,
                                             const SafeguardPlace *place,
                                             const char *message,
                                             const char *remedy);

/* A parser's errors and warnings. A strict log, for authors, rejects unknown keys. A tolerant one
 * only warns, so that packs for a newer library can be used. */
typedef struct _SafeguardIssueLog SafeguardIssueLog;

SafeguardIssueLog *safeguard_issue_log_new (gboolean strict);
void safeguard_issue_log_free (SafeguardIssueLog *log);
gboolean safeguard_issue_log_is_strict (const SafeguardIssueLog *log);
/* Sets a borrowed map in which unknown keys with scalar values are ignored, such as an exported row
 * with extra columns. It may be NULL. */
void safeguard_issue_log_let_be (SafeguardIssueLog *log, gconstpointer map);
gboolean safeguard_issue_log_lets_be (const SafeguardIssueLog *log, gconstpointer map);
void safeguard_issue_log_add (SafeguardIssueLog *log,
                              SafeguardError code,
                              const SafeguardPlace *place,
                              const char *nearest,
                              const char *format,
                              ...) G_GNUC_PRINTF (5, 6);
/* As add, at another severity than the registry's. */
void safeguard_issue_log_add_at (SafeguardIssueLog *log,
                                 SafeguardError code,
                                 SafeguardIssueSeverity severity,
                                 const SafeguardPlace *place,
                                 const char *nearest,
                                 const char *format,
                                 ...) G_GNUC_PRINTF (6, 7);
/* Whether further issues are only counted. */
gboolean safeguard_issue_log_is_full (const SafeguardIssueLog *log);
/* Adds an issue from another log. */
void safeguard_issue_log_add_issue (SafeguardIssueLog *log, SafeguardIssue *issue);
void safeguard_issue_log_take_error (SafeguardIssueLog *log, GError *error);
/* The most steps for expanding conditions before they are rejected as too complex. It takes under a
 * second, and is 100 times what any partnership's pack needs. */
#define SAFEGUARD_TERMS_BUDGET 40000000
/* The steps that remain. All the rules in a pack share one budget. */
gint64 *safeguard_issue_log_get_work (SafeguardIssueLog *log);
/* Counts only the issues that were kept. */
guint safeguard_issue_log_get_n_issues (const SafeguardIssueLog *log);
guint safeguard_issue_log_get_n_errors (const SafeguardIssueLog *log);
/* FALSE, with the first error set, if there was one. */
gboolean safeguard_issue_log_check (SafeguardIssueLog *log, GError **error);
/* A list of SafeguardIssue, in the order reported. (transfer full) */
GListModel *safeguard_issue_log_to_list (const SafeguardIssueLog *log);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardIssueLog, safeguard_issue_log_free)
