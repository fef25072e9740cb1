/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warns if one person holds two posts that should be independent of each other. */
#include "safeguard-entry-names-private.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-step-wording-private.h"

static const char *
get_rule (SafeguardGovernance *governance, const char *key)
{
  return safeguard_step_wording_peek (governance->layers, "partnership", "separate-posts", key);
}

static gboolean
has_post (const SafeguardPostHolder *holder, char **posts)
{
  g_autofree char *id = holder->post != NULL ? safeguard_name_to_id (holder->post) : NULL;

  return holder->person != NULL && id != NULL && g_strv_contains ((const char *const *)posts, id);
}

void
safeguard_plan_check_separate_posts (SafeguardPlan *plan, const GArray *holders)
{
  SafeguardGovernance *governance
      = safeguard_policy_get_governance (plan->result->context.policy, NULL);

  /* Earlier guidance let an independent chair provide the scrutiny. */
  if (holders->len < 2 || governance == NULL
      || safeguard_actors_find (governance->actors, get_rule (governance, "if-post-exists"), NULL)
             == NULL)
    return;

  g_auto (GStrv) chairs = g_strsplit (get_rule (governance, "chairs"), " ", -1);
  g_auto (GStrv) scrutineers = g_strsplit (get_rule (governance, "scrutineers"), " ", -1);
  g_autoptr (GHashTable) people = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL, NULL);
  const SafeguardPostHolder *all = &g_array_index (holders, SafeguardPostHolder, 0);

  for (guint i = 0; i < holders->len; i++)
    if (has_post (&all[i], chairs))
      g_hash_table_add (people, (char *)all[i].person);
  for (guint i = 0; g_hash_table_size (people) > 0 && i < holders->len; i++)
    if (has_post (&all[i], scrutineers) && g_hash_table_contains (people, all[i].person))
      {
        safeguard_summary_add_notice (&plan->answer, get_rule (governance, "warning"));
        return;
      }
}
