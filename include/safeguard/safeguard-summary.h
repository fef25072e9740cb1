/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <gio/gio.h>
#include <safeguard/safeguard-citation.h>
#include <safeguard/safeguard-version-macros.h>

G_BEGIN_DECLS

/**
 * SafeguardUrgency:
 * @SAFEGUARD_URGENCY_UNKNOWN: there is not enough information to say
 * @SAFEGUARD_URGENCY_NEXT: there is a next step, but it has no due date
 * @SAFEGUARD_URGENCY_BY: act by a due date
 * @SAFEGUARD_URGENCY_TODAY: act today
 * @SAFEGUARD_URGENCY_NOW: act now
 *
 * How soon someone must act.
 *
 * Since: 1.2
 */
typedef enum
{
  SAFEGUARD_URGENCY_UNKNOWN = 0,
  SAFEGUARD_URGENCY_NEXT = 1,
  SAFEGUARD_URGENCY_BY = 2,
  SAFEGUARD_URGENCY_TODAY = 3,
  SAFEGUARD_URGENCY_NOW = 4,
} SafeguardUrgency;

#define SAFEGUARD_TYPE_URGENCY (safeguard_urgency_get_type ())

SAFEGUARD_AVAILABLE_IN_1_2
GType safeguard_urgency_get_type (void) G_GNUC_CONST;

/**
 * SafeguardAction:
 * @SAFEGUARD_ACTION_NONE: no safeguarding response is needed, or the answer is not about a
 *   concern for a child
 * @SAFEGUARD_ACTION_RECORD: record the concern, tell the safeguarding lead and check earlier
 * records
 * @SAFEGUARD_ACTION_EARLY_HELP: offer the family early help
 * @SAFEGUARD_ACTION_CHILD_IN_NEED: ask children's social care to assess the child's needs
 * @SAFEGUARD_ACTION_REFER_TODAY: refer to children's social care today
 * @SAFEGUARD_ACTION_REFER_NOW: refer to children's social care now
 * @SAFEGUARD_ACTION_EMERGENCY: call 999
 *
 * The response to a concern for a child. A higher value is a stronger response.
 *
 * Since: 1.3
 */
typedef enum
{
  SAFEGUARD_ACTION_NONE = 0,
  SAFEGUARD_ACTION_RECORD = 1,
  SAFEGUARD_ACTION_EARLY_HELP = 2,
  SAFEGUARD_ACTION_CHILD_IN_NEED = 3,
  SAFEGUARD_ACTION_REFER_TODAY = 4,
  SAFEGUARD_ACTION_REFER_NOW = 5,
  SAFEGUARD_ACTION_EMERGENCY = 6,
} SafeguardAction;

#define SAFEGUARD_TYPE_ACTION (safeguard_action_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
GType safeguard_action_get_type (void) G_GNUC_CONST;

/**
 * SafeguardEmergencyService:
 * @SAFEGUARD_EMERGENCY_SERVICE_NONE: there is no emergency, or it is not clear which service is
 *   needed
 * @SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE: an ambulance
 * @SAFEGUARD_EMERGENCY_SERVICE_POLICE: the police
 * @SAFEGUARD_EMERGENCY_SERVICE_FIRE: the fire service
 *
 * The service to ask for when calling 999.
 *
 * Since: 1.3
 */
typedef enum
{
  SAFEGUARD_EMERGENCY_SERVICE_NONE = 0,
  SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE = 1,
  SAFEGUARD_EMERGENCY_SERVICE_POLICE = 2,
  SAFEGUARD_EMERGENCY_SERVICE_FIRE = 3,
} SafeguardEmergencyService;

#define SAFEGUARD_TYPE_EMERGENCY_SERVICE (safeguard_emergency_service_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
GType safeguard_emergency_service_get_type (void) G_GNUC_CONST;

/**
 * SafeguardTellFamily:
 * @SAFEGUARD_TELL_FAMILY_NOT_STATED: the answer does not say
 * @SAFEGUARD_TELL_FAMILY_YES: tell the parents, unless that could put anyone at risk
 * @SAFEGUARD_TELL_FAMILY_VICTIM_ONLY: speak only to the parent who is being hurt
 * @SAFEGUARD_TELL_FAMILY_NOT_FIRST: do not tell the parents until children's social care or the
 *   police agree
 *
 * Whether the family may be told about a concern.
 *
 * Since: 1.3
 */
typedef enum
{
  SAFEGUARD_TELL_FAMILY_NOT_STATED = 0,
  SAFEGUARD_TELL_FAMILY_YES = 1,
  SAFEGUARD_TELL_FAMILY_VICTIM_ONLY = 2,
  SAFEGUARD_TELL_FAMILY_NOT_FIRST = 3,
} SafeguardTellFamily;

#define SAFEGUARD_TYPE_TELL_FAMILY (safeguard_tell_family_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
GType safeguard_tell_family_get_type (void) G_GNUC_CONST;

#define SAFEGUARD_TYPE_SUMMARY_STEP (safeguard_summary_step_get_type ())

SAFEGUARD_AVAILABLE_IN_1_2
G_DECLARE_FINAL_TYPE (
    SafeguardSummaryStep, safeguard_summary_step, SAFEGUARD, SUMMARY_STEP, GObject)

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_summary_step_get_act (SafeguardSummaryStep *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_summary_step_get_who (SafeguardSummaryStep *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_summary_step_get_by (SafeguardSummaryStep *self);

SAFEGUARD_AVAILABLE_IN_1_2
GDate *safeguard_summary_step_get_due_day (SafeguardSummaryStep *self) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_summary_step_get_contact (SafeguardSummaryStep *self);

#define SAFEGUARD_TYPE_SUMMARY (safeguard_summary_get_type ())

SAFEGUARD_AVAILABLE_IN_1_2
G_DECLARE_FINAL_TYPE (SafeguardSummary, safeguard_summary, SAFEGUARD, SUMMARY, GObject)

SAFEGUARD_AVAILABLE_IN_1_2
gboolean safeguard_summary_is_danger (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_2
SafeguardUrgency safeguard_summary_get_urgency (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardAction safeguard_summary_get_action (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardEmergencyService safeguard_summary_get_emergency_service (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardTellFamily safeguard_summary_get_tell_family (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_3
gboolean safeguard_summary_is_provisional (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_3
gboolean safeguard_summary_is_conditional (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_summary_get_short (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_summary_get_headline (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *const *safeguard_summary_get_notices (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_2
GListModel *safeguard_summary_get_steps (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_summary_get_family (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_summary_get_why (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_2
GListModel *safeguard_summary_get_questions (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_2
char *safeguard_summary_to_text (SafeguardSummary *self) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardBasis safeguard_summary_get_basis (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_summary_get_rule (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *const *safeguard_summary_get_row_names (SafeguardSummary *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_summary_get_row (SafeguardSummary *self, const char *name);
SAFEGUARD_AVAILABLE_IN_1_4
const char *safeguard_summary_step_get_checklist_id (SafeguardSummaryStep *self);
SAFEGUARD_AVAILABLE_IN_1_4
const char *const *safeguard_summary_get_safety_notices (SafeguardSummary *self);
SAFEGUARD_AVAILABLE_IN_1_4
const char *const *safeguard_summary_get_other_notices (SafeguardSummary *self);
SAFEGUARD_AVAILABLE_IN_1_4
const char *safeguard_summary_get_caveat (SafeguardSummary *self);
SAFEGUARD_AVAILABLE_IN_1_4
GListModel *safeguard_summary_get_shown_steps (SafeguardSummary *self);

G_END_DECLS
