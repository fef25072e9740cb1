/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* What an event is made of, all of it copied. The texts are UTF-8; what is not known is NULL. */
typedef struct
{
  const char *type;
  SafeguardMoment when;
  const char *id;
  GDateTime *recorded;
  const char *by;
  const char *payload;     /* as JSON text, ... */
  SafeguardDocument *read; /* ... or read: a map, written as text when somebody asks for that */
} SafeguardEventParts;

/* NULL with an error if the type is no id, or nothing is computed so far away. */
SafeguardEvent *safeguard_event_make (const SafeguardEventParts *parts, GError **error);
/* The same of a moment as it was written; NULL: it was read before, and stands in @parts. */
SafeguardEvent *
safeguard_event_make_at (const SafeguardEventParts *parts, const char *when, GError **error);
/* What else belongs to the event; an empty map if nothing does. NULL with an error if it is no
 * JSON. Errors call it "payload". (transfer full) */
SafeguardDocument *safeguard_event_read_payload (SafeguardEvent *self, GError **error);
/* The same for who asks more than once: it is read once, and kept. Borrowed. */
const SafeguardNode *safeguard_event_peek_payload (SafeguardEvent *self, GError **error);
/* One text of the payload; NULL without it. Borrowed. */
const char *safeguard_event_peek_particular (SafeguardEvent *self, const char *name);
/* When it happened; borrowed. */
const SafeguardMoment *safeguard_event_peek_moment (SafeguardEvent *self);
/* When it was recorded, in microseconds since 1970; G_MININT64 if that is not known. */
gint64 safeguard_event_peek_recorded (SafeguardEvent *self);
