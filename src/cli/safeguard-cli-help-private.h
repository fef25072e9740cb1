/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Prints the help that lists commands. */
#pragma once

#include "safeguard-cli-private.h"

/* Lists the main commands, or all of them. Returns the exit status. */
int safeguard_cli_print_usage (FILE *stream, gboolean lists_all);
/* Lists the commands that start with @word, such as "policy". Returns the exit status. */
int safeguard_cli_print_family (const char *word);
/* Prints the help for the subject that @words name. Returns FALSE if they do not name one. */
gboolean safeguard_cli_print_subject (char **words, guint n_words);
/* The lines that show how to start a record for the subject called @name, or NULL. */
const char *safeguard_cli_find_subject_guide (const char *name);
