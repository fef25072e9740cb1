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
