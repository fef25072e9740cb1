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
/* How to start a record for the subject that is called @word, or @word and then @next. Returns NULL
 * if there is no such subject. @next may be NULL. */
const char *safeguard_cli_find_subject_guide (const char *word, const char *next);
