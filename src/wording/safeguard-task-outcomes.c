/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds and checks the outcomes that the packs give for a task. */
#include "safeguard-task-outcomes-private.h"

#define DEFAULTS "/org/safeguard/defaults/task-outcomes.yaml"

static const SafeguardNode *
peek_defaults (void)
{
  static SafeguardDocument *defaults;

  return safeguard_step_defaults_load (DEFAULTS, &defaults);
}

static const SafeguardNode *
get_section (const SafeguardLayers *layers, guint layer)
{
  return safeguard_pack_find (safeguard_layers_get_pack (layers, layer), "task-outcomes");
}

static const SafeguardNode *
find_in (const SafeguardNode *section, const char *kind, const char *step, const char *act)
{
  const SafeguardNode *lists = safeguard_node_get (section, kind);
  const SafeguardNode *list = step != NULL ? safeguard_node_get (lists, step) : NULL;

  if (list == NULL)
    list = safeguard_node_get (lists, act);

  return list != NULL ? list : safeguard_node_get (safeguard_node_get (section, "any"), act);
}

const SafeguardNode *
safeguard_task_outcomes_find (const SafeguardLayers *layers,
                              const char *kind,
                              const char *step,
                              const char *act)
{
  for (guint i = safeguard_layers_get_n_packs (layers); i-- > 0;)
    {
      const SafeguardNode *list = find_in (get_section (layers, i), kind, step, act);

      if (list != NULL)
        return list;
    }

  return find_in (peek_defaults (), kind, step, act);
}

const char *
safeguard_task_outcome_get_act (const SafeguardNode *outcome)
{
  return outcome->kind == SAFEGUARD_NODE_SCALAR ? outcome->text
                                                : safeguard_node_say (outcome, "act");
}

gboolean
safeguard_task_outcome_is_default (const SafeguardNode *outcome)
{
  return outcome->document == peek_defaults ()->document;
}

static void
check_list (const SafeguardNode *list, SafeguardIssueLog *log)
{
  static const char *const keys[] = {"act", "name", "list", NULL};

  if (!safeguard_node_is_list (list, log))
    return;
  SAFEGUARD_NODE_FOREACH (outcome, list)
    if (outcome->kind != SAFEGUARD_NODE_MAP)
      safeguard_node_as_id (outcome, log);
    else if (safeguard_node_check_keys (outcome, keys, log))
      {
        safeguard_node_as_id (safeguard_node_require (outcome, "act", log), log);
        safeguard_node_as_text (safeguard_node_get (outcome, "name"), log);
        safeguard_node_as_id (safeguard_node_get (outcome, "list"), log);
      }
}

void
safeguard_task_outcomes_check (const SafeguardLayers *layers, SafeguardIssueLog *log)
{
  static const char *const kinds[]
      = {"any",   "concern", "incident",    "dispute", "meeting", "fund",
         "audit", "risk",    "partnership", "process", NULL};

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardNode *section = get_section (layers, i);

      if (section == NULL || !safeguard_node_check_keys (section, kinds, log))
        continue;
      SAFEGUARD_NODE_FOREACH (lists, section)
        if (safeguard_node_is_map (lists, log))
          SAFEGUARD_NODE_FOREACH (list, lists)
            check_list (list, log);
    }
}
