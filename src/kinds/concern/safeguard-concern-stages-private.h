/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-concern-file-private.h"

/* The table "stages". (transfer full) */
SafeguardListing *safeguard_concern_make_stages (SafeguardResult *result);
/* Adds the same rows to the brief JSON. */
void safeguard_concern_write_stages (SafeguardResult *result, SafeguardJson *json);
/* The date of the last visit that the summary gives, or 0. */
SafeguardDayNumber safeguard_concern_find_last_visit (SafeguardResult *result);
/* Adds the summary's main answer, once work on the case is under way. */
void safeguard_concern_add_stage_row (SafeguardPlan *plan);
