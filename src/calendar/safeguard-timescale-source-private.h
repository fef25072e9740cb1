/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-timescale-rule-private.h"

/* The national rule, if @self is an expired rule for the same duty. Otherwise @self. */
const SafeguardTimescaleRule *
safeguard_timescale_rule_get_source (const SafeguardTimescaleRule *self);
