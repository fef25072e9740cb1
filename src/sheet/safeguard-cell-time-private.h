/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the time that follows a date in a cell, and applies its zone to the date. */
#pragma once

#include "safeguard-moment-private.h"
#include "safeguard-time-of-day-private.h"

/* The start of any time after a date, or otherwise @length. */
gsize safeguard_cell_find_time (const char *text, gsize length);
/* Reads the time after the date in @text. Returns FALSE unless there is one, and nothing that
 * follows it could change its meaning. */
gboolean safeguard_cell_read_time (const char *text, gsize length, SafeguardTimeOfDay *out);
/* Whether @text has a time with a zone. */
gboolean safeguard_cell_has_zone (const char *text);
/* The date in London, for a cell that was written with the date @written. It differs only if the
 * cell has a time with a zone. */
SafeguardDayNumber
safeguard_cell_apply_zone (const char *text, gsize length, SafeguardDayNumber written);
