/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* The time at which every record is evaluated. */
#define HISTORY_NOW "12-15T15:00"

/* Makes a record in 2026 from @script, whose lines end in ";":
 *
 *   03-02T09:00 facts overdose=yes at=03-01;   enters an event at that time
 *   12-15T10:00 note text=took_an_overdose;    "_" is a space
 *   12-15T11:00 correct e1 overdose=no;
 *   12-15T12:00 retract e2;
 *
 * A line with no time is entered at HISTORY_NOW. (transfer full) */
SafeguardAreaRecord *history_make (const char *council, const char *kind, const char *script);
/* Evaluates @record with the lines of @script added, and leaves @record as it was.
 * (transfer full) */
SafeguardResult *history_evaluate (SafeguardAreaRecord *record, const char *script);
