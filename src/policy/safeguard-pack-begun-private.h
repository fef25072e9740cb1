/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* The first day of "April 2027", "4/2027", "2027-04" or "2027". Returns 0 for anything else. */
SafeguardDayNumber safeguard_pack_read_beginning (const char *text);
/* Adds a short pack's contents to the text of @starter. (transfer full) */
char *safeguard_pack_begin_from (const char *starter, const char *held);
/* Adds @rules to @pack. Each replaces a rule with the same id or its section's example, or is
 * otherwise appended. (transfer full) */
char *safeguard_pack_begin_with (const char *pack, const char *rules);
