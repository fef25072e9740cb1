/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-timescales-private.h"

/* The events that start, meet, pause or end any timescale. Ends in NULL. (transfer container) */
const char **safeguard_timescales_list_events (SafeguardTimescales *self);
/* Adds those of @rule to @events, unless it has them. They are borrowed. */
void safeguard_timescale_rule_add_events (const SafeguardTimescaleRule *rule, GPtrArray *events);
