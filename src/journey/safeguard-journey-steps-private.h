/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

#include "safeguard-names-private.h"

/* The events that move a child's case on. Any other event that starts or meets a timescale is
 * SAFEGUARD_STEP_OTHER. */
typedef enum
{
  SAFEGUARD_STEP_OTHER,
  SAFEGUARD_STEP_DANGER,
  SAFEGUARD_STEP_OVERDOSE, /* a sign of harm, and danger until seen at hospital */
  SAFEGUARD_STEP_DANGER_ENDED,
  SAFEGUARD_STEP_SIGN_OF_HARM,
  SAFEGUARD_STEP_CONTACT,
  SAFEGUARD_STEP_EARLY_HELP,
  SAFEGUARD_STEP_EARLY_HELP_ENDED,
  SAFEGUARD_STEP_REFERRAL,
  SAFEGUARD_STEP_DECISION,
  SAFEGUARD_STEP_NO_FURTHER_ACTION,
  SAFEGUARD_STEP_ASSESSMENT_STARTED,
  SAFEGUARD_STEP_ASSESSMENT_COMPLETED,
  SAFEGUARD_STEP_NEED_PLAN,
  SAFEGUARD_STEP_NEED_PLAN_ENDED,
  SAFEGUARD_STEP_HARM_SUSPECTED,
  SAFEGUARD_STEP_ENQUIRY,
  SAFEGUARD_STEP_ENQUIRY_COMPLETED,
  SAFEGUARD_STEP_CONFERENCE_NOT_REQUIRED,
  SAFEGUARD_STEP_SOME_CONFERENCE, /* a review if there is a plan, otherwise initial */
  SAFEGUARD_STEP_CONFERENCE,
  SAFEGUARD_STEP_NO_PLAN,
  SAFEGUARD_STEP_PLAN,
  SAFEGUARD_STEP_CORE_GROUP,
  SAFEGUARD_STEP_PLAN_REVIEW,
  SAFEGUARD_STEP_PLAN_ENDED,
  SAFEGUARD_STEP_CARE,
  SAFEGUARD_STEP_PLACEMENT,
  SAFEGUARD_STEP_LASTING_PLACEMENT,
  SAFEGUARD_STEP_VISIT,
  SAFEGUARD_STEP_CARE_REVIEW,
  SAFEGUARD_STEP_CARE_ENDED,
  SAFEGUARD_STEP_SOME_MOVE, /* out if anything is open here, otherwise in */
  SAFEGUARD_STEP_MOVED_IN,
  SAFEGUARD_STEP_MOVED_OUT,
  SAFEGUARD_STEP_CONFERENCE_ELSEWHERE, /* in the area that the child moved to */
  SAFEGUARD_STEP_TOLD_ELSEWHERE,       /* that area was told */
  SAFEGUARD_STEP_TAKEN_OVER_ELSEWHERE, /* that area has accepted the open work in writing */
  SAFEGUARD_STEP_SIGNS_DECIDED,
  SAFEGUARD_STEP_POLICE_PROTECTION,
  SAFEGUARD_STEP_POLICE_PROTECTION_ENDED,
  SAFEGUARD_STEP_PROTECTION_ORDER,
  SAFEGUARD_STEP_PROTECTION_ORDER_EXTENDED,
  SAFEGUARD_STEP_PROTECTION_ORDER_ENDED,
  SAFEGUARD_STEP_CARE_ORDER,
  SAFEGUARD_STEP_CLOSED,
} SafeguardStep;

#define SAFEGUARD_EVENT_MOVED_IN "transferred-in"
#define SAFEGUARD_EVENT_MOVED_OUT "transferred-out"

/* A type of event, from src/packs/defaults/journey.yaml. The packs' timescales refer to its id. */
typedef struct
{
  const char *id;
  SafeguardStep step;
  const char *name;
  const char *const *also; /* or NULL */
} SafeguardStepEntry;

/* Finds a step by its id or everyday name, or returns NULL. */
const SafeguardStepEntry *safeguard_step_find (const char *word);
/* Whether a journey accepts @type, although it is not a step or a timescale's event. */
gboolean safeguard_journey_accepts_by_id (const char *type);
/* Whether an event of @type brings information about a child, and is not part of the work. */
gboolean safeguard_journey_is_report (const char *type);
/* Turns informal words into a step's name, such as "strat held today" into "strategy".
 * (transfer full) */
char *safeguard_step_reword (const char *said);
/* Finds a step by its exact id. */
const SafeguardStepEntry *safeguard_step_find_id (const char *id);
/* Whether the step is danger, and whether it is danger or a sign of harm. @entry may be NULL. */
gboolean safeguard_step_is_danger (const SafeguardStepEntry *entry);
gboolean safeguard_step_is_harm (const SafeguardStepEntry *entry);
/* The display name, such as "Referral", or NULL if @id is not a step. */
const char *safeguard_step_name_event (const char *id);
const char *const *safeguard_step_get_ids (void);
/* All the names of all the steps. Borrowed. */
SafeguardNames *safeguard_step_peek_names (void);
/* Whether journey.yaml gives the timescale @id this @value for @key. */
gboolean safeguard_journey_timescale_has (const char *id, const char *key, const char *value);
