/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-request-private.h"

/* Chooses the rules and the time for a request that does not give them. Call it once, after
 * safeguard_request_read() has succeeded. */
void safeguard_request_apply_defaults (SafeguardRequest *request, const SafeguardAside *aside);
