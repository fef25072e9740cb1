/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"

/* Such as "overdue, 9 working days late". It is empty if the request gave no time.
 * (transfer full) */
char *safeguard_cli_clock_state (JsonObject *clock);
/* Prints a row for each other reading of the documents, if there are any. */
void safeguard_cli_print_readings (JsonObject *clock, SafeguardPage *page);
