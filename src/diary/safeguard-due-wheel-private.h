/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* A timing wheel with a slot for each hour, so that advancing visits only the hours that have
 * passed. Items are small numbers from the caller, which index an array. Times are microseconds
 * since 1970, clamped to the years 1978 to 2100. It is not thread-safe. */
typedef struct _SafeguardDueWheel SafeguardDueWheel;

SafeguardDueWheel *safeguard_due_wheel_new (void);
void safeguard_due_wheel_free (SafeguardDueWheel *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardDueWheel, safeguard_due_wheel_free)

/* Sets the item's due time. If that has passed, the next advance reports it, unless @told says that
 * it was already reported. */
void safeguard_due_wheel_schedule (SafeguardDueWheel *self, gint32 item, gint64 due, gboolean told);
/* Nothing happens if the item is not scheduled. */
void safeguard_due_wheel_cancel (SafeguardDueWheel *self, gint32 item);
/* Whether an advance has reported it. */
gboolean safeguard_due_wheel_is_told (const SafeguardDueWheel *self, gint32 item);

/* Adds to @items (of gint32) those due after @after and not after @upto, hour by hour and in no
 * order within an hour. */
void safeguard_due_wheel_collect (const SafeguardDueWheel *self,
                                  gint64 after,
                                  gint64 upto,
                                  GArray *items);
/* Advances to @to, and adds the newly due items to @items. They stay scheduled. An earlier @to does
 * not move time back, and reports only items that were scheduled late. */
void safeguard_due_wheel_advance (SafeguardDueWheel *self, gint64 to, GArray *items);
