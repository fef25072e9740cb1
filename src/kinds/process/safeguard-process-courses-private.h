/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A course's record is for one session, so the year would not count a second. */
#pragma once

#include "safeguard-history-private.h"
#include "safeguard-typed-event-private.h"

/* If @type, which may be NULL, gives a course's attendance, returns an entry of that type whose
 * date or fields differ from those of @event. Otherwise returns NULL. */
SafeguardEvent *safeguard_course_find_other_session (SafeguardHistory *history,
                                                     const SafeguardTypedEvent *type,
                                                     SafeguardEvent *event);
