/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* London's time zone, with its history. The first call expands 1,000 years of it, which takes a
 * tenth as long as one answer. (transfer none) */
GTimeZone *safeguard_london (void);

/* London's offset from UTC in seconds, at a Unix time. */
int safeguard_london_offset (gint64 seconds);

/* London's local time, for reading only. Its zone is a fixed offset. (transfer full) */
GDateTime *safeguard_london_clock (gint64 seconds);
