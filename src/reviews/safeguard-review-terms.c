/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-review-terms-private.h"

#include "safeguard-ids-private.h"
#include "safeguard-incident-review-private.h"
#include "safeguard-incident-subjects-private.h"
#include "safeguard-step-wording-private.h"

#define DEFAULTS "/org/safeguard/defaults/review-terms.yaml"

static const SafeguardNode *
get_section (const char *name)
{
  static SafeguardDocument *defaults;

  return safeguard_node_get (safeguard_step_defaults_load (DEFAULTS, &defaults), name);
}

static gpointer
index_groups (gpointer unused)
{
  GHashTable *index = g_hash_table_new (safeguard_id_hash, g_str_equal);

  SAFEGUARD_NODE_FOREACH (group, get_section ("groups"))
    g_hash_table_insert (index, (gpointer)group->key, safeguard_node_as_texts (group, NULL));

  return index;
}

const char *const *
safeguard_review_group (const char *name)
{
  static GOnce once = G_ONCE_INIT;
  const char *const *ids = g_hash_table_lookup (g_once (&once, index_groups, NULL), name);

  g_assert (ids != NULL);

  return ids;
}

gboolean
safeguard_review_group_has (const char *name, const char *id)
{
  return safeguard_ids_contain (safeguard_review_group (name), id);
}

/* The ids are events of @review or, if that is NULL, they are @facts. */
static gboolean
holds (const SafeguardNode *condition, SafeguardReviewRuling *review, const SafeguardFacts *facts)
{
  g_assert (condition != NULL);
  if (condition->kind == SAFEGUARD_NODE_SCALAR)
    return review != NULL ? safeguard_review_ruling_count (review, condition->text) > 0
                          : safeguard_incident_facts_have (facts, condition->text);
  SAFEGUARD_NODE_FOREACH (list, condition)
    {
      guint n = 0;

      SAFEGUARD_NODE_FOREACH (part, list)
        n += (guint)holds (part, review, facts);
      if (g_str_equal (list->key, "all")   ? n < list->n_children
          : g_str_equal (list->key, "any") ? n == 0
                                           : n > 0)
        return FALSE;
    }

  return TRUE;
}

gboolean
safeguard_review_ruling_has_state (SafeguardReviewRuling *self, const char *name)
{
  return holds (safeguard_node_get (get_section ("states"), name), self, NULL);
}

gboolean
safeguard_incident_facts_have_state (const SafeguardFacts *facts, const char *name)
{
  return holds (safeguard_node_get (get_section ("states"), name), NULL, facts);
}

guint
safeguard_review_get_months_before_chasing (void)
{
  return (guint)g_ascii_strtoull (get_section ("months-before-chasing-panel")->text, NULL, 10);
}
