/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The names of those who are responsible for a timescale. */
#include "safeguard-holder-names-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-join-private.h"

GHashTable *
safeguard_holder_names_read (SafeguardLayers *layers)
{
  /* Mistakes in this section are reported when the actors are compiled. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) actors = safeguard_layers_collect (layers, "actors", log);
  GHashTable *names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);

  g_hash_table_insert (names, g_strdup ("parties"), g_strdup ("those who disagree"));
  for (guint i = 0; i < actors->len; i++)
    {
      const SafeguardRule *actor = &g_array_index (actors, SafeguardRule, i);
      const char *name = safeguard_node_say (actor->node, "name");
      g_autofree const char **others
          = safeguard_node_as_texts (safeguard_node_get (actor->node, "also"), log);

      g_hash_table_insert (names, g_strdup (actor->id), g_strdup (name));
      for (guint j = 0; others != NULL && others[j] != NULL; j++)
        g_hash_table_insert (names, g_strdup (others[j]), g_strdup (name));
    }

  return names;
}

/* @holder is one id, or several with commas between them. */
static char *
name_holder (GHashTable *names, const char *holder)
{
  const char *known = g_hash_table_lookup (names, holder);

  if (known != NULL)
    return g_strdup (known);

  g_auto (GStrv) ids = g_strsplit (holder, ", ", -1);
  GString *text = g_string_new (NULL);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      const char *name = g_hash_table_lookup (names, ids[i]);

      safeguard_join_append (text, i, ids[i + 1] == NULL,
                             name != NULL ? name : g_strdelimit (ids[i], "-", ' '));
    }

  return g_string_free (text, FALSE);
}

/**
 * safeguard_clock_get_holder_name:
 * @self: a clock
 *
 * Gets the name of whoever is responsible, such as "the local authority". If the packs give no
 * name, this is [method@Clock.get_holder] with spaces instead of hyphens.
 *
 * Returns: (transfer none) (nullable): the name, or %NULL if the source does not say who is
 *   responsible
 *
 * Since: 1.3
 */
const char *
safeguard_clock_get_holder_name (SafeguardClock *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CLOCK (self), NULL);

  const char *holder = safeguard_clock_get_holder (self);

  if (holder != NULL && g_atomic_pointer_get (&self->holder_name) == NULL)
    {
      char *name
          = name_holder (safeguard_timescales_peek_holder_names (self->circumstances->set), holder);

      if (!g_atomic_pointer_compare_and_exchange (&self->holder_name, NULL, name))
        g_free (name);
    }

  return g_atomic_pointer_get (&self->holder_name);
}
