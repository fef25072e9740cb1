/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Which entries came after others, and so can answer or end them. */
#pragma once

#include "area/safeguard-plan-private.h"

/* --- safeguard-entry-order.c */

/* An entry is something that an event says, and when that went into the record. An event's date
 * cannot show what its writer knew, because a report is often entered some time after it happened.
 */
typedef struct
{
  SafeguardEvent *event; /* borrowed from the history */
  guint number;          /* higher for an entry that was made later; from 1 */
  gint64 recorded;       /* G_MININT64 if it is not known, as in a converted file */
} SafeguardEntry;

typedef struct _SafeguardEntryOrder SafeguardEntryOrder;

/* The first call must be during the evaluation, after the history has stopped changing. */
const SafeguardEntryOrder *safeguard_entry_order_peek (SafeguardResult *result);
/* @history must outlive it, and must not change. */
SafeguardEntryOrder *safeguard_entry_order_new (SafeguardHistory *history);
void safeguard_entry_order_free (SafeguardEntryOrder *self);
/* The entry that gave @field its current value, which may be a correction. If @field is NULL, it is
 * the entry that first added @event. */
SafeguardEntry safeguard_entry_order_find (const SafeguardEntryOrder *self,
                                           SafeguardEvent *event,
                                           const char *field);

/* The same for an event of @result. */
SafeguardEntry
safeguard_result_find_entry (SafeguardResult *result, SafeguardEvent *event, const char *field);

SafeguardDayNumber safeguard_entry_get_day (const SafeguardEntry *self);
/* How many days after its date the entry was made, or G_MAXINT if that is not known. */
int safeguard_entry_get_delay (const SafeguardEntry *self);
gboolean safeguard_entry_is_dated_before (const SafeguardEntry *self, const SafeguardEntry *other);
/* Whether @answer, which may be a decision, was given by someone who could have known of @report.
 */
gboolean safeguard_entry_covers (const SafeguardEntry *answer, const SafeguardEntry *report);

/* --- safeguard-old-entries.c */

/* Whether @event, an entry of @result, was first recorded over three months after its date, or is a
 * row from before its record's `live-from`. A rule that questions an ending leaves such an entry
 * alone, so that loading years of closed cases does not reopen them. An entry that does not say
 * when it was recorded counts as typed on its date. */
gboolean safeguard_result_is_old_entry (SafeguardResult *result, SafeguardEvent *event);
/* The same for an event's @first version. */
gboolean safeguard_entry_is_old (SafeguardEntry first);

/* --- safeguard-record-milestones.c */

/* A milestone is an event that shows that a record has moved past its earlier steps. Those that
 * nobody ticked stay on the checklist, as not recorded. */

typedef struct
{
  SafeguardEntry entry;
  const char *because; /* the reason that an ended step gives */
  SafeguardHistory *history;
  const SafeguardEntryOrder *order;
} SafeguardMilestone;

/* Whether @event was entered after the milestone or has a later date. Filling in an earlier step
 * afterwards does not count, but a report does. */
gboolean safeguard_milestone_precedes (const SafeguardMilestone *self, SafeguardEvent *event);
/* Whether the milestone can end @item, which is one of its earlier steps. It never ends danger, an
 * agreed action, or work that began later. */
gboolean safeguard_milestone_can_end (const SafeguardMilestone *self,
                                      const SafeguardItemParts *item);
/* Adds a notice that names the checklist's @items, unless there are none. */
void safeguard_milestone_name_undone (SafeguardPlan *plan, const GPtrArray *items);

/* A step that is not recorded is not a breach. This removes the overdue clocks of such steps from
 * the result's parts. Call it last in evaluate(). */
void safeguard_record_milestones_remove_clocks (SafeguardResult *result);

/* For an immediate risk that @report recorded before a milestone, and nobody has ended. The advice
 * stays urgent, but asks whether the risk has ended. @item is the step to call 999. */
void safeguard_milestone_ask_about_risk (SafeguardPlan *plan,
                                         SafeguardChecklistItem *item,
                                         SafeguardEvent *report);
