/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-way-strands-private.h"

/* A child's move between areas, as either area records it. */

gboolean safeguard_event_context_move_out (SafeguardEventContext *self);
gboolean safeguard_event_context_move_in (SafeguardEventContext *self);
/* The new area has held its conference, or has accepted the open work in writing. Returns FALSE if
 * no work moved there. */
gboolean safeguard_event_context_take_over (SafeguardEventContext *self, gboolean at_conference);
/* Applies to an enquiry, a child who moved in without a plan, or one who moved away during an
 * enquiry. */
gboolean safeguard_event_context_require_no_conference (SafeguardEventContext *self);
/* At its conference, this area adopts the other area's plan, and the review dates start again. If
 * the conference makes no plan, that plan ends. Returns FALSE if there is no such plan. */
gboolean safeguard_event_context_adopt_plan (SafeguardEventContext *self, guint referral);
/* A plan that begins before this area's conference still belongs to the other area. */
void safeguard_event_context_mark_elsewhere (SafeguardEventContext *self, guint plan);
