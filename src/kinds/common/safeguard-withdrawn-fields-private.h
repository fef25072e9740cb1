/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The fields of other entries that would repeat what a withdrawn or corrected note alleged. */
#pragma once

#include "safeguard-result-private.h"

/* From the id of each entry that has any to their names, which end in NULL. (transfer full) */
GHashTable *safeguard_withdrawn_fields_index (SafeguardResult *result);
/* Writes them as the member "withdrawn_fields", if there are any. */
void safeguard_withdrawn_fields_write (SafeguardResult *result, SafeguardJson *json);
