/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-result-private.h"

/* Looks for danger and harm in a plain note, or in a text field that a pack declares. The result
 * gets a warning and a step. A record about a child treats danger as it does in its own fields. */
void safeguard_result_check_free_text (SafeguardResult *result,
                                       SafeguardEvent *event,
                                       const char *field);
/* The notice for harm that nobody has checked, or NULL. (transfer full) */
char *safeguard_free_text_dup_harm_notice (SafeguardResult *result);
/* Adds those steps. */
void safeguard_free_text_propose (SafeguardPlan *plan);
/* The field of @event in which that check found danger, or NULL. */
const char *safeguard_event_peek_danger_field (SafeguardEvent *event);
