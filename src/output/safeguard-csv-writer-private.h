/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Adds a text to the last line of @sheet, in quotes, and so that no spreadsheet takes it for a
 * formula. Control and direction characters are neutralised. NULL is an empty cell. */
void safeguard_csv_add_cell (GString *sheet, const char *text);
