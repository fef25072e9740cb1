/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a paper as a Word file. Lengths are in twips (twentieths of a point). */
#include "safeguard-paper-writers-private.h"

#include <string.h>

#include "safeguard-chart-writers-private.h"
#include "safeguard-docx-package-private.h"
#include "safeguard-markup-writer-private.h"
#include "safeguard-paper-blocks-private.h"

#define LABEL_WIDTH 2900
#define LINE_HEIGHT 300
#define MAX_CHART_HEIGHT 13000
/* Drawings are measured in English Metric Units. */
#define EMU_PER_TWIP 635u
/* A table that has no more rows than this stays on one page. */
#define MAX_ROWS_TOGETHER 8
/* A row with more bytes than this in a cell may be split between pages. */
#define MAX_UNSPLIT_LENGTH 400

/* The two margins of a cell, and a little to spare. */
#define CELL_MARGINS 220

typedef enum
{
  KEEP_WITH_NEXT = 1 << 0,
  STARTS_PAGE = 1 << 1,
  AFTER_TABLE = 1 << 2,
  ALIGN_RIGHT = 1 << 3,
  SHADED = 1 << 4, /* only for a cell */
} Layout;

/* --- paragraphs */

static void
add_run (const char *escaped, gboolean is_prompt, gpointer xml)
{
  if (escaped == NULL)
    g_string_append (xml, "<w:r><w:br/></w:r>");
  else
    g_string_append_printf (xml, "<w:r>%s<w:t xml:space='preserve'>%s</w:t></w:r>",
                            is_prompt ? "<w:rPr><w:highlight w:val='yellow'/></w:rPr>" : "",
                            escaped);
}

static void
begin_paragraph (GString *xml, const char *style, Layout layout)
{
  g_string_append_printf (xml, "<w:p><w:pPr><w:pStyle w:val='%s'/>%s%s%s%s</w:pPr>", style,
                          layout & KEEP_WITH_NEXT ? "<w:keepNext/>" : "",
                          layout & STARTS_PAGE ? "<w:pageBreakBefore/>" : "",
                          layout & AFTER_TABLE ? "<w:spacing w:before='180'/>" : "",
                          layout & ALIGN_RIGHT ? "<w:jc w:val='right'/>" : "");
}

static void
end_paragraph (GString *xml, const char *text)
{
  safeguard_paper_split (text, add_run, xml);
  g_string_append (xml, "</w:p>");
}

static void
add_paragraph (GString *xml, const char *style, Layout layout, const char *text)
{
  begin_paragraph (xml, style, layout);
  end_paragraph (xml, text);
}

static void
add_numbered (GString *xml, const SafeguardPaperBlock *block, Layout layout)
{
  g_string_append_printf (xml,
                          "<w:p><w:pPr><w:pStyle w:val='%s'/>%s%s"
                          "<w:numPr><w:ilvl w:val='%u'/><w:numId w:val='%u'/></w:numPr>%s</w:pPr>",
                          block->is_bold ? "NumberedTitle" : "ListNumber",
                          layout & KEEP_WITH_NEXT ? "<w:keepNext/>" : "",
                          layout & STARTS_PAGE ? "<w:pageBreakBefore/>" : "", block->size - 1,
                          block->list + 1,
                          layout & AFTER_TABLE ? "<w:spacing w:before='220'/>" : "");
  end_paragraph (xml, block->text);
}

static void
add_caption (GString *xml, const SafeguardPaperBlock *block, Layout layout)
{
  begin_paragraph (xml, "Caption", layout);
  add_run ("Table ", FALSE, xml);
  g_string_append_printf (
      xml, "<w:fldSimple w:instr=' SEQ Table \\* ARABIC '><w:r><w:t>%u</w:t></w:r></w:fldSimple>",
      block->number);
  add_run (": ", FALSE, xml);
  end_paragraph (xml, block->text);
}

/* --- headings and the table of contents */

static void
add_heading (GString *xml, const SafeguardPaper *paper, guint position, Layout layout)
{
  static const char *const styles[] = {"Heading1", "Heading2", "Heading3"};
  const SafeguardPaperBlock *block = &g_array_index (paper->blocks, SafeguardPaperBlock, position);

  begin_paragraph (xml, styles[block->size - 1], layout);
  if (paper->has_contents)
    g_string_append_printf (
        xml, "<w:bookmarkStart w:id='%u' w:name='_Toc%09u'/><w:bookmarkEnd w:id='%u'/>", position,
        position, position);
  end_paragraph (xml, block->text);
}

static void
add_contents (GString *xml,
              const SafeguardPaper *paper,
              const SafeguardPaperBlock *contents,
              Layout layout)
{
  static const char *const styles[] = {"TOC1", "TOC2", "TOC3"};
  guint n_entries = 0;

  add_paragraph (xml, "TOCHeading", layout, contents->text);
  for (guint i = 0; i < paper->blocks->len; i++)
    {
      const SafeguardPaperBlock *heading = &g_array_index (paper->blocks, SafeguardPaperBlock, i);

      if (!safeguard_paper_is_in_contents (paper, contents, i))
        continue;
      g_string_append (
          xml, n_entries > 0
                   ? "</w:p>"
                   : "<w:sdt><w:sdtPr><w:docPartObj><w:docPartGallery w:val='Table of Contents'/>"
                     "<w:docPartUnique/></w:docPartObj></w:sdtPr><w:sdtContent>");
      begin_paragraph (xml, styles[heading->size - 1], 0);
      if (n_entries++ == 0)
        g_string_append_printf (xml,
                                "<w:r><w:fldChar w:fldCharType='begin'/></w:r>"
                                "<w:r><w:instrText xml:space='preserve'> TOC \\o \"1-%u\" \\h \\z "
                                "\\u </w:instrText></w:r>"
                                "<w:r><w:fldChar w:fldCharType='separate'/></w:r>",
                                contents->size);
      g_string_append_printf (xml, "<w:hyperlink w:anchor='_Toc%09u' w:history='1'>", i);
      safeguard_paper_split (heading->text, add_run, xml);
      g_string_append (xml, "</w:hyperlink>");
    }
  if (n_entries > 0)
    g_string_append (xml,
                     "<w:r><w:fldChar w:fldCharType='end'/></w:r></w:p></w:sdtContent></w:sdt>");
}

/* --- charts */

static guint
get_chart_height (const SafeguardChart *chart)
{
  return MIN (MAX_CHART_HEIGHT, (chart->n_series > 1 ? 1300 : 900)
                                    + chart->n_categories * (140 + 240 * chart->n_series));
}

static void
add_chart (GString *xml, const SafeguardPaperBlock *block, Layout layout)
{
  begin_paragraph (xml, "Chart", layout);
  g_string_append_printf (
      xml,
      "<w:r><w:drawing><wp:inline xmlns:wp='" SAFEGUARD_DOCX_DRAWING "wordprocessingDrawing'"
      " distT='0' distB='0' distL='0' distR='0'><wp:extent cx='%u' cy='%u'/>"
      "<wp:effectExtent l='0' t='0' r='0' b='0'/><wp:docPr id='%u' name='Chart %u' descr=\"",
      SAFEGUARD_DOCX_TEXT_WIDTH * EMU_PER_TWIP, get_chart_height (block->chart) * EMU_PER_TWIP,
      block->number, block->number);
  safeguard_markup_add_text (xml, block->chart->alt_text);
  g_string_append_printf (xml,
                          "\"/><wp:cNvGraphicFramePr/><a:graphic xmlns:a='" SAFEGUARD_DOCX_DRAWING
                          "main'>"
                          "<a:graphicData uri='" SAFEGUARD_DOCX_DRAWING "chart'>"
                          "<c:chart xmlns:c='" SAFEGUARD_DOCX_DRAWING "chart' r:id='chart%u'/>"
                          "</a:graphicData></a:graphic></wp:inline></w:drawing></w:r></w:p>",
                          block->number);
}

/* --- column widths */

/* Text is measured in ems. The font is Arial, but a computer without it may use one as wide as
 * DejaVu Sans, so a word gets enough room for that. */

#define MAX_ROOMY_COLUMNS 4
/* The most that one word or one line can ask for, and the longest line that is kept whole. */
#define MAX_WORD_WIDTH 14.0
#define MAX_LINE_WIDTH 35.0
#define MAX_UNBROKEN_WIDTH 9.0

typedef struct
{
  const char *plain, *bold; /* styles */
  guint em;                 /* in twips */
} TypeSize;

/* The largest comes first. */
static const TypeSize type_sizes[] = {{"TableText", "TableHeading", 200},
                                      {"SmallTableText", "SmallTableHeading", 160},
                                      {"TinyTableText", "TinyTableHeading", 130}};

typedef struct
{
  double word, line; /* the widest of each */
} Extent;

static double
measure_character (char c, gboolean is_bold)
{
  double bold = strchr (" .,'ijlI", c) != NULL     ? 0.38
                : strchr ("frt()-/:;*", c) != NULL ? 0.5
                : strchr ("mwMW%@", c) != NULL     ? 1.05
                : g_ascii_isupper (c)              ? 0.82
                                                   : 0.71;

  return is_bold ? bold : bold * 0.92;
}

static void
measure (Extent *extent, const char *text, gboolean is_bold, gboolean can_wrap)
{
  double word = 0, line = 0;

  for (const char *at = text; *at != '\0'; at++)
    {
      if ((*at & 0xC0) == 0x80) /* continues a character */
        continue;

      double width = measure_character (*at, is_bold);

      word = can_wrap && g_ascii_isspace (*at) ? 0 : word + width;
      line = *at == '\n' ? 0 : line + width;
      extent->word = MAX (extent->word, MIN (word, MAX_WORD_WIDTH));
      extent->line = MAX (extent->line, MIN (line, MAX_LINE_WIDTH));
    }
}

static Extent
measure_column (const SafeguardPaperBlock *block, guint column)
{
  const SafeguardListing *table = block->table;
  guint n_rows = safeguard_listing_get_n_rows (table);
  gboolean can_wrap
      = g_array_index (table->columns, SafeguardListingColumn, column).type != SAFEGUARD_COLUMN_DAY;
  Extent extent = {1, 1};

  measure (&extent, safeguard_paper_get_heading (table, column), TRUE, TRUE);
  for (guint row = 0; row < n_rows; row++)
    {
      g_autofree char *text = safeguard_paper_format_cell (table, row, column);

      measure (&extent, text, block->has_total && row + 1 == n_rows,
               can_wrap || !safeguard_listing_read_cell (table, row, column).has_number);
    }
  /* Breaking a short name saves little room, and makes every row taller. */
  if (table->columns->len <= MAX_ROOMY_COLUMNS && extent.line <= MAX_UNBROKEN_WIDTH)
    extent.word = extent.line;

  return extent;
}

/* Uses the widths that the table asks for. Returns FALSE if a word would not fit. */
static gboolean
use_own_widths (const SafeguardPaperBlock *block,
                const Extent *extents,
                const TypeSize *size,
                guint *widths)
{
  for (guint i = 0; i < block->table->columns->len; i++)
    {
      widths[i] = SAFEGUARD_DOCX_TEXT_WIDTH * block->per_cents[i] / 100;
      if (extents[i].word * size->em + CELL_MARGINS > widths[i])
        return FALSE;
    }

  return TRUE;
}

/* Each column gets room for its longest word. The rest goes to the columns whose lines would wrap.
 * Returns the largest type in which the words fit. */
static const TypeSize *
choose_widths (const SafeguardPaperBlock *block, guint *widths)
{
  guint n = block->table->columns->len;
  g_autofree Extent *extents = g_new (Extent, n);
  const TypeSize *size = &type_sizes[block->per_cents != NULL ? 1 : 0];
  double words = 0, lines = 0;

  for (guint i = 0; i < n; i++)
    {
      extents[i] = measure_column (block, i);
      words += extents[i].word;
      lines += extents[i].line;
    }
  if (block->per_cents != NULL && use_own_widths (block, extents, size, widths))
    return size;

  guint margins = MIN (CELL_MARGINS, SAFEGUARD_DOCX_TEXT_WIDTH / n / 2);
  double room = SAFEGUARD_DOCX_TEXT_WIDTH - n * margins;

  while (words * size->em > room && size + 1 < type_sizes + G_N_ELEMENTS (type_sizes))
    size++;

  double ems = room / size->em;
  double share = ems >= lines ? 1 : ems <= words ? 0 : (ems - words) / (lines - words);

  for (guint i = 0; i < n; i++)
    widths[i] = margins
                + (guint)(room * (extents[i].word + share * (extents[i].line - extents[i].word))
                          / (words + share * (lines - words)));

  return size;
}

/* --- tables */

/* @look says which row or column has the headings. @title is for screen readers, or NULL. */
static void
begin_table (
    GString *xml, const guint *widths, guint n_columns, const char *look, const char *title)
{
  g_string_append_printf (xml,
                          "<w:tbl><w:tblPr><w:tblStyle w:val='TableGrid'/>"
                          "<w:tblW w:w='%d' w:type='dxa'/><w:tblLayout w:type='fixed'/>"
                          "<w:tblLook %s/>",
                          SAFEGUARD_DOCX_TEXT_WIDTH, look);
  if (title != NULL)
    {
      g_string_append (xml, "<w:tblCaption w:val=\"");
      safeguard_markup_add_text (xml, title);
      g_string_append (xml, "\"/>");
    }
  g_string_append (xml, "</w:tblPr><w:tblGrid>");
  for (guint i = 0; i < n_columns; i++)
    g_string_append_printf (xml, "<w:gridCol w:w='%u'/>", widths[i]);
  g_string_append (xml, "</w:tblGrid>");
}

/* @height is the least height, or 0. */
static void
begin_row (GString *xml, gboolean can_split, guint height, gboolean is_header)
{
  g_string_append_printf (xml, "<w:tr><w:trPr>%s", can_split ? "" : "<w:cantSplit/>");
  if (height > 0)
    g_string_append_printf (xml, "<w:trHeight w:val='%u' w:hRule='atLeast'/>", height);
  g_string_append_printf (xml, "%s</w:trPr>", is_header ? "<w:tblHeader/>" : "");
}

static void
add_cell (GString *xml, guint width, const char *style, Layout layout, const char *text)
{
  g_string_append_printf (xml, "<w:tc><w:tcPr><w:tcW w:w='%u' w:type='dxa'/>%s</w:tcPr>", width,
                          layout & SHADED ? "<w:shd w:val='clear' w:color='auto' w:fill='E8ECF3'/>"
                                          : "");
  add_paragraph (xml, style, layout, text);
  g_string_append (xml, "</w:tc>");
}

static gboolean
is_long_row (const SafeguardListing *table, guint row)
{
  for (guint i = 0; i < table->columns->len; i++)
    {
      const char *text = safeguard_listing_read_cell (table, row, i).text;

      if (text != NULL && strlen (text) > MAX_UNSPLIT_LENGTH)
        return TRUE;
    }

  return FALSE;
}

static Layout
align (const SafeguardListing *table, guint column)
{
  return safeguard_paper_is_number_column (table, column) ? ALIGN_RIGHT : 0;
}

static void
add_table (GString *xml, const SafeguardPaperBlock *block, gboolean has_note)
{
  const SafeguardListing *table = block->table;
  guint n_rows = safeguard_listing_get_n_rows (table), n_columns = table->columns->len;
  g_autofree guint *widths = g_new (guint, n_columns);
  const TypeSize *size = choose_widths (block, widths);
  const char *bold = size->bold, *plain = size->plain;

  begin_table (xml, widths, n_columns, "w:val='0020' w:firstRow='1'", table->title);
  begin_row (xml, FALSE, 0, TRUE);
  for (guint i = 0; i < n_columns; i++)
    add_cell (xml, widths[i], bold, SHADED | KEEP_WITH_NEXT | align (table, i),
              safeguard_paper_get_heading (table, i));
  g_string_append (xml, "</w:tr>");
  for (guint row = 0; row < n_rows; row++)
    {
      gboolean is_total = block->has_total && row == n_rows - 1;
      /* A total is never alone at the top of a page. */
      Layout keep = block->has_total && row + 2 == n_rows ? KEEP_WITH_NEXT : 0;

      if (block->number > 0 && n_rows <= MAX_ROWS_TOGETHER && (row + 1 < n_rows || has_note))
        keep = KEEP_WITH_NEXT;
      begin_row (xml, is_long_row (table, row), 0, FALSE);
      for (guint i = 0; i < n_columns; i++)
        {
          g_autofree char *text = safeguard_paper_format_cell (table, row, i);

          add_cell (xml, widths[i], is_total ? bold : plain, keep | align (table, i), text);
        }
      g_string_append (xml, "</w:tr>");
    }
  g_string_append (xml, "</w:tbl>");
}

/* Adds @n consecutive fields. */
static void
add_fields (GString *xml, const SafeguardPaperBlock *fields, guint n)
{
  static const guint widths[] = {LABEL_WIDTH, SAFEGUARD_DOCX_TEXT_WIDTH - LABEL_WIDTH};

  begin_table (xml, widths, 2, "w:val='0080' w:firstColumn='1'", NULL);
  for (guint i = 0; i < n; i++)
    {
      gboolean is_long = strlen (fields[i].text) > MAX_UNSPLIT_LENGTH;
      Layout keep = n <= MAX_ROWS_TOGETHER && i + 1 < n && !is_long ? KEEP_WITH_NEXT : 0;

      begin_row (xml, is_long, fields[i].text[0] == '\0' ? LINE_HEIGHT * 3 / 2 : 0, FALSE);
      add_cell (xml, widths[0], "TableHeading", SHADED | keep, fields[i].label);
      add_cell (xml, widths[1], "TableText", keep, fields[i].text);
      g_string_append (xml, "</w:tr>");
    }
  g_string_append (xml, "</w:tbl>");
}

static void
add_box (GString *xml, guint n_lines)
{
  static const guint width = SAFEGUARD_DOCX_TEXT_WIDTH;

  begin_table (xml, &width, 1, "w:val='0000'", NULL);
  begin_row (xml, TRUE, n_lines * LINE_HEIGHT, FALSE);
  add_cell (xml, width, "TableText", 0, "");
  g_string_append (xml, "</w:tr></w:tbl>");
}

/* --- diagrams. They are laid out as tables, so that people can edit them and screen readers can
 * read them. */

#define SOURCE_WIDTH 1500u
#define ARROW_WIDTH 440u
#define MAX_TARGETS 7

static void
add_arrow (GString *xml)
{
  g_string_append_printf (
      xml,
      "<w:tc><w:tcPr><w:tcW w:w='%u' w:type='dxa'/><w:tcBorders><w:top w:val='nil'/>"
      "<w:bottom w:val='nil'/></w:tcBorders><w:vAlign w:val='center'/></w:tcPr>",
      ARROW_WIDTH);
  add_paragraph (xml, "TableHeading", 0, "→");
  g_string_append (xml, "</w:tc>");
}

static void
add_diagram_row (GString *xml, const char *source, char **targets, Layout keep)
{
  guint n = g_strv_length (targets), n_columns = n > 0 ? n + 2 : 1;
  g_autofree guint *widths = g_new (guint, n + 2);

  widths[0] = SOURCE_WIDTH;
  widths[1] = ARROW_WIDTH;
  for (guint i = 0; i < n; i++)
    widths[i + 2]
        = MIN (SOURCE_WIDTH, (SAFEGUARD_DOCX_TEXT_WIDTH - SOURCE_WIDTH - ARROW_WIDTH) / n);
  g_string_append (xml,
                   "<w:tbl><w:tblPr><w:tblStyle w:val='TableGrid'/><w:tblW w:w='0' w:type='auto'/>"
                   "<w:tblLayout w:type='fixed'/></w:tblPr><w:tblGrid>");
  for (guint i = 0; i < n_columns; i++)
    g_string_append_printf (xml, "<w:gridCol w:w='%u'/>", widths[i]);
  g_string_append (xml, "</w:tblGrid>");
  begin_row (xml, FALSE, 0, FALSE);
  add_cell (xml, SOURCE_WIDTH, "SmallTableHeading", SHADED | keep, source);
  if (n > 0)
    add_arrow (xml);
  for (guint i = 0; i < n; i++)
    add_cell (xml, widths[i + 2], "SmallTableText", keep, targets[i]);
  g_string_append (xml, "</w:tr></w:tbl>");
}

static void
add_diagram (GString *xml, const SafeguardListing *table)
{
  guint n_rows = safeguard_listing_get_n_rows (table);

  for (guint row = 0; row < n_rows; row++)
    {
      g_autofree char *source = safeguard_paper_format_cell (table, row, 0);
      g_autofree char *lines = safeguard_paper_format_cell (table, row, 1);
      g_auto (GStrv) targets = g_strsplit (lines, "\n", MAX_TARGETS);

      if (row > 0)
        add_paragraph (xml, "TableGap", KEEP_WITH_NEXT, "");
      add_diagram_row (xml, source, targets, row + 1 < n_rows ? KEEP_WITH_NEXT : 0);
    }
}

/* --- the document */

/* A document cannot end in a table. This paragraph is hidden and one point high, so that it does
 * not make a blank page after a table that fills its own. */
static void
add_last_paragraph (GString *xml)
{
  g_string_append (xml, "<w:p><w:pPr><w:pStyle w:val='TableGap'/>"
                        "<w:spacing w:line='20' w:lineRule='exact'/>"
                        "<w:rPr><w:vanish/><w:sz w:val='2'/></w:rPr></w:pPr></w:p>");
}

static gboolean
is_table (const SafeguardPaperBlock *block)
{
  return block->type == SAFEGUARD_PAPER_TABLE || block->type == SAFEGUARD_PAPER_FIELD
         || block->type == SAFEGUARD_PAPER_ANSWER_BOX;
}

/* A numbered item stays with the start of what is under it. */
static Layout
keep_item_together (const SafeguardPaper *paper, guint position)
{
  const SafeguardPaperBlock *block = &g_array_index (paper->blocks, SafeguardPaperBlock, position);

  if (position + 1 == paper->blocks->len || block[1].starts_page)
    return 0;

  return is_table (block + 1) || block[1].type == SAFEGUARD_PAPER_ITEM_TEXT
                 || block[1].sub_number == 1
             ? KEEP_WITH_NEXT
             : 0;
}

/* Adds the block at @position, and returns the position of the next one to add. */
static guint
add_block (GString *xml, const SafeguardPaper *paper, guint position)
{
  const SafeguardPaperBlock *block = &g_array_index (paper->blocks, SafeguardPaperBlock, position);
  Layout start = block->starts_page ? STARTS_PAGE : 0;
  Layout layout = start | (position > 0 && is_table (block - 1) ? AFTER_TABLE : 0);
  guint next = position + 1;

  if (block->type == SAFEGUARD_PAPER_ANSWER_BOX && block->text[0] != '\0')
    add_paragraph (xml, "Question", start, block->text);
  else if (block->type == SAFEGUARD_PAPER_TABLE && block->number > 0)
    add_caption (xml, block, start);
  else if (is_table (block) && layout != 0)
    add_paragraph (xml, "TableGap", start, ""); /* Word would join two tables that touch */
  switch (block->type)
    {
    case SAFEGUARD_PAPER_HEADING:
      add_heading (xml, paper, position, start);
      break;
    case SAFEGUARD_PAPER_PARAGRAPH:
      /* A paragraph that introduces a list or a table stays with it. */
      if (next < paper->blocks->len && !block[1].starts_page
          && (is_table (block + 1) || block[1].type == SAFEGUARD_PAPER_BULLET))
        layout |= KEEP_WITH_NEXT;
      add_paragraph (xml, block->is_note ? "Note" : "Normal", layout, block->text);
      break;
    case SAFEGUARD_PAPER_NOTICE:
      add_paragraph (xml, "Notice", layout, block->text);
      break;
    case SAFEGUARD_PAPER_BULLET:
      add_paragraph (xml, "ListBullet", layout, block->text);
      break;
    case SAFEGUARD_PAPER_FIELD:
      while (safeguard_paper_continues (paper, next))
        next++;
      add_fields (xml, block, next - position);
      break;
    case SAFEGUARD_PAPER_ANSWER_BOX:
      add_box (xml, block->size);
      break;
    case SAFEGUARD_PAPER_TABLE:
      if (block->is_diagram)
        add_diagram (xml, block->table);
      else
        add_table (xml, block, next < paper->blocks->len && block[1].is_note);
      break;
    case SAFEGUARD_PAPER_NUMBERED:
      add_numbered (xml, block, layout | keep_item_together (paper, position));
      break;
    case SAFEGUARD_PAPER_ITEM_TEXT:
      add_paragraph (xml, "ListContinue", layout | keep_item_together (paper, position),
                     block->text);
      break;
    case SAFEGUARD_PAPER_CONTENTS:
      add_contents (xml, paper, block, start);
      break;
    case SAFEGUARD_PAPER_CHART:
      add_chart (xml, block, start);
      break;
    }
  if (next == paper->blocks->len && is_table (block))
    add_last_paragraph (xml);

  return next;
}

static char *
write_document (const SafeguardPaper *paper)
{
  GString *xml = g_string_new (SAFEGUARD_DOCX_DECLARATION "<w:document" SAFEGUARD_DOCX_NAMESPACES
                                                          "><w:body>");

  if (paper->cover != NULL)
    {
      g_string_append (
          xml, "<w:p><w:pPr><w:pStyle w:val='Title'/><w:spacing w:before='4200' w:after='480'/>"
               "<w:jc w:val='center'/></w:pPr>");
      end_paragraph (xml, paper->title);
      add_paragraph (xml, "Subtitle", 0, paper->cover);
    }
  else
    add_paragraph (xml, "Title", 0, paper->title);
  for (guint i = 0; i < paper->blocks->len;)
    i = add_block (xml, paper, i);
  g_string_append (xml, "<w:sectPr><w:footerReference w:type='default' r:id='footer'/>"
                        "<w:pgSz w:w='11906' w:h='16838'/>"
                        "<w:pgMar w:top='1134' w:right='1134' w:bottom='1304' w:left='1134'"
                        " w:header='567' w:footer='567' w:gutter='0'/>");
  g_string_append_printf (xml, "%s</w:sectPr></w:body></w:document>",
                          paper->cover != NULL ? "<w:titlePg/>" : "");

  return g_string_free (xml, FALSE);
}

/* Adds @word and a space, and then a number that Word works out. */
static void
add_page_field (GString *xml, const char *word, const char *field)
{
  safeguard_paper_split (word, add_run, xml);
  add_run (" ", FALSE, xml);
  g_string_append_printf (xml, "<w:fldSimple w:instr=' %s '><w:r><w:t>1</w:t></w:r></w:fldSimple>",
                          field);
}

static char *
write_footer (const SafeguardPaper *paper)
{
  GString *xml
      = g_string_new (SAFEGUARD_DOCX_DECLARATION "<w:ftr" SAFEGUARD_DOCX_NAMESPACES
                                                 "><w:p><w:pPr><w:pStyle w:val='Footer'/></w:pPr>");

  safeguard_paper_split (paper->footer, add_run, xml);
  g_string_append (xml, "<w:r><w:tab/></w:r>");
  add_page_field (xml, paper->page, "PAGE");
  add_run (" ", FALSE, xml);
  add_page_field (xml, paper->of, "NUMPAGES");
  g_string_append (xml, "</w:p></w:ftr>");

  return g_string_free (xml, FALSE);
}

GBytes *
safeguard_paper_to_docx (const SafeguardPaper *self, gboolean is_public, GError **error)
{
  g_autofree char *document = write_document (self);
  g_autofree char *footer = write_footer (self);
  g_autoptr (GPtrArray) charts = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) sheets = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < self->blocks->len; i++)
    {
      const SafeguardChart *chart = g_array_index (self->blocks, SafeguardPaperBlock, i).chart;

      if (chart != NULL)
        {
          g_ptr_array_add (charts, safeguard_chart_to_drawingml (chart));
          g_ptr_array_add (sheets, safeguard_chart_to_worksheet (chart));
        }
    }

  SafeguardDocx docx = {.document = document,
                        .footer = footer,
                        .title = self->name,
                        .n_lists = self->n_lists,
                        .charts = charts,
                        .chart_sheets = sheets};

  return safeguard_docx_pack (&docx, is_public, error);
}
