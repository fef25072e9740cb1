/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* How the scopes of a caseload's measures are reported. Nothing here has a number of children, so
 * all of it may be published. */
#pragma once

#include "safeguard-caseload-private.h"
#include "safeguard-listing-private.h"

/* Sentences about the measures that are not known or cover only part of the period. Measures with
 * the same reason share a sentence. (transfer full) */
GPtrArray *safeguard_caseload_describe_scopes (const SafeguardCaseload *self);
/* A sentence to show beside one measure, or NULL if it is known. (transfer full) */
char *safeguard_scope_to_note (const SafeguardMeasureScope *self);
/* The table "measure_status", with a row for every measure. (transfer full) */
SafeguardListing *safeguard_caseload_list_scopes (const SafeguardCaseload *self);

/* Adds the member "status" to a measure, and "reason", "from" and "to" unless it is known. */
void safeguard_scope_write (const SafeguardMeasureScope *self, SafeguardJson *builder);
/* Adds the member "measures_not_known". */
void safeguard_caseload_write_not_known (const SafeguardCaseload *self, SafeguardJson *builder);
