/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>
#include <stdio.h>

/* Functions that each operating system implements in its own file. */

/* Path separators. Windows also accepts a backslash. */
#define SAFEGUARD_SLASHES "/" G_DIR_SEPARATOR_S

/* A terminal drops the rest of a line that is longer than this. */
#define SAFEGUARD_CLI_MAX_TYPED 4095

/* Sets up the encoding of input and output, and returns the arguments from @argv. They last until
 * the program ends. (transfer none) */
char **safeguard_cli_begin (int *argc, char **argv);
/* (transfer full) */
GInputStream *safeguard_cli_standard_input (void);
/* Whether standard output is redirected to @path, and that file is still empty. */
gboolean safeguard_cli_is_output (const char *path);
/* Whether a write failed because the program that read it has ended, as 'head' does. */
gboolean safeguard_cli_is_reader_gone (void);
/* The number of columns in the terminal that @stream goes to, or 0 if that is not known. Its
 * height is given in the same way in @n_rows, which may be NULL. */
guint safeguard_cli_measure_terminal (FILE *stream, guint *n_rows);
/* Call these before the first question and after the last. They change the terminal's settings. */
void safeguard_cli_prepare_terminal (void);
void safeguard_cli_restore_terminal (void);
/* Waits for a line at the terminal, and appends it. It has no newline if the input ended first. */
void safeguard_cli_take_line (GString *text);
/* Whether a line that was typed at the terminal has not been read yet. */
gboolean safeguard_cli_has_waiting_input (void);
/* Appends everything that is waiting there, even an unfinished line. */
void safeguard_cli_take_waiting_input (GString *text);
