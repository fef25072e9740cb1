/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"
#include "safeguard-result-private.h"

/* The steps of a record's process. A kind adds them to an array in its add_checklist(). */

/* Every string is borrowed, and only @id and @name are required. The date 0 means none. */
typedef struct
{
  const char *id; /* unique in the checklist, such as "information-received/school" */
  const char *name;
  const char *section;
  SafeguardItemState state;
  const char *who;
  SafeguardDayNumber due;
  gboolean suggested;
  SafeguardDayNumber done;
  const char *act;
  const char *subject;
  const char *subject_field; /* the field of @act that takes @subject; a static string */
} SafeguardItemParts;

/* Copies the strings. An item with a suggested date is made due instead of overdue. */
SafeguardChecklistItem *safeguard_checklist_item_new (const SafeguardItemParts *parts);
const SafeguardItemParts *safeguard_checklist_item_peek_parts (SafeguardChecklistItem *self);
void safeguard_checklist_item_write (gpointer item, SafeguardJson *json);

/* Done, overdue or due, from the dates in @parts. */
SafeguardItemState safeguard_item_parts_find_state (const SafeguardItemParts *parts,
                                                    SafeguardDayNumber today);
/* Sets the state and the dates from @clock, and who is responsible if the clock says. */
void safeguard_item_parts_use_clock (SafeguardItemParts *parts, SafeguardClock *clock);

/* Sees each item before it is added to @out. It may change @parts, and may add other items to @out,
 * which then come first. It returns FALSE to leave the item out. */
typedef gboolean (*SafeguardItemFilter) (SafeguardItemParts *parts, GPtrArray *out, gpointer data);

/* Adds the steps of the procedure that @ruling follows, with a section for each stage. The id of an
 * item is its act. An optional act is listed once it is recorded, and a stage with a condition once
 * the condition is met. A timescale that no act meets is an item too, with the timescale's id.
 * @filter may be NULL. */
void safeguard_checklist_add_procedure (SafeguardResult *result,
                                        SafeguardProceedingRuling *ruling,
                                        SafeguardItemFilter filter,
                                        gpointer data,
                                        GPtrArray *out);
/* Adds an item for the duty @clock, with the timescale's id. @section may be NULL. */
void safeguard_checklist_add_clock (SafeguardResult *result,
                                    SafeguardClock *clock,
                                    const char *section,
                                    SafeguardItemFilter filter,
                                    gpointer data,
                                    GPtrArray *out);
