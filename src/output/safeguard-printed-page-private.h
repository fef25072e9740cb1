/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The frame of a page to print or mail: one file of HTML that fetches nothing and runs nothing. */
#pragma once

#include "safeguard-listing-private.h"

/* Starts a page with the heading @title. Add to it with safeguard-markup-writer-private.h. */
GString *safeguard_printed_page_begin (const char *title);
/* The same without a heading, for <article> elements that each start a new sheet of paper. */
GString *safeguard_printed_page_begin_articles (const char *title);
/* The same with a <style> element of your own, and no heading. */
GString *safeguard_printed_page_begin_styled (const char *title, const char *extra_style);
/* A table that is wider than the screen scrolls by itself. */
void safeguard_printed_page_add_listing (GString *page, const SafeguardListing *listing);
/* Frees @page; @footer may be NULL. (transfer full) */
char *safeguard_printed_page_end (GString *page, gboolean is_public, const char *footer);
