/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-result-private.h"

/* Meetings that are read together. It keeps their matters arising, but not their results. */
typedef struct _SafeguardMeetingSeries SafeguardMeetingSeries;

SafeguardMeetingSeries *safeguard_meeting_series_new (void);
void safeguard_meeting_series_free (SafeguardMeetingSeries *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardMeetingSeries, safeguard_meeting_series_free)

/* Returns the meeting's position, from 0. Add every meeting before following any up. */
guint safeguard_meeting_series_add (SafeguardMeetingSeries *self, SafeguardResult *result);
/* The meeting's own @result, with later meetings' matters arising applied. (transfer full) */
SafeguardResult *safeguard_meeting_series_follow_up (SafeguardMeetingSeries *self,
                                                     guint position,
                                                     SafeguardResult *result);
/* Once all are followed up: why any of the meeting's matters arising are not counted. The strings
 * have no full stop. */
const GPtrArray *safeguard_meeting_series_peek_faults (SafeguardMeetingSeries *self,
                                                       guint position);
