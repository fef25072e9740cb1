/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <stdio.h>

#include "safeguard-caseload-private.h"

/* Writes the text of safeguard_caseload_to_icalendar() to @stream, an event at a time. Returns
 * FALSE if a write failed. */
gboolean safeguard_caseload_print_icalendar (SafeguardCaseload *self,
                                             guint working_days,
                                             GDateTime *stamp,
                                             FILE *stream);
