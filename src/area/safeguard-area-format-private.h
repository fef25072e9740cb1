/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-record-private.h"

/* Sets the "x-" members in the map @changes. A null removes the member. */
gboolean safeguard_area_record_merge_extras (SafeguardAreaRecord *self,
                                             const SafeguardNode *changes,
                                             GError **error);
/* The lowest format of a stored record that can have @event. */
int safeguard_event_get_format (SafeguardEvent *event);
