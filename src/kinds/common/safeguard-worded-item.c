/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-worded-item-private.h"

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

SafeguardChecklistItem *
safeguard_plan_add_worded (SafeguardPlan *plan,
                           const char *step,
                           const char *const *values,
                           SafeguardItemParts parts)
{
  g_autofree char *name = safeguard_plan_word_step (plan, step, "name", values);
  g_autofree char *to_do = safeguard_plan_word_step (plan, step, "do", values);
  g_autofree char *done = safeguard_plan_word_step (plan, step, "done", values);
  g_autofree char *brief = safeguard_plan_word_step (plan, step, "short", values);
  g_autofree char *who = safeguard_plan_word_step (plan, step, "who", values);

  parts.name = parts.name != NULL ? parts.name : name;
  parts.to_do_label = parts.to_do_label != NULL ? parts.to_do_label : to_do;
  parts.done_label = parts.done_label != NULL ? parts.done_label : done;
  parts.brief = parts.brief != NULL ? parts.brief : brief;
  parts.who = who != NULL ? who : parts.who;

  return safeguard_plan_add (plan, &parts);
}
