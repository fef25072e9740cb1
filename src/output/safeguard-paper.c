/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Builds a document from headings, paragraphs, tables and charts, for the HTML and Word writers. */
#include "safeguard-paper-blocks-private.h"

#include <string.h>

#include "safeguard-shown-private.h"

static void
clear_block (gpointer block)
{
  g_clear_pointer (&((SafeguardPaperBlock *)block)->table, safeguard_listing_free);
  g_clear_pointer (&((SafeguardPaperBlock *)block)->chart, safeguard_chart_free);
}

SafeguardPaper *
safeguard_paper_new (void)
{
  SafeguardPaper *self = g_new0 (SafeguardPaper, 1);

  self->title = self->name = self->footer = self->page = self->of = "";
  self->blocks = g_array_new (FALSE, FALSE, sizeof (SafeguardPaperBlock));
  self->texts = g_string_chunk_new (4096);
  g_array_set_clear_func (self->blocks, clear_block);

  return self;
}

void
safeguard_paper_free (SafeguardPaper *self)
{
  g_array_unref (self->blocks);
  g_string_chunk_free (self->texts);
  g_free (self);
}

static const char *
copy (SafeguardPaper *self, const char *text)
{
  return text != NULL ? g_string_chunk_insert (self->texts, text) : "";
}

void
safeguard_paper_set_title (SafeguardPaper *self, const char *title)
{
  self->title = copy (self, title);
}

void
safeguard_paper_set_cover (SafeguardPaper *self, const char *text)
{
  self->cover = copy (self, text);
  if (self->blocks->len > 0)
    g_array_index (self->blocks, SafeguardPaperBlock, 0).starts_page = TRUE;
  else
    self->next_starts_page = TRUE;
}

void
safeguard_paper_set_name (SafeguardPaper *self, const char *name)
{
  self->name = copy (self, name);
}

void
safeguard_paper_set_footer (SafeguardPaper *self,
                            const char *text,
                            const char *page,
                            const char *of)
{
  self->footer = copy (self, text);
  self->page = copy (self, page);
  self->of = copy (self, of);
}

static void
add (SafeguardPaper *self, SafeguardPaperBlock block)
{
  if (block.text == NULL)
    return;
  block.text = copy (self, block.text);
  block.label = copy (self, block.label);
  block.starts_page = self->next_starts_page;
  self->next_starts_page = FALSE;
  g_array_append_val (self->blocks, block);
}

void
safeguard_paper_add_heading (SafeguardPaper *self, guint level, const char *text)
{
  g_return_if_fail (level >= 1 && level <= 3);

  if (text != NULL)
    self->number = self->sub_number = 0;
  add (self, (SafeguardPaperBlock){.type = SAFEGUARD_PAPER_HEADING, .text = text, .size = level});
}

void
safeguard_paper_set_anchor (SafeguardPaper *self, const char *id)
{
  g_return_if_fail (self->blocks->len > 0);

  g_array_index (self->blocks, SafeguardPaperBlock, self->blocks->len - 1).label = copy (self, id);
}

void
safeguard_paper_add_paragraph (SafeguardPaper *self, const char *text)
{
  add (self, (SafeguardPaperBlock){.type = SAFEGUARD_PAPER_PARAGRAPH, .text = text});
}

void
safeguard_paper_add_note (SafeguardPaper *self, const char *text)
{
  add (self,
       (SafeguardPaperBlock){.type = SAFEGUARD_PAPER_PARAGRAPH, .text = text, .is_note = TRUE});
}

void
safeguard_paper_add_notice (SafeguardPaper *self, const char *text)
{
  add (self, (SafeguardPaperBlock){.type = SAFEGUARD_PAPER_NOTICE, .text = text});
}

void
safeguard_paper_add_bullet (SafeguardPaper *self, const char *text)
{
  add (self, (SafeguardPaperBlock){.type = SAFEGUARD_PAPER_BULLET, .text = text});
}

static void
add_numbered (SafeguardPaper *self, guint level, gboolean is_bold, const char *text)
{
  if (text == NULL)
    return;
  if (self->number == 0)
    {
      self->n_lists++;
      level = 1;
    }
  self->number += level == 1;
  self->sub_number = level == 1 ? 0 : self->sub_number + 1;
  add (self, (SafeguardPaperBlock){.type = SAFEGUARD_PAPER_NUMBERED,
                                   .text = text,
                                   .size = level,
                                   .is_bold = is_bold,
                                   .list = self->n_lists,
                                   .number = self->number,
                                   .sub_number = self->sub_number});
}

void
safeguard_paper_add_numbered (SafeguardPaper *self, guint level, const char *text)
{
  g_return_if_fail (level == 1 || level == 2);

  add_numbered (self, level, FALSE, text);
}

void
safeguard_paper_add_numbered_title (SafeguardPaper *self, const char *text)
{
  add_numbered (self, 1, TRUE, text);
}

void
safeguard_paper_add_item_text (SafeguardPaper *self, const char *text)
{
  add (self, (SafeguardPaperBlock){.type = SAFEGUARD_PAPER_ITEM_TEXT, .text = text});
}

void
safeguard_paper_add_contents (SafeguardPaper *self, const char *text, guint max_level)
{
  g_return_if_fail (max_level >= 1 && max_level <= 3);

  self->has_contents = TRUE;
  add (self,
       (SafeguardPaperBlock){.type = SAFEGUARD_PAPER_CONTENTS, .text = text, .size = max_level});
}

void
safeguard_paper_add_field (SafeguardPaper *self, const char *label, const char *text)
{
  add (self, (SafeguardPaperBlock){.type = SAFEGUARD_PAPER_FIELD, .label = label, .text = text});
}

void
safeguard_paper_add_answer_box (SafeguardPaper *self, const char *text, guint n_lines)
{
  add (self, (SafeguardPaperBlock){
                 .type = SAFEGUARD_PAPER_ANSWER_BOX, .text = text, .size = MAX (n_lines, 1)});
}

void
safeguard_paper_take_captioned_table (SafeguardPaper *self,
                                      const char *caption,
                                      SafeguardListing *listing,
                                      gboolean has_total)
{
  if (safeguard_listing_get_n_rows (listing) == 0)
    safeguard_listing_free (listing);
  else
    add (self, (SafeguardPaperBlock){.type = SAFEGUARD_PAPER_TABLE,
                                     .text = caption != NULL ? caption : "",
                                     .table = listing,
                                     .has_total = has_total,
                                     .number = caption != NULL ? ++self->n_captions : 0});
}

void
safeguard_paper_take_table (SafeguardPaper *self, SafeguardListing *listing)
{
  safeguard_paper_take_captioned_table (self, NULL, listing, FALSE);
}

void
safeguard_paper_take_table_with_total (SafeguardPaper *self, SafeguardListing *listing)
{
  safeguard_paper_take_captioned_table (self, NULL, listing, TRUE);
}

void
safeguard_paper_take_small_table (SafeguardPaper *self,
                                  SafeguardListing *listing,
                                  const guint *per_cents)
{
  guint position = self->blocks->len;

  safeguard_paper_take_table (self, listing);
  if (position < self->blocks->len)
    g_array_index (self->blocks, SafeguardPaperBlock, position).per_cents = per_cents;
}

void
safeguard_paper_take_diagram (SafeguardPaper *self, SafeguardListing *listing)
{
  guint position = self->blocks->len;

  safeguard_paper_take_table (self, listing);
  if (position < self->blocks->len)
    g_array_index (self->blocks, SafeguardPaperBlock, position).is_diagram = TRUE;
}

void
safeguard_paper_take_chart (SafeguardPaper *self, SafeguardChart *chart)
{
  double low, high;

  if (safeguard_chart_get_range (chart, &low, &high))
    add (self, (SafeguardPaperBlock){.type = SAFEGUARD_PAPER_CHART,
                                     .text = "",
                                     .chart = chart,
                                     .number = ++self->n_charts});
  else
    safeguard_chart_free (chart);
}

void
safeguard_paper_add_page_break (SafeguardPaper *self)
{
  self->next_starts_page = TRUE;
}

/* --- for the writers */

gboolean
safeguard_paper_continues (const SafeguardPaper *self, guint position)
{
  if (position == 0 || position >= self->blocks->len)
    return FALSE;

  const SafeguardPaperBlock *block = &g_array_index (self->blocks, SafeguardPaperBlock, position);

  return block->type == block[-1].type && !block->starts_page;
}

gboolean
safeguard_paper_is_in_contents (const SafeguardPaper *self,
                                const SafeguardPaperBlock *contents,
                                guint position)
{
  const SafeguardPaperBlock *block = &g_array_index (self->blocks, SafeguardPaperBlock, position);

  return block > contents && block->type == SAFEGUARD_PAPER_HEADING
         && block->size <= contents->size;
}

char *
safeguard_paper_format_cell (const SafeguardListing *table, guint row, guint column)
{
  const char *text = safeguard_listing_read_cell (table, row, column).text;

  return text != NULL ? g_strdup (text) : safeguard_listing_say_cell (table, row, column);
}

const char *
safeguard_paper_get_heading (const SafeguardListing *table, guint column)
{
  return g_array_index (table->columns, SafeguardListingColumn, column).heading;
}

gboolean
safeguard_paper_is_number_column (const SafeguardListing *table, guint column)
{
  SafeguardColumnType type = g_array_index (table->columns, SafeguardListingColumn, column).type;

  return type != SAFEGUARD_COLUMN_TEXT && type != SAFEGUARD_COLUMN_BOOLEAN
         && type != SAFEGUARD_COLUMN_DAY;
}

static void
escape (GString *out, const char *text, gsize length)
{
  g_autofree char *valid = g_utf8_make_valid (text, (gssize)length);

  for (const char *at = valid; *at != '\0'; at = g_utf8_next_char (at))
    {
      gunichar letter = safeguard_shown_letter (g_utf8_get_char (at));

      if (letter == '<' || letter == '>' || letter == '&' || letter == '"')
        g_string_append_printf (out, "&#%u;", letter);
      else if (letter != 0)
        g_string_append_unichar (out, letter);
    }
}

void
safeguard_paper_split (const char *text, SafeguardPaperRunFunc func, gpointer data)
{
  g_autoptr (GString) run = g_string_new (NULL);
  guint depth = 0; /* a prompt can contain a value that is itself a prompt */

  for (const char *at = text;; at++)
    {
      gsize length = strcspn (at, "\r\n" SAFEGUARD_PROMPT_START SAFEGUARD_PROMPT_END);
      gboolean is_prompt = depth > 0;

      escape (run, at, length);
      at += length;
      if (*at == SAFEGUARD_PROMPT_END[0] && depth > 0 && --depth == 0)
        g_string_append_c (run, ']');
      if (run->len > 0)
        func (run->str, is_prompt, data);
      g_string_truncate (run, 0);
      if (*at == '\0')
        break;
      if (*at == SAFEGUARD_PROMPT_START[0] && depth++ == 0)
        g_string_append_c (run, '[');
      if (*at == '\n' || (*at == '\r' && at[1] != '\n'))
        func (NULL, is_prompt, data);
    }
}
