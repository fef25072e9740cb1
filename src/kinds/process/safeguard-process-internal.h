/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the files of this folder share. No other module includes it. */
#pragma once

#include "area/safeguard-plan-private.h"
#include "safeguard-kind-process-private.h"

/* --- safeguard-process-chase.c */

/* Whether @parts, the item for @act, is for today because its date has passed. @act may be NULL. */
gboolean safeguard_process_item_is_chased (const SafeguardItemParts *parts,
                                           SafeguardResult *result,
                                           const SafeguardProceedingRuling *ruling,
                                           const SafeguardActRule *act);

/* --- safeguard-process-follow-ups.c */

/* Adds a task for each answer that starts its field's `follow-up`. */
void safeguard_follow_ups_propose (SafeguardPlan *plan, SafeguardProceedingRuling *ruling);

/* --- safeguard-process-lists.c */

/* Gives each act with `once-for-each` a task for every name in its list. Call this once
 * @plan has the steps of the process. */
void safeguard_process_lists_propose (SafeguardPlan *plan, SafeguardProceedingRuling *ruling);

/* --- safeguard-process-opening.c */

/* The fields that packs give to the act that opens a process. The form is drawn before the process
 * is chosen, so it has the fields of every process, and requires none of them. */

void safeguard_opening_add_fields (SafeguardFields *fields, const GPtrArray *procedures);
/* Checks that @opened has the required fields of @procedure, and no field of another process in
 * @procedures. */
gboolean safeguard_opening_check (const SafeguardProcedure *procedure,
                                  const GPtrArray *procedures,
                                  SafeguardEvent *opened,
                                  GError **error);

/* --- safeguard-process-restarts.c */

/* Asks for a new record if the act that opens the process is dated after the first concern, or
 * after work on it began. Only a process with urgent steps gets this. */
void safeguard_restarts_propose (SafeguardPlan *plan,
                                 const SafeguardProceedingRuling *ruling,
                                 SafeguardEvent *opened);

/* --- safeguard-process-rounds.c */

/* Whether the process is open, and at a stage that has @act. */
gboolean safeguard_process_act_is_current (const SafeguardProceedingRuling *ruling,
                                           const SafeguardActRule *act);
/* Changes the item for @act, which has been done, into the item for the next time. */
void safeguard_process_item_repeat (SafeguardItemParts *parts, gboolean is_current);
/* Gives the item for @act any due date that has been agreed since the act was last done. If
 * there is none, `x-sooner` may bring a suggested date forward. */
void safeguard_process_item_use_agreed_date (SafeguardItemParts *parts,
                                             SafeguardResult *result,
                                             const SafeguardProceedingRuling *ruling,
                                             const SafeguardActRule *act);

/* --- safeguard-process-undone.c */

/* Keeps each urgent step open after closure. If the closure is old history, or a tick says that the
 * step is no longer needed, it is named as ended undone instead. Call this once the steps are
 * listed. */
void safeguard_process_keep_urgent_steps (SafeguardPlan *plan,
                                          const SafeguardProceedingRuling *ruling);
