/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Answers `who` for a term that the arrangements define, such as "Team around the School". */
#include "safeguard-who-private.h"

#include <string.h>

#include "safeguard-citation-private.h"
#include "safeguard-headline-private.h"
#include "safeguard-names-private.h"
#include "safeguard-near-names-private.h"
#include "safeguard-phrase-private.h"

/* "Team around the School (TAS)" gives two names. @parts owns them. */
static void
add_names (SafeguardNames *names, const SafeguardRule *rule, GPtrArray *parts)
{
  const char *name = safeguard_node_say (rule->node, "name");
  char **split = g_strsplit_set (name != NULL ? name : "", "()", -1);

  g_ptr_array_add (parts, split);
  safeguard_names_add (names, rule->id, rule->id);
  for (guint i = 0; split[i] != NULL; i++)
    if (*g_strstrip (split[i]) != '\0')
      safeguard_names_add (names, rule->id, split[i]);
}

static void
write_term (const SafeguardRule *rule, gboolean is_near, SafeguardJson *builder)
{
  /* Any errors were reported when the policy was compiled. */
  g_autoptr (SafeguardIssueLog) ignored = safeguard_issue_log_new (FALSE);
  g_autoptr (GListModel) citations
      = safeguard_pack_read_citations (rule->pack, rule->node, ignored);
  const char *said = safeguard_node_say (rule->node, "name");
  const char *name = said != NULL ? said : rule->id;
  g_autofree char *says = g_strconcat (name, ": ", safeguard_node_say (rule->node, "says"), NULL);
  g_autofree char *matched = safeguard_phrase_fill ("who-matched", "name", name, (char *)NULL);

  safeguard_headline_keep (builder, is_near ? matched : NULL, says, citations);
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", rule->id);
  safeguard_json_add_text (builder, "name", name);
  safeguard_json_add_text (builder, "kind", "term");
  safeguard_json_add_text (builder, "says", says);
  if (is_near)
    safeguard_json_add_text (builder, "matched", matched);
  safeguard_json_add_text (builder, "note", safeguard_node_say (rule->node, "note"));
  safeguard_json_add_list (builder, "citations", citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

gboolean
safeguard_who_write_defined (SafeguardLayers *layers, const char *said, SafeguardJson *builder)
{
  g_autoptr (GArray) rules = safeguard_layers_collect (layers, "definitions", NULL);
  g_autoptr (GPtrArray) parts = g_ptr_array_new_with_free_func ((GDestroyNotify)g_strfreev);
  g_autoptr (SafeguardNames) names = safeguard_names_new ();
  const char *id;

  for (guint i = 0; i < rules->len; i++)
    add_names (names, &g_array_index (rules, SafeguardRule, i), parts);
  id = safeguard_names_find_called (names, said, FALSE);
  for (guint i = 0; id != NULL && i < rules->len; i++)
    if (strcmp (g_array_index (rules, SafeguardRule, i).id, id) == 0)
      write_term (&g_array_index (rules, SafeguardRule, i), FALSE, builder);

  return id != NULL;
}

gboolean
safeguard_who_write_near_defined (SafeguardLayers *layers,
                                  const char *said,
                                  gboolean (*fits) (const char *name, const char *said),
                                  SafeguardJson *builder)
{
  g_autoptr (GArray) rules = safeguard_layers_collect (layers, "definitions", NULL);
  const SafeguardRule *found = NULL;

  for (guint i = 0; i < rules->len; i++)
    {
      const SafeguardRule *rule = &g_array_index (rules, SafeguardRule, i);

      if (!fits (safeguard_node_say (rule->node, "name"), said))
        continue;
      if (found != NULL)
        return FALSE;
      found = rule;
    }
  if (found != NULL)
    write_term (found, TRUE, builder);

  return found != NULL;
}
