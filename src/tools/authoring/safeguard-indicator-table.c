/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a table of indicators. A column's position never decides its response. */
#include "safeguard-indicator-table-private.h"

#include <stdlib.h>
#include <string.h>

#include "safeguard-heading-private.h"
#include "safeguard-hint-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-text-tables-private.h"

#define MAX_COLUMNS 64
#define MAX_HEADING_LENGTH 80
#define MAX_ID_WORDS_LENGTH 40
#define MAX_INDICATORS 5000
#define BULLETS "•●▪■◦➢\uf0b7\uf0a7"

#define KEEP(pointer) keep (self, pointer)
#define REPORT(...) g_ptr_array_add (self->report, g_strdup_printf (__VA_ARGS__))
#define HINT_ANSWER SAFEGUARD_HINT ("give-answer", "the answer 'HEADING=RESPONSE'")
#define REJECT(remedy, ...)                                                                        \
  (safeguard_error_set_with_remedy (self->error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, remedy,        \
                                    __VA_ARGS__),                                                  \
   FALSE)

typedef struct
{
  SafeguardIndicatorTable *table;
  SafeguardThresholds *own;
  const SafeguardNode *answers;
  GPtrArray *report;
  GError **error;
  GHashTable *headings, *topics, *indicators, *used_answers;
  /* The sheet that is being read. */
  const char *place, *topic;
  const SafeguardLevelColumn *columns[MAX_COLUMNS];
} Reader;

static gpointer
keep (Reader *self, gpointer pointer)
{
  g_ptr_array_add (self->table->memory, pointer);
  return pointer;
}

/* Returns @text on one line with single spaces. For comparing, @as_key also drops case and
 * punctuation, but keeps signs such as "<". */
static char *
tidy (const char *text, gboolean as_key)
{
  g_autofree char *valid = g_utf8_make_valid (text, -1);
  g_autofree char *composed = g_utf8_normalize (valid, -1, G_NORMALIZE_NFC);
  GString *out = g_string_new (NULL);

  for (const char *c = composed; *c != '\0'; c = g_utf8_next_char (c))
    {
      gunichar letter = g_utf8_get_char (c);
      GUnicodeType type = g_unichar_type (letter);

      if (type == G_UNICODE_FORMAT || (as_key && (letter == '\'' || letter == 0x2019)))
        continue;
      if (as_key ? g_unichar_isalnum (letter) || type == G_UNICODE_MATH_SYMBOL
                 : g_unichar_isgraph (letter) && !g_unichar_isspace (letter))
        g_string_append_unichar (out, as_key ? g_unichar_tolower (letter) : letter);
      else if (out->len > 0 && out->str[out->len - 1] != ' ')
        g_string_append_c (out, ' ');
    }

  return g_strchomp (g_string_free (out, FALSE));
}

static gboolean
is_same (const char *one, const char *other)
{
  g_autofree char *a = tidy (one, TRUE), *b = tidy (other, TRUE);

  return g_str_equal (a, b);
}

static gboolean
is_blank (const char *text)
{
  return *text == '\0' || is_same (text, "") || is_same (text, "n/a");
}

/* An id depends only on the words, so moving or adding a row changes no other id. It ends with a
 * checksum unless it has all the words. */
static const char *
make_id (Reader *self, const char *text)
{
  g_autofree char *key = tidy (text, TRUE);
  g_autofree char *sum = g_compute_checksum_for_string (G_CHECKSUM_SHA256, key, -1);
  g_auto (GStrv) words = g_strsplit (key, " ", 6);
  GString *id = g_string_new (NULL);

  for (guint i = 0; i < 5 && words[i] != NULL; i++)
    if (g_str_is_ascii (words[i]) && strpbrk (words[i], "+<=>|~") == NULL
        && id->len + strlen (words[i]) < MAX_ID_WORDS_LENGTH)
      g_string_append_printf (id, "%s-", words[i]);
  /* A pack ignores keys that start with "x-", and the other three words are reserved. */
  gboolean needs_prefix
      = !g_ascii_isalpha (id->str[0]) || g_str_has_prefix (id->str, "x-")
        || g_strv_contains ((const char *[]){"off", "worse", "nothing fits", NULL}, key);

  if (needs_prefix || id->len != strlen (key) + 1)
    g_string_append_len (g_string_prepend (id, needs_prefix ? "n-" : ""), sum, 6);
  else
    g_string_truncate (id, id->len - 1);

  return KEEP (g_string_free (id, FALSE));
}

/* --- headings */

/* Returns what follows "Level 2:", or all of @heading. */
static const char *
skip_number (const char *heading, guint *number)
{
  const char *c = heading
                  + (g_ascii_strncasecmp (heading, "level", 5) == 0  ? 5
                     : g_ascii_strncasecmp (heading, "tier", 4) == 0 ? 4
                                                                     : 0);

  c += strspn (c, " _-");
  *number = g_ascii_isdigit (c[0]) && !g_ascii_isdigit (c[1]) ? (guint)(c[0] - '0') : 0;
  if (*number == 0 || g_ascii_isalpha (c[1]))
    return heading;
  for (c++; *c != '\0' && !g_unichar_isalnum (g_utf8_get_char (c));)
    c = g_utf8_next_char (c);

  return c;
}

/* Words such as "complex" and "specialist" are not here, because areas use them differently. */
static guint
find_grades (const char *heading)
{
  static const struct
  {
    SafeguardGrade grade;
    const char *phrases[7];
  } terms[] = {
      {SAFEGUARD_GRADE_CHILD_PROTECTION,
       {" protection ", " significant harm ", " section 47 ", " s47 "}},
      {SAFEGUARD_GRADE_CHILD_IN_NEED,
       {" child in need ", " children in need ", " section 17 ", " s17 ", " cin "}},
      {SAFEGUARD_GRADE_TARGETED_HELP, {" targeted early help ", " targeted "}},
      {SAFEGUARD_GRADE_EARLY_HELP,
       {" early help ", " universal plus ", " universal + ", " universal partnership plus "}},
      {SAFEGUARD_GRADE_UNIVERSAL, {" universal ", " no additional needs "}},
  };
  static const char *const higher[] = {" specialist ", " statutory ", " social care ", " acute "};
  g_autofree char *key = tidy (heading, TRUE);
  g_autoptr (GString) words = g_string_new (NULL);
  guint grades = 0;

  g_string_printf (words, " %s ", strlen (key) <= MAX_HEADING_LENGTH ? key : "");
  for (guint i = 0; i < G_N_ELEMENTS (terms); i++)
    for (const char *const *phrase = terms[i].phrases; *phrase != NULL; phrase++)
      if (g_string_replace (words, *phrase, " ", 0) > 0)
        grades |= 1u << terms[i].grade;
  /* "Targeted or specialist" may cover more than early help. */
  for (guint i = 0; i < G_N_ELEMENTS (higher); i++)
    if (grades < 1u << SAFEGUARD_GRADE_CHILD_IN_NEED && strstr (words->str, higher[i]) != NULL)
      return 0;

  return grades;
}

static void
match_own_level (Reader *self, SafeguardLevelColumn *column)
{
  for (guint grade = 1; self->own != NULL && grade <= SAFEGUARD_GRADE_CHILD_PROTECTION; grade++)
    {
      g_autoptr (SafeguardLevel) level = safeguard_grade_make_level (self->own, grade, NULL, NULL);

      if (*column->name != '\0' ? is_same (column->name, safeguard_level_get_name (level))
                                : (int)column->number == safeguard_level_get_number (level))
        {
          column->grades |= 1u << grade;
          column->reason = "the area's levels";
        }
    }
}

static SafeguardLevelColumn
read_heading (Reader *self, const char *cell)
{
  static const char *const ignored[]
      = {"no", "ref", "id", "note", "notes", "comment", "comments", NULL};
  g_auto (GStrv) lines = g_strsplit (cell + strspn (cell, " \r\n"), "\n", 4);
  SafeguardLevelColumn column = {"", "", .reason = "its words"};

  /* A heading may wrap over short lines. A longer line below it describes the level. */
  for (guint i = 0; lines[i] != NULL && (i == 0 || strlen (lines[i]) <= MAX_HEADING_LENGTH / 2);
       i++)
    column.heading = KEEP (tidy (KEEP (g_strjoin (" ", column.heading, lines[i], NULL)), FALSE));
  if (*column.heading == '\0')
    return column;
  column.name = skip_number (column.heading, &column.number);
  column.grades = find_grades (column.name);
  column.is_ignored = g_strv_contains (ignored, KEEP (tidy (column.heading, TRUE)));
  if (column.grades == 0)
    match_own_level (self, &column);
  SAFEGUARD_NODE_FOREACH (answer, self->answers)
    if (is_same (answer->key, column.heading)
        || (*column.name != '\0' && is_same (answer->key, column.name)))
      {
        column.grades = find_grades (answer->text);
        column.is_ignored = column.grades == 0;
        column.reason = "your answer";
        g_hash_table_add (self->used_answers, (gpointer)answer);
      }
  column.grade = (SafeguardGrade)MAX (g_bit_nth_msf (column.grades, -1), 0);

  return column;
}

static guint
count_levels (const SafeguardExtractRow *row, gpointer reader)
{
  guint n = 0;

  for (guint i = 0; i < MIN (row->n_held, MAX_COLUMNS); i++)
    {
      SafeguardLevelColumn column = read_heading (reader, row->held[i]);

      n += column.grades != 0 || column.number != 0;
    }

  return n;
}

/* Returns the position of the first row with two level headings, or -1. */
static int
find_headings (Reader *self, const SafeguardExtract *extract)
{
  for (guint i = 0; i < MIN (safeguard_extract_get_n_rows (extract), SAFEGUARD_HEADING_MAX_ABOVE);
       i++)
    if (count_levels (safeguard_extract_get_row (extract, i), self) >= 2)
      return (int)i;

  return -1;
}

static guint
fit_delimiter (const SafeguardExtract *extract, gpointer reader)
{
  int top = find_headings (reader, extract);

  return top < 0 ? 0 : count_levels (safeguard_extract_get_row (extract, (guint)top), reader);
}

static gboolean
add_column (Reader *self, guint position, const SafeguardLevelColumn *column)
{
  char *key = KEEP (tidy (column->heading, TRUE));
  SafeguardLevelColumn *known = g_hash_table_lookup (self->headings, key);

  if (column->grades == 0 && !column->is_ignored)
    return REJECT ("Give " HINT_ANSWER ". The response is universal, early-help, "
                   "targeted-help, child-in-need, child-protection or ignore.",
                   "%s: it is not clear which response the column '%s' means", self->place,
                   column->heading);
  if (known == NULL)
    {
      known = KEEP (g_memdup2 (column, sizeof *column));
      g_hash_table_insert (self->headings, key, known);
      if (known->is_ignored)
        REPORT ("Skipped the column '%s'.", known->heading);
      else
        {
          self->table->has_mixed_headings |= self->table->topics->len > 0;
          g_ptr_array_add (self->table->columns, known);
          REPORT ("Column '%s': %s, from %s.%s", known->heading,
                  safeguard_grade_to_id (known->grade), known->reason,
                  known->grades != 1u << known->grade
                      ? " This is the highest of the responses that it covers."
                      : "");
        }
    }
  self->columns[position] = known;

  return TRUE;
}

/* --- cells */

static void
add_indicator (Reader *self, const char *text, const SafeguardLevelColumn *column)
{
  if (is_blank (text) || g_hash_table_size (self->indicators) > MAX_INDICATORS)
    return;

  const char *topic_id = make_id (self, self->topic), *id = make_id (self, text);
  char *path = KEEP (g_strjoin ("/", topic_id, id, NULL));
  SafeguardTableTopic *topic = g_hash_table_lookup (self->topics, topic_id);
  SafeguardTableIndicator *indicator = g_hash_table_lookup (self->indicators, path);

  if (topic == NULL)
    {
      topic = KEEP (g_new (SafeguardTableTopic, 1));
      *topic
          = (SafeguardTableTopic){topic_id, KEEP (tidy (self->topic, FALSE)), g_ptr_array_new ()};
      g_hash_table_insert (self->topics, (char *)topic_id, topic);
      g_ptr_array_add (self->table->topics, topic);
    }
  if (indicator != NULL)
    {
      indicator->column = column->grade > indicator->column->grade ? column : indicator->column;
      REPORT ("'%s' is repeated under '%s'. It is kept once, at its highest level.",
              indicator->says, topic->name);
      return;
    }
  indicator = KEEP (g_new (SafeguardTableIndicator, 1));
  *indicator = (SafeguardTableIndicator){id, KEEP (tidy (text, FALSE)), column};
  g_hash_table_insert (self->indicators, path, indicator);
  g_ptr_array_add (topic->indicators, indicator);
}

/* Returns what follows a typed bullet or list number, such as "-" or "2.". */
static const char *
skip_marker (const char *line)
{
  const char *c = line + strspn (line, "0123456789");
  gboolean is_marker = *c != '\0'
                       && g_utf8_strchr (c > line ? ".)" : "-–*·", -1, g_utf8_get_char (c)) != NULL
                       && !g_ascii_isdigit (*g_utf8_next_char (c));

  return is_marker ? g_utf8_next_char (c) + strspn (g_utf8_next_char (c), " ") : line;
}

/* Splits at bullets and line breaks. A line in lower case continues the sentence above, or
 * completes an opening such as "The parent is:". */
static void
add_cell (Reader *self, const char *cell, const SafeguardLevelColumn *column)
{
  g_autoptr (GString) marked = g_string_new (NULL), text = g_string_new (NULL);
  gsize opening = 0; /* its length in @text */

  for (const char *c = cell; *c != '\0'; c = g_utf8_next_char (c))
    if (g_utf8_strchr (BULLETS, -1, g_utf8_get_char (c)) != NULL)
      g_string_append (marked, "\n- ");
    else
      g_string_append_unichar (marked, g_utf8_get_char (c));

  g_auto (GStrv) lines = g_strsplit_set (marked->str, "\r\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *line = tidy (lines[i], FALSE);
      const char *words = skip_marker (line);
      gboolean is_lower = g_unichar_islower (g_utf8_get_char (words));

      if (*words == '\0')
        continue;
      if (opening == 0 && text->len <= MAX_HEADING_LENGTH && g_str_has_suffix (text->str, ": "))
        opening = text->len;
      else if (opening > 0 || words != line || !is_lower || g_ascii_islower (text->str[0]))
        {
          add_indicator (self, text->str, column);
          opening = is_lower ? opening : 0;
          g_string_truncate (text, opening);
        }
      g_string_append_printf (text, "%s ", words);
    }
  add_indicator (self, text->str, column);
}

static int
compare_ranges (gconstpointer one, gconstpointer other)
{
  const SafeguardCellRange *a = one, *b = other;

  return a->top != b->top ? (a->top > b->top ? 1 : -1) : (a->left > b->left) - (a->left < b->left);
}

/* The position after the last column that a cell covers. */
static guint
find_cell_end (const SafeguardFormatting *formatting,
               const SafeguardExtractRow *row,
               guint position)
{
  const SafeguardCellRange cell = {row->line, position + 1}, *range = NULL;

  if (formatting != NULL && formatting->merged->len > 0)
    range = bsearch (&cell, formatting->merged->data, formatting->merged->len, sizeof cell,
                     compare_ranges);

  return MIN (range != NULL ? range->right : position + 1, MAX_COLUMNS);
}

static gboolean
repeats (Reader *self, const SafeguardExtractRow *row, const SafeguardExtractRow *headings)
{
  for (guint i = 0; i < MAX_COLUMNS; i++)
    if (self->columns[i] != NULL
        && !is_same (safeguard_extract_field (row, i), safeguard_extract_field (headings, i)))
      return FALSE;

  return TRUE;
}

/* @first is the column of the topics. If it is a level's, a topic is a cell across all the levels.
 */
static gboolean
read_row (Reader *self,
          const SafeguardExtractRow *row,
          const SafeguardFormatting *formatting,
          guint first)
{
  if (first < MAX_COLUMNS && self->columns[first] == NULL
      && !is_blank (safeguard_extract_field (row, first)))
    self->topic = row->held[first];
  for (guint i = 0; i < row->n_held; i++)
    {
      const SafeguardLevelColumn *column = i < MAX_COLUMNS ? self->columns[i] : NULL;
      guint end = find_cell_end (formatting, row, i);

      if (is_blank (row->held[i]) || (column != NULL && column->is_ignored))
        continue;
      if (i == first
          && (column == NULL || (end > i + 1 && end < MAX_COLUMNS && self->columns[end] == NULL)))
        self->topic = row->held[i];
      else if (column == NULL
               || (formatting != NULL
                   && safeguard_formatting_get (formatting, row->line, i + 1).is_struck))
        REPORT ("Skipped %s, row %u, column %u: it %s.", self->place, row->line, i + 1,
                column == NULL ? "has no heading" : "is struck out");
      else if (self->topic == NULL || strlen (self->topic) > 500)
        return REJECT ("Put a short name for each topic in the first column.",
                       "%s: row %u has no topic", self->place, row->line);
      else
        {
          for (guint k = i + 1; k < end; k++)
            if (self->columns[k] != NULL && self->columns[k]->grade > column->grade)
              column = self->columns[k];
          if (column != self->columns[i])
            REPORT ("A merged cell in %s, row %u, is read at its highest level.", self->place,
                    row->line);
          add_cell (self, row->held[i], column);
        }
    }

  return TRUE;
}

static gboolean
has_text (const SafeguardExtract *extract, guint from, guint position)
{
  for (guint i = from; i < safeguard_extract_get_n_rows (extract); i++)
    if (!is_blank (safeguard_extract_field (safeguard_extract_get_row (extract, i), position)))
      return TRUE;

  return FALSE;
}

/* Whether @below has a name for each of the bare numbers in @headings. */
static gboolean
has_level_names (Reader *self,
                 const SafeguardExtractRow *headings,
                 const SafeguardExtractRow *below)
{
  for (guint i = 0; i < MIN (headings->n_held, MAX_COLUMNS); i++)
    {
      SafeguardLevelColumn column = read_heading (self, headings->held[i]);
      const char *cell = safeguard_extract_field (below, i);

      if (column.number != 0 ? *column.name != '\0' || strlen (cell) > MAX_HEADING_LENGTH / 2
                             : *column.heading != '\0' && !is_blank (cell))
        return FALSE;
    }

  return count_levels (below, self) >= 2;
}

/* If @row has the known headings in another order, they apply from there on. */
static gboolean
reorder_columns (Reader *self, const SafeguardExtractRow *row)
{
  const SafeguardLevelColumn *columns[MAX_COLUMNS] = {NULL};

  for (guint i = 0; i < MAX_COLUMNS; i++)
    {
      g_autofree char *key = tidy (safeguard_extract_field (row, i), TRUE);

      columns[i] = g_hash_table_lookup (self->headings, key);
      if ((columns[i] == NULL) != (self->columns[i] == NULL))
        return FALSE;
    }
  memcpy (self->columns, columns, sizeof columns);

  return TRUE;
}

static gboolean
read_rows (Reader *self, const SafeguardExtract *extract, const SafeguardSheet *sheet)
{
  int top = find_headings (self, extract);
  guint n_rows = safeguard_extract_get_n_rows (extract), first = MAX_COLUMNS;

  self->place = KEEP (tidy (sheet->name, FALSE));
  if (top < 0 || sheet->is_hidden)
    {
      REPORT ("Skipped %s: it %s.", self->place, top < 0 ? "has no level headings" : "is hidden");
      return TRUE;
    }

  const SafeguardExtractRow *headings = safeguard_extract_get_row (extract, (guint)top);
  const SafeguardExtractRow *names
      = safeguard_extract_get_row (extract, MIN ((guint)top + 1, n_rows - 1));

  names = has_level_names (self, headings, names) ? names : headings;
  if (top > 0)
    REPORT ("Skipped the rows of %s above its headings in row %u.", self->place, headings->line);
  if (sheet->formatting != NULL)
    g_array_sort (sheet->formatting->merged, compare_ranges);
  memset (self->columns, 0, sizeof self->columns);
  for (guint i = 0; i < MIN (headings->n_held, MAX_COLUMNS); i++)
    if (is_same (headings->held[i], "topic"))
      first = i;
  for (guint i = 0; i < MIN (headings->n_held, MAX_COLUMNS); i++)
    {
      SafeguardLevelColumn column = read_heading (
          self,
          KEEP (g_strjoin ("\n", headings->held[i],
                           names != headings ? safeguard_extract_field (names, i) : NULL, NULL)));

      if (first == MAX_COLUMNS && !column.is_ignored && has_text (extract, (guint)top, i))
        first = i;
      if (*column.heading == '\0' || (i == first && column.grades == 0 && column.number == 0))
        continue;
      for (guint k = i; k < find_cell_end (sheet->formatting, headings, i); k++)
        if (!add_column (self, k, &column))
          return FALSE;
    }

  /* Some tables have their topic in the corner, or in the paragraph above. */
  const char *corner
      = first < MAX_COLUMNS && self->columns[first] == NULL ? headings->held[first] : "";

  self->topic = is_blank (corner) ? sheet->heading : corner;
  for (guint i = (guint)top + 1; i < n_rows; i++)
    {
      const SafeguardExtractRow *row = safeguard_extract_get_row (extract, i);
      const char *start = safeguard_extract_field (row, first);

      if (row->fault != NULL || (!row->has_types && row->n_held > headings->n_fields))
        return REJECT ("Correct the row, or save the table as .xlsx.",
                       "%s: line %u cannot be read: %s", self->place, row->line,
                       row->fault != NULL ? row->fault
                                          : "it has more cells than there are headings");
      if (reorder_columns (self, row) || repeats (self, row, headings)
          || repeats (self, row, names))
        self->topic
            = *corner == '\0' || is_blank (start) || is_same (start, corner) ? self->topic : start;
      else if (!read_row (self, row, sheet->formatting, first))
        return FALSE;
      else if (self->topic == start && row->n_held == first + 1)
        REPORT ("Row %u of %s has a topic but no indicators.", row->line, self->place);
    }

  return TRUE;
}

/* --- files */

static gboolean
read_csv (Reader *self, const char *name, GBytes *bytes)
{
  g_autoptr (GBytes) decoded = safeguard_extract_decode (name, bytes, "UTF-8", self->error);

  if (decoded == NULL || g_bytes_get_size (decoded) == 0)
    return decoded != NULL;

  gsize length;
  const char *text = g_bytes_get_data (decoded, &length);
  char delimiter = safeguard_delimiter_find (text, MIN (length, 65536), fit_delimiter, self);
  g_autoptr (SafeguardExtract) extract = safeguard_extract_read (
      name, text, length, "UTF-8", delimiter != '\0' ? delimiter : ',', self->error);

  return extract != NULL && read_rows (self, extract, &(SafeguardSheet){(char *)name});
}

static gboolean
is_from_review (const SafeguardSheet *sheet)
{
  return sheet->heading != NULL && is_same (sheet->heading, SAFEGUARD_REVIEWED_INDICATORS);
}

static gboolean
read_zip (Reader *self, const char *name, GBytes *bytes)
{
  g_autoptr (SafeguardTextTables) word = safeguard_text_tables_read_word (name, bytes, self->error);
  g_autoptr (SafeguardWorkbook) workbook
      = word == NULL && *self->error == NULL
            ? safeguard_workbook_open_formatted (name, bytes, self->error)
            : NULL;
  const GPtrArray *sheets = word != NULL       ? word->sheets
                            : workbook != NULL ? safeguard_workbook_get_sheets (workbook)
                                               : NULL;

  for (guint i = 0; sheets != NULL && i < sheets->len; i++)
    self->table->is_from_review |= is_from_review (sheets->pdata[i]);
  for (guint i = 0; sheets != NULL && i < sheets->len; i++)
    {
      const SafeguardSheet *sheet = sheets->pdata[i];

      if (self->table->is_from_review && !is_from_review (sheet))
        continue;

      g_autoptr (GBytes) cells = word != NULL
                                     ? g_bytes_ref (sheet->cells)
                                     : safeguard_workbook_read_sheet (workbook, sheet, self->error);
      g_autoptr (SafeguardExtract) extract
          = cells != NULL ? safeguard_extract_read_sheet (name, cells, FALSE, self->error) : NULL;

      if (extract == NULL || !read_rows (self, extract, sheet))
        return FALSE;
    }

  return sheets != NULL;
}

static gboolean
read_file (Reader *self, const char *name, GBytes *bytes)
{
  const SafeguardNode *answers = self->answers != NULL ? self->answers->first : NULL;

  for (const SafeguardNode *answer = answers; answer != NULL; answer = answer->next)
    if (answer->text == NULL
        || (find_grades (answer->text) == 0 && !is_same (answer->text, "ignore")))
      return REJECT (
          "Use universal, early-help, targeted-help, child-in-need, child-protection or ignore.",
          "the answer for '%s' is not a response", answer->key);
  if (!(safeguard_workbook_may_be (bytes) ? read_zip : read_csv) (self, name, bytes))
    return FALSE;
  if (self->table->topics->len == 0)
    return REJECT ("Use a .docx, .xlsx or CSV table with topics in the first column, and headings "
                   "such as 'Early help'. For other headings, give " HINT_ANSWER ".",
                   "%s has no indicators under a row of level headings", name);
  if (g_hash_table_size (self->indicators) > MAX_INDICATORS)
    return REJECT ("Use a shorter table.", "%s has more than %d indicators", name, MAX_INDICATORS);
  for (const SafeguardNode *answer = answers; answer != NULL; answer = answer->next)
    if (!g_hash_table_contains (self->used_answers, (gpointer)answer))
      return REJECT ("Give the whole heading in the answer.", "%s has no column '%s'", name,
                     answer->key);

  return TRUE;
}

SafeguardIndicatorTable *
safeguard_indicator_table_read (const char *name,
                                GBytes *bytes,
                                SafeguardThresholds *own,
                                const SafeguardNode *answers,
                                GPtrArray *report,
                                GError **error)
{
  g_autoptr (SafeguardIndicatorTable) table = g_new (SafeguardIndicatorTable, 1);
  g_autoptr (GHashTable) headings = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) topics = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) indicators = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) used_answers = g_hash_table_new (NULL, NULL);
  GError *failure = NULL;
  Reader reader
      = {table, own, answers, report, &failure, headings, topics, indicators, used_answers};

  *table = (SafeguardIndicatorTable){g_ptr_array_new (), g_ptr_array_new (),
                                     g_ptr_array_new_with_free_func (g_free)};
  if (read_file (&reader, name, bytes))
    return g_steal_pointer (&table);
  g_propagate_error (error, failure);

  return NULL;
}

void
safeguard_indicator_table_free (SafeguardIndicatorTable *self)
{
  for (guint i = 0; i < self->topics->len; i++)
    g_ptr_array_unref (((SafeguardTableTopic *)self->topics->pdata[i])->indicators);
  g_ptr_array_unref (self->topics);
  g_ptr_array_unref (self->columns);
  g_ptr_array_unref (self->memory);
  g_free (self);
}
