/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* The first day of "April 2027", "4/2027", "2027-04" or "2027", as documents say when they begin; 0
 * of anything else. */
SafeguardDayNumber safeguard_pack_read_beginning (const char *text);
/* The text of a pack that is begun, @starter, with what the text of a short pack has already.
 * (transfer full) */
char *safeguard_pack_begin_from (const char *starter, const char *held);
/* @pack with more @rules: each in the place of the one with the same id, or beside the others, or
 * in the place of the example of its section. (transfer full) */
char *safeguard_pack_begin_with (const char *pack, const char *rules);
