/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-duties-private.h"

/* The SafeguardDuty objects, with the most serious first. Borrowed. */
const GPtrArray *safeguard_duties_peek_all (const SafeguardDuties *self);
