/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <glib-object.h>
#include <safeguard/safeguard-citation.h>
#include <safeguard/safeguard-summary.h>
#include <safeguard/safeguard-version-macros.h>

G_BEGIN_DECLS

/**
 * SafeguardItemState:
 * @SAFEGUARD_ITEM_STATE_DONE: an event records the step
 * @SAFEGUARD_ITEM_STATE_DUE: the step can be done now
 * @SAFEGUARD_ITEM_STATE_OVERDUE: its due date has passed. A suggested date is never overdue
 * @SAFEGUARD_ITEM_STATE_LATER: it waits for an earlier step
 * @SAFEGUARD_ITEM_STATE_NOT_NEEDED: it does not apply to this record
 * @SAFEGUARD_ITEM_STATE_NOT_RECORDED: a later step has happened, but no event records this one
 * @SAFEGUARD_ITEM_STATE_ADVICE: it is advice that goes with a task, and nobody has to record it.
 *   Since: 1.5
 *
 * The state of a [class@ChecklistItem].
 *
 * Since: 1.3
 */
typedef enum
{
  SAFEGUARD_ITEM_STATE_DONE = 0,
  SAFEGUARD_ITEM_STATE_DUE = 1,
  SAFEGUARD_ITEM_STATE_OVERDUE = 2,
  SAFEGUARD_ITEM_STATE_LATER = 3,
  SAFEGUARD_ITEM_STATE_NOT_NEEDED = 4,
  SAFEGUARD_ITEM_STATE_NOT_RECORDED = 5,
  SAFEGUARD_ITEM_STATE_ADVICE = 6,
} SafeguardItemState;

#define SAFEGUARD_TYPE_ITEM_STATE (safeguard_item_state_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
GType safeguard_item_state_get_type (void) G_GNUC_CONST;

#define SAFEGUARD_TYPE_CHECKLIST_ITEM (safeguard_checklist_item_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
G_DECLARE_FINAL_TYPE (
    SafeguardChecklistItem, safeguard_checklist_item, SAFEGUARD, CHECKLIST_ITEM, GObject)

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_checklist_item_get_id (SafeguardChecklistItem *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_checklist_item_get_name (SafeguardChecklistItem *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_checklist_item_get_section (SafeguardChecklistItem *self);

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardItemState safeguard_checklist_item_get_state (SafeguardChecklistItem *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_checklist_item_get_who (SafeguardChecklistItem *self);

SAFEGUARD_AVAILABLE_IN_1_3
GDate *safeguard_checklist_item_dup_due (SafeguardChecklistItem *self) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_9
const char *safeguard_checklist_item_get_due_text (SafeguardChecklistItem *self);

SAFEGUARD_AVAILABLE_IN_1_3
gboolean safeguard_checklist_item_is_suggested (SafeguardChecklistItem *self);

SAFEGUARD_AVAILABLE_IN_1_3
GDate *safeguard_checklist_item_dup_done (SafeguardChecklistItem *self) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_checklist_item_get_act (SafeguardChecklistItem *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_checklist_item_get_subject (SafeguardChecklistItem *self);
SAFEGUARD_AVAILABLE_IN_1_4
const char *safeguard_checklist_item_get_to_do_label (SafeguardChecklistItem *self);
SAFEGUARD_AVAILABLE_IN_1_4
const char *safeguard_checklist_item_get_done_label (SafeguardChecklistItem *self);
SAFEGUARD_AVAILABLE_IN_1_4
SafeguardUrgency safeguard_checklist_item_get_urgency (SafeguardChecklistItem *self);
SAFEGUARD_AVAILABLE_IN_1_4
SafeguardBasis safeguard_checklist_item_get_basis (SafeguardChecklistItem *self);
SAFEGUARD_AVAILABLE_IN_1_4
GListModel *safeguard_checklist_item_get_citations (SafeguardChecklistItem *self);
SAFEGUARD_AVAILABLE_IN_1_4
const char *safeguard_checklist_item_get_started_by (SafeguardChecklistItem *self);
SAFEGUARD_AVAILABLE_IN_1_4
const char *safeguard_checklist_item_get_ended_by (SafeguardChecklistItem *self);
SAFEGUARD_AVAILABLE_IN_1_4
const char *safeguard_checklist_item_get_ended_because (SafeguardChecklistItem *self);
SAFEGUARD_AVAILABLE_IN_1_13
GVariant *safeguard_checklist_item_get_fields (SafeguardChecklistItem *self);
SAFEGUARD_AVAILABLE_IN_1_13
GListModel *safeguard_checklist_item_get_outcomes (SafeguardChecklistItem *self);
SAFEGUARD_AVAILABLE_IN_1_16
const char *const *safeguard_checklist_item_get_asks (SafeguardChecklistItem *self);
SAFEGUARD_AVAILABLE_IN_1_16
const char *safeguard_checklist_item_get_corrects (SafeguardChecklistItem *self);

G_END_DECLS
