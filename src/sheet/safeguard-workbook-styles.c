/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds which cell styles of an Excel workbook show a date or a percentage. */
#include "safeguard-workbook-inside-private.h"
#include "safeguard-xls-types-private.h"

#include <string.h>

/* Excel stores dates and percentages as plain numbers. Only the style of the cell identifies them:
 * ECMA-376 part 1, 18.8.30 and 18.8.31. */

typedef struct
{
  SafeguardMarkup markup;
  GHashTable *formats;         /* the workbook's own, by number: what each shows */
  GHashTable *percent_formats; /* by number, borrowed from percents */
  GHashTable *numbers;         /* by number: the SafeguardNumberStyle of each */
  GArray *styles;
  GPtrArray *percents;
  gboolean in_formats, in_cells; /* other lists have elements of the same names */
} Styles;

enum
{
  SHOWS_NUMBER = 1,
  SHOWS_DATE,
  SHOWS_MONTH,
};

/* Ignores what is quoted, escaped or in brackets. An m alone may be minutes. */
static guint
read_format (const char *format)
{
  gboolean is_date = FALSE, has_month = FALSE;

  for (const char *c = format; *c != '\0'; c++)
    {
      if (*c == '"' || *c == '[')
        c = strchr (c + 1, *c == '"' ? '"' : ']');
      else if (strchr ("\\_*", *c) != NULL && c[1] != '\0')
        c++;
      else if (g_ascii_tolower (*c) == 'd')
        return SHOWS_DATE;
      else
        {
          is_date |= g_ascii_tolower (*c) == 'y' || g_ascii_strncasecmp (c, "mmm", 3) == 0;
          has_month |= g_ascii_tolower (*c) == 'm';
        }
      if (c == NULL)
        break;
    }

  return !is_date ? SHOWS_NUMBER : has_month ? SHOWS_MONTH : SHOWS_DATE;
}

gboolean
safeguard_workbook_format_is_month (const char *code)
{
  return read_format (code) == SHOWS_MONTH;
}

static guint
find_shown (const Styles *self, guint format)
{
  guint own = GPOINTER_TO_UINT (g_hash_table_lookup (self->formats, GUINT_TO_POINTER (format)));

  if (own != 0)
    return own;
  if (format == 17)
    return SHOWS_MONTH;

  return (format >= 14 && format <= 16) || format == 22 ? SHOWS_DATE : SHOWS_NUMBER;
}

static void
add_percent_format (Styles *self, guint format, const char *code)
{
  SafeguardPercentFormat *percent = safeguard_percent_format_new (code);

  if (percent != NULL)
    g_ptr_array_add (self->percents, percent);
  g_hash_table_insert (self->percent_formats, GUINT_TO_POINTER (format), percent);
}

static void
add_number_style (Styles *self, guint format, const char *code)
{
  SafeguardNumberStyle style = safeguard_number_style_from_code (code);

  g_hash_table_insert (self->numbers, GUINT_TO_POINTER (format), g_memdup2 (&style, sizeof style));
}

static void
on_begin (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  Styles *self = (Styles *)markup;
  const char *number = safeguard_attributes_get (attributes, "numFmtId");
  const char *code = safeguard_attributes_get (attributes, "formatCode");
  guint format = number != NULL ? (guint)g_ascii_strtoull (number, NULL, 10) : 0;

  if (markup->depth == 2)
    {
      self->in_formats = strcmp (name, "numFmts") == 0;
      self->in_cells = strcmp (name, "cellXfs") == 0;
    }
  else if (self->in_formats && code != NULL)
    {
      g_hash_table_insert (self->formats, GUINT_TO_POINTER (format),
                           GUINT_TO_POINTER (read_format (code)));
      add_percent_format (self, format, code);
      add_number_style (self, format, code);
    }
  else if (self->in_cells && strcmp (name, "xf") == 0)
    {
      const SafeguardNumberStyle *shown
          = g_hash_table_lookup (self->numbers, GUINT_TO_POINTER (format));
      SafeguardCellStyle style
          = {find_shown (self, format) != SHOWS_NUMBER,
             g_hash_table_lookup (self->percent_formats, GUINT_TO_POINTER (format)),
             .shows_only_month = find_shown (self, format) == SHOWS_MONTH,
             .number = shown != NULL ? *shown : (SafeguardNumberStyle){0}};

      g_array_append_val (self->styles, style);
    }
}

gboolean
safeguard_workbook_read_styles (
    SafeguardWorkbook *self, const char *part, GArray *styles, GPtrArray *percents, GError **error)
{
  static const SafeguardMarkupReader reader = {on_begin, NULL, NULL, NULL};
  g_autoptr (GHashTable) formats = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) percent_formats = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) numbers = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  Styles reading = {.markup = {.reader = &reader},
                    .formats = formats,
                    .percent_formats = percent_formats,
                    .numbers = numbers,
                    .styles = styles,
                    .percents = percents,
                    .in_formats = FALSE,
                    .in_cells = FALSE};

  /* These are built in, so a workbook does not list them. */
  add_number_style (&reading, 2, "0.00");
  add_percent_format (&reading, 9, "0%");
  add_percent_format (&reading, 10, "0.00%");

  return safeguard_workbook_read_part (self, part, &reading.markup, error);
}
