/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-private.h"

/* Before the area is shared: makes every record use the rules of @day, unless that is 0. */
void safeguard_area_set_policy_day (SafeguardArea *self, SafeguardDayNumber day);
