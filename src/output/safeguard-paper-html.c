/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a paper as one web page. */
#include "safeguard-paper-writers-private.h"

#include <string.h>

#include "safeguard-chart-writers-private.h"
#include "safeguard-markup-writer-private.h"
#include "safeguard-paper-blocks-private.h"
#include "safeguard-printed-page-private.h"

static const char style[]
    = "<style>\n"
      "@page{@bottom-right{content:counter(page) \" / \" counter(pages);font:9pt sans-serif}}\n"
      "h1{margin-bottom:.7em}h1+p{color:inherit}h3{font-size:1.05em}h4{font-size:1em}\n"
      "h4,.question{break-after:avoid}\n"
      "ul,.table,.fields,.answer{margin:0 0 1em}\n"
      "th,td{overflow-wrap:break-word}.day{white-space:nowrap}.fields td{overflow-wrap:anywhere}\n"
      ".fields th{width:30%;font-weight:700}.fields td:empty{height:2em}\n"
      ".total th,.total td{font-weight:700;border-top:2px solid #333}\n"
      "mark{background:#ff0;color:#111;print-color-adjust:exact}\n"
      ".notice{font-weight:700;border-left:4px solid #b00;padding-left:.6em}\n"
      ".note{font-size:.85em}\n"
      ".question{font-weight:700;margin-bottom:.3em}\n"
      ".answer{border:1px solid #666;break-inside:avoid}\n"
      ".cover{margin:25vh 0;text-align:center}.cover h1{font-size:2.4em}.cover p{font-size:1.3em}\n"
      "nav ul{list-style:none;padding:0}nav .level2{margin-left:1.2em}nav "
      ".level3{margin-left:2.4em}\n"
      "ol{margin:.5em 0;padding-left:2em}ol.bold{font-weight:700;break-after:avoid}\n"
      ".item-text{margin:.3em 0 .3em 2em}.sub-item{margin:.3em 0 .3em 4.6em;text-indent:-2.6em}\n"
      ".sub-item span{display:inline-block;min-width:2.6em;text-indent:0}\n"
      ".table caption,.chart caption{font-size:1.05em;margin:.6em 0 .3em}\n"
      ".chart{margin:0 0 1em;overflow-x:auto}.chart th,.chart td{vertical-align:middle}\n"
      ".chart svg{display:block;width:100%;height:1.2em}.bar{width:50%}.bars th,.bars "
      "td{border:0}\n"
      "hr{margin:2em 0}@media print{hr{break-after:page;border:0;margin:0}}\n"
      "</style>\n";

static void
add_run (const char *escaped, gboolean is_prompt, gpointer page)
{
  if (escaped == NULL)
    g_string_append (page, "<br>");
  else
    g_string_append_printf (page, is_prompt ? "<mark>%s</mark>" : "%s", escaped);
}

static void
add_element (GString *page, const char *tag, const char *attributes, const char *text)
{
  g_string_append_printf (page, "<%s%s>", tag, attributes);
  safeguard_paper_split (text, add_run, page);
  g_string_append_printf (page, "</%s>\n", tag);
}

static void
add_cell (GString *page, const SafeguardListing *table, guint row, guint column)
{
  g_autofree char *text = safeguard_paper_format_cell (table, row, column);
  const char *style_class = safeguard_paper_is_number_column (table, column) ? " class=\"number\""
                            : safeguard_listing_read_cell (table, row, column).has_number
                                ? " class=\"day\""
                                : "";
  gboolean is_heading = column == 0 && text[0] != '\0';
  g_autofree char *attributes = g_strconcat (is_heading ? " scope=\"row\"" : "", style_class, NULL);

  add_element (page, is_heading ? "th" : "td", attributes, text);
}

static void
add_table (GString *page, const SafeguardPaperBlock *block)
{
  const SafeguardListing *table = block->table;
  guint n_rows = safeguard_listing_get_n_rows (table);

  /* A wide table scrolls, so a keyboard must be able to reach it. */
  g_string_append (page, "<div class=\"table\" tabindex=\"0\">\n<table aria-label=\"");
  safeguard_markup_add_text (page, table->title);
  g_string_append (page, "\">\n");
  if (block->number > 0)
    {
      g_autofree char *caption = g_strdup_printf ("Table %u: %s", block->number, block->text);

      add_element (page, "caption", "", caption);
    }
  g_string_append (page, "<thead><tr>\n");
  for (guint i = 0; i < table->columns->len; i++)
    add_element (page, "th",
                 safeguard_paper_is_number_column (table, i) ? " scope=\"col\" class=\"number\""
                                                             : " scope=\"col\"",
                 safeguard_paper_get_heading (table, i));
  g_string_append (page, "</tr></thead>\n<tbody>\n");
  for (guint row = 0; row < n_rows; row++)
    {
      g_string_append (page,
                       block->has_total && row == n_rows - 1 ? "<tr class=\"total\">\n" : "<tr>\n");
      for (guint i = 0; i < table->columns->len; i++)
        add_cell (page, table, row, i);
      g_string_append (page, "</tr>\n");
    }
  g_string_append (page, "</tbody>\n</table>\n</div>\n");
}

/* Each item has its own list, because tables and paragraphs can come between items. */
static void
add_numbered (GString *page, const SafeguardPaperBlock *block)
{
  if (block->size == 1)
    g_string_append_printf (page, "<ol start=\"%u\"%s><li>", block->number,
                            block->is_bold ? " class=\"bold\"" : "");
  else
    g_string_append_printf (page, "<p class=\"sub-item\"><span>%u.%u </span>", block->number,
                            block->sub_number);
  safeguard_paper_split (block->text, add_run, page);
  g_string_append (page, block->size == 1 ? "</li></ol>\n" : "</p>\n");
}

static void
add_contents (GString *page, const SafeguardPaper *paper, const SafeguardPaperBlock *contents)
{
  g_string_append (page, "<nav>\n");
  add_element (page, "h2", "", contents->text);
  g_string_append (page, "<ul>\n");
  for (guint i = 0; i < paper->blocks->len; i++)
    if (safeguard_paper_is_in_contents (paper, contents, i))
      {
        const SafeguardPaperBlock *heading = &g_array_index (paper->blocks, SafeguardPaperBlock, i);

        g_string_append_printf (page, "<li class=\"level%u\"><a href=\"#section-%u\">",
                                heading->size, i);
        safeguard_paper_split (heading->text, add_run, page);
        g_string_append (page, "</a></li>\n");
      }
  g_string_append (page, "</ul>\n</nav>\n");
}

static void
add_heading (GString *page, const SafeguardPaper *paper, guint position)
{
  static const char *const tags[] = {"h2", "h3", "h4"};
  const SafeguardPaperBlock *block = &g_array_index (paper->blocks, SafeguardPaperBlock, position);
  g_autofree char *id = g_strdup_printf (" id=\"section-%u\"", position);

  if (block->label[0] != '\0')
    {
      g_string_append (page, "<a id=\"");
      safeguard_markup_add_text (page, block->label);
      g_string_append (page, "\"></a>");
    }
  add_element (page, tags[block->size - 1], paper->has_contents ? id : "", block->text);
}

static void
add_block (GString *page, const SafeguardPaper *paper, guint position)
{
  const SafeguardPaperBlock *block = &g_array_index (paper->blocks, SafeguardPaperBlock, position);
  gboolean is_first = !safeguard_paper_continues (paper, position);
  gboolean is_last = !safeguard_paper_continues (paper, position + 1);

  if (block->starts_page)
    g_string_append (page, "<hr>\n");
  switch (block->type)
    {
    case SAFEGUARD_PAPER_HEADING:
      add_heading (page, paper, position);
      break;
    case SAFEGUARD_PAPER_PARAGRAPH:
      add_element (page, "p", block->is_note ? " class=\"note\"" : "", block->text);
      break;
    case SAFEGUARD_PAPER_NOTICE:
      add_element (page, "p", " class=\"notice\"", block->text);
      break;
    case SAFEGUARD_PAPER_BULLET:
      g_string_append (page, is_first ? "<ul>\n" : "");
      add_element (page, "li", "", block->text);
      g_string_append (page, is_last ? "</ul>\n" : "");
      break;
    case SAFEGUARD_PAPER_FIELD:
      g_string_append (page, is_first ? "<table class=\"fields\">\n<tr>\n" : "<tr>\n");
      add_element (page, "th", " scope=\"row\"", block->label);
      add_element (page, "td", "", block->text);
      g_string_append (page, is_last ? "</tr>\n</table>\n" : "</tr>\n");
      break;
    case SAFEGUARD_PAPER_ANSWER_BOX:
      if (block->text[0] != '\0')
        add_element (page, "p", " class=\"question\"", block->text);
      g_string_append_printf (page, "<div class=\"answer\" style=\"height:%upt\"></div>\n",
                              block->size * 16);
      break;
    case SAFEGUARD_PAPER_TABLE:
      add_table (page, block);
      break;
    case SAFEGUARD_PAPER_NUMBERED:
      add_numbered (page, block);
      break;
    case SAFEGUARD_PAPER_ITEM_TEXT:
      add_element (page, "p", " class=\"item-text\"", block->text);
      break;
    case SAFEGUARD_PAPER_CONTENTS:
      add_contents (page, paper, block);
      break;
    case SAFEGUARD_PAPER_CHART:
      safeguard_chart_append_html (block->chart, page);
      break;
    }
}

GBytes *
safeguard_paper_to_html (const SafeguardPaper *self, gboolean is_public)
{
  GString *page = safeguard_printed_page_begin_styled (self->name, style);

  if (self->cover != NULL)
    g_string_append (page, "<div class=\"cover\">\n");
  add_element (page, "h1", "", self->title);
  if (self->cover != NULL)
    {
      add_element (page, "p", "", self->cover);
      g_string_append (page, "</div>\n");
    }
  for (guint i = 0; i < self->blocks->len; i++)
    add_block (page, self, i);
  add_element (page, "footer", "", self->footer);

  char *text = safeguard_printed_page_end (page, is_public, NULL);

  return g_bytes_new_take (text, strlen (text));
}
