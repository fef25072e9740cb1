/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-private.h"

/* Rejected input must not hide an emergency. If it reports immediate danger, these functions put
 * the advice to call 999 on a line of its own, at the start of the message of @error. The bindings
 * depend on that layout. The issue in the error is not changed. */

/* For an event. @type and @fields may be NULL. @read is @fields as a document, or NULL if they
 * could not be read. */
void safeguard_error_add_event_danger (GError **error,
                                       SafeguardArea *area,
                                       const char *type,
                                       GVariant *fields,
                                       const SafeguardDocument *read);
/* For the text of a record, which may be damaged. */
void safeguard_error_add_record_danger (GError **error, SafeguardArea *area, const char *text);
