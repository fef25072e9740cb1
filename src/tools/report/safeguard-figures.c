/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the headings and figures in a table, and reads their labels and values. */
#include "safeguard-figures-private.h"

#include <math.h>
#include <string.h>

/* Limits on a label's length, and on the rows of headings or columns of labels. */
#define LABEL_LENGTH 200
#define LABEL_PIECES 4

SafeguardGrid *
safeguard_grid_new (SafeguardCellPlace at, const char *title)
{
  SafeguardGrid *self = g_new0 (SafeguardGrid, 1);

  self->at = at;
  self->title = title != NULL ? title : "";
  self->rows = g_ptr_array_new_with_free_func ((GDestroyNotify)g_ptr_array_unref);

  return self;
}

void
safeguard_grid_free (gpointer self)
{
  g_ptr_array_unref (((SafeguardGrid *)self)->rows);
  g_free (self);
}

GPtrArray *
safeguard_grid_add_row (SafeguardGrid *self)
{
  GPtrArray *row = g_ptr_array_new ();

  g_ptr_array_add (self->rows, row);

  return row;
}

static const char *
get_text (const SafeguardGrid *grid, guint row, guint column)
{
  const GPtrArray *cells = grid->rows->pdata[row];

  return column < cells->len ? cells->pdata[column] : "";
}

gboolean
safeguard_label_has (const char *words, const char *any)
{
  while (*any != '\0')
    {
      gsize length = strcspn (any, "|");

      for (const char *at = strchr (words, ' '); at != NULL; at = strchr (at + 1, ' '))
        if (strncmp (at + 1, any, length) == 0 && at[1 + length] == ' ')
          return TRUE;
      any += length + (any[length] == '|');
    }

  return FALSE;
}

/* --- a figure */

/* Skips the first of @any that matches, and the spaces after it. */
static gboolean
take (const char **at, const char *any)
{
  while (*any != '\0')
    {
      gsize length = strcspn (any, "|");

      if (g_ascii_strncasecmp (*at, any, length) == 0)
        {
          *at += length + strspn (*at + length, " ");
          return TRUE;
        }
      any += length + (any[length] == '|');
    }

  return FALSE;
}

static int
take_direction (const char **at)
{
  take (at, "slight|small|large");

  return take (at, "up|increased|increase|rise|↑|▲")               ? 1
         : take (at, "down|decreased|decrease|fall|reduction|↓|▼") ? -1
                                                                   : 0;
}

/* Reads a figure such as "1,084", "£4,000.50", "(£300)", "down 5%" or "216*". A word such as "up"
 * alone gives only a direction. */
static SafeguardCellFigure
read_figure (const char *text)
{
  const SafeguardCellFigure none = {.text = text};
  SafeguardCellFigure self = {.text = text, .slack = 0.5, .is_whole = TRUE};
  const char *at = text;
  guint digits = 0;

  self.direction = take_direction (&at);
  if (*at == '\0')
    return self;

  gboolean is_bracketed = take (&at, "(");

  self.is_money = take (&at, "£");
  self.direction = take (&at, "+") ? 1 : take (&at, "-|−|–") ? -1 : self.direction;
  self.is_money |= take (&at, "£");
  for (; g_ascii_isdigit (*at) && digits < 15; digits++)
    {
      self.value = self.value * 10 + (*at++ - '0');
      if (at[0] == ',' && strspn (at + 1, "0123456789") == 3)
        at++;
    }
  if (at[0] == '.' && g_ascii_isdigit (at[1]))
    for (at++; g_ascii_isdigit (*at) && digits < 40; digits++)
      {
        self.is_whole = FALSE;
        self.slack /= 10;
        self.value += (*at++ - '0') * self.slack * 2;
      }
  take (&at, " ");
  self.is_percent = take (&at, "%|per cent");
  /* Accounts put a loss in brackets; around other figures they may mean anything. */
  if (digits == 0 || is_bracketed != take (&at, ")")
      || (is_bracketed && !self.is_money && !self.is_percent))
    return none;
  if (self.direction == 0)
    self.direction = is_bracketed && self.is_money ? -1 : take_direction (&at);
  while (take (&at, "*|†|‡|⁰|¹|²|³|⁴|⁵|⁶|⁷|⁸|⁹"))
    continue;
  self.is_known = TRUE;
  if (self.direction < 0)
    self.value = -self.value;

  return *at == '\0' ? self : none;
}

GHashTable *
safeguard_numbers_new (void)
{
  return g_hash_table_new_full (NULL, NULL, NULL, g_free);
}

/* Rounds to 1 / @parts as printf() does. A half that comes only from the multiplication's rounding
 * error is not a tie. */
static double
round_as_printed (double number, double parts)
{
  double whole, fraction = modf (number, &whole);
  double scaled = fraction * parts, lost = fma (fraction, parts, -scaled);

  if (lost != 0 && fabs (scaled - rint (scaled)) == 0.5)
    scaled += copysign (0.25, lost);

  return whole + rint (scaled) / parts;
}

void
safeguard_numbers_add (
    GHashTable *numbers, const char *text, double value, gboolean is_percent, gboolean is_money)
{
  const char *point = strchr (text, '.');
  double parts = pow (10, point != NULL ? (double)strspn (point + 1, "0123456789") : 0);
  SafeguardCellFigure figure = {.text = text,
                                .value = round_as_printed (value, parts),
                                .slack = 0.5 / parts,
                                .is_known = TRUE,
                                .is_percent = is_percent,
                                .is_money = is_money,
                                .is_whole = point == NULL,
                                .direction = *text == '-' ? -1 : 0};

  g_hash_table_insert (numbers, (gpointer)text, g_memdup2 (&figure, sizeof figure));
}

static SafeguardCellFigure
get_figure (const SafeguardGrid *grid, const char *text)
{
  const SafeguardCellFigure *known
      = grid->numbers != NULL ? g_hash_table_lookup (grid->numbers, text) : NULL;

  return known != NULL ? *known : read_figure (text);
}

gboolean
safeguard_grid_is_figure (const SafeguardGrid *self, guint row, guint column)
{
  return get_figure (self, get_text (self, row, column)).is_known;
}

/* --- a label */

/* Reads "2018", "2017/18" or "2017-2018", or returns 0. */
static int
take_year (const char **at)
{
  if (strspn (*at, "0123456789") != 4)
    return 0;

  int year = (int)g_ascii_strtoll (*at, NULL, 10);

  if (year < 1990 || year > 2100)
    return 0;

  const char *next = *at += 4;

  take (&next, " ");
  if (!take (&next, "/|-|–|to") || !g_ascii_isdigit (*next)
      || g_ascii_strtoll (next, NULL, 10) % 100 != (year + 1) % 100)
    return year * 2 + 1;
  *at = next + strspn (next, "0123456789");

  return year * 2;
}

static SafeguardFigureLine
read_label (GStringChunk *texts, const char *label, int this_year)
{
  SafeguardFigureLine self = {.label = g_string_chunk_insert_const (texts, label)};
  g_autoptr (GString) words = g_string_new (" ");
  guint n_years = 0;

  for (const char *at = label; *at != '\0' && words->len < LABEL_LENGTH * LABEL_PIECES;)
    {
      const char *begin = at;
      int year = take (&at, "this year|current year")                ? this_year
                 : take (&at, "last year|previous year|year before") ? this_year - 2
                                                                     : take_year (&at);

      if (year != 0)
        {
          n_years += year != self.year;
          self.year = year;
        }
      else if (take (&at, "%|percentage|percent|per cent"))
        g_string_append (words, "% ");
      else if (take (&at, "£"))
        self.is_money = TRUE;
      else if (strchr ("<>+", *at) != NULL)
        g_string_append_printf (words, "%c ", *at++);
      else
        {
          for (; g_unichar_isalnum (g_utf8_get_char (at)); at = g_utf8_next_char (at))
            g_string_append_unichar (words, g_unichar_tolower (g_utf8_get_char (at)));
          if (at == begin)
            at = g_utf8_next_char (at);
          else
            g_string_append_c (words, ' ');
        }
    }
  if (n_years > 1)
    self.year = 0;
  self.words = g_string_chunk_insert_const (texts, words->str);
  self.is_percent = safeguard_label_has (self.words, "%|share|proportion");
  self.is_change = safeguard_label_has (
      self.words, "change|difference|growth|increase|decrease|rise|fall|reduction|trend");
  self.is_mean
      = safeguard_label_has (self.words, "average|mean|median|rate|per|ratio|score|longest");
  self.is_total = safeguard_label_has (self.words, "total|totals|subtotal|altogether|in all")
                  || strcmp (self.words, " all ") == 0;

  return self;
}

const char *
safeguard_label_to_words (GStringChunk *texts, const char *label)
{
  return read_label (texts, label, SAFEGUARD_FIGURES_THIS_YEAR).words;
}

/* Reads the first @n cells of a row (@way 0) or a column. A merged cell counts once. */
static SafeguardFigureLine
read_line (const SafeguardFigures *self, guint way, guint place, guint n)
{
  g_autoptr (GString) label = g_string_new (NULL);
  const char *last = "";

  for (guint i = n > LABEL_PIECES ? n - LABEL_PIECES : 0; i < n; i++)
    {
      const char *text = get_text (self->grid, way == 0 ? place : i, way == 0 ? i : place);

      /* A heading that is merged across columns is stored in the first. */
      if (way == 1 && *get_text (self->grid, n - 1, place) != '\0')
        for (guint j = place; *text == '\0' && j > 1; j--)
          text = get_text (self->grid, i, j - 1);

      const char *end = text;

      if (*text == '\0' || strcmp (text, last) == 0)
        continue;
      while (*end != '\0' && end - text < LABEL_LENGTH)
        end = g_utf8_next_char (end);
      g_string_append (label, label->len > 0 ? " " : "");
      g_string_append_len (label, text, end - text);
      last = text;
    }

  SafeguardFigureLine line
      = read_label (self->texts, label->str,
                    self->title.year > 0 ? self->title.year : SAFEGUARD_FIGURES_THIS_YEAR);

  line.place = place;
  line.is_blank = TRUE;

  return line;
}

/* --- a table */

/* The first column from @from on that has a figure in this row, or G_MAXUINT. */
static guint
find_figure (const SafeguardGrid *grid, guint row, guint from, gboolean but_years)
{
  const GPtrArray *cells = grid->rows->pdata[row];

  for (guint i = from; i < cells->len; i++)
    {
      const char *text = cells->pdata[i];

      if (get_figure (grid, text).is_known && !(but_years && take_year (&text) != 0))
        return i;
    }

  return G_MAXUINT;
}

/* A row with only a label, which may be merged across the table, is a heading for the rows below
 * it. It is not a heading for any column. */
static gboolean
is_subheading (const GPtrArray *row)
{
  for (guint i = 1; i < row->len; i++)
    if (*(const char *)row->pdata[i] != '\0' && strcmp (row->pdata[i], row->pdata[0]) != 0)
      return FALSE;

  return TRUE;
}

gboolean
safeguard_grid_row_has_figures (const SafeguardGrid *self, guint row)
{
  return find_figure (self, row, 1, TRUE) != G_MAXUINT;
}

/* After the first row of headings, a row is a heading only if its first cell is empty, or it
 * divides a merged cell in the row above. */
static gboolean
is_heading (const SafeguardGrid *grid, guint row, gboolean is_first)
{
  const GPtrArray *cells = grid->rows->pdata[row];
  gboolean has_name = FALSE, divides = FALSE;

  if (safeguard_grid_row_has_figures (grid, row) || is_subheading (cells))
    return FALSE;
  for (guint i = 1; i < cells->len; i++)
    {
      const char *text = cells->pdata[i];

      has_name |= *text != '\0' && !take (&text, "*|<|[|-|–|n/a");
      divides |= !is_first && *get_text (grid, row - 1, i) == '\0';
    }

  return has_name
         && (is_first || *get_text (grid, row, 0) == '\0'
             || (divides && *get_text (grid, row - 1, 0) == '\0'));
}

SafeguardFigures *
safeguard_figures_read (const SafeguardGrid *grid, GStringChunk *texts, GArray *faults)
{
  SafeguardFigures *self = g_new0 (SafeguardFigures, 1);
  const GPtrArray *rows = grid->rows;
  guint top = 0, left = G_MAXUINT, width = 0;

  *self = (SafeguardFigures){.grid = grid, .texts = texts, .faults = faults, .corner = " "};
  self->title = read_label (texts, grid->title, 0);
  while (top < rows->len && is_subheading (rows->pdata[top]))
    top++;

  for (guint first = top; top < rows->len && is_heading (grid, top, top == first);)
    top++;
  for (guint i = top; i < rows->len; i++)
    {
      guint first = find_figure (grid, i, 1, FALSE);

      left = MIN (left, first);
      width = MAX (width, ((const GPtrArray *)rows->pdata[i])->len);
    }
  if (left == G_MAXUINT)
    return self;

  self->n[0] = rows->len - top;
  self->n[1] = width - left;
  self->corner = read_line (self, 1, 0, top).words;
  self->figures = g_new0 (SafeguardCellFigure, (gsize)self->n[0] * self->n[1]);
  for (guint way = 0; way < 2; way++)
    {
      self->lines[way] = g_new (SafeguardFigureLine, self->n[way]);
      for (guint i = 0; i < self->n[way]; i++)
        self->lines[way][i]
            = read_line (self, way, i + (way == 0 ? top : left), way == 0 ? left : top);
    }
  for (guint i = 0; i < self->n[0]; i++)
    {
      gboolean heads = is_subheading (rows->pdata[top + i]);

      for (guint j = 0; j < self->n[1]; j++)
        {
          SafeguardFigureLine *row = &self->lines[0][i], *column = &self->lines[1][j];
          SafeguardCellFigure *figure = safeguard_figures_get (self, 0, i, j);

          *figure = get_figure (grid, heads ? "" : get_text (grid, top + i, left + j));
          figure->is_money |= row->is_money || column->is_money;
          if (figure->is_known)
            row->has_figures = column->has_figures = TRUE;
          if (*figure->text != '\0')
            row->is_blank = column->is_blank = FALSE;
        }
    }

  return self;
}

void
safeguard_figures_free (gpointer data)
{
  SafeguardFigures *self = data;

  g_free (self->lines[0]);
  g_free (self->lines[1]);
  g_free (self->figures);
  g_free (self);
}

/* --- messages */

const char *
safeguard_figures_say (const SafeguardFigures *self, double value, const SafeguardCellFigure *like)
{
  char format[16], digits[G_ASCII_DTOSTR_BUF_SIZE];
  int least = like->is_percent ? 1 : fabs (value - round (value)) > 1e-6 ? 2 : 0;
  int decimals = (int)lround (log10 (0.5 / like->slack));

  g_snprintf (format, sizeof format, "%%.%df", CLAMP (decimals, least, 4));

  g_autoptr (GString) text
      = g_string_new (g_ascii_formatd (digits, sizeof digits, format, fabs (value)));

  for (gssize at = (gssize)strcspn (text->str, ".") - 3; at > 0; at -= 3)
    g_string_insert_c (text, at, ',');
  g_string_prepend (text, like->is_money && !like->is_percent ? "£" : "");
  g_string_prepend (text, value < 0 ? "-" : "");
  g_string_append (text, like->is_percent ? "%" : "");

  return g_string_chunk_insert (self->texts, text->str);
}

void
safeguard_figures_tell (
    SafeguardFigures *self, guint way, guint line, guint lane, const char *format, ...)
{
  SafeguardCellFigure *figure = safeguard_figures_get (self, way, line, lane);
  const SafeguardFigureLine *row = &self->lines[0][way == 0 ? line : lane];
  const SafeguardFigureLine *column = &self->lines[1][way == 0 ? lane : line];
  SafeguardYearRemark fault = {self->grid->at, SAFEGUARD_YEAR_REMARK_FAULT, NULL};
  va_list arguments;

  if (figure->is_told || self->grid->is_last_year)
    return;
  figure->is_told = TRUE;

  g_autoptr (GString) says = g_string_new (NULL);

  if (*self->grid->title != '\0')
    g_string_append_printf (says, "%s: ", self->grid->title);
  g_string_append_printf (says, "%s%s%s is %s, but ", row->label,
                          *row->label != '\0' && *column->label != '\0' ? ", " : "", column->label,
                          figure->text);
  va_start (arguments, format);
  g_string_append_vprintf (says, format, arguments);
  va_end (arguments);
  fault.at.row += row->place;
  fault.at.column += column->place;
  fault.says = g_string_chunk_insert (self->texts, says->str);
  g_array_append_val (self->faults, fault);
}
