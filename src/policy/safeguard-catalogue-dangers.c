/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the facts that mean danger in any pack, and whether the packs allow notes to be read. */
#include "safeguard-catalogue-dangers-private.h"

#include "safeguard-notes-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-reading-switch-private.h"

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

gboolean
safeguard_catalogue_allows_reading (SafeguardCatalogue *catalogue, const char *area)
{
  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (catalogue);

  for (guint i = 0; i < safeguard_editions_get_n_packs (editions); i++)
    {
      const SafeguardPack *pack = safeguard_editions_get_pack (editions, i);
      gboolean is_on = TRUE;

      if (!safeguard_pack_is_bundled (pack))
        safeguard_node_as_boolean (safeguard_pack_find (pack, SAFEGUARD_READING_SWITCH), NULL,
                                   &is_on);
      if (is_on)
        continue;

      g_autoptr (SafeguardPolicy) policy
          = area != NULL ? safeguard_catalogue_get_best (catalogue, area,
                                                         safeguard_pack_get_from (pack), TRUE, NULL)
                         : NULL;

      if (policy == NULL
          || safeguard_pack_is_for_area (pack, safeguard_catalogue_find_area (catalogue, area))
          || !safeguard_layers_allow_reading (safeguard_policy_peek_layers (policy)))
        return FALSE;
    }

  return TRUE;
}
