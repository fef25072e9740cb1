/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The fields that packs add to built-in events, with `adds-to`. */
#pragma once

#include "safeguard-result-private.h"

/* A table with the fields of @base, which it shares. More can be added to it. (transfer full) */
SafeguardFields *safeguard_fields_extend (const SafeguardFields *base);
/* Takes @fields, which may be NULL, and returns them with those that packs add. (transfer full) */
SafeguardFields *safeguard_added_fields_describe (const SafeguardKind *kind,
                                                  SafeguardPolicy *policy,
                                                  SafeguardFields *fields);
/* Lists the added fields among the @given ones. @replaced is NULL for a new event. */
void safeguard_added_fields_write_names (const SafeguardFields *fields,
                                         const SafeguardNode *given,
                                         SafeguardEvent *replaced,
                                         SafeguardJson *json);
/* Gives a new @result their tables, and checks the text of any field that the packs no longer have.
 * Call it while its history still has the notes and actions. */
void safeguard_added_fields_read (SafeguardResult *result);
