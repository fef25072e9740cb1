/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"

/* Writes the text of safeguard_caseload_to_icalendar() to @stream, an event at a time. @stamp is
 * the instant of a SafeguardMoment. */
gboolean safeguard_caseload_write_icalendar (SafeguardCaseload *self,
                                             gint64 stamp,
                                             GOutputStream *stream,
                                             GCancellable *cancellable,
                                             GError **error);
