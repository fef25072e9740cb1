/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-request-record-private.h"

/* A request checks its input by reading it into one of the older record types. That gives each
 * error its position, and leaves out what a lenient request cannot read. What is left is converted.
 */

/* Keeps the text of a note that was read into @checked. */
void safeguard_checked_input_keep_note (SafeguardCase *checked, const char *text);
/* @checked is a concern, an incident, a review or a dispute. (transfer full) */
SafeguardAreaRecord *
safeguard_checked_input_convert (const SafeguardSubject *subject, gpointer checked, GError **error);
