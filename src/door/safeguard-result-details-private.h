/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-request-record-private.h"

/* Gives @self the details, clocks, findings, questions and gaps of @part, whose JSON refers to its
 * clocks by position. Call it before the result is shared. */
void safeguard_result_show_only (SafeguardResult *self, SafeguardRuling *part);
/* Evaluates @journey as a concern, and does that with the journey's view of it. (transfer full) */
SafeguardRuling *safeguard_subject_evaluate_journey (const SafeguardSubject *subject,
                                                     SafeguardJourney *journey,
                                                     GError **error);
/* Does that with the journey that the events of a stored concern describe. */
gboolean safeguard_result_show_journey (SafeguardResult *self, GError **error);
