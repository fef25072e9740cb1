/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>

/* The area with the bundled packs, @hours after noon on 21 December 2026. (transfer full) */
SafeguardArea *open_area (const char *name, int hours);
GDateTime *time_after (int hours);
/* The whole result as JSON. (transfer full) */
char *evaluate_to_json (SafeguardAreaRecord *record, GDateTime *at, GDateTime *known);

void add_property_tests (void);
/* Prints a random record of each kind, one per line. */
void print_random_records (void);
