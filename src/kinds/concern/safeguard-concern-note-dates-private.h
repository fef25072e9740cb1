/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A note that is dated after the response to it, usually because its date was left empty. */
#pragma once

#include "safeguard-concern-file-private.h"

/* Lets a review count from an earlier response, if its note's date has been corrected. Call it
 * before the entries are read. */
void safeguard_concern_redate_reviews (SafeguardHistory *history, SafeguardThresholds *thresholds);
/* Says why a task is still open, if the last response is dated before the task's note. Otherwise
 * returns NULL. (transfer full) */
char *safeguard_concern_explain_note_date (const SafeguardConcernFile *file);
