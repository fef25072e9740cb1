/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Builds the fields of an event from pairs of strings. */
#include "safeguard-area-internal.h"

static GVariant *
make_problem (SafeguardPairProblem problem, const char *text)
{
  return g_variant_new (SAFEGUARD_PAIR_PROBLEM_FORMAT, problem, text != NULL ? text : "");
}

/* Returns NULL if the field is not given. @pair has one string if @is_whole is FALSE. */
static GVariant *
make_value (const char *const *pair, gboolean is_whole)
{
  if (!is_whole)
    return make_problem (SAFEGUARD_PAIR_NO_VALUE, pair[0]);
  if (pair[0] == NULL)
    return make_problem (SAFEGUARD_PAIR_NO_NAME, pair[1]);
  if (!g_utf8_validate (pair[0], -1, NULL))
    return make_problem (SAFEGUARD_PAIR_NAME_NOT_UTF8, pair[1]);
  if (pair[1] == NULL)
    return NULL;

  return g_utf8_validate (pair[1], -1, NULL) ? g_variant_new_string (pair[1])
                                             : g_variant_new_bytestring (pair[1]);
}

/* @values are floating, and have the type "v", as the result does. */
static GVariant *
join_values (const GPtrArray *values)
{
  if (values->len == 1)
    return values->pdata[0];

  return g_variant_new_variant (
      g_variant_new_array (G_VARIANT_TYPE_VARIANT, (GVariant *const *)values->pdata, values->len));
}

/**
 * safeguard_fields_new: (skip)
 * @pairs: (array length=n_strings): the name and then the value of each field
 * @n_strings: the number of strings in @pairs, which is twice the number of fields
 *
 * Builds the fields for [method@AreaRecord.add], or for any other function that takes an event's
 * fields. Use it for the values of a form, and SAFEGUARD_FIELDS() for a fixed list.
 *
 * Every value is a string, such as "yes", "2026-12-21" or "1250". A name that is repeated gives a
 * list. A field whose value is %NULL is not given.
 *
 * This function cannot fail. If a string is not UTF-8, or a name has no value, the function that
 * takes the fields fails instead. Its error names the field, and still reports any danger.
 *
 * Returns: (transfer none): a floating `a{sv}`
 *
 * Since: 1.9
 */
GVariant *
safeguard_fields_new (const char *const *pairs, gsize n_strings)
{
  g_return_val_if_fail (pairs != NULL || n_strings == 0, NULL);

  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GHashTable) by_name
      = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify)g_ptr_array_unref);
  GVariantBuilder fields;

  /* Many C functions need a final NULL, so people add one from habit. */
  if (n_strings % 2 == 1 && pairs[n_strings - 1] == NULL)
    n_strings--;
  for (gsize i = 0; i < n_strings; i += 2)
    {
      GVariant *value = make_value (pairs + i, i + 1 < n_strings);

      if (value == NULL)
        continue;

      g_autofree char *name = g_utf8_make_valid (pairs[i] != NULL ? pairs[i] : "", -1);
      GPtrArray *values = g_hash_table_lookup (by_name, name);

      if (values == NULL)
        {
          g_hash_table_insert (by_name, name, values = g_ptr_array_new ());
          g_ptr_array_add (names, g_steal_pointer (&name));
        }
      g_ptr_array_add (values, g_variant_new_variant (value));
    }
  g_variant_builder_init (&fields, G_VARIANT_TYPE_VARDICT);
  for (guint i = 0; i < names->len; i++)
    g_variant_builder_add (&fields, "{s@v}", names->pdata[i],
                           join_values (g_hash_table_lookup (by_name, names->pdata[i])));

  return g_variant_builder_end (&fields);
}
