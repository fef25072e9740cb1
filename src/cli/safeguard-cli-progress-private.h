/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* A line on standard error that shows that a command is still working. It appears after a second,
 * and only on a terminal. */

/* Call these around any work that may be slow. Do not ask the user anything in between. */
void safeguard_cli_begin_progress (void);
void safeguard_cli_end_progress (void);

/* Adds a percentage to the line. Pass it to safeguard_door_ask() as the progress callback. */
void safeguard_cli_show_progress (guint64 done, guint64 total, gpointer user_data);

/* Erases the line and keeps it away for a second, so that something else can be printed. */
void safeguard_cli_pause_progress (void);
