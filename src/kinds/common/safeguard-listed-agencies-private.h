/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the `agencies` of a handle's or a simple file's event as a record reads what is typed. */
#pragma once

#include "safeguard-area-record-private.h"

/* Whether the `agencies` in @fields, which may be NULL, has text that may be several names. */
gboolean safeguard_agencies_may_be_listed (const SafeguardNode *fields);
/* A copy of the @fields of an event of @type, with `agencies` as a list. It is NULL if there is
 * nothing to divide. @earlier has the names that are known. It sets @is_guess if the text could
 * have been read another way. (transfer full) */
SafeguardDocument *safeguard_agencies_divide (SafeguardAreaRecord *earlier,
                                              const char *type,
                                              const SafeguardNode *fields,
                                              gboolean *is_guess);
