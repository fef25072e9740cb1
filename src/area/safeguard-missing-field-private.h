/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Says what a missing field is for, because a name such as 'action' may not. */
#pragma once

#include "safeguard-fields-private.h"

/* If @error is for a missing field of @fields, adds that field's label. @fields and the event's @id
 * may be NULL. */
void
safeguard_error_label_missing_field (GError **error, const SafeguardFields *fields, const char *id);
