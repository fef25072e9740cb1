/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the meaning of a whole value in a coded column. */
#include "safeguard-table-codes-private.h"

#include <string.h>

#include "safeguard-cell-private.h"
#include "safeguard-step-wording-private.h"

#define FLAG_ENDING "_FLAG"

const SafeguardNode *
safeguard_table_codes_get_rule (const char *key)
{
  static SafeguardDocument *defaults;

  return safeguard_node_get (
      safeguard_step_defaults_load ("/org/safeguard/defaults/table-codes.yaml", &defaults), key);
}

/* Removes case and spacing. Other signs stay, so that "<5" is not ">5". (transfer full) */
static char *
fold (const SafeguardCodedColumn *column, const char *text)
{
  g_autofree char *small = safeguard_text_fold (text);
  GString *key = g_string_new (NULL);

  for (const char *c = small; *c != '\0'; c = g_utf8_next_char (c))
    {
      gunichar letter = g_utf8_get_char (c);
      gboolean is_dash = g_unichar_type (letter) == G_UNICODE_DASH_PUNCTUATION && c != small;

      if (!is_dash && letter != '_' && !g_unichar_isspace (letter))
        g_string_append_unichar (key, letter);
    }
  /* Suppliers name the same flag with and without these. */
  if (column->is_list && g_str_has_suffix (small, "_flag"))
    g_string_truncate (key, key->len - strlen ("flag"));
  if (column->is_list && g_str_has_prefix (small, "outcome_") && key->len > strlen ("outcome"))
    g_string_erase (key, 0, strlen ("outcome"));

  return g_string_free (key, FALSE);
}

/* --- the columns */

static SafeguardCodedColumn *
make_column (const SafeguardNode *rules)
{
  SafeguardCodedColumn *self = g_new (SafeguardCodedColumn, 1);

  *self = (SafeguardCodedColumn){
      .rules = rules,
      .is_national = safeguard_node_get (rules, "is-national") != NULL,
      .is_list = safeguard_node_get (rules, "is-list") != NULL,
      .is_setting = safeguard_node_get (rules, "is-setting") != NULL,
      .known = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
      .cells = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
      .values = g_hash_table_new (g_str_hash, g_str_equal)};
  SAFEGUARD_NODE_FOREACH (meaning, safeguard_node_get (rules, "values"))
    {
      g_hash_table_insert (self->known, fold (self, meaning->key), (gpointer)meaning->key);
      SAFEGUARD_NODE_FOREACH (spelling, meaning)
        g_hash_table_insert (self->known, fold (self, spelling->text), (gpointer)meaning->key);
    }

  return self;
}

static void
free_column (gpointer data)
{
  SafeguardCodedColumn *self = data;

  g_hash_table_unref (self->known);
  g_hash_table_unref (self->cells);
  g_hash_table_unref (self->values);
  g_free (self);
}

static void
free_value (gpointer data)
{
  SafeguardCodedValue *self = data;

  g_clear_pointer (&self->children, g_hash_table_unref);
  g_free (self->text);
  g_free (self);
}

SafeguardTableCodes *
safeguard_case_rows_get_codes (SafeguardCaseRows *rows)
{
  if (rows->codes != NULL)
    return rows->codes;
  rows->codes = g_new (SafeguardTableCodes, 1);
  *rows->codes = (SafeguardTableCodes){
      g_hash_table_new_full (g_str_hash, g_str_equal, NULL, free_column),
      g_ptr_array_new_with_free_func (free_value), g_string_chunk_new (4096)};
  SAFEGUARD_NODE_FOREACH (rules, safeguard_table_codes_get_rule ("columns"))
    g_hash_table_insert (rows->codes->columns, (gpointer)rules->key, make_column (rules));

  return rows->codes;
}

void
safeguard_table_codes_free (SafeguardTableCodes *self)
{
  g_hash_table_unref (self->columns);
  g_ptr_array_unref (self->values);
  g_string_chunk_free (self->texts);
  g_free (self);
}

/* --- one value */

static const char *
look_up (const SafeguardCodedColumn *self, const char *text)
{
  g_autofree char *key = fold (self, text);

  return g_hash_table_lookup (self->known, key);
}

/* Skips a label such as "a)", "(a)", "1." or "01 -". */
static const char *
skip_label (const char *text)
{
  const char *label = text + (*text == '(');
  gsize n_digits = MIN (strspn (label, "0123456789"), 2);
  const char *end = label + (g_ascii_isalpha (*label) ? 1 : n_digits);

  if (end == label)
    return text;
  if (*end == ')' || g_str_has_prefix (end, ". "))
    end++;
  else if (n_digits > 0 && g_str_has_prefix (end, " - "))
    end += strlen (" - ");
  else
    return text;

  return end + strspn (end, " ");
}

/* As in "L1 - Police protection". A code with no digit could be an ordinary word, so it needs more
 * than a space after it. */
static const char *
find_leading_code (const SafeguardCodedColumn *self, const char *text)
{
  gsize length = strspn (text, G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS);
  g_autofree char *code = g_strndup (text, length);
  const char *next = text + length + strspn (text + length, " ");
  gboolean has_digit = strpbrk (code, G_CSET_DIGITS) != NULL;
  gboolean has_sign = *next == ':' || *next == '='
                      || (g_unichar_type (g_utf8_get_char (next)) == G_UNICODE_DASH_PUNCTUATION
                          && (has_digit || next > text + length));

  return length <= strlen ("RHOM") && (has_sign || (has_digit && text[length] == ' '))
             ? look_up (self, code)
             : NULL;
}

const char *
safeguard_coded_column_find_known (const SafeguardCodedColumn *self, const char *text)
{
  const char *meaning = look_up (self, text);

  if (meaning == NULL)
    meaning = look_up (self, skip_label (text));

  return meaning == NULL && self->is_national ? find_leading_code (self, skip_label (text))
                                              : meaning;
}

/* It starts with a letter, so that no spreadsheet takes it for a number. (transfer full) */
static char *
make_code (const SafeguardCodedColumn *column, const char *text)
{
  g_autofree char *key = fold (column, skip_label (text));
  g_autofree char *whole = g_strconcat (column->rules->key, "\n", key, NULL);
  char *code = g_compute_checksum_for_string (G_CHECKSUM_SHA256, whole, -1);

  code[0] = 'c';
  code[SAFEGUARD_CODE_LENGTH] = '\0';

  return code;
}

SafeguardCodedValue *
safeguard_table_codes_get_value (SafeguardTableCodes *self,
                                 SafeguardCodedColumn *column,
                                 const char *text,
                                 const char *code)
{
  g_autofree char *id = code != NULL ? g_ascii_strdown (code, -1) : make_code (column, text);
  SafeguardCodedValue *value = g_hash_table_lookup (column->values, id);

  if (value != NULL)
    return value;
  value = g_new (SafeguardCodedValue, 1);
  *value = (SafeguardCodedValue){.column = column,
                                 .text = g_strdup (text),
                                 .meaning = safeguard_coded_column_find_known (column, text)};
  g_strlcpy (value->code, id, sizeof value->code);
  g_hash_table_insert (column->values, value->code, value);
  g_ptr_array_add (self->values, value);

  return value;
}

/* Returns NULL if the text is empty. */
static SafeguardCodedValue *
read_value (SafeguardTableCodes *self, SafeguardCodedColumn *column, const char *field)
{
  SafeguardCodedValue *value = g_hash_table_lookup (column->cells, field);

  if (value != NULL)
    return value;

  SafeguardCell cell = safeguard_cell_read (field);

  if (cell.length == 0)
    return NULL;

  g_autofree char *text
      = g_strndup (cell.text, safeguard_cell_measure_whole (cell.text, cell.length));

  value = safeguard_table_codes_get_value (self, column, text, NULL);
  g_hash_table_insert (column->cells, g_strdup (field), value);

  return value;
}

/* --- one cell */

static void
add_meaning (SafeguardCodedValue *value, GString *meanings, GPtrArray *local)
{
  if (value == NULL)
    return;
  if (meanings->len > 0)
    g_string_append_c (meanings, ',');
  g_string_append (meanings, value->meaning != NULL ? value->meaning : SAFEGUARD_CODE_UNKNOWN);
  if (value->meaning == NULL || value->is_answered)
    g_ptr_array_add (local, value);
}

/* Whether the name that begins at @start is a key of the object, and not part of a comment. */
static gboolean
is_key (const char *text, const char *start)
{
  while (start > text && strchr ("\"' \t\r\n", start[-1]) != NULL)
    start--;

  return start > text && (start[-1] == '{' || start[-1] == ',');
}

/* Case systems build this text without escaping its comments, so it may not be valid JSON. */
static void
read_flags (SafeguardTableCodes *self,
            SafeguardCodedColumn *column,
            const char *text,
            GString *meanings,
            GPtrArray *local)
{
  for (const char *end = strstr (text, FLAG_ENDING); end != NULL;
       end = strstr (end + 1, FLAG_ENDING))
    {
      const char *start = end, *after = end + strlen (FLAG_ENDING);
      char answer = g_ascii_toupper (after[strspn (after, "\"': ")]);

      if ((*after != '"' && *after != '\'') || (answer != 'Y' && answer != 'T' && answer != '1'))
        continue;
      while (start > text && (g_ascii_isalnum (start[-1]) || start[-1] == '_'))
        start--;

      g_autofree char *name = g_strndup (start, (gsize)(after - start));

      if (is_key (text, start))
        add_meaning (read_value (self, column, name), meanings, local);
    }
}

void
safeguard_table_codes_read (SafeguardTableCodes *self,
                            SafeguardCodedColumn *column,
                            const char *cell,
                            GString *meanings,
                            GPtrArray *local)
{
  if (column->is_list && *safeguard_cell_read (cell).text == '{')
    {
      read_flags (self, column, cell, meanings, local);
      return;
    }

  SafeguardCodedValue *whole = read_value (self, column, cell);

  if (whole == NULL || whole->meaning != NULL || !column->is_list)
    {
      add_meaning (whole, meanings, local);
      return;
    }

  g_auto (GStrv) parts = g_strsplit (cell, ",", -1);

  for (guint i = 0; parts[i] != NULL; i++)
    add_meaning (read_value (self, column, parts[i]), meanings, local);
}

gboolean
safeguard_meanings_have (const char *meanings, const char *meaning)
{
  for (gsize length; *meanings != '\0'; meanings += length + (meanings[length] == ','))
    {
      length = strcspn (meanings, ",");
      if (length == strlen (meaning) && strncmp (meanings, meaning, length) == 0)
        return TRUE;
    }

  return FALSE;
}

void
safeguard_table_codes_count (SafeguardTableCodes *self,
                             const GPtrArray *local,
                             const char *child,
                             const SafeguardCaseSpot *spot)
{
  for (guint i = 0; i < local->len; i++)
    {
      SafeguardCodedValue *value = local->pdata[i];

      if (value->n_rows++ == 0)
        {
          value->children = g_hash_table_new (g_str_hash, g_str_equal);
          value->spot = *spot;
          value->spot.file = g_string_chunk_insert_const (self->texts, spot->file);
        }
      g_hash_table_add (value->children, g_string_chunk_insert_const (self->texts, child));
    }
}

gboolean
safeguard_table_codes_use_column (SafeguardTableCodes *self, const char *heading, gboolean usual)
{
  const SafeguardCodedValue *setting = safeguard_table_codes_get_value (
      self, g_hash_table_lookup (self->columns, heading), "", NULL);

  return setting->is_answered ? g_str_equal (setting->meaning, "use") : usual;
}
