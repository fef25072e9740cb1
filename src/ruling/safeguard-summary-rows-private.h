/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-private.h"

/* The name to give safeguard_summary_add_row() for a row that only repeats the checklist. Programs
 * get the row under @name, but text and screens leave it out. */
#define SAFEGUARD_HIDDEN_ROW(name) "." name

gboolean safeguard_summary_is_row_hidden (SafeguardSummary *self, guint position);
const char *safeguard_summary_peek_row (SafeguardSummary *self, guint position);
