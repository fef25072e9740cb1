/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-record-private.h"

/* The lowest format of a stored record that can have @event. */
int safeguard_event_get_format (SafeguardEvent *event);
