/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Items whose labels and owners come from `record-steps` in the packs. For @values, see
 * safeguard_step_wording_fill(). */
#include "safeguard-acts-private.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-level-ruling-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-step-wording-private.h"

char *
safeguard_plan_word_step (const SafeguardPlan *plan,
                          const char *step,
                          const char *key,
                          const char *const *values)
{
  return safeguard_step_wording_fill (safeguard_policy_peek_layers (plan->result->context.policy),
                                      plan->result->kind->name, step, key, values);
}

const char *
safeguard_plan_peek_due_today (const SafeguardPlan *plan)
{
  return safeguard_step_wording_peek (safeguard_policy_peek_layers (plan->result->context.policy),
                                      "common", "due-today", "by");
}

static char *
word_without_lead (const SafeguardPlan *plan, const char *step, const char *const *values)
{
  SafeguardLevelRuling *concern = safeguard_result_get_concern (plan->result);

  return concern != NULL && safeguard_level_ruling_has_no_lead (concern)
             ? safeguard_plan_word_step (plan, "without-lead", step, values)
             : NULL;
}

SafeguardChecklistItem *
safeguard_plan_add_worded (SafeguardPlan *plan,
                           const char *step,
                           const char *const *values,
                           SafeguardItemParts parts)
{
  static const char *const keys[] = {"name", "do", "done", "short", "who", "order", NULL};
  g_autofree char *without_lead = word_without_lead (plan, step, values);
  const char *who = without_lead, *order = NULL, *texts[G_N_ELEMENTS (keys)];
  const char **fields[]
      = {&parts.name, &parts.to_do_label, &parts.done_label, &parts.brief, &who, &order};
  char *filled[G_N_ELEMENTS (fields)] = {NULL};

  safeguard_step_wording_peek_all (safeguard_policy_peek_layers (plan->result->context.policy),
                                   plan->result->kind->name, step, keys, texts);
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    if (*fields[i] == NULL && texts[i] != NULL && values != NULL)
      *fields[i] = filled[i] = safeguard_plan_word_step (plan, step, keys[i], values);
    else if (*fields[i] == NULL)
      *fields[i] = texts[i];
  parts.who = who != NULL && *who != '\0' ? who : parts.who;
  parts.place = order != NULL ? (int)g_ascii_strtoll (order, NULL, 10) : 0;

  SafeguardChecklistItem *item = safeguard_plan_add (plan, &parts);

  for (guint i = 0; i < G_N_ELEMENTS (filled); i++)
    g_free (filled[i]);

  return item;
}

static int
compare_order (gconstpointer a, gconstpointer b)
{
  int one = safeguard_checklist_item_peek_parts (*(gpointer const *)a)->place;
  int other = safeguard_checklist_item_peek_parts (*(gpointer const *)b)->place;

  return (one > other) - (one < other);
}

void
safeguard_plan_sort_worded (SafeguardPlan *plan, guint first)
{
  g_autoptr (GPtrArray) sorted = g_ptr_array_new ();

  for (guint i = first; i < plan->items->len; i++)
    g_ptr_array_add (sorted, plan->items->pdata[i]);
  g_ptr_array_sort (sorted, compare_order);
  for (guint i = 0; i < sorted->len; i++)
    plan->items->pdata[first + i] = sorted->pdata[i];
}

GListModel *
safeguard_plan_cite_emergency (const SafeguardPlan *plan)
{
  SafeguardPack *pack = NULL;
  const SafeguardNode *route = safeguard_layers_get (SAFEGUARD_RULING (plan->result)->layers,
                                                     "thresholds.routes.emergency", &pack);
  /* Any error was reported when the policy was compiled. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);

  return route != NULL ? safeguard_pack_read_citations (pack, route, log) : NULL;
}
