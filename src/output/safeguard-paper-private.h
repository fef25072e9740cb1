/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-chart-private.h"
#include "safeguard-listing-private.h"

/* A document for people, such as a letter or minutes. It is built once, and written as a Word file
 * or a web page. Every string is copied and stays text, whatever it contains. A line feed starts a
 * new line. */
typedef struct _SafeguardPaper SafeguardPaper;

/* Text between these two bytes is a prompt: a highlighted gap for someone to fill in. It may be in
 * any string, including a cell of a table. UTF-8 never has these bytes, so users cannot type them.
 */
#define SAFEGUARD_PROMPT_START "\xFE"
#define SAFEGUARD_PROMPT_END "\xFF"

SafeguardPaper *safeguard_paper_new (void);
void safeguard_paper_free (SafeguardPaper *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardPaper, safeguard_paper_free)

/* The title at the top of the first page. */
void safeguard_paper_set_title (SafeguardPaper *self, const char *title);
/* Puts the title on a cover page, with @text below it. The cover page has no footer. */
void safeguard_paper_set_cover (SafeguardPaper *self, const char *text);
/* The title in the file's properties. It must contain no personal data. */
void safeguard_paper_set_name (SafeguardPaper *self, const char *name);
/* @text is beside the page number on every page. @page and @of are the words in "Page 1 of 2". */
void safeguard_paper_set_footer (SafeguardPaper *self,
                                 const char *text,
                                 const char *page,
                                 const char *of);

/* Each of these adds nothing if @text is NULL. */

/* @level is 1, 2 or 3. */
void safeguard_paper_add_heading (SafeguardPaper *self, guint level, const char *text);
/* Gives the heading that was just added an id, for links to the web page. */
void safeguard_paper_set_anchor (SafeguardPaper *self, const char *id);
void safeguard_paper_add_paragraph (SafeguardPaper *self, const char *text);
/* A paragraph in small type, such as a note below a table. */
void safeguard_paper_add_note (SafeguardPaper *self, const char *text);
/* A bold paragraph with a border, for what the reader must not miss. */
void safeguard_paper_add_notice (SafeguardPaper *self, const char *text);
/* Consecutive bullets form one list. */
void safeguard_paper_add_bullet (SafeguardPaper *self, const char *text);
/* An item that is numbered "1." at @level 1, or "1.1" at @level 2. The numbers continue past
 * paragraphs and tables, and start again after a heading. */
void safeguard_paper_add_numbered (SafeguardPaper *self, guint level, const char *text);
/* The same at level 1, in bold, as on an agenda. */
void safeguard_paper_add_numbered_title (SafeguardPaper *self, const char *text);
/* A paragraph that is indented below a numbered item. */
void safeguard_paper_add_item_text (SafeguardPaper *self, const char *text);
/* A table of contents with the title @text. It links to every later heading up to @max_level. In
 * Word it has page numbers once it is updated, because only Word knows where its pages end. */
void safeguard_paper_add_contents (SafeguardPaper *self, const char *text, guint max_level);
/* Consecutive fields form one table of labels and values. An empty @text leaves room to write. */
void safeguard_paper_add_field (SafeguardPaper *self, const char *label, const char *text);
/* The question @text, which may be empty, above a box that is @n_lines high. */
void safeguard_paper_add_answer_box (SafeguardPaper *self, const char *text, guint n_lines);

/* Takes @listing, and adds it as a table with a header row, unless it has no rows. Its title is not
 * printed, so add a heading first. Leave out columns that do not fit: about 7 do. */
void safeguard_paper_take_table (SafeguardPaper *self, SafeguardListing *listing);
/* The same, with the last row in bold. */
void safeguard_paper_take_table_with_total (SafeguardPaper *self, SafeguardListing *listing);
/* The same below a numbered caption: "Table 1: @caption". */
void safeguard_paper_take_captioned_table (SafeguardPaper *self,
                                           const char *caption,
                                           SafeguardListing *listing,
                                           gboolean has_total);
/* A table that Word shows in small type, with columns of fixed widths. @per_cents is not copied. */
void safeguard_paper_take_small_table (SafeguardPaper *self,
                                       SafeguardListing *listing,
                                       const guint *per_cents);
/* Takes @listing, which has two columns. Word shows each row as a box, with an arrow to a box for
 * each line of its second cell. A web page shows the table. */
void safeguard_paper_take_diagram (SafeguardPaper *self, SafeguardListing *listing);
/* Takes @chart, and adds it unless all its values are missing. It cannot contain prompts. */
void safeguard_paper_take_chart (SafeguardPaper *self, SafeguardChart *chart);
/* What comes next starts a new page. */
void safeguard_paper_add_page_break (SafeguardPaper *self);
