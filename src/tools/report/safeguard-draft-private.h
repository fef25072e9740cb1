/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The tables and sentences of a draft report, in Word, a workbook, CSV, HTML or plain text. */
#pragma once

#include "safeguard-error-private.h"
#include "safeguard-figures-private.h"
#include "safeguard-json-private.h"
#include "safeguard-sentences-private.h"
#include "safeguard-text-document-private.h"

/* Including its pictures. */
#define SAFEGUARD_DRAFT_MAX_BYTES (256 * 1024 * 1024)
/* Each table counts as its rows times its longest row. */
#define SAFEGUARD_DRAFT_MAX_CELLS 500000
#define SAFEGUARD_DRAFT_MAX_COLUMNS 500
/* A longer paragraph above a table is not its title. */
#define SAFEGUARD_DRAFT_TITLE_LENGTH 200

typedef struct
{
  GStringChunk *texts;
  GPtrArray *grids;   /* of SafeguardGrid; the file of one in a document is "draft.docx, table 3" */
  GHashTable *tables; /* from that string to the table's number */
  GHashTable *numbers;     /* of the grids of workbooks */
  GArray *faults;          /* of SafeguardYearRemark */
  GArray *passages;        /* of SafeguardPassage */
  GArray *sentence_faults; /* of SafeguardSentenceFault */
  guint n_tables, n_figures, n_sentences;
  const char *reported; /* the name of last year's report.json; NULL: none was given */
  guint n_compared;     /* figures compared with that file */
} SafeguardDraft;

/* Reads and checks it. The kind of a file is known by its content, JSON by its name. @last_year may
 * be NULL. NULL with TOO_LARGE, MALFORMED_TEXT, NOT_UTF8, or WRONG_VALUE for a file with no
 * sentences and no table of figures.
 */
SafeguardDraft *safeguard_draft_check (
    const char *name, GBytes *draft, const char *last_name, GBytes *last_year, GError **error);
void safeguard_draft_free (SafeguardDraft *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardDraft, safeguard_draft_free)
/* The headline, and then the notices. The last says what is not checked. (transfer full) */
GPtrArray *safeguard_draft_summarise (const SafeguardDraft *self);
/* {"summary", "tables", "figures", "sentences", "faults": [{"place", "table", "sheet", "row",
 * "column", "says"}]}. A fault in a sentence also has "paragraph", "check", "figure" and
 * "sentence". */
void safeguard_draft_write (const SafeguardDraft *self, SafeguardJson *builder);

/* Returns the paragraphs that a Word document shows, with an empty line between them. Tables and
 * hidden, struck-out, deleted and placeholder text are left out. An unfilled template gives "".
 * (transfer full) */
char *
safeguard_draft_read_prose (const char *name, GBytes *bytes, gboolean *has_tables, GError **error);

/* --- for the readers */

/* Compares the draft with the file that @self->reported names. Call it after reading the draft. */
gboolean safeguard_draft_compare_reported (SafeguardDraft *self, GBytes *bytes, GError **error);
void safeguard_draft_refuse_json (const SafeguardPlace *place, const char *why, GError **error);

/* The state while one file is read. Misplaced elements are ignored. */
typedef struct
{
  SafeguardDraft *draft;
  const char *name;
  GArray *open;  /* the stack of nested tables */
  GString *text; /* of the paragraph outside them */
  const char *title;
  guint n_tables, n_paragraphs;
  gsize n_cells;
  gboolean is_too_large, is_last_year;
  GString *prose; /* collects the paragraphs outside tables; may be NULL */
} SafeguardDrafting;

/* Keeps the text as it is displayed, trimmed and with single spaces. */
const char *safeguard_drafting_keep (SafeguardDrafting *self, const char *text);
/* Keeps @text for the checks of sentences, if it is long enough to be one. @at is its cell, or NULL
 * for a paragraph. */
void safeguard_drafting_add_passage (SafeguardDrafting *self,
                                     const char *text,
                                     const SafeguardCellPlace *at);
/* Returns FALSE once the limit is exceeded. */
gboolean safeguard_drafting_count (SafeguardDrafting *self, gsize n_cells, guint width);
void safeguard_drafting_begin_table (SafeguardDrafting *self);
void safeguard_drafting_begin_row (SafeguardDrafting *self);
void safeguard_drafting_drop_row (SafeguardDrafting *self);
/* Ends a group of rows, and any cells that span them. The first head is moved to the top of the
 * table and the first foot to the bottom. */
void safeguard_drafting_end_rows (SafeguardDrafting *self, SafeguardTablePart group);
void safeguard_drafting_begin_cell (SafeguardDrafting *self);
/* Sets the span of the current cell. */
void safeguard_drafting_span (SafeguardDrafting *self, guint64 columns, guint64 rows);
void safeguard_drafting_add_text (SafeguardDrafting *self, const char *text, gsize length);
void safeguard_drafting_end_paragraph (SafeguardDrafting *self);
void safeguard_drafting_end_table (SafeguardDrafting *self);

/* @is_word says whether the zip is a Word document rather than a workbook. */
gboolean safeguard_drafting_read_word (SafeguardDrafting *self,
                                       GBytes *bytes,
                                       gboolean *is_word,
                                       GError **error);
/* The text must be valid UTF-8. */
void safeguard_drafting_read_html (SafeguardDrafting *self, const char *html);
gboolean safeguard_drafting_read_workbook (SafeguardDrafting *self, GBytes *bytes, GError **error);
/* Returns FALSE, and reads nothing, if the file is not plain text or looks like a table. */
gboolean safeguard_drafting_read_text (SafeguardDrafting *self, const char *text, gsize length);
gboolean safeguard_drafting_read_csv (SafeguardDrafting *self,
                                      const char *text,
                                      gsize length,
                                      GError **error);
