/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Describes the partners' duty to have a multi-agency child protection team. */
#include "safeguard-team-duty-private.h"

#include "safeguard-assurance-private.h"
#include "safeguard-duties-ruling-private.h"
#include "safeguard-layers-place-private.h"
#include "safeguard-list-private.h"
#include "safeguard-model-left-out-private.h"
#include "safeguard-step-wording-private.h"
#include "safeguard-text-private.h"

static const char *
peek_text (const SafeguardLayers *layers, const char *key)
{
  return safeguard_step_wording_peek (layers, "partnership", SAFEGUARD_EVENT_TEAM_ESTABLISHED, key);
}

/* Returns 0 if a pack has replaced it with something that is not a date. */
static SafeguardDayNumber
read_date (const SafeguardLayers *layers, const char *key)
{
  SafeguardMoment date;

  return safeguard_moment_parse (peek_text (layers, key), NULL, &date, NULL) ? date.day : 0;
}

/* Returns NULL before the law starts. (transfer full) */
static GListModel *
cite_law_in_force (SafeguardPolicy *policy)
{
  SafeguardGovernance *governance = safeguard_policy_get_governance (policy, NULL);
  const char *id = peek_text (safeguard_policy_peek_layers (policy), "right");

  for (guint i = 0; governance != NULL && i < governance->assurance->rights->len; i++)
    {
      const SafeguardRight *right = governance->assurance->rights->pdata[i];

      if (g_strcmp0 (right->id, id) == 0)
        return g_object_ref (right->citations);
    }

  return NULL;
}

/* Returns NULL unless the law has a start date that is still to come. (transfer full) */
static GListModel *
cite_law_to_come (const SafeguardLayers *layers)
{
  SafeguardDayNumber on = safeguard_layers_get_on (layers);
  SafeguardDayNumber announced = read_date (layers, "announced");

  if (on < announced || on >= read_date (layers, "starts"))
    return NULL;
  if (safeguard_layers_get_known (layers) < safeguard_day_number_to_instant (announced))
    return NULL;
  if (safeguard_layers_are_outside_england (layers)
      || safeguard_layers_has_own_national_pack (layers))
    return NULL;

  GPtrArray *citations = g_ptr_array_new ();

  g_ptr_array_add (citations, safeguard_citation_new (&(SafeguardCitationFields){
                                  .edition = safeguard_layers_get_edition (layers),
                                  .source = SAFEGUARD_EVENT_TEAM_ESTABLISHED,
                                  .document = peek_text (layers, "law"),
                                  .section = peek_text (layers, "section"),
                                  .verified = TRUE,
                                  .basis = SAFEGUARD_BASIS_LAW}));

  return safeguard_list_new_take (SAFEGUARD_TYPE_CITATION, citations);
}

SafeguardTimescaleRule *
safeguard_team_duty_new (SafeguardPolicy *policy, SafeguardDayNumber day)
{
  const SafeguardLayers *layers = safeguard_policy_peek_layers (policy);
  g_autoptr (GListModel) citations = cite_law_in_force (policy);

  if (citations == NULL)
    citations = cite_law_to_come (layers);
  if (citations == NULL)
    return NULL;

  g_autoptr (SafeguardTimescaleRule) blank = safeguard_timescale_rule_blank ();
  SafeguardTimescaleRule *rule = safeguard_timescale_rule_dup (blank);
  SafeguardDayNumber starts = read_date (layers, "starts");

  safeguard_text_take (&rule->id, g_strdup (SAFEGUARD_EVENT_TEAM_ESTABLISHED));
  safeguard_text_take (&rule->name, g_strdup (peek_text (layers, "name")));
  safeguard_text_take (&rule->holder, g_strdup ("safeguarding-partners"));
  g_set_object (&rule->citations, citations);
  rule->verified = safeguard_timescale_rule_all_verified (citations);
  g_strfreev (rule->met_by);
  rule->met_by = g_strdupv ((char *[]){rule->id, NULL});
  g_strfreev (rule->start.events);
  rule->start.events = g_strsplit (SAFEGUARD_EVENT_IN_FORCE, " ", 1);
  rule->start.kind = SAFEGUARD_START_EVENT;
  /* A team may exist without being recorded, so the duty is never overdue. */
  if (MAX (day, safeguard_layers_get_on (layers)) < starts)
    rule->limit = rule->stated = (SafeguardLimit){SAFEGUARD_UNIT_DAY, starts};
  safeguard_timescale_rule_retell (rule);

  return rule;
}
