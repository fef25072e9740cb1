/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What other modules may call for a process's record. */
#pragma once

#include <safeguard/safeguard.h>

#include "area/safeguard-plan-private.h"
#include "safeguard-typed-event-private.h"

/* --- safeguard-process-courses.c */

/* If @type, which may be NULL, gives a course's attendance, returns an entry of that type whose
 * date or fields differ from those of @event. Otherwise returns NULL. */
SafeguardEvent *safeguard_course_find_other_session (SafeguardHistory *history,
                                                     const SafeguardTypedEvent *type,
                                                     SafeguardEvent *event);

/* --- safeguard-process-lists.c */

/* The act's own item, if @item is its task for one name. Otherwise NULL. */
const SafeguardItemParts *safeguard_process_lists_find_step (SafeguardResult *result,
                                                             const SafeguardItemParts *item);

/* --- safeguard-process-rounds.c */

/* Whether @act is needed again and again until the process closes. */
gboolean safeguard_process_act_recurs (const SafeguardProceedingRuling *ruling,
                                       const SafeguardActRule *act);

/* --- safeguard-process-subject.c */

/* The id of the process that @result follows, or NULL. */
const char *safeguard_stored_process_get_id (SafeguardResult *result);
/* Whether its rules say that it is `about` @subject, such as "child" or "partnership". */
gboolean safeguard_stored_process_is_about (SafeguardResult *result, const char *subject);
