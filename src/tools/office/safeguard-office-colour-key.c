/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a key that says what the colours of a sheet mean. */
#include "safeguard-office-formats-private.h"

#include <string.h>

/* A key's entries are this close to the word "Key". */
#define MAX_KEY_ROWS 8
#define MAX_KEY_LENGTH 400

static const struct
{
  const char *name;
  SafeguardColour colour;
} colours[] = {
    {"red", SAFEGUARD_COLOUR_RED},      {"pink", SAFEGUARD_COLOUR_RED},
    {"amber", SAFEGUARD_COLOUR_AMBER},  {"orange", SAFEGUARD_COLOUR_AMBER},
    {"yellow", SAFEGUARD_COLOUR_AMBER}, {"green", SAFEGUARD_COLOUR_GREEN},
    {"blue", SAFEGUARD_COLOUR_BLUE},    {"purple", SAFEGUARD_COLOUR_PURPLE},
    {"grey", SAFEGUARD_COLOUR_GREY},    {"gray", SAFEGUARD_COLOUR_GREY},
    {"greyed", SAFEGUARD_COLOUR_GREY},  {"pale grey", SAFEGUARD_COLOUR_PALE_GREY},
};

const char *
safeguard_office_name_colour (SafeguardColour colour)
{
  for (guint i = 0; i < G_N_ELEMENTS (colours); i++)
    if (colours[i].colour == colour)
      return colours[i].name;

  return "plain";
}

static SafeguardColour
find_colour (const char *word)
{
  for (guint i = 0; i < G_N_ELEMENTS (colours); i++)
    if (g_ascii_strcasecmp (word, colours[i].name) == 0)
      return colours[i].colour;

  return SAFEGUARD_COLOUR_NONE;
}

/* "Complete or on track" could mean either. */
static guint8
read_meaning (const char *text)
{
  if (safeguard_office_mentions ("dropped", text))
    return SAFEGUARD_COLOUR_MEANS_CLOSED;
  if (!safeguard_office_mentions ("done", text) && !safeguard_office_mentions ("removed", text))
    return SAFEGUARD_COLOUR_MEANS_OPEN;

  return safeguard_office_mentions ("open", text) || safeguard_office_mentions ("not-yet", text)
             ? SAFEGUARD_COLOUR_MEANS_EITHER
             : SAFEGUARD_COLOUR_MEANS_CLOSED;
}

/* "Green = complete  Amber = in progress", or "Completed actions are shaded grey". */
static void
read_clause (const char *clause, guint8 *meanings)
{
  g_autoptr (GArray) tokens = safeguard_office_split (clause);
  SafeguardColour colour = SAFEGUARD_COLOUR_NONE;
  guint start = 0;
  gboolean colour_is_last
      = tokens->len > 0
        && find_colour (g_array_index (tokens, SafeguardToken, tokens->len - 1).word)
               != SAFEGUARD_COLOUR_NONE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardToken, token, tokens)
    {
      SafeguardColour next = find_colour (token->word);

      if (next == SAFEGUARD_COLOUR_NONE)
        continue;

      g_autofree char *before = g_strndup (clause + start, token->start - start);
      SafeguardColour described = colour_is_last ? next : colour;

      if (described != SAFEGUARD_COLOUR_NONE && *g_strstrip (before) != '\0')
        meanings[described] |= read_meaning (before);
      /* The first colour also takes the words before it, as in "Closed rows are grey here". */
      if (colour_is_last || colour != SAFEGUARD_COLOUR_NONE)
        start = token->end;
      colour = next;
    }
  if (colour != SAFEGUARD_COLOUR_NONE && !colour_is_last)
    meanings[colour] |= read_meaning (clause + start);
}

static void
read_text (const char *text, guint8 *meanings)
{
  if (strpbrk (text, "=:-") == NULL && strstr (text, "–") == NULL
      && !safeguard_office_mentions ("colour-note", text))
    return;

  g_auto (GStrv) clauses = g_strsplit_set (text, ",;.|\n", -1);

  for (char **clause = clauses; *clause != NULL; clause++)
    read_clause (*clause, meanings);
}

static gboolean
is_plain (SafeguardCellFormat format)
{
  return format.fill == SAFEGUARD_COLOUR_NONE && format.text_colour == SAFEGUARD_COLOUR_NONE;
}

/* An entry is a colour's name or a patch of it, before its meaning or on it. */
static void
read_entry (const SafeguardOfficeSheet *sheet,
            const SafeguardOfficeRow *row,
            guint column,
            gboolean is_in_key,
            guint8 *meanings)
{
  const char *text = row->cells[column], *left = column > 0 ? row->cells[column - 1] : "";
  SafeguardCellFormat own = safeguard_office_get_format (sheet, row, column);
  SafeguardColour colour = find_colour (left);

  if (find_colour (text) != SAFEGUARD_COLOUR_NONE || safeguard_office_says ("key", text))
    return;
  if (colour == SAFEGUARD_COLOUR_NONE && is_plain (own) && column > 0 && strlen (left) <= 1)
    colour = safeguard_office_get_format (sheet, row, column - 1).fill;
  else if (colour == SAFEGUARD_COLOUR_NONE && is_in_key)
    colour = own.fill != SAFEGUARD_COLOUR_NONE ? own.fill : own.text_colour;
  if (colour != SAFEGUARD_COLOUR_NONE)
    meanings[colour] |= read_meaning (text);
}

/* Returns, by row number, the table that has a heading or a record there. */
static GHashTable *
find_table_rows (SafeguardOffice *self, const SafeguardOfficeSheet *sheet)
{
  GHashTable *rows = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < self->tables->len; i++)
    {
      SafeguardOfficeTable *table = self->tables->pdata[i];

      if (table->sheet != sheet || table->kind == NULL || table->columns->len < 3)
        continue;
      g_hash_table_insert (rows, GUINT_TO_POINTER (table->row), table);
      SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
        g_hash_table_insert (rows, GUINT_TO_POINTER (row->number), table);
    }

  return rows;
}

/* A key may be to the right of a table, after an empty column. */
static guint
find_first_free_column (const SafeguardOfficeTable *table)
{
  guint end = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    if (end > 0 && column->index > end)
      break;
    else
      end = column->index + 1;

  return end;
}

static void
read_sheet (SafeguardOffice *self,
            const SafeguardOfficeSheet *sheet,
            gboolean is_key_sheet,
            guint8 *meanings)
{
  g_autoptr (GHashTable) table_rows
      = is_key_sheet ? g_hash_table_new (NULL, NULL) : find_table_rows (self, sheet);
  guint key_ends = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, sheet->rows)
    {
      const SafeguardOfficeTable *table
          = g_hash_table_lookup (table_rows, GUINT_TO_POINTER (row->number));
      guint first = table != NULL ? find_first_free_column (table) : 0, n = 0;

      for (guint i = first; i < row->n_cells; i++)
        {
          n += *row->cells[i] != '\0';
          if (*row->cells[i] != '\0' && safeguard_office_says ("key", row->cells[i]))
            key_ends = row->number + MAX_KEY_ROWS;
        }
      /* Section headings below the table's own are not part of a key above it. */
      if (table != NULL && n == 0)
        key_ends = 0;

      gboolean is_in_key = is_key_sheet || row->number <= key_ends;

      for (guint i = first; i < row->n_cells; i++)
        {
          if (*row->cells[i] == '\0' || strlen (row->cells[i]) > MAX_KEY_LENGTH)
            continue;
          read_text (row->cells[i], meanings);
          if (is_in_key || n <= 2)
            read_entry (sheet, row, i, is_in_key, meanings);
        }
    }
}

void
safeguard_office_read_colour_key (SafeguardOffice *self,
                                  const SafeguardOfficeSheet *sheet,
                                  guint8 *meanings)
{
  guint8 shared[SAFEGUARD_N_COLOURS] = {0};

  read_sheet (self, sheet, FALSE, meanings);
  for (guint i = 0; i < self->sheets->len; i++)
    {
      const SafeguardOfficeSheet *other = self->sheets->pdata[i];

      if (other != sheet && other->file == sheet->file && other->sheet != NULL
          && safeguard_office_says ("key", other->sheet))
        read_sheet (self, other, TRUE, shared);
    }
  for (guint colour = 0; colour < SAFEGUARD_N_COLOURS; colour++)
    if (meanings[colour] == SAFEGUARD_COLOUR_MEANS_UNKNOWN)
      meanings[colour] = shared[colour];
}

void
safeguard_office_remove_key_titles (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  gboolean is_below_key = FALSE;

  for (guint i = table->titles->len; i-- > 0;)
    if (safeguard_office_says ("key", table->titles->pdata[i]))
      is_below_key = TRUE;
    else if (is_below_key && safeguard_office_says ("done", table->titles->pdata[i]))
      g_ptr_array_remove_index (table->titles, i);
}
