/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recovers the text of an event's payload that is not a JSON object. */
#pragma once

#include "safeguard-event-private.h"

/* Whether @event has a payload that cannot be read. One that is blank or "null" has lost nothing,
 * so it does not count. */
gboolean safeguard_event_has_unreadable_payload (SafeguardEvent *event);
/* The text values in such a payload. Its keys are left out, because `{"child-died": false` would be
 * read as a death. (transfer full) */
char *safeguard_event_recover_text (SafeguardEvent *event);
/* The fields to use for an event that has none that can be read. Any recovered text is in the field
 * `payload`. (transfer full) */
SafeguardDocument *safeguard_event_recover_fields (SafeguardEvent *event, GError **error);
