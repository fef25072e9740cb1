/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-issue-private.h"

/* A log for rules that are compiled only to find their problems, and never answer a question. Work
 * that only makes answers quicker can then be put off. */
SafeguardIssueLog *safeguard_issue_log_new_trial (gboolean strict);
gboolean safeguard_issue_log_is_trial (const SafeguardIssueLog *log);
