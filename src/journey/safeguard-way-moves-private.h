/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-way-strands-private.h"

/* A child's move between areas, as either area records it. */

gboolean safeguard_happening_move_out (SafeguardHappening *self);
gboolean safeguard_happening_move_in (SafeguardHappening *self);
/* The new area has held its conference, or has accepted the open work in writing. Returns FALSE if
 * no work moved there. */
gboolean safeguard_happening_take_over (SafeguardHappening *self, gboolean at_conference);
/* Applies to an enquiry, a child who moved in without a plan, or one who moved away during an
 * enquiry. */
gboolean safeguard_happening_require_no_conference (SafeguardHappening *self);
/* At its conference, this area adopts the other area's plan, and the review dates start again.
 * Returns FALSE if there is no such plan. */
gboolean safeguard_happening_adopt_plan (SafeguardHappening *self, guint referral);
/* A plan that begins before this area's conference still belongs to the other area. */
void safeguard_happening_mark_elsewhere (SafeguardHappening *self, guint plan);
