/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-record-private.h"

/* As safeguard_record_append(), for events whose ids are known to differ, such as those of a
 * history. The ids are not indexed until somebody looks for one. @self must be new and unshared,
 * because it is not locked. */
gboolean
safeguard_record_append_distinct (SafeguardRecord *self, SafeguardEvent *event, GError **error);
