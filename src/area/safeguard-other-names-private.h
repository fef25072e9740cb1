/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads other names for events and choices, and says how a doubtful one was read. */
#pragma once

#include "safeguard-kind-private.h"

/* The choice of @field for which @value is another name, or NULL. */
const char *safeguard_other_names_find_choice (const SafeguardField *field,
                                               const SafeguardNode *value);
/* The doubtful name that an entry uses for its type or for a choice, or NULL. @type is as it was
 * typed, and @given has the entry's fields. Both may be NULL, and so may @kind. (transfer full) */
char *safeguard_other_names_find_doubtful (const SafeguardKind *kind,
                                           const SafeguardContext *context,
                                           const SafeguardFields *fields,
                                           const char *type,
                                           const SafeguardNode *given);
/* Fails with UNKNOWN_EVENT if a new entry cannot have that doubtful @name, which may be NULL. */
gboolean safeguard_other_names_check_new (const char *name, GError **error);
/* The doubtful name of a choice in @replaced, if a correction with @given leaves that choice alone.
 * Otherwise NULL. */
const char *safeguard_other_names_find_kept (const SafeguardFields *fields,
                                             const SafeguardNode *given,
                                             SafeguardEvent *replaced);
/* Explains those names in the last entry, and in any that was made on the date of the result. */
void safeguard_other_names_add_notices (const SafeguardContext *context,
                                        SafeguardSummaryParts *parts);
/* A copy of @given in which each choice that was typed as its words has its id instead. Returns
 * NULL if there is none. (transfer full) */
SafeguardDocument *safeguard_other_names_respell (const SafeguardFields *fields,
                                                  const SafeguardNode *given);
