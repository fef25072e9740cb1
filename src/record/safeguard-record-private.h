/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-event-private.h"
#include "safeguard-hold-private.h"

/* A module's record embeds this as its first member, and defines its type with G_DEFINE_FINAL_TYPE
 * (..., SAFEGUARD_TYPE_RECORD). */
struct _SafeguardRecord
{
  GObject parent_instance;

  GRecMutex lock;            /* protects all mutable state, including the subclass's */
  GPtrArray *events;         /* SafeguardEvent, in the order added */
  GHashTable *ids;           /* set of borrowed ids; NULL: none yet */
  gboolean accepts_any_name; /* of an organisation, as the records of an area do */

  /* For safeguard_record_fail(), which reads each event only once. */
  guint n_read_for_danger;
  SafeguardMoment danger_reported; /* it has no day if those events show no danger */
};

/* Locks a record of any subclass. */
#define SAFEGUARD_HOLD_RECORD(record) SAFEGUARD_HOLD (&((SafeguardRecord *)(record))->lock)

struct _SafeguardRecordClass
{
  GObjectClass parent_class;

  /* Makes an empty record of the same type, with the subclass's data as known at that instant. The
   * base class then copies the events. */
  SafeguardRecord *(*copy_as_known) (SafeguardRecord *self, GDateTime *known);
  /* Validates an event, failing with UNKNOWN_EVENT or another error. If this is NULL, any event is
   * accepted. It is the last check, so an accepted event is always appended. */
  gboolean (*accepts_event) (SafeguardRecord *self, SafeguardEvent *event, GError **error);
  /* Replaces all of safeguard_record_append(), and is called without the lock. May be NULL. */
  gboolean (*append) (SafeguardRecord *self, SafeguardEvent *event, GError **error);
  /* Yes if the record's facts, together with @text, report immediate danger. No if @text is an
   * event that ends it. @text is a type of event, a fact, a note or NULL. This may be NULL. */
  SafeguardAnswer (*read_danger) (SafeguardRecord *self, const char *text);
};

/* Puts the advice to call 999 in @error, if @record or the input that it @rejected reports danger.
 * That is a type of event, a fact, a note or NULL. Returns FALSE. */
gboolean safeguard_record_fail (gpointer record, const char *rejected, GError **error);

/* Appends @event without any check. The caller has the lock. */
void safeguard_record_store (SafeguardRecord *self, SafeguardEvent *event);
/* Adds the already validated events of a record of the same kind. @self must be new and unshared,
 * because it is not locked. */
void safeguard_record_take_events (SafeguardRecord *self, SafeguardRecord *from);
/* As safeguard_record_append_event(), of a moment that is known. */
gboolean safeguard_record_append_at (SafeguardRecord *self,
                                     const char *type,
                                     const SafeguardMoment *when,
                                     GError **error);
/* The first moment at which an event of @type happened. FALSE if it never did. @type is any string.
 */
gboolean
safeguard_record_find_first (SafeguardRecord *self, const char *type, SafeguardMoment *out);
guint safeguard_record_get_n_events (SafeguardRecord *self);
/* Whether an event on the record has that id. */
gboolean safeguard_record_has_id (SafeguardRecord *self, const char *id);
/* Borrowed. */
SafeguardEvent *safeguard_record_peek_event (SafeguardRecord *self, guint position);
/* The events' indexes, sorted by date and then by any time. An event with no time follows those of
 * its day that were appended before it. (transfer full) */
guint *safeguard_record_order (SafeguardRecord *self);
/* The same for any array of events. */
guint *safeguard_events_order (const GPtrArray *events);
