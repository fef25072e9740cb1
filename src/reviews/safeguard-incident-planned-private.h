/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* The id of the incident event that @said is only a plan for, or NULL. For such a name,
 * safeguard_reviews_understand_event() returns @said, which no rule counts. (transfer full) */
char *safeguard_reviews_find_planned_event (SafeguardReviews *self, const char *said);
