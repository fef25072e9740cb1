/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-fields-private.h"

#define SAFEGUARD_ERASED_TEXT "Erased"

/* Writes the fields of @version as an object, without the text that is no longer in @current.
 * @fields describes their type. */
void safeguard_replaced_version_write (SafeguardEvent *version,
                                       SafeguardEvent *current,
                                       const SafeguardFields *fields,
                                       SafeguardJson *json);
/* Writes the fields of @review as an object. If it reviewed an earlier version of @note, the
 * checksum is erased, because someone could use it to test guesses at the erased words. */
void safeguard_replaced_version_write_review (SafeguardEvent *review,
                                              SafeguardEvent *note,
                                              SafeguardJson *json);
