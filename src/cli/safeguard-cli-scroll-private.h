/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-page-private.h"

/* Says that the next line of the page starts the answer, and that @text sums it up. Only a page's
 * first call counts. It does nothing unless the page is for a terminal. */
void safeguard_page_mark_headline (SafeguardPage *self, SafeguardTone tone, const char *text);
/* Counts the rows that the first @length bytes of the page take, when they are written. */
void safeguard_page_count_written (SafeguardPage *self, gsize length, FILE *stream);
/* Prints the last headline again, if it is no longer on the screen. Call it before any prompt. */
void safeguard_cli_repeat_headline (void);
/* Prints a question, which becomes the headline unless another is waiting to be repeated. */
void safeguard_cli_print_question (const char *text);
