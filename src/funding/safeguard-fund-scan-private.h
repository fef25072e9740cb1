/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds where events start and end in a fund's text. It looks only at JSON's brackets and quotation
 * marks. */
#pragma once

#include "safeguard-json-scan-private.h"
#include "safeguard-text-private.h"

/* Moves to the next mark of a scan that began at a bracket. Returns FALSE if the value cannot
 * continue: the text ends, a string is still open at the end of a line, or a map appears instead of
 * a key. That happens after an incomplete line. */
gboolean safeguard_scan_step (SafeguardJsonScan *scan);
/* Skips spaces, commas and the byte order marks of appended files. */
const char *safeguard_scan_blank (const char *c, const char *end);
/* The position after the map that starts at @from, or NULL if it is not closed. */
const char *safeguard_scan_end (const char *from, const char *end);
/* The same, but gives up on nesting deeper than any event's, unless it ends on the same line.
 * Otherwise each line that was cut inside a list would scan all the rest. */
const char *safeguard_scan_event (const char *from, const char *end);
/* Where the list of events of the map at @from begins; NULL if it has none. */
const char *safeguard_scan_events (const char *from, const char *end);
/* A program that was interrupted while writing a line writes it again, straight after the @cut
 * part. Returns the start of the complete copy, or NULL. */
const char *safeguard_scan_again (const char *cut, const char *end);
