/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* The parts of an event, which are all copied. Strings are UTF-8, or NULL if unknown. */
typedef struct
{
  const char *type;
  SafeguardMoment when;
  const char *id;
  GDateTime *recorded;
  const char *by;
  const char *payload;     /* as JSON text */
  SafeguardDocument *read; /* or as a parsed map, which becomes text on demand */
} SafeguardEventParts;

/* Returns NULL with an error if the type is not an id, or the date is out of range. */
SafeguardEvent *safeguard_event_make (const SafeguardEventParts *parts, GError **error);
/* The same with the time as text. If that is NULL, the time in @parts is used. */
SafeguardEvent *
safeguard_event_make_at (const SafeguardEventParts *parts, const char *when, GError **error);
/* Parses the event's other fields, which may be an empty map. Returns NULL with an error, whose
 * source is "payload", if they are not JSON. (transfer full) */
SafeguardDocument *safeguard_event_read_payload (SafeguardEvent *self, GError **error);
/* The same, but cached. Borrowed. */
const SafeguardNode *safeguard_event_peek_payload (SafeguardEvent *self, GError **error);
/* One text of the payload; NULL without it. Borrowed. */
const char *safeguard_event_peek_particular (SafeguardEvent *self, const char *name);
/* When it happened; borrowed. */
const SafeguardMoment *safeguard_event_peek_moment (SafeguardEvent *self);
/* When it was recorded, in microseconds since 1970; G_MININT64 if that is not known. */
gint64 safeguard_event_peek_recorded (SafeguardEvent *self);
