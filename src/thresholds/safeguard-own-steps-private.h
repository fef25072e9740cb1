/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-private.h"

/* The steps that the library adds to any pack's advice. */
typedef enum
{
  SAFEGUARD_OWN_STEP_RULE_OUT_HARM,
  SAFEGUARD_OWN_STEP_WATCH,
  SAFEGUARD_OWN_STEP_HELPLINE,
  SAFEGUARD_OWN_STEP_CHECK_HISTORY,
  SAFEGUARD_OWN_STEP_DECIDE_RESPONSE,
  SAFEGUARD_OWN_STEP_WRITE_DOWN,
  SAFEGUARD_OWN_STEP_TELL_LEAD,
  SAFEGUARD_OWN_STEP_TELL_LEAD_TOO,
  SAFEGUARD_OWN_STEP_CALL_IF_WORRIED,
  SAFEGUARD_OWN_STEP_ASK_ABOUT_HELP,
  SAFEGUARD_OWN_STEP_CALL_SOCIAL_CARE,
} SafeguardOwnStep;

/* @place may be past the end, and @contact may be NULL. */
void safeguard_own_step_insert (SafeguardSummaryParts *out,
                                guint place,
                                SafeguardOwnStep which,
                                const char *contact);
