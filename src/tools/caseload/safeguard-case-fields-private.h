/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* The fields about a child, whatever a file calls them. They come from the children in need census,
 * the looked-after return (SSDA903), Ofsted's Annex A and a council's own tables. */
typedef enum
{
  SAFEGUARD_CASE_FIELD_CHILD,
  SAFEGUARD_CASE_FIELD_REFERRAL,
  SAFEGUARD_CASE_FIELD_NO_FURTHER_ACTION,
  SAFEGUARD_CASE_FIELD_EARLIER_REFERRALS,
  SAFEGUARD_CASE_FIELD_CLOSURE,
  SAFEGUARD_CASE_FIELD_ASSESSMENT,
  SAFEGUARD_CASE_FIELD_ASSESSMENT_COMPLETED,
  SAFEGUARD_CASE_FIELD_NEED_PLAN,
  SAFEGUARD_CASE_FIELD_NEED_PLAN_ENDED,
  SAFEGUARD_CASE_FIELD_ENQUIRY,
  SAFEGUARD_CASE_FIELD_CONFERENCE,
  SAFEGUARD_CASE_FIELD_CONFERENCE_NOT_REQUIRED,
  SAFEGUARD_CASE_FIELD_PLAN,
  SAFEGUARD_CASE_FIELD_PLAN_ENDED,
  SAFEGUARD_CASE_FIELD_EARLIER_PLANS,
  SAFEGUARD_CASE_FIELD_PLAN_REVIEW,
  SAFEGUARD_CASE_FIELD_LATEST_PLAN_REVIEW,
  SAFEGUARD_CASE_FIELD_CARE,
  SAFEGUARD_CASE_FIELD_CARE_ENDED,
  SAFEGUARD_CASE_FIELD_LATEST_CARE_REVIEW,
  SAFEGUARD_CASE_FIELD_PLACEMENT,
  SAFEGUARD_CASE_FIELD_LATEST_VISIT,
  SAFEGUARD_CASE_FIELD_CARE_REVIEW,
  SAFEGUARD_CASE_FIELD_CARE_EPISODE,
  SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED,
  SAFEGUARD_CASE_FIELD_CARE_EPISODE_BEGAN_WITH,
  SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED_WITH,
  SAFEGUARD_CASE_FIELD_REFERENCE_DAY,
  SAFEGUARD_CASE_FIELD_TEAM,
  SAFEGUARD_CASE_FIELD_WORKER,
  SAFEGUARD_CASE_FIELD_CASE, /* in a list of children in need */
  SAFEGUARD_CASE_FIELD_LEGAL_STATUS,
  SAFEGUARD_CASE_FIELD_BIRTH,
  SAFEGUARD_CASE_FIELD_DEATH,
  SAFEGUARD_CASE_FIELD_ENDED_WITH, /* why a case or care ended; only a death matters */
  SAFEGUARD_CASE_FIELD_AUTHORITY,
  SAFEGUARD_CASE_FIELD_EXPECTED_BIRTH, /* 1 if it is not a date */
  SAFEGUARD_CASE_FIELD_INITIAL_CATEGORY,
  SAFEGUARD_CASE_FIELD_LATEST_CATEGORY,
  /* For safeguard-case-care-private.h. A column of dates has only the latest one if its heading has
   * "last" or "latest" in it. Otherwise it has every one. */
  SAFEGUARD_CASE_FIELD_PLACEMENT_TYPE,
  SAFEGUARD_CASE_FIELD_PLACEMENT_COUNT,
  SAFEGUARD_CASE_FIELD_HEALTH_ASSESSMENT,
  SAFEGUARD_CASE_FIELD_DENTAL_CHECK,
  SAFEGUARD_CASE_FIELD_HAD_HEALTH_ASSESSMENT, /* SSDA903, OC2 */
  SAFEGUARD_CASE_FIELD_HAD_DENTAL_CHECK,      /* SSDA903, OC2 */
  SAFEGUARD_CASE_FIELD_MISSING,
  SAFEGUARD_CASE_FIELD_MISSING_ENDED,
  SAFEGUARD_CASE_FIELD_MISSING_TYPE, /* M or Missing; A, Absent or Away */
  SAFEGUARD_CASE_FIELD_MISSING_COUNT,
  SAFEGUARD_CASE_FIELD_AWAY_COUNT,
  SAFEGUARD_CASE_FIELD_PLAN_VISIT,
  SAFEGUARD_CASE_FIELD_NEED_VISIT,
  SAFEGUARD_CASE_FIELD_CASE_STATUS, /* in a list of children in need */
  SAFEGUARD_CASE_N_FIELDS,
} SafeguardCaseField;

#define SAFEGUARD_CASE_BIT(field) (G_GUINT64_CONSTANT (1) << (field))

typedef enum
{
  SAFEGUARD_CASE_SAYS_DAY,
  SAFEGUARD_CASE_SAYS_YES_OR_NO,
  SAFEGUARD_CASE_SAYS_COUNT,
  SAFEGUARD_CASE_SAYS_TEXT, /* an id or a code */
} SafeguardCaseSays;

/* A name's letters and digits in lower case, which is how names are compared. */
char *safeguard_case_name_strip (const char *name);
/* The field for an element or column name, or SAFEGUARD_CASE_N_FIELDS. Case, spaces and punctuation
 * are ignored. */
SafeguardCaseField safeguard_case_field_find (const char *name);
/* If two columns match a field, the one with the lower @rank is the closer match. */
SafeguardCaseField safeguard_case_field_find_ranked (const char *name, guint *rank);
SafeguardCaseSays safeguard_case_field_says (SafeguardCaseField field);
/* In words: "the start of a child protection plan". */
const char *safeguard_case_field_get_name (SafeguardCaseField field);
/* Whether the field gives the child's team or worker. */
gboolean safeguard_case_field_is_holder (SafeguardCaseField field);
/* Whether the field is about an event, and not the child's identity, team or worker. */
gboolean safeguard_case_field_is_event (SafeguardCaseField field);
