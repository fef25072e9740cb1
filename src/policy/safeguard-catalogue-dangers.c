/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-catalogue-dangers-private.h"

#include "safeguard-notes-private.h"

/* Any fact that is enough to bring this duty means danger. */
#define PROTECTION "immediate-protection"
/* More than any real document has. */
#define MAX_FACTS 100

/* Adds the facts that can each meet a condition alone. */
static void
add_facts (const SafeguardNode *condition, GPtrArray *out)
{
  const SafeguardNode *any = safeguard_node_get (condition, "any");

  if (condition != NULL && condition->kind == SAFEGUARD_NODE_SCALAR && out->len < MAX_FACTS
      && !g_ptr_array_find_with_equal_func (out, condition->text, g_str_equal, NULL))
    g_ptr_array_add (out, (gpointer)condition->text);
  if (any != NULL)
    SAFEGUARD_NODE_FOREACH (child, any)
      add_facts (child, out);
}

static void
add_names (const SafeguardEditions *editions, const char *fact, GPtrArray *out)
{
  g_autofree char *path = g_strdup_printf ("facts.%s.also", fact);

  for (guint i = 0; i < safeguard_editions_get_n_packs (editions); i++)
    {
      const SafeguardNode *names
          = safeguard_pack_find (safeguard_editions_get_pack (editions, i), path);

      if (names != NULL)
        SAFEGUARD_NODE_FOREACH (name, names)
          if (name->kind == SAFEGUARD_NODE_SCALAR)
            g_ptr_array_add (out, (gpointer)name->text);
    }
  g_ptr_array_add (out, NULL);
}

SafeguardVocabulary *
safeguard_catalogue_list_dangers (SafeguardCatalogue *catalogue)
{
  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (catalogue);
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func ((GDestroyNotify)g_ptr_array_unref);
  g_autoptr (GArray) facts = g_array_new (FALSE, TRUE, sizeof (SafeguardFactDeclaration));

  g_ptr_array_add (ids, (gpointer)SAFEGUARD_FACT_DANGER);
  for (guint i = 0; i < safeguard_editions_get_n_packs (editions); i++)
    {
      const SafeguardNode *duties
          = safeguard_pack_find (safeguard_editions_get_pack (editions, i), "thresholds.duties");

      add_facts (safeguard_node_get (safeguard_node_find_rule (duties, PROTECTION), "when"), ids);
    }
  for (guint i = 0; i < ids->len; i++)
    {
      SafeguardFactDeclaration fact
          = {.id = g_ptr_array_index (ids, i), .type = SAFEGUARD_FACT_FLAG};
      GPtrArray *also = g_ptr_array_new ();

      add_names (editions, fact.id, also);
      fact.also = (const char *const *)also->pdata;
      g_ptr_array_add (names, also);
      g_array_append_val (facts, fact);
    }

  return safeguard_vocabulary_new ((const SafeguardFactDeclaration *)(void *)facts->data,
                                   facts->len);
}
