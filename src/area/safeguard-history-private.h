/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-event-private.h"

/* The events of a record with its corrections applied. A corrected event keeps its id and its
 * position. */
typedef struct _SafeguardHistory SafeguardHistory;

#define SAFEGUARD_EVENT_RETRACTED "retracted"
#define SAFEGUARD_FIELD_CORRECTS "corrects"
#define SAFEGUARD_FIELD_REASON "correction-reason"
#define SAFEGUARD_FIELD_RECORDED_BY "recorded-by"
#define SAFEGUARD_EVENT_STEP_DONE "step-done"
#define SAFEGUARD_EVENT_STEP_REOPENED "step-reopened"
#define SAFEGUARD_FIELD_STEP "step"

SafeguardHistory *safeguard_history_new (void);
void safeguard_history_free (SafeguardHistory *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardHistory, safeguard_history_free)

/* Applies a stored event. A correction of an event that is not in the history changes nothing. */
void safeguard_history_apply (SafeguardHistory *self, SafeguardEvent *stored);
/* The events that had happened by @at, as a history that threads can share and nobody changes. The
 * others are added to @later, which gets a reference. If @at is NULL, it has all the events. */
SafeguardHistory *
safeguard_history_until (SafeguardHistory *self, const SafeguardMoment *at, GPtrArray *later);
/* Removes the events of @type from such a history, before it is shared. (transfer full) */
GPtrArray *safeguard_history_steal_type (SafeguardHistory *self, const char *type);
/* The events in the order in which they were first added. Borrowed until the next change. */
const GPtrArray *safeguard_history_get_events (SafeguardHistory *self);
gboolean safeguard_history_has_type (SafeguardHistory *self, const char *type);
/* The first text that any event gives for @field, or NULL. */
const char *safeguard_history_find_particular (SafeguardHistory *self, const char *field);
/* The same in the order in which they happened. (transfer container) */
GPtrArray *safeguard_history_sort_events (SafeguardHistory *self);
/* Every version of each event, in the order in which they were stored. The versions of an event
 * share its id. It may include events that are not in the history. Borrowed until the next change.
 */
const GPtrArray *safeguard_history_get_versions (SafeguardHistory *self);
/* Finds an event by its id or the id of one of its corrections. Returns NULL if there is none, or
 * if it was retracted. Borrowed. */
SafeguardEvent *safeguard_history_find (SafeguardHistory *self, const char *id);

/* The event that takes the place of @old once @correction is applied. Returns NULL if that is a
 * retraction. (transfer full) */
SafeguardEvent *safeguard_event_correct (SafeguardEvent *old, SafeguardEvent *correction);
/* A copy of @event without the fields in @without, which ends in NULL. (transfer full) */
SafeguardEvent *safeguard_event_without (SafeguardEvent *event, const char *const *without);
/* @event without "recorded-by", for the records that the rules take. (transfer full) */
SafeguardEvent *safeguard_event_for_rules (SafeguardEvent *event);
