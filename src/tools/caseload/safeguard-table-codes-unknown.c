/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists and describes the values in coded columns that are not known. */
#include "safeguard-table-codes-private.h"

#include <string.h>

/* A longer value is a note, and not a code. */
static constexpr guint MAX_REPEATED_WORDS = 8;

guint
safeguard_coded_value_count_open (const SafeguardCodedValue *self, GHashTable *open)
{
  GHashTableIter each;
  gpointer child;
  guint n = 0;

  if (open == NULL || self->children == NULL)
    return 0;
  for (g_hash_table_iter_init (&each, self->children);
       g_hash_table_iter_next (&each, &child, NULL);)
    n += g_hash_table_contains (open, child) ? 1 : 0;

  return n;
}

static int
compare_values (gconstpointer a, gconstpointer b, gpointer counts)
{
  const SafeguardCodedValue *one = *(SafeguardCodedValue *const *)a;
  const SafeguardCodedValue *two = *(SafeguardCodedValue *const *)b;
  int by_open = GPOINTER_TO_INT (g_hash_table_lookup (counts, two))
                - GPOINTER_TO_INT (g_hash_table_lookup (counts, one));

  if (by_open != 0)
    return by_open;

  return one->n_rows != two->n_rows ? (one->n_rows > two->n_rows ? -1 : 1)
                                    : strcmp (one->code, two->code);
}

GPtrArray *
safeguard_table_codes_list_unknown (const SafeguardTableCodes *self, GHashTable *open)
{
  g_autoptr (GHashTable) counts = g_hash_table_new (NULL, NULL);
  GPtrArray *unknown = g_ptr_array_new ();

  for (guint i = 0; i < self->values->len; i++)
    {
      SafeguardCodedValue *value = self->values->pdata[i];

      if (value->meaning != NULL || value->n_rows == 0)
        continue;
      g_hash_table_insert (counts, value,
                           GUINT_TO_POINTER (safeguard_coded_value_count_open (value, open)));
      g_ptr_array_add (unknown, value);
    }
  g_ptr_array_sort_with_data (unknown, compare_values, counts);

  return unknown;
}

static gboolean
is_safe_to_repeat (const char *text)
{
  g_autofree char *small = g_ascii_strdown (text, -1);
  g_auto (GStrv) words = g_strsplit_set (small, " -/,()", -1);

  for (guint i = 0; words[i] != NULL; i++)
    if (i >= MAX_REPEATED_WORDS
        || (*words[i] != '\0'
            && !safeguard_node_list_has (safeguard_table_codes_get_rule ("safe-words"), words[i])))
      return FALSE;

  return TRUE;
}

char *
safeguard_coded_value_locate (const SafeguardCodedValue *self)
{
  return g_strjoin (", ", self->column->table, self->column->rules->key, NULL);
}

char *
safeguard_coded_value_describe (const SafeguardCodedValue *self, GHashTable *open)
{
  GString *text = g_string_new (NULL);
  guint n_open = safeguard_coded_value_count_open (self, open);

  if (is_safe_to_repeat (self->text))
    g_string_append_printf (text, "the value '%s'", self->text);
  else
    g_string_append (text, "a value");
  g_string_append_printf (text, " is not known (code %s, %u %s", self->code, self->n_rows,
                          self->n_rows == 1 ? "row" : "rows");
  if (open != NULL)
    g_string_append_printf (text, ", %u open %s", n_open, n_open == 1 ? "case" : "cases");
  g_string_append_printf (text, "). %s", safeguard_node_say (self->column->rules, "if-unknown"));

  return g_string_free (text, FALSE);
}
