/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Leaves out the bundled rules that do not fit a user's packs. */
#include "safeguard-model-left-out-private.h"

#include "safeguard-amendment-private.h"
#include "safeguard-list-private.h"

#include <string.h>

/* Returns the unit that contains @path, such as "thresholds" for "thresholds.table.rows[0]". */
static char *
find_unit (const char *path)
{
  /* Each entry of these sections is a unit. Any other section is one unit. */
  static const char *const sections[]
      = {"actors.",           "escalation.ladders.", "governance.bodies.",      "governance.seats.",
         "governance.votes.", "governance.",         "reviews.procedure.acts.", "timescales."};
  gsize length = 0;

  for (guint i = 0; length == 0 && i < G_N_ELEMENTS (sections); i++)
    if (g_str_has_prefix (path, sections[i]))
      length = strlen (sections[i]);

  return g_strndup (path, length + strcspn (path + length, ".["));
}

gboolean
safeguard_model_leave_out_failed (SafeguardLayers *layers,
                                  const SafeguardPack *model,
                                  const SafeguardIssueLog *log)
{
  const char *file = safeguard_document_get_name (safeguard_pack_get_root (model)->document);
  g_autoptr (GListModel) issues = safeguard_issue_log_to_list (log);
  gboolean found = FALSE;

  for (guint i = 0; i < g_list_model_get_n_items (issues); i++)
    {
      SafeguardIssue *issue = safeguard_list_peek (issues, i);

      if (safeguard_issue_get_severity (issue) != SAFEGUARD_ISSUE_SEVERITY_ERROR
          || g_strcmp0 (safeguard_issue_get_source (issue), file) != 0
          || safeguard_issue_get_path (issue) == NULL)
        continue;

      g_autofree char *unit = find_unit (safeguard_issue_get_path (issue));

      if (safeguard_layers_leave_out (layers, unit))
        found = TRUE;
    }

  return found;
}

gboolean
safeguard_layers_has_own_national_pack (const SafeguardLayers *layers)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (safeguard_pack_get_basis (pack) == SAFEGUARD_BASIS_GUIDANCE
          && !safeguard_pack_is_published (pack))
        return TRUE;
    }

  return FALSE;
}

/* Replaces each name that is not in @facts with a condition that is never met. */
static void
replace_unknown_facts (SafeguardAmendment *amendment,
                       const SafeguardNode *condition,
                       GHashTable *facts)
{
  static const char *const operators[] = {"all", "any", "none", "not", NULL};

  if (condition == NULL)
    return;
  SAFEGUARD_NODE_FOREACH (part, condition)
    if (part->key == NULL || g_strv_contains (operators, part->key))
      replace_unknown_facts (amendment, part, facts);
  if (condition->kind != SAFEGUARD_NODE_SCALAR || g_hash_table_contains (facts, condition->text))
    return;

  SafeguardNode *never = (SafeguardNode *)condition;

  never->kind = SAFEGUARD_NODE_MAP;
  never->text = NULL;
  safeguard_amendment_add (
      amendment, safeguard_amendment_add (amendment, never, "not", SAFEGUARD_NODE_MAP, never),
      "all", SAFEGUARD_NODE_LIST, never);
}

static SafeguardPack *
fit_advice (SafeguardPack *pack, GHashTable *facts)
{
  static const char *const sections[] = {"thresholds.beside-any-duty", "reviews.at-once"};
  SafeguardAmendment *amendment = safeguard_amendment_new (pack);
  g_autoptr (GPtrArray) kin = g_ptr_array_new ();

  for (guint i = 0; i < G_N_ELEMENTS (sections); i++)
    {
      const SafeguardNode *rules
          = safeguard_node_find_path (safeguard_amendment_get_root (amendment), sections[i]);

      if (rules == NULL)
        continue;
      SAFEGUARD_NODE_FOREACH (rule, rules)
        {
          replace_unknown_facts (amendment, safeguard_node_get (rule, "when"), facts);
          replace_unknown_facts (amendment, safeguard_node_get (rule, "unless"), facts);
        }
    }

  return safeguard_amendment_end (amendment, kin);
}

void
safeguard_layers_fit_advice (SafeguardLayers *self)
{
  if (!safeguard_layers_has_own_national_pack (self))
    return;

  /* Errors in the facts are reported when they are compiled. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) rules = safeguard_layers_collect (self, "facts", log);
  g_autoptr (GHashTable) facts = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < rules->len; i++)
    g_hash_table_add (facts, (gpointer)g_array_index (rules, SafeguardRule, i).id);
  for (guint i = 0; i < safeguard_layers_get_n_packs (self); i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (self, i);

      if (safeguard_pack_get_basis (pack) == SAFEGUARD_BASIS_GUIDANCE
          && safeguard_pack_is_published (pack))
        safeguard_layers_replace_pack (self, i, fit_advice (pack, facts));
    }
}
