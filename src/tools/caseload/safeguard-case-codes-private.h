/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the coded values in a council's returns. A file may have the code, its description or both:
 * "1", "Yes", "1 - Yes". */
#pragma once

#include "safeguard-case-fields-private.h"

/* Reads the answer to a yes/no @field. Returns FALSE if the text is neither yes nor no. */
gboolean safeguard_case_code_read_yes (SafeguardCaseField field, const char *text, gboolean *yes);
/* Whether the text only says that there is no answer. */
gboolean safeguard_case_code_is_not_recorded (const char *text);
/* Whether a legal status is an agreed series of short breaks. */
gboolean safeguard_case_code_is_short_breaks (const char *text);
/* Whether a case or care ended because the child died. */
gboolean safeguard_case_code_is_death (const char *text);
/* Returns the SSDA903 code for the reason for a new episode, or "" if it is not recognised. */
const char *safeguard_case_code_read_episode_start (const char *text);
/* Whether the reason an episode ended is that another one began (X1). */
gboolean safeguard_case_code_is_next_episode (const char *text);
/* Whether @text contains @part, which is in lower case. */
gboolean safeguard_case_code_contains (const char *text, const char *part);

/* The values of a legal status and a type of placement in a frame. Any other is 0. */
enum
{
  SAFEGUARD_CASE_STATUS_SHORT_BREAKS = 1,
  SAFEGUARD_CASE_STATUS_INTERIM_ORDER,
  SAFEGUARD_CASE_STATUS_FULL_ORDER,
  SAFEGUARD_CASE_STATUS_POLICE_PROTECTION,
  SAFEGUARD_CASE_STATUS_EMERGENCY_ORDER,
  SAFEGUARD_CASE_STATUS_PRIVATE_FOSTERING,
};
enum
{
  SAFEGUARD_CASE_ADOPTION_BY_CARER = 1, /* A3 and A5 */
  SAFEGUARD_CASE_ADOPTION_BY_OTHERS,    /* A4 and A6 */
  SAFEGUARD_CASE_LONG_TERM_FOSTERING,   /* U1 and U4 */
  SAFEGUARD_CASE_WITH_PARENT,           /* P1 */
};

/* The code may be in a longer text, such as "h) A4: Placed for adoption". */
guint safeguard_case_code_read_legal_status (const char *text);
guint safeguard_case_code_read_placement (const char *text);
/* Whether it is one of SSDA903's legal statuses. */
gboolean safeguard_case_code_is_care_status (const char *text);
