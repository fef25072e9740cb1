/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-concern-file-private.h"

/* Call these once every entry has been read. */

/* The last entry that answered "yes" or "no" to @fact, or NULL. */
const SafeguardCaseEntry *safeguard_concern_find_answer (const SafeguardConcernFile *file,
                                                         int fact);
/* Whether @answer came with or after every note and sign. */
gboolean safeguard_concern_is_up_to_date (const SafeguardConcernFile *file,
                                          const SafeguardCaseEntry *answer);
/* Completes the task to find out about danger, if the answers show no need above universal. Returns
 * whether it did. */
gboolean safeguard_concern_finish_finding_out (SafeguardConcernFile *file);
/* Ends social care's tasks for a new report, if the record gives only a lasting status, such as
 * having a protection plan. Returns whether it did. */
gboolean safeguard_concern_settle_status (SafeguardConcernFile *file);
/* A name for @event if it gives only a lasting status. (transfer full) (nullable) */
char *safeguard_concern_name_status (const SafeguardConcernFile *file, SafeguardEvent *event);
/* Whether @task only asks how to respond, and a lead's answers have already shown that. */
gboolean safeguard_concern_is_settled_by_lead (const SafeguardConcernFile *file,
                                               const SafeguardCaseTask *task);
/* The later report that opened @task again, if a lasting status first asked for it. Otherwise NULL.
 */
const SafeguardCaseEntry *safeguard_concern_find_revival (const SafeguardConcernFile *file,
                                                          const SafeguardCaseTask *task);
