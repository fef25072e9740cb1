/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-kind-private.h"

const SafeguardKind safeguard_kind_dispute
    = {.name = "dispute", .max_events = SAFEGUARD_CASE_MAX_EVENTS};
