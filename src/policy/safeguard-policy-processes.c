/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Fits the processes that libsafeguard suggests around an area's own. */
#include "safeguard-policy-processes-private.h"

#include "safeguard-amendment-private.h"
#include "safeguard-model-left-out-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-record-names-private.h"
#include "safeguard-topics-private.h"

#define PROCEDURES "governance.procedures"

static gboolean
has_alias (const SafeguardNode *procedure, const char *name)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autofree const char **also
      = safeguard_node_as_texts (safeguard_node_get (procedure, "also"), log);

  return also != NULL && g_strv_contains (also, name);
}

static gboolean
has_suggestions (const SafeguardLayers *layers)
{
  return safeguard_layers_wants_model (layers)
         && safeguard_layers_get_on (layers)
                >= safeguard_pack_get_from (safeguard_model_peek_processes ());
}

/* Whether it is an outline that the suggested process replaces, once there is one. */
static gboolean
yields_to_model (const SafeguardNode *procedure)
{
  return g_strcmp0 (safeguard_node_say (procedure, "x-outline"), "until-model") == 0;
}

static const char *
find_process (SafeguardPolicy *self, const char *name)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) rules
      = safeguard_layers_collect (safeguard_policy_peek_layers (self), PROCEDURES, log);
  const char *found = NULL;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardRule, rule, rules)
    {
      if (yields_to_model (rule->node) && has_suggestions (safeguard_policy_peek_layers (self)))
        continue;
      if (g_str_equal (rule->id, name))
        return rule->id;
      if (has_alias (rule->node, name))
        found = rule->id;
    }

  return found;
}

SafeguardPack *
safeguard_model_peek_processes (void)
{
  static SafeguardPack *cache;

  return safeguard_model_unit_load ("model-processes.yaml", &cache);
}

/* The id that @policy has for a process of the model, or NULL. */
static const char *
find_equivalent (SafeguardPolicy *policy, const SafeguardNode *suggested)
{
  const char *id = find_process (policy, suggested->key);

  SAFEGUARD_NODE_FOREACH (alias, safeguard_node_get (suggested, "also"))
    id = id != NULL ? id : find_process (policy, alias->text);

  return id;
}

const char *
safeguard_policy_find_process (SafeguardPolicy *self, const char *name)
{
  const char *id = find_process (self, name);

  SAFEGUARD_NODE_FOREACH (suggested,
                          safeguard_pack_find (safeguard_model_peek_processes (), PROCEDURES))
    if (id == NULL && (g_str_equal (suggested->key, name) || has_alias (suggested, name)))
      id = find_equivalent (self, suggested);

  return id;
}

/* Layers merge stages and acts, so a process that the area has must be left out whole. */
static SafeguardPack *
fit_unit (SafeguardPolicy *policy)
{
  SafeguardAmendment *unit = safeguard_amendment_new (safeguard_model_peek_processes ());
  const SafeguardNode *procedures = safeguard_node_get (
      safeguard_node_get (safeguard_amendment_get_root (unit), "governance"), "procedures");
  g_autoptr (GPtrArray) kin = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_pack_unref);

  SAFEGUARD_NODE_FOREACH (suggested,
                          safeguard_pack_find (safeguard_model_peek_processes (), PROCEDURES))
    if (find_equivalent (policy, suggested) != NULL)
      safeguard_amendment_drop_key (unit, (SafeguardNode *)procedures, suggested->key);
  g_ptr_array_add (kin, safeguard_pack_ref (safeguard_model_peek_processes ()));

  return safeguard_amendment_end (unit, kin);
}

SafeguardPolicy *
safeguard_policy_with_processes (SafeguardPolicy *self, GError **error)
{
  SafeguardLayers *layers = safeguard_policy_peek_layers (self);

  if (!has_suggestions (layers))
    return g_object_ref (self);

  gconstpointer kept = safeguard_layers_keep (layers, SAFEGUARD_KEPT_PROCESSES, NULL, NULL);

  if (kept == NULL)
    {
      g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
      SafeguardPolicy *whole
          = safeguard_policy_compile_with (safeguard_layers_copy (layers), fit_unit (self), log);

      /* A user's own national pack may lack the actors that the suggestions name. */
      if (whole == NULL)
        return safeguard_layers_has_own_national_pack (layers)
                       || safeguard_issue_log_check (log, error)
                   ? g_object_ref (self)
                   : NULL;
      kept = safeguard_layers_keep (layers, SAFEGUARD_KEPT_PROCESSES, whole, g_object_unref);
    }

  return safeguard_policy_on ((SafeguardPolicy *)kept, layers);
}

static void
add_act_ids (SafeguardPack *pack, GStrvBuilder *out)
{
  const SafeguardNode *procedures = safeguard_pack_find (pack, PROCEDURES);

  SAFEGUARD_NODE_FOREACH (procedure, procedures)
    SAFEGUARD_NODE_FOREACH (act, safeguard_node_get (procedure, "acts"))
      {
        const char *id = act->key != NULL ? act->key : safeguard_node_say (act, "id");

        if (id != NULL && !has_alias (act, "opened"))
          g_strv_builder_add (out, id);
      }
}

void
safeguard_layers_check_added_acts (const SafeguardLayers *layers, SafeguardIssueLog *log)
{
  /* The governance rules report any other problem in this section. */
  g_autoptr (SafeguardIssueLog) others = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) rules = safeguard_layers_collect (layers, "governance.events", others);

  for (guint i = 0; i < rules->len; i++)
    {
      const SafeguardNode *node = g_array_index (rules, SafeguardRule, i).node;
      const char *act = safeguard_node_say (node, "adds-to");

      if (act == NULL || g_strcmp0 (safeguard_node_say (node, "kind"), "process") != 0)
        continue;

      g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
      g_auto (GStrv) built_in = safeguard_record_names_list_events ("process");

      g_strv_builder_addv (builder, (const char **)built_in);
      add_act_ids (safeguard_model_peek_processes (), builder);
      for (guint j = 0; j < safeguard_layers_get_n_packs (layers); j++)
        add_act_ids (safeguard_layers_get_pack (layers, j), builder);

      g_auto (GStrv) ids = g_strv_builder_end (builder);
      const char *table = g_array_index (rules, SafeguardRule, i).id;

      if (!g_strv_contains ((const char *const *)ids, act))
        safeguard_node_complain (safeguard_node_get (node, "adds-to"), log,
                                 SAFEGUARD_ERROR_WRONG_VALUE,
                                 safeguard_nearest (act, (const char *const *)ids),
                                 "no process records the event '%.60s'", act);
      else if (g_strv_contains ((const char *const *)ids, table))
        safeguard_node_complain (
            node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
            "'%.60s' needs another id, because an event of a process has this one", table);
    }
}

/* Whether another layer gives stages to a process called @id. A lower layer counts too, so that
 * adopting an old edition cannot weaken today's national process. */
static gboolean
is_redefined (const SafeguardLayers *layers, guint layer, const char *id)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardNode *procedures
          = safeguard_pack_find (safeguard_layers_get_pack (layers, i), PROCEDURES);

      if (i != layer && procedures != NULL)
        SAFEGUARD_NODE_FOREACH (own, procedures)
          if (safeguard_node_get (own, "stages") != NULL
              && (g_strcmp0 (own->key, id) == 0 || has_alias (own, id)))
            return TRUE;
    }

  return FALSE;
}

static void
drop_outlines (SafeguardLayers *layers, guint layer, gboolean is_for_model)
{
  SafeguardPack *pack = safeguard_layers_get_pack (layers, layer);
  const SafeguardNode *procedures = safeguard_pack_find (pack, PROCEDURES);
  SafeguardAmendment *amendment = NULL;

  if (procedures == NULL || procedures->kind != SAFEGUARD_NODE_MAP)
    return;
  SAFEGUARD_NODE_FOREACH (procedure, procedures)
    {
      if (safeguard_node_get (procedure, "x-outline") == NULL
          || (is_for_model && !yields_to_model (procedure))
          || !is_redefined (layers, layer, procedure->key))
        continue;
      if (amendment == NULL)
        amendment = safeguard_amendment_new (pack);
      safeguard_amendment_drop_key (amendment,
                                    (SafeguardNode *)safeguard_node_find_path (
                                        safeguard_amendment_get_root (amendment), PROCEDURES),
                                    procedure->key);
    }
  if (amendment == NULL)
    return;

  g_autoptr (GPtrArray) kin = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_pack_unref);

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    g_ptr_array_add (kin, safeguard_pack_ref (safeguard_layers_get_pack (layers, i)));
  safeguard_layers_replace_pack (layers, layer, safeguard_amendment_end (amendment, kin));
}

void
safeguard_layers_drop_outlines (SafeguardLayers *layers)
{
  guint top = safeguard_layers_get_n_packs (layers);

  /* A user's highest pack keeps its own outlines. */
  while (top > 0 && safeguard_pack_is_bundled (safeguard_layers_get_pack (layers, top - 1)))
    top--;
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    if (i + 1 != top)
      drop_outlines (layers, i, FALSE);
}

void
safeguard_layers_yield_to_model (SafeguardLayers *layers)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    drop_outlines (layers, i, TRUE);
}
