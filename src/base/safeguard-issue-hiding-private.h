/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-issue-private.h"

/* Whether the message leaves out words of the input because they may be personal. The reader then
 * needs the place to find them. Set it before the issue is shared. */
void safeguard_issue_set_hides_words (SafeguardIssue *self, gboolean hides_words);
gboolean safeguard_issue_get_hides_words (SafeguardIssue *self);
