/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* The time zone in which days begin and end here, with all its history; (transfer none). The first
 * call lays out a thousand years of it, which is a tenth of what one answer takes. */
GTimeZone *safeguard_london (void);

/* By how many seconds London is ahead of UTC, so many seconds after 1970 began there. */
int safeguard_london_offset (gint64 seconds);

/* What a clock in London shows then, to be read: its zone is that offset, and knows of no change.
 * (transfer full) */
GDateTime *safeguard_london_clock (gint64 seconds);
