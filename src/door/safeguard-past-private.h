/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-request-private.h"

/* A person who gives a past "on" and no time wants the answer as at that date, so this moves the
 * request's time to the end of it. If the input has a later date, the time moves to that date
 * instead, so that no event is hidden. */
void safeguard_request_move_to_past (SafeguardRequest *request);
/* Marks @ruling as past if "on" and the request's time are both before today. @otherwise is the
 * date to use if the request has no time, or 0. A program's result never depends on today, unless
 * it asks for the answers that people get. */
void safeguard_request_mark_past (const SafeguardRequest *request,
                                  SafeguardDayNumber otherwise,
                                  SafeguardRuling *ruling);
