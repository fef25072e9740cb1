/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"

/* The most lines in an answer without --explain. */
#define SAFEGUARD_FIRST_SCREEN 25

/* The most lines for this page, which is fewer than SAFEGUARD_FIRST_SCREEN on a short terminal. */
guint safeguard_page_get_height (const SafeguardPage *self);
gboolean safeguard_page_is_on_short_terminal (const SafeguardPage *self);
/* The lines from @first, counted from 0, to the end of the page are cut together or not at all. */
void safeguard_page_keep_together (SafeguardPage *self, guint first);
/* On a terminal, keeps room for @text below the answer. @text may be NULL. */
void safeguard_page_reserve (SafeguardPage *self, const char *text);
/* The number of lines added since the page was @from bytes long. */
guint safeguard_page_count_lines (const SafeguardPage *self, gsize from);
/* Prints one line, shortening @text to fit. @first identifies the record, and is never cut. */
void safeguard_page_short (SafeguardPage *self, const char *first, const char *text);
/* "  and 12 more"; nothing if @n is 0. @what may be NULL: "and 12 more due later". */
void safeguard_page_more (SafeguardPage *self, guint n, const char *what);
/* Cuts the page to the summary's length, leaving room for @below more lines, and says how much was
 * cut. On a terminal, they are in addition to the room that has been reserved. */
void safeguard_page_cut (SafeguardPage *self, guint below);
/* Prints the whole answer with @print if it fits the summary's length. Returns whether it did. */
typedef void (*SafeguardPrintWhole) (JsonObject *answer, SafeguardPage *page);
gboolean
safeguard_page_try_whole (SafeguardPage *self, JsonObject *answer, SafeguardPrintWhole print);
/* "1 case", "2 cases"; (transfer full) */
char *safeguard_cli_count (guint n, const char *one, const char *several);
/* Prints @first and all of @text. Further lines have a small indent. */
void safeguard_page_hanging (SafeguardPage *self, const char *first, const char *text);
