/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-record-private.h"

/* Like safeguard_record_fail(), for the type and the fields of @event. Returns FALSE. */
gboolean
safeguard_record_reject_event (SafeguardRecord *self, SafeguardEvent *event, GError **error);
