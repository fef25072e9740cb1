/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-paper-private.h"

/* The contents of a paper, for the code that writes it in one format. */

typedef enum
{
  SAFEGUARD_PAPER_HEADING,
  SAFEGUARD_PAPER_PARAGRAPH,
  SAFEGUARD_PAPER_NOTICE,
  SAFEGUARD_PAPER_BULLET,
  SAFEGUARD_PAPER_FIELD,
  SAFEGUARD_PAPER_ANSWER_BOX,
  SAFEGUARD_PAPER_TABLE,
  SAFEGUARD_PAPER_NUMBERED,
  SAFEGUARD_PAPER_ITEM_TEXT,
  SAFEGUARD_PAPER_CONTENTS,
  SAFEGUARD_PAPER_CHART,
} SafeguardPaperBlockType;

typedef struct
{
  SafeguardPaperBlockType type;
  gboolean starts_page;
  const char *text;
  const char *label; /* of a field, or the anchor of a heading */
  guint size;        /* a level, or the lines in an answer box */
  SafeguardListing *table;
  const guint *per_cents; /* the widths of its columns, or NULL to fit the text */
  gboolean has_total, is_diagram;
  SafeguardChart *chart;
  gboolean is_bold, is_note;
  guint list;       /* of a numbered item, from 1 */
  guint number;     /* of a caption, a chart or an item at level 1; otherwise 0 */
  guint sub_number; /* of an item at level 2 */
} SafeguardPaperBlock;

struct _SafeguardPaper
{
  const char *title, *name;
  const char *cover; /* or NULL */
  const char *footer, *page, *of;
  GArray *blocks; /* of SafeguardPaperBlock */
  GStringChunk *texts;
  gboolean next_starts_page, has_contents;
  guint n_captions, n_charts, n_lists;
  guint number, sub_number; /* of the last item since a heading */
};

/* Whether the blocks at @position - 1 and @position are in the same list or table of fields. */
gboolean safeguard_paper_continues (const SafeguardPaper *self, guint position);
/* Whether the block at @position is an entry in the table of @contents. */
gboolean safeguard_paper_is_in_contents (const SafeguardPaper *self,
                                         const SafeguardPaperBlock *contents,
                                         guint position);
/* A cell as people read it, with its prompts and lines. (transfer full) */
char *safeguard_paper_format_cell (const SafeguardListing *table, guint row, guint column);
const char *safeguard_paper_get_heading (const SafeguardListing *table, guint column);
gboolean safeguard_paper_is_number_column (const SafeguardListing *table, guint column);

/* @escaped is safe in XML and HTML, and is NULL for a line break. A prompt has square brackets. */
typedef void (*SafeguardPaperRunFunc) (const char *escaped, gboolean is_prompt, gpointer data);
/* Splits @text into runs of plain text, prompts and line breaks. */
void safeguard_paper_split (const char *text, SafeguardPaperRunFunc func, gpointer data);
