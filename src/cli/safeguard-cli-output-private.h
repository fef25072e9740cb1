/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"

/* Where the answer goes of a verb that reads somebody's files itself. */

/* Tells @error, in JSON if that was asked for. Returns the exit status. */
int safeguard_command_refuse (SafeguardCommand *command, const GError *error);
/* Returns the exit status. */
int safeguard_cli_print_csv (const char *text);

/* Whether @path ends in @ending, such as ".xlsx", in capitals or not. */
gboolean safeguard_cli_has_ending (const char *path, const char *ending);
/* FALSE with FILE_UNWRITABLE if a workbook that is saved there would cost somebody's work. */
gboolean safeguard_cli_check_workbook_place (const char *path, GError **error);
/* Whole or not at all; @mode is its own, not that of a file that it replaces. */
gboolean safeguard_cli_save (const char *path, GBytes *book, int mode, GError **error);
/* A page to print, in the place of none but its like. */
gboolean safeguard_cli_save_page (const char *path, const char *html, GError **error);
