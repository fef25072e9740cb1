/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-issue-private.h"

/* Before the issue is shared: replaces its remedy. NULL means the remedy of its code. */
void safeguard_issue_set_remedy (SafeguardIssue *self, const char *remedy);
