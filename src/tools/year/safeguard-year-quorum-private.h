/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-year-answers-private.h"

/* Returns FALSE if the quorum cannot be checked. The table of meetings gives the reason. */
gboolean safeguard_year_meeting_was_inquorate (const SafeguardYearAsked *asked,
                                               const SafeguardYearMeeting *meeting);
