/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-meeting-private.h"

#define SAFEGUARD_MINUTE_CHAIRS_RULING                                                             \
  "Minute the chair's decision on whether to go ahead without a quorum."

/* Stops the summary from stating that the quorum was missed. Call it before the summary is made. */
void safeguard_meeting_ruling_note_missing_time (SafeguardMeetingRuling *self);
/* Whether a missing time may be the only reason that the quorum was missed. */
gboolean safeguard_meeting_ruling_is_in_doubt (SafeguardMeetingRuling *self);
