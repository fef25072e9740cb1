/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A sheet's own key, such as "X = present", which outranks the usual meaning of a mark. */
#include "safeguard-office-private.h"

#include <string.h>

#define MAX_NOTE_LENGTH 2000
/* A key in cells is within this many rows of the top or the bottom of its sheet. */
#define MAX_ROWS_FROM_EDGE 80
#define BLANK "(blank)"

const char safeguard_office_dash[] = "";

const char *
safeguard_office_name_mark (SafeguardOffice *self, const char *text)
{
  const char *key = safeguard_office_key (self, text);

  if (text == safeguard_office_dash || strcmp (text, "–") == 0 || strcmp (text, "—") == 0)
    return safeguard_office_print (self, "-");
  if (strcmp (key, "✔") == 0 || strcmp (key, "√") == 0 || strcmp (key, "☑") == 0)
    return safeguard_office_key (self, "✓");
  if (strcmp (key, "✘") == 0 || strcmp (key, "×") == 0)
    return safeguard_office_key (self, "✗");

  return *key != '\0' ? key : safeguard_office_print (self, "%s", *text != '\0' ? text : BLANK);
}

/* A key may describe a mark in words, or put it in quotation marks or brackets. */
static const char *
name_term (SafeguardOffice *self, const char *term)
{
  static const char *const described[][2]
      = {{"blank-word", ""}, {"dash-word", "-"}, {"tick-word", "✓"}, {"cross-word", "✗"}};
  gsize length = strlen (term);

  for (guint i = 0; i < G_N_ELEMENTS (described); i++)
    if (safeguard_office_says (described[i][0], term))
      return safeguard_office_name_mark (self, described[i][1]);
  if (length > 2 && strchr ("\"'([", *term) != NULL && strchr ("\"')]", term[length - 1]) != NULL)
    term = safeguard_office_print (self, "%.*s", (int)length - 2, term + 1);

  return safeguard_office_name_mark (self, term);
}

static gboolean
is_symbol (const char *text)
{
  return g_utf8_strlen (text, -1) == 1;
}

/* Whether @text could only be a mark, and not the start of a title such as "PRG - actions". */
static gboolean
is_mark (const char *text)
{
  return is_symbol (text) || safeguard_office_says ("blank-word", text)
         || safeguard_office_says ("dash-word", text) || safeguard_office_says ("tick-word", text)
         || safeguard_office_says ("cross-word", text) || safeguard_office_says ("colour", text)
         || (*text != '\0' && strlen (text) <= 5 && safeguard_office_read_mark (text) >= -1);
}

static gboolean
means_attendance (const char *text)
{
  return strlen (text) > 3 && strlen (text) < 60 && g_ascii_isalpha (*text)
         && (safeguard_office_read_meaning (text) != SAFEGUARD_MARK_UNKNOWN
             || safeguard_office_mentions ("cancelled", text));
}

static gboolean
means_status (const char *text)
{
  static const char *const lists[] = {"done", "open", "dropped", "overdue"};

  for (guint i = 0; i < G_N_ELEMENTS (lists) && strlen (text) > 3; i++)
    if (safeguard_office_says (lists[i], text))
      return TRUE;

  return FALSE;
}

/* --- a key in a sentence */

typedef struct
{
  char *text;
  gboolean has_colon, ends_entry;
} Word;

static void
clear_word (gpointer data)
{
  g_free (((Word *)data)->text);
}

static GArray *
split_words (const char *text)
{
  GArray *words = g_array_new (TRUE, TRUE, sizeof (Word));

  g_array_set_clear_func (words, clear_word);
  for (const char *at = text; *at != '\0';)
    {
      gsize n = *at == '=' ? 1 : strcspn (at, " \t\r\n=,;:|");
      Word *last = words->len > 0 ? &g_array_index (words, Word, words->len - 1) : NULL;

      if (n > 0)
        g_array_append_vals (words, &(Word){g_strndup (at, n)}, 1);
      else if (last != NULL)
        {
          last->has_colon |= *at == ':';
          last->ends_entry |= strchr ("\n;|", *at) != NULL;
        }
      at += MAX (n, 1);
    }

  return words;
}

static gboolean
is_link (const Word *word)
{
  return word->text != NULL && !word->ends_entry && word[1].text != NULL
         && (strcmp (word->text, "-") == 0 || strcmp (word->text, "–") == 0
             || strcmp (word->text, "—") == 0 || safeguard_office_says ("means", word->text));
}

/* If an entry starts at @word, returns the number of words before its meaning. Otherwise 0. */
static guint
measure_term (const Word *word, gboolean has_signs, gboolean is_key)
{
  if (word[1].text == NULL || word->ends_entry || *word->text == '=')
    return 0;

  guint n = safeguard_office_says ("blank-word", word->text)
                    && safeguard_office_says ("cell-word", word[1].text) && word[2].text != NULL
                ? 2
                : 1;

  if (has_signs)
    return *word[n].text == '=' && word[n + 1].text != NULL ? n + 1 : 0;
  if (safeguard_office_says ("key-word", word->text)
      || !(is_mark (word->text) || (is_key && strlen (word->text) <= 4)))
    return 0;
  if (word[n - 1].has_colon)
    return n;
  /* In "A - apologies - - absent", only the second dash links a mark to its meaning. */
  if (is_link (word + n) && (is_symbol (word->text) || !is_link (word + n + 1)))
    return n + 1;

  return is_symbol (word->text) && !g_ascii_islower (*word->text)
                 && (is_key || !g_ascii_isalnum (*word->text) || *word[1].text == '(')
             ? 1
             : 0;
}

static void
add_entry (SafeguardOffice *self,
           SafeguardOfficeSheet *sheet,
           const char *term,
           const char *meaning)
{
  /* "Present = P" */
  gboolean is_reversed = is_symbol (meaning) && !is_symbol (term) && !is_mark (term);

  g_hash_table_insert (sheet->legend, (gpointer)name_term (self, is_reversed ? meaning : term),
                       (gpointer)safeguard_office_print (self, "%s", is_reversed ? term : meaning));
}

/* Returns the number of entries that explain attendance. */
static guint
read_key (SafeguardOffice *self, SafeguardOfficeSheet *sheet, const char *text)
{
  if (strlen (text) > MAX_NOTE_LENGTH)
    return 0;

  g_autoptr (GArray) split = split_words (text);
  const Word *words = &g_array_index (split, Word, 0);
  gboolean has_signs = strchr (text, '=') != NULL;
  gboolean is_key = safeguard_office_begins ("key-word", text);
  guint n_marks = 0;

  for (guint i = 0; i < split->len;)
    {
      const char *term = words[i].text;
      guint n = measure_term (words + i, has_signs, is_key);

      i += MAX (n, 1);
      if (n == 0)
        continue;

      g_autoptr (GString) meaning = g_string_new (words[i++].text);

      for (; i < split->len && !words[i - 1].ends_entry
             && measure_term (words + i, has_signs, is_key) == 0;
           i++)
        g_string_append_printf (meaning, " %s", words[i].text);
      if (*meaning->str == '(')
        g_string_erase (meaning, 0, 1);
      while (meaning->len > 1
             && (meaning->str[meaning->len - 1] == '.'
                 || (meaning->str[meaning->len - 1] == ')' && strchr (meaning->str, '(') == NULL)))
        g_string_truncate (meaning, meaning->len - 1);
      if (has_signs || (is_key && is_mark (term)) || means_attendance (meaning->str)
          || means_status (meaning->str))
        add_entry (self, sheet, term + (*term == '(' && strchr (term, ')') == NULL), meaning->str);
      n_marks += is_mark (term) && means_attendance (meaning->str) ? 1 : 0;
    }

  return n_marks;
}

void
safeguard_office_add_note (SafeguardOffice *self, SafeguardOfficeSheet *sheet, const char *text)
{
  g_ptr_array_add (sheet->notes, (gpointer)text);
  read_key (self, sheet, text);
}

const char *
safeguard_office_explain (SafeguardOffice *self,
                          const SafeguardOfficeSheet *sheet,
                          const char *text)
{
  if (g_hash_table_size (sheet->legend) == 0)
    return text;

  const char *meaning
      = g_hash_table_lookup (sheet->legend, safeguard_office_name_mark (self, text));

  return meaning != NULL ? meaning : text;
}

/* --- a key in cells */

static SafeguardOfficeRow *
get_row (const SafeguardOfficeSheet *sheet, guint r)
{
  return &g_array_index (sheet->rows, SafeguardOfficeRow, r);
}

static gboolean
is_near_edge (const SafeguardOfficeSheet *sheet, guint r)
{
  return r < MAX_ROWS_FROM_EDGE || r + MAX_ROWS_FROM_EDGE >= sheet->rows->len;
}

static gboolean
is_key_heading (const char *text)
{
  return safeguard_office_says ("key-word", text) || safeguard_office_says ("key-heading", text);
}

/* Whether a key could start in this cell, because no table's row leads up to it. @headed is the
 * column that has the heading "Key" above it. */
static gboolean
is_apart (const SafeguardOfficeSheet *sheet, guint r, guint c, guint headed)
{
  const SafeguardOfficeRow *row = get_row (sheet, r);
  gboolean is_first = TRUE;

  for (guint k = 0; k < c && is_first; k++)
    is_first = *row->cells[k] == '\0' || safeguard_office_says ("key-word", row->cells[k]);
  if (is_first || c == headed)
    return TRUE;
  for (guint k = 0; k < MIN (sheet->rows->len, MAX_ROWS_FROM_EDGE); k++)
    if (*safeguard_office_cell (get_row (sheet, k), c - 1) != '\0')
      return FALSE;

  return TRUE;
}

/* Reads the cells from @c to the end of the row, if they are all part of a key. Returns the number
 * of entries that explain attendance. */
static guint
read_key_cells (SafeguardOffice *self,
                SafeguardOfficeSheet *sheet,
                const SafeguardOfficeRow *row,
                guint c)
{
  g_autoptr (GPtrArray) entries = g_ptr_array_new ();
  guint n_marks = 0;

  for (; c < row->n_cells; c++)
    {
      const char *text = row->cells[c] == safeguard_office_dash ? "-" : row->cells[c];
      guint next = c + (strcmp (safeguard_office_cell (row, c + 1), "=") == 0 ? 2 : 1);
      const char *meaning = safeguard_office_cell (row, next);

      meaning += strspn (meaning, "= ");
      if (*text == '\0' || safeguard_office_says ("key-word", text))
        continue;
      if (is_mark (text) && !means_attendance (text)
          && (means_attendance (meaning) || (!g_ascii_isdigit (*text) && means_status (meaning))))
        {
          g_ptr_array_add (entries,
                           (gpointer)safeguard_office_print (self, "%s = %s", text, meaning));
          c = next;
        }
      else if (strpbrk (text, "=:") != NULL || strstr (text, " - ") != NULL
               || strstr (text, " – ") != NULL)
        g_ptr_array_add (entries, (gpointer)text);
      else
        return 0;
    }
  for (guint i = 0; i < entries->len; i++)
    n_marks += read_key (self, sheet, entries->pdata[i]);

  return n_marks;
}

static void
clear_from (SafeguardOfficeRow *row, guint c)
{
  for (; c < row->n_cells; c++)
    row->cells[c] = "";
}

/* "Key", or "Code | Meaning", from @c to the end of the row. */
static gboolean
has_key_heading (const SafeguardOfficeRow *row, guint c)
{
  return c < row->n_cells && c + 2 >= row->n_cells && is_key_heading (row->cells[c])
         && is_key_heading (row->cells[row->n_cells - 1]);
}

void
safeguard_office_remove_empty_rows (SafeguardOfficeSheet *sheet)
{
  guint n_kept = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, sheet->rows)
    {
      guint n = row->n_cells;

      while (row->n_cells > 0 && *row->cells[row->n_cells - 1] == '\0'
             && row->cells[row->n_cells - 1] != safeguard_office_dash)
        row->n_cells--;
      while (n > 0 && *row->cells[n - 1] == '\0')
        n--;
      if (n > 0)
        *get_row (sheet, n_kept++) = *row;
    }
  g_array_set_size (sheet->rows, n_kept);
}

/* Takes a key of attendance marks off the sheet, so that it is not read as agencies. */
static gboolean
take_key (SafeguardOffice *self, SafeguardOfficeSheet *sheet)
{
  guint headed = G_MAXUINT;
  gboolean is_found = FALSE;

  for (guint r = 0; r < sheet->rows->len; r++)
    {
      SafeguardOfficeRow *row = get_row (sheet, r);

      for (guint c = 0; is_near_edge (sheet, r) && c < row->n_cells; c++)
        {
          gboolean follows_gap = c == 0 || *row->cells[c - 1] == '\0' || c == headed;

          if (c + 2 >= row->n_cells && safeguard_office_says ("key-word", row->cells[c]))
            headed = c;
          if (!follows_gap || (*row->cells[c] == '\0' && row->cells[c] != safeguard_office_dash)
              || !is_apart (sheet, r, c, headed) || read_key_cells (self, sheet, row, c) == 0)
            continue;
          /* A title may have a key in it, and the name of the group too. */
          if (c + 1 < row->n_cells || c > 0)
            clear_from (row, c);
          for (guint k = r; k > 0 && k + 2 > r; k--)
            if (has_key_heading (get_row (sheet, k - 1), c))
              clear_from (get_row (sheet, k - 1), c);
          is_found = TRUE;
          break;
        }
    }
  if (is_found)
    safeguard_office_remove_empty_rows (sheet);

  return is_found;
}

static gboolean
has_dates (const SafeguardOfficeSheet *sheet)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, sheet->rows)
    for (guint c = 0; c < row->n_cells; c++)
      if (safeguard_office_is_day (sheet->held, row->cells[c]))
        return TRUE;

  return FALSE;
}

/* A key on a sheet of its own applies to the others, unless they have their own. */
static void
share_key (SafeguardOffice *self, const SafeguardOfficeSheet *from)
{
  for (guint i = 0; i < self->sheets->len; i++)
    {
      SafeguardOfficeSheet *sheet = self->sheets->pdata[i];
      GHashTableIter each;
      gpointer term, meaning;

      g_hash_table_iter_init (&each, from->legend);
      while ((from->is_alone || sheet->file == from->file)
             && g_hash_table_iter_next (&each, &term, &meaning))
        if (!g_hash_table_contains (sheet->legend, term))
          g_hash_table_insert (sheet->legend, term, meaning);
    }
}

void
safeguard_office_find_keys (SafeguardOffice *self)
{
  g_autoptr (GPtrArray) shared = g_ptr_array_new ();

  for (guint i = 0; i < self->sheets->len; i++)
    if (take_key (self, self->sheets->pdata[i]) && !has_dates (self->sheets->pdata[i]))
      g_ptr_array_add (shared, self->sheets->pdata[i]);
  for (guint i = 0; i < shared->len; i++)
    share_key (self, shared->pdata[i]);
}
