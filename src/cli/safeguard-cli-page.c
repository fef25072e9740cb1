/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-page-private.h"

#include <string.h>
#include <unistd.h>

#include "safeguard-cli-progress-private.h"
#include "safeguard-cli-long-table-private.h"
#include "safeguard-cli-scroll-private.h"
#include "safeguard-shown-private.h"
#include "safeguard-cli-system-private.h"

#define WIDTH 100
/* A date stays in one line where it can. */
#define COLUMN_WIDTH 15
#define LEAST_WIDTH 40
#define MOST_WIDTH 1000
/* A shorter terminal scrolls, because too little of an answer would be left. */
#define MIN_HEIGHT 24
#define FIELD_WIDTH 16
/* An id up to here stays in one line, to be copied. */
#define LONG_WORD 30
/* The rows that the widths of a long table are tried on. */
#define ROWS_TRIED 60
/* A long page is written out once it has this many bytes. */
#define DRAIN_BYTES 65536

/* COLUMNS comes first, but bash does not export it. */
static glong
page_width (guint terminal_width)
{
  const char *columns = g_getenv ("COLUMNS");
  guint64 width;

  if (columns != NULL
      && g_ascii_string_to_unsigned (columns, 10, LEAST_WIDTH, MOST_WIDTH, &width, NULL))
    return (glong)width;

  return terminal_width != 0 ? (glong)CLAMP (terminal_width, LEAST_WIDTH, WIDTH) : WIDTH;
}

static const char *const tones[] = {"", "\033[1m", "\033[1;31m", "\033[2m"};

void
safeguard_page_open (SafeguardPage *self, FILE *stream)
{
  const char *no_colour = g_getenv ("NO_COLOR");
  gboolean is_terminal = stream != NULL && isatty (fileno (stream));
  guint height = 0;
  guint terminal_width = is_terminal ? safeguard_cli_measure_terminal (stream, &height) : 0;

  self->width = page_width (terminal_width);
  self->is_terminal = terminal_width != 0;
  /* The shell's prompt takes the last row. */
  self->n_free_rows = height != 0 ? MAX (height, MIN_HEIGHT) - 1 : G_MAXUINT;
  self->has_headline = FALSE;
  self->headline_start = 0;
  self->text = g_string_new (NULL);
  self->alarmed = FALSE;
  self->summarised = FALSE;
  self->continued = 0;
  self->n_advice_lines = 0;
  self->shows_all_steps = self->is_short = FALSE;
  self->colour = is_terminal && (no_colour == NULL || *no_colour == '\0')
                 && g_strcmp0 (g_getenv ("TERM"), "dumb") != 0;
}

gboolean
safeguard_page_close (SafeguardPage *self, FILE *stream)
{
  safeguard_cli_pause_progress ();
  safeguard_page_count_written (self, self->text->len, stream);

  gsize written = fwrite (self->text->str, 1, self->text->len, stream);
  gboolean good = written == self->text->len && fflush (stream) == 0 && !ferror (stream);

  g_string_free (g_steal_pointer (&self->text), TRUE);

  return good;
}

/* The last line break stays, so that a heading still sees that something is above it. */
void
safeguard_page_drain (SafeguardPage *self, FILE *stream)
{
  if (self->text->len < DRAIN_BYTES)
    return;
  safeguard_page_count_written (self, self->text->len - 1, stream);
  fwrite (self->text->str, 1, self->text->len - 1, stream);
  g_string_erase (self->text, 0, (gssize)self->text->len - 1);
}

void
safeguard_page_break (SafeguardPage *self)
{
  while (self->text->len > 0 && self->text->str[self->text->len - 1] == ' ')
    g_string_truncate (self->text, self->text->len - 1);
  g_string_append_c (self->text, '\n');
}

/* All that is shown comes through safeguard_shown_text() first, so that it is measured as it looks.
 */
static void
append_tone (SafeguardPage *self, SafeguardTone tone, const char *text, gsize length)
{
  gboolean coloured = self->colour && tone != SAFEGUARD_TONE_PLAIN && length > 0;

  if (coloured)
    g_string_append (self->text, tones[tone]);
  g_string_append_len (self->text, text, (gssize)length);
  if (coloured)
    g_string_append (self->text, "\033[0m");
}

static void
append_blanks (SafeguardPage *self, glong n)
{
  for (; n > 0; n--)
    g_string_append_c (self->text, ' ');
}

void
safeguard_page_whole_line (SafeguardPage *self, SafeguardTone tone, const char *text)
{
  g_autofree char *shown = safeguard_shown_text (text);

  append_tone (self, tone, shown, strlen (shown));
  safeguard_page_break (self);
}

/* Where the words of a line start: after its indent, and after its first column if it has two. */
static gsize
find_indent (const char *text, glong width)
{
  gsize indent = strspn (text, " ");

  for (gsize i = indent; text[i] != '\0' && (glong)i < width / 2; i++)
    if (text[i] == ' ' && text[i + 1] == ' ')
      {
        gsize second = i + strspn (text + i, " ");

        return (glong)second <= width / 2 ? second : indent;
      }

  return indent;
}

void
safeguard_page_line (SafeguardPage *self, SafeguardTone tone, const char *text)
{
  g_autofree char *shown = self->is_terminal ? safeguard_shown_text (text) : NULL;

  if (shown == NULL || g_utf8_strlen (shown, -1) <= self->width)
    {
      safeguard_page_whole_line (self, tone, text);
      return;
    }

  g_autofree char *first = g_strndup (shown, find_indent (shown, self->width));

  safeguard_page_paragraph (self, tone, first, shown + strlen (first));
}

void
safeguard_cli_print_line (FILE *stream, const char *format, ...)
{
  va_list arguments;
  SafeguardPage page;

  va_start (arguments, format);
  g_autofree char *text = g_strdup_vprintf (format, arguments);
  va_end (arguments);

  safeguard_page_open (&page, stream);
  safeguard_page_line (&page, SAFEGUARD_TONE_PLAIN, text);
  safeguard_cli_pause_progress ();
  safeguard_page_count_written (&page, page.text->len, stream);
  fputs (page.text->str, stream);
  g_string_free (page.text, TRUE);
}

void
safeguard_page_heading (SafeguardPage *self, const char *text)
{
  if (self->text->len > 0)
    safeguard_page_break (self);
  safeguard_page_line (self, SAFEGUARD_TONE_STRONG, text);
}

/* How many bytes of @text fit into @width columns, broken at a blank; with @hyphens, as in the cell
 * of a table, behind a hyphen too, or else anywhere. Without them a word is not torn apart, however
 * long it is: ids and addresses are copied. */
static gsize
fitting (const char *text, glong width, gboolean hyphens)
{
  const char *words = text + strspn (text, " ");
  const char *last_blank = NULL, *last_hyphen = NULL;
  const char *c = text;

  for (glong column = 0; *c != '\0'; c = g_utf8_next_char (c), column++)
    {
      if (*c == ' ' && c > words)
        last_blank = c;
      if (column >= width && last_blank == NULL && hyphens)
        last_blank = last_hyphen != NULL ? last_hyphen : c;
      if (column >= width && last_blank != NULL)
        return (gsize)(last_blank - text);
      if (*c == '-' && c > words)
        last_hyphen = c + 1;
    }

  return (gsize)(c - text);
}

static const char *
skip_blanks (const char *text)
{
  while (*text == ' ')
    text++;

  return text;
}

/* Appends @text from column @indent on, every further line indented as far. */
static void
append_wrapped (SafeguardPage *self, SafeguardTone tone, glong indent, const char *text)
{
  for (gboolean first = TRUE; first || *text != '\0'; first = FALSE)
    {
      gsize length = fitting (text, MAX (self->width - indent, 20), FALSE);

      if (!first)
        append_blanks (self, indent);
      append_tone (self, tone, text, length);
      safeguard_page_break (self);
      text = skip_blanks (text + length);
    }
}

void
safeguard_page_paragraph (SafeguardPage *self,
                          SafeguardTone tone,
                          const char *first,
                          const char *text)
{
  g_autofree char *before = safeguard_shown_text (first), *shown = safeguard_shown_text (text);

  append_tone (self, tone, before, strlen (before));
  append_wrapped (self, tone, g_utf8_strlen (before, -1), shown);
}

void
safeguard_page_field (SafeguardPage *self, const char *name, const char *value)
{
  if (value == NULL)
    return;

  g_autofree char *first = g_strdup_printf ("  %-*s", FIELD_WIDTH, name);
  safeguard_page_paragraph (self, SAFEGUARD_TONE_PLAIN, first, value);
}

typedef struct
{
  glong width;
  glong longest_part; /* which it cannot be narrower than */
} Column;

/* The longest part of a text that is not broken: a word, or where that is too long for any column,
 * an id mostly, what stands between two hyphens of it. */
static glong
longest_part (const char *text)
{
  glong indent = (glong)strspn (text, " ");
  glong longest = 0;

  text += indent;
  for (gsize length; *text != '\0'; text += length + (text[length] == ' '))
    {
      length = strcspn (text, " ");
      if (g_utf8_strlen (text, (gssize)length) > LONG_WORD)
        length = MIN (length, strcspn (text, "-") + 1);
      longest = MAX (longest, g_utf8_strlen (text, (gssize)length));
    }

  return indent + longest;
}

/* A dash stands for nothing: a column of dashes tells nothing. */
static void
measure_row (GArray *columns, char **cells, gboolean names)
{
  for (guint j = 0; cells[j] != NULL; j++)
    {
      if (j >= columns->len)
        g_array_set_size (columns, j + 1);

      Column *column = &g_array_index (columns, Column, j);
      if (names ? column->width == 0 : strcmp (cells[j], "-") == 0)
        continue;
      column->width = MAX (column->width, g_utf8_strlen (cells[j], -1));
      column->longest_part = MAX (column->longest_part, longest_part (cells[j]));
    }
}

static guint
lines_of_cell (const char *text, glong width)
{
  guint lines = 1;

  for (text = skip_blanks (text + fitting (text, width, TRUE)); *text != '\0'; lines++)
    text = skip_blanks (text + fitting (text, width, TRUE));

  return lines;
}

static guint
lines_of_row (char **cells, GArray *columns)
{
  guint lines = 1;

  for (guint j = 0; cells[j] != NULL; j++)
    {
      glong width = g_array_index (columns, Column, j).width;

      if (width > 0)
        lines = MAX (lines, lines_of_cell (cells[j], width));
    }

  return lines;
}

/* How long the table is, told from its beginning where it is long itself. */
static guint
lines_of_table (GPtrArray *rows, GArray *columns)
{
  guint lines = 0;

  for (guint i = 0; i < MIN (rows->len, ROWS_TRIED); i++)
    lines += lines_of_row (g_ptr_array_index (rows, i), columns);

  return lines;
}

/* The column that can be narrower and costs the table the fewest lines, the widest of those; NULL
 * if each is down to @least, or to its longest part. */
static Column *
cheapest (GPtrArray *rows, GArray *columns, glong least)
{
  Column *found = NULL;
  guint fewest = G_MAXUINT;

  for (guint j = 0; j < columns->len; j++)
    {
      Column *column = &g_array_index (columns, Column, j);

      if (column->width <= MAX (column->longest_part, least))
        continue;
      column->width--;
      guint lines = lines_of_table (rows, columns);
      column->width++;
      if (lines < fewest || (lines == fewest && column->width > found->width))
        {
          found = column;
          fewest = lines;
        }
    }

  return found;
}

static void
narrow (GPtrArray *rows, GArray *columns, glong width)
{
  glong total = 0;

  for (guint j = 0; j < columns->len; j++)
    if (g_array_index (columns, Column, j).width > 0)
      total += g_array_index (columns, Column, j).width + 2;
  for (; total > width; total--)
    {
      Column *column = cheapest (rows, columns, COLUMN_WIDTH);

      if (column == NULL)
        column = cheapest (rows, columns, 0);
      if (column == NULL)
        return;
      column->width--;
    }
}

/* Appends what of each cell fits into one line, and moves on to what does not; FALSE if that was
 * the last. */
static gboolean
append_line (SafeguardPage *self, SafeguardTone tone, const char **cells, GArray *columns)
{
  gboolean more = FALSE;

  for (guint j = 0; cells[j] != NULL; j++)
    {
      glong width = g_array_index (columns, Column, j).width;
      gsize length = fitting (cells[j], width, TRUE);

      if (width == 0)
        continue;
      append_blanks (self, 2);
      append_tone (self, tone, cells[j], length);
      append_blanks (self, width - g_utf8_strlen (cells[j], (gssize)length));
      cells[j] = skip_blanks (cells[j] + length);
      more = more || *cells[j] != '\0';
    }
  safeguard_page_break (self);

  return more;
}

/* The cells of @row; those of none are the headings. (transfer full) */
static char **
cells_of (const SafeguardColumn *columns, JsonObject *row)
{
  g_autoptr (GPtrArray) cells = g_ptr_array_new ();

  for (; columns->heading != NULL; columns++)
    {
      g_autofree char *text = row == NULL ? g_strdup (columns->heading)
                              : columns->cell != NULL
                                  ? columns->cell (row, columns->member)
                                  : g_strdup (safeguard_json_text (row, columns->member));

      g_ptr_array_add (cells, safeguard_shown_text (text != NULL ? text : "-"));
    }
  g_ptr_array_add (cells, NULL);

  return (char **)g_ptr_array_steal (cells, NULL);
}

/* (transfer full) */
static char **
make_cells (const SafeguardColumn *columns,
            SafeguardMakeRow make_row,
            guint position,
            gconstpointer data)
{
  g_autoptr (JsonObject) row = make_row (position, data);

  return cells_of (columns, row);
}

static void
append_row (SafeguardPage *self, SafeguardTone tone, char **row, GArray *widths)
{
  g_autofree const char **rest = g_memdup2 (row, sizeof (char *) * (g_strv_length (row) + 1));

  while (append_line (self, tone, rest, widths))
    ;
}

/* Without a @stream, the page is not drained. */
void
safeguard_page_long_table (SafeguardPage *self,
                           FILE *stream,
                           const char *heading,
                           const SafeguardColumn *columns,
                           guint n_rows,
                           SafeguardMakeRow make_row,
                           gconstpointer data)
{
  g_autoptr (GPtrArray) first = g_ptr_array_new_with_free_func ((GDestroyNotify)g_strfreev);
  g_autoptr (GArray) widths = g_array_new (FALSE, TRUE, sizeof (Column));

  if (n_rows == 0)
    return;
  if (heading != NULL)
    safeguard_page_heading (self, heading);
  g_ptr_array_add (first, cells_of (columns, NULL));
  for (guint i = 0; i < n_rows; i++)
    {
      g_auto (GStrv) cells = make_cells (columns, make_row, i, data);

      measure_row (widths, cells, FALSE);
      if (first->len < ROWS_TRIED)
        g_ptr_array_add (first, g_steal_pointer (&cells));
    }
  /* A column that has nothing but its name gets no width. */
  measure_row (widths, first->pdata[0], TRUE);
  for (guint j = 0; j < widths->len; j++)
    if (columns[j].whole)
      g_array_index (widths, Column, j).longest_part = g_array_index (widths, Column, j).width;
  narrow (first, widths, self->width);
  for (guint i = 0; i < first->len; i++)
    append_row (self, i == 0 ? SAFEGUARD_TONE_FAINT : SAFEGUARD_TONE_PLAIN, first->pdata[i],
                widths);
  for (guint i = first->len - 1; i < n_rows; i++)
    {
      g_auto (GStrv) cells = make_cells (columns, make_row, i, data);

      append_row (self, SAFEGUARD_TONE_PLAIN, cells, widths);
      if (stream != NULL)
        safeguard_page_drain (self, stream);
    }
}

static JsonObject *
get_row (guint position, gconstpointer rows)
{
  return json_object_ref (g_ptr_array_index ((const GPtrArray *)rows, position));
}

void
safeguard_page_table (SafeguardPage *self,
                      const char *heading,
                      const SafeguardColumn *columns,
                      GPtrArray *rows)
{
  safeguard_page_long_table (self, NULL, heading, columns, rows->len, get_row, rows);
}

void
safeguard_page_list (SafeguardPage *self,
                     const char *heading,
                     const SafeguardColumn *columns,
                     JsonObject *object,
                     const char *name)
{
  g_autoptr (GPtrArray) rows = g_ptr_array_new ();

  safeguard_json_add_elements (rows, object, name);
  safeguard_page_table (self, heading, columns, rows);
}

const char *
safeguard_or_dash (const char *text)
{
  return text != NULL && *text != '\0' ? text : "-";
}
