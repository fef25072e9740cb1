/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* Earlier versions keep a member that starts with "x-", and reject any other new one. */
#define SAFEGUARD_RECORD_OVERLAYS_KEY "x-safeguard-overlays"

/* Adds the user's own overlays in @policy to those that the record names. If @policy is NULL, it
 * uses today's. The lock must be held. */
void safeguard_record_overlays_add (SafeguardAreaRecord *record, SafeguardPolicy *policy);
/* Reads them from a stored record. NULL unless the member is a list of ids. (transfer full) */
char **safeguard_record_overlays_read (const SafeguardNode *root);
guint safeguard_record_overlays_count (SafeguardAreaRecord *record);
/* The id of the first that is not loaded, or NULL. It lasts as long as the record. */
const char *safeguard_record_overlays_find_missing (SafeguardAreaRecord *record);
/* A warning that one is not loaded, or NULL. (transfer full) */
char *safeguard_record_overlays_describe_missing (SafeguardAreaRecord *record);
/* Gives @result a warning if one is not loaded. */
void safeguard_record_overlays_warn (SafeguardAreaRecord *record, SafeguardResult *result);
