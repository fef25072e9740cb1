/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes the parts of an SVG picture: wrapped text, rows, bars, axes and the key. */
#include "safeguard-svg-private.h"

#include <string.h>

#include "safeguard-seal-private.h"
#include "safeguard-shown-private.h"

/* Attributes give the light colours, which every SVG reader understands. A browser with a dark
 * theme uses the style instead. The picture has its own background, because a notebook may be dark
 * when the system is light. LibreOffice applies rules whatever their @media, and would draw white
 * on white. The dark rules use :root, which it skips. CairoSVG draws nothing if the height is
 * "auto", so that rule is in @media, which it skips. */
#define STYLE                                                                                      \
  "<style>@media all{.sg-picture{max-width:100%;height:auto}}"                                     \
  "@media screen and (prefers-color-scheme:dark){"                                                 \
  ":root .sg-paper{fill:#17191c}:root .sg-ink{fill:#f2f2f2}:root .sg-faint{fill:#c3c6ca}"          \
  ":root .sg-alarm{fill:#ffb0a6}:root .sg-full{fill:#8cc8f0}:root .sg-grid{stroke:#43474d}"        \
  ":root .sg-open{stroke:#c3c6ca}:root .sg-late{stroke:#ffb0a6}"                                   \
  ":root .sg-limit,:root .sg-now{stroke:#f2f2f2}"                                                  \
  ":root .sg-event{fill:#f2f2f2;stroke:#17191c}}</style>"

static const struct
{
  int size;
  int line;
  gboolean bold;
  const char *look;
} looks[SAFEGUARD_N_LETTERS] = {
    [SAFEGUARD_TEXT_STYLE_ANSWER]
    = {20, 26, TRUE, "class=\"sg-ink\" fill=\"#1a1a1a\" font-size=\"20\" font-weight=\"bold\""},
    [SAFEGUARD_TEXT_STYLE_HEADING]
    = {15, 20, TRUE, "class=\"sg-ink\" fill=\"#1a1a1a\" font-size=\"15\" font-weight=\"bold\""},
    [SAFEGUARD_TEXT_STYLE_NAME]
    = {14, 18, TRUE, "class=\"sg-ink\" fill=\"#1a1a1a\" font-size=\"14\" font-weight=\"bold\""},
    [SAFEGUARD_TEXT_STYLE_PLAIN]
    = {14, 18, FALSE, "class=\"sg-ink\" fill=\"#1a1a1a\" font-size=\"14\""},
    [SAFEGUARD_TEXT_STYLE_ALARM]
    = {14, 18, TRUE, "class=\"sg-alarm\" fill=\"#a3180e\" font-size=\"14\" font-weight=\"bold\""},
    [SAFEGUARD_TEXT_STYLE_FAINT]
    = {12, 16, FALSE, "class=\"sg-faint\" fill=\"#505357\" font-size=\"12\""},
};

/* --- text */

/* The widths of printable ASCII in DejaVu Sans, in hundredths of the font size. It is as wide as
 * Verdana, and wider than Arial, Helvetica and Segoe. */
static const guint8 widths[2][95] = {
    {32, 41, 46, 84, 64, 96, 78, 28, 40, 40, 50, 84, 32, 37,  32, 34, 64, 64, 64,
     64, 64, 64, 64, 64, 64, 64, 34, 34, 84, 84, 84, 54, 100, 69, 69, 70, 78, 64,
     58, 78, 76, 30, 30, 66, 56, 87, 75, 79, 61, 79, 70, 64,  62, 74, 69, 99, 69,
     62, 69, 40, 34, 40, 84, 50, 50, 62, 64, 55, 64, 62, 36,  64, 64, 28, 28, 58,
     28, 98, 64, 62, 64, 64, 42, 53, 40, 64, 60, 82, 60, 60,  53, 64, 34, 64, 84},
    {35, 46,  53, 84, 70, 101, 88, 31,  46, 46, 53, 84, 38, 42,  38, 37, 70, 70,  70,
     70, 70,  70, 70, 70, 70,  70, 40,  40, 84, 84, 84, 59, 100, 78, 77, 74, 84,  69,
     69, 83,  84, 38, 38, 78,  64, 100, 84, 86, 74, 86, 78, 73,  69, 82, 78, 111, 78,
     73, 73,  46, 37, 46, 84,  50, 50,  68, 72, 60, 72, 68, 44,  72, 72, 35, 35,  67,
     35, 105, 72, 69, 72, 72,  50, 60,  48, 72, 66, 93, 65, 66,  59, 72, 37, 72,  84},
};

static guint
width_of (gunichar letter, gboolean bold)
{
  if (letter >= 32 && letter < 127)
    return widths[bold ? 1 : 0][letter - 32];
  if (g_unichar_iszerowidth (letter))
    return 0;

  return g_unichar_iswide (letter) ? 140 : 112;
}

int
safeguard_svg_measure (SafeguardTextStyle letters, const char *text)
{
  guint64 width = 0;

  for (const char *next = text; *next != '\0'; next = g_utf8_next_char (next))
    width += width_of (g_utf8_get_char (next), looks[letters].bold);

  return (int)MIN ((width * (guint64)looks[letters].size + 99) / 100, G_MAXINT);
}

/* A character that XML cannot contain becomes a space. */
static void
append_letter (GString *out, gunichar letter)
{
  switch (letter)
    {
    case '<':
      g_string_append (out, "&lt;");
      break;
    case '>':
      g_string_append (out, "&gt;");
      break;
    case '&':
      g_string_append (out, "&amp;");
      break;
    case '"':
      g_string_append (out, "&quot;");
      break;
    default:
      letter = (letter & 0xFFFE) == 0xFFFE ? ' ' : safeguard_shown_letter (letter);
      if (letter != 0)
        g_string_append_unichar (out, letter);
    }
}

static void
append_text (GString *out, const char *from, const char *to)
{
  for (const char *next = from; next < to; next = g_utf8_next_char (next))
    append_letter (out, g_utf8_get_char (next));
}

static void
append_all (GString *out, const char *text)
{
  append_text (out, text, text + strlen (text));
}

static gboolean
is_blank (char letter)
{
  return letter == ' ' || letter == '\n' || letter == '\t' || letter == '\r';
}

/* Where to end the line from @start so that it fits @width. It splits a word only if that is wider
 * than the line. */
static const char *
find_end (const char *start, SafeguardTextStyle letters, int width)
{
  guint64 room = (guint64)width * 100 / (guint64)looks[letters].size, used = 0;
  const char *next = start, *end = NULL;

  while (*next != '\0')
    {
      const char *after = g_utf8_next_char (next);

      if (is_blank (*next))
        end = next;
      used += width_of (g_utf8_get_char (next), looks[letters].bold);
      if (used > room)
        return end != NULL ? end : (next > start ? next : after);
      if (*next == '-' || *next == '/')
        end = after;
      next = after;
    }

  return next;
}

/* Longer text is cut short. A screen reader still gets it from the title. */
#define MAX_LINES 8

int
safeguard_svg_write (
    SafeguardSvg *self, SafeguardTextStyle letters, int x, int y, int width, const char *text)
{
  const char *start = text;

  for (guint i = 0; i < MAX_LINES; i++)
    {
      while (is_blank (*start))
        start++;
      if (*start == '\0')
        break;

      gboolean is_last = i == MAX_LINES - 1;
      /* Leave space for the mark that shows there is more. */
      const char *end
          = find_end (start, letters, is_last ? width - looks[letters].size * 2 : width);

      y += looks[letters].line;
      g_string_append_printf (self->text, "<text x=\"%d\" y=\"%d\" %s>", x,
                              y - looks[letters].line / 4, looks[letters].look);
      append_text (self->text, start, end);
      if (is_last && *end != '\0')
        g_string_append (self->text, "…");
      g_string_append (self->text, "</text>\n");
      start = end;
    }

  return y;
}

void
safeguard_svg_add_text (SafeguardSvg *self, SafeguardTextStyle letters, const char *text)
{
  if (text == NULL)
    return;
  self->y = safeguard_svg_write (self, letters, SAFEGUARD_SVG_MARGIN, self->y,
                                 SAFEGUARD_SVG_WIDTH - 2 * SAFEGUARD_SVG_MARGIN, text);
}

/* --- starting and finishing a picture */

#define TEXT_WIDTH (SAFEGUARD_SVG_WIDTH - 2 * SAFEGUARD_SVG_MARGIN)
/* A long title is made smaller, down to the size of a heading. */
#define MIN_TITLE_SIZE 15

/* The largest font size at which @title fits on one line. */
static int
find_title_size (const char *title)
{
  int usual = looks[SAFEGUARD_TEXT_STYLE_ANSWER].size;
  int width = safeguard_svg_measure (SAFEGUARD_TEXT_STYLE_ANSWER, title);

  return width <= TEXT_WIDTH ? usual : usual * TEXT_WIDTH / width;
}

gboolean
safeguard_svg_title_fits (const char *title)
{
  return find_title_size (title) == looks[SAFEGUARD_TEXT_STYLE_ANSWER].size;
}

/* A title that is too long even at the smallest size is cut short, and given in full below. */
static void
add_title (SafeguardSvg *self, const char *title)
{
  int size = find_title_size (title), line = looks[SAFEGUARD_TEXT_STYLE_ANSWER].line;
  gboolean is_cut = size < MIN_TITLE_SIZE;

  self->y += line;
  g_string_append_printf (self->text,
                          "<text x=\"%d\" y=\"%d\" class=\"sg-ink\" fill=\"#1a1a1a\" "
                          "font-size=\"%d\" font-weight=\"bold\">",
                          SAFEGUARD_SVG_MARGIN, self->y - line / 4,
                          is_cut ? looks[SAFEGUARD_TEXT_STYLE_ANSWER].size : size);
  append_text (self->text, title,
               is_cut ? find_end (title, SAFEGUARD_TEXT_STYLE_ANSWER, TEXT_WIDTH - line)
                      : title + strlen (title));
  g_string_append (self->text, is_cut ? "…</text>\n" : "</text>\n");
  self->y += 4;
  if (is_cut)
    safeguard_svg_add_text (self, SAFEGUARD_TEXT_STYLE_PLAIN, title);
}

SafeguardSvg *
safeguard_svg_new (const char *answer, const char *says)
{
  SafeguardSvg *self = g_new0 (SafeguardSvg, 1);

  self->text = g_string_new ("<title>");
  self->grid = g_array_new (FALSE, FALSE, sizeof (int));
  append_all (self->text, answer);
  g_string_append (self->text, "</title>\n");
  if (says != NULL)
    {
      g_string_append (self->text, "<desc>");
      append_all (self->text, says);
      g_string_append (self->text, "</desc>\n");
    }
  g_string_append (self->text, STYLE "\n<rect class=\"sg-paper\" width=\"100%\" height=\"100%\" "
                                     "fill=\"#ffffff\"/>\n");
  self->y = SAFEGUARD_SVG_MARGIN - 6;
  add_title (self, answer);

  return self;
}

char *
safeguard_svg_finish (SafeguardSvg *self)
{
  int height = self->y + SAFEGUARD_SVG_MARGIN;
  GString *whole = g_string_sized_new (self->text->len + 512);

  g_string_append_printf (
      whole,
      "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"sg-picture\" role=\"group\" "
      "lang=\"en-GB\" width=\"%d\" height=\"%d\" viewBox=\"0 0 %d %d\" "
      "font-family=\"Arial, Helvetica, sans-serif\">\n",
      SAFEGUARD_SVG_WIDTH, height, SAFEGUARD_SVG_WIDTH, height);
  g_string_append_len (whole, self->text->str, (gssize)self->text->len);
  safeguard_seal_append (SAFEGUARD_SEAL_SVG, whole);
  g_string_free (self->text, TRUE);
  g_array_unref (self->grid);
  g_free (self);

  return g_string_free (whole, FALSE);
}

/* --- rows */

void
safeguard_svg_begin_rows (SafeguardSvg *self, const char *heading)
{
  self->y += heading != NULL ? 14 : 4;
  safeguard_svg_add_text (self, SAFEGUARD_TEXT_STYLE_HEADING, heading);
  g_string_append (self->text, "<g role=\"list\">\n");
}

void
safeguard_svg_end_rows (SafeguardSvg *self)
{
  g_string_append (self->text, "</g>\n");
}

/* Draws a vertical line down the current row at each x position in @places. */
static void
append_lines (SafeguardSvg *self, const char *look, const int *places, guint n)
{
  if (n == 0)
    return;
  g_string_append_printf (self->text, "<path %s d=\"", look);
  for (guint i = 0; i < n; i++)
    g_string_append_printf (self->text, "M%d %dV%d", places[i], self->row, self->y);
  g_string_append (self->text, "\"/>\n");
}

/* The space above a row, and between its lines. */
#define ABOVE 8
#define LINE 20
#define THICK 14

void
safeguard_svg_begin_row (SafeguardSvg *self, const SafeguardSvgRow *row)
{
  SafeguardTextStyle letters = row->alarm ? SAFEGUARD_TEXT_STYLE_ALARM : SAFEGUARD_TEXT_STYLE_PLAIN;
  int width
      = (row->n_lines > 0 ? SAFEGUARD_SVG_LEFT - 20 : SAFEGUARD_SVG_WIDTH - SAFEGUARD_SVG_MARGIN)
        - SAFEGUARD_SVG_MARGIN;

  /* A screen reader reads the title of a group that is an image. */
  g_string_append (self->text, "<g role=\"listitem\"><g role=\"img\"><title>");
  append_all (self->text, row->name);
  g_string_append (self->text, ": ");
  append_all (self->text, row->says);
  if (row->more != NULL)
    {
      g_string_append (self->text, "; ");
      append_all (self->text, row->more);
    }
  g_string_append (self->text, "</title><g aria-hidden=\"true\">\n");
  self->row = self->y;
  self->y = safeguard_svg_write (self, SAFEGUARD_TEXT_STYLE_NAME, SAFEGUARD_SVG_MARGIN,
                                 self->row + ABOVE, width, row->name);
  self->y = safeguard_svg_write (self, letters, SAFEGUARD_SVG_MARGIN, self->y, width, row->says);
  if (row->more != NULL)
    self->y = safeguard_svg_write (self, SAFEGUARD_TEXT_STYLE_FAINT, SAFEGUARD_SVG_MARGIN, self->y,
                                   width, row->more);
  self->y = MAX (self->y, self->row + ABOVE + (int)row->n_lines * LINE);
  self->drawn = row->n_lines > 0;
  if (self->drawn)
    append_lines (self, "class=\"sg-grid\" stroke=\"#d0d3d6\"",
                  (const int *)(void *)self->grid->data, self->grid->len);
}

static void
append_now (SafeguardSvg *self)
{
  append_lines (self, "class=\"sg-now\" stroke=\"#1a1a1a\" stroke-dasharray=\"2 4\"", &self->now,
                self->now != 0 ? 1 : 0);
}

void
safeguard_svg_end_row (SafeguardSvg *self)
{
  if (self->drawn)
    append_now (self);
  g_string_append (self->text, "</g></g></g>\n");
}

/* @top is the y position of the top of the bar. */
static void
draw_mark (SafeguardSvg *self, SafeguardMark mark, int from, int to, int top)
{
  int width = MAX (to - from, 2);

  switch (mark)
    {
    case SAFEGUARD_MARK_FULL:
      g_string_append_printf (self->text,
                              "<rect class=\"sg-full\" x=\"%d\" y=\"%d\" width=\"%d\" "
                              "height=\"%d\" fill=\"#1d5f8a\"/>\n",
                              from, top, width, THICK);
      break;
    case SAFEGUARD_MARK_OPEN:
    case SAFEGUARD_MARK_TO_COME:
      g_string_append_printf (self->text,
                              "<rect class=\"sg-open\" x=\"%d\" y=\"%d\" width=\"%d\" "
                              "height=\"%d\" fill=\"none\" stroke=\"#505357\"%s/>\n",
                              from, top, width, THICK,
                              mark == SAFEGUARD_MARK_TO_COME ? " stroke-dasharray=\"4 3\"" : "");
      break;
    case SAFEGUARD_MARK_LATE:
      g_string_append_printf (self->text,
                              "<path class=\"sg-late\" d=\"M%d %dh%d\" stroke=\"#a3180e\" "
                              "stroke-width=\"%d\" stroke-dasharray=\"3 2\"/>\n",
                              from, top + THICK / 2, width, THICK);
      break;
    case SAFEGUARD_MARK_LIMIT:
      g_string_append_printf (self->text,
                              "<path class=\"sg-limit\" d=\"M%d %dv%d\" stroke=\"#1a1a1a\" "
                              "stroke-width=\"3\"/>\n",
                              to, top - 3, THICK + 6);
      break;
    case SAFEGUARD_MARK_EVENT:
    case SAFEGUARD_N_MARKS:
      g_string_append_printf (self->text,
                              "<circle class=\"sg-event\" cx=\"%d\" cy=\"%d\" r=\"5\" "
                              "fill=\"#1a1a1a\" stroke=\"#ffffff\"/>\n",
                              to, top + THICK / 2);
      break;
    }
}

void
safeguard_svg_draw (SafeguardSvg *self, SafeguardMark mark, int from, int to, guint line)
{
  self->marks |= 1u << mark;
  draw_mark (self, mark, from, to, self->row + ABOVE + 3 + (int)line * LINE);
}

void
safeguard_svg_add_left_out (SafeguardSvg *self, guint n, const char *says)
{
  g_autofree char *text = g_strdup_printf ("and %u more not shown: %s", n, says);

  if (n == 0)
    return;
  g_string_append (self->text, "<g role=\"listitem\">");
  self->y += ABOVE;
  safeguard_svg_add_text (self, SAFEGUARD_TEXT_STYLE_PLAIN, text);
  g_string_append (self->text, "</g>\n");
}

void
safeguard_svg_add_key (SafeguardSvg *self, const char *const *words)
{
  int x = SAFEGUARD_SVG_MARGIN;

  /* Each row says the same in words. */
  g_string_append (self->text, "<g aria-hidden=\"true\">\n");
  self->y += 14;
  for (guint i = 0; i < SAFEGUARD_N_MARKS; i++)
    {
      if ((self->marks & 1u << i) == 0)
        continue;

      int width = safeguard_svg_measure (SAFEGUARD_TEXT_STYLE_FAINT, words[i]) + 48;

      if (x + width > SAFEGUARD_SVG_WIDTH)
        {
          x = SAFEGUARD_SVG_MARGIN;
          self->y += LINE + 2;
        }
      draw_mark (self, (SafeguardMark)i, x, i >= SAFEGUARD_MARK_LIMIT ? x + 12 : x + 24,
                 self->y + 1);
      safeguard_svg_write (self, SAFEGUARD_TEXT_STYLE_FAINT, x + 30, self->y, width, words[i]);
      x += width;
    }
  self->y += LINE;
  self->marks = 0;
  g_string_append (self->text, "</g>\n");
}

/* --- axes */

void
safeguard_svg_add_label (SafeguardSvg *self, int x, const char *label)
{
  g_string_append_printf (self->text,
                          "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\" aria-hidden=\"true\" %s>",
                          x, self->y + 12, looks[SAFEGUARD_TEXT_STYLE_FAINT].look);
  append_all (self->text, label);
  g_string_append (self->text, "</text>\n");
}

void
safeguard_svg_add_per_cents (SafeguardSvg *self)
{
  g_array_set_size (self->grid, 0);
  for (int i = 0; i <= 100; i += 25)
    {
      g_autofree char *label = g_strdup_printf ("%d %%", i);
      int x = safeguard_svg_scale (i, 0, 100);

      safeguard_svg_add_label (self, x, label);
      g_array_append_val (self->grid, x);
    }
  self->y += 16;
}

void
safeguard_svg_add_moment (SafeguardSvg *self, int x, const char *label)
{
  /* The label goes on the side of the line that has more space. */
  int half = safeguard_svg_measure (SAFEGUARD_TEXT_STYLE_FAINT, label) / 2 + 5;

  safeguard_svg_add_label (
      self, x < (SAFEGUARD_SVG_LEFT + SAFEGUARD_SVG_RIGHT) / 2 ? x + half : x - half, label);
  self->now = x;
  self->row = self->y;
  self->y += 16;
  append_now (self);
}

int
safeguard_svg_scale (gint64 value, gint64 from, gint64 to)
{
  gint64 room = SAFEGUARD_SVG_RIGHT - SAFEGUARD_SVG_LEFT;

  value = CLAMP (value, from, to);

  return SAFEGUARD_SVG_LEFT
         + (to > from ? (int)((double)(value - from) / (double)(to - from) * (double)room + 0.5)
                      : 0);
}
