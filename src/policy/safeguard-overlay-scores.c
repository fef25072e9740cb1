/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds a boundary between risk scores that an overlay sets, but an earlier row overrides. */
#include "safeguard-overlay-check-private.h"

#include "safeguard-additions-private.h"
#include "safeguard-assurance-rules-private.h"

/* The highest score to try if the rules have no scale. */
#define DEFAULT_MAX_SCORE 100

/* The row that decides @score, if the row at @position matches it. Otherwise SAFEGUARD_NO_ROW. */
static int
find_winner (const SafeguardRiskRules *risks, guint position, gint64 score)
{
  g_autoptr (SafeguardFacts) facts = safeguard_facts_new (risks->vocabulary);
  g_autofree SafeguardMatch *match = g_malloc0 (safeguard_table_get_match_size (risks->table));

  safeguard_facts_set_number (facts, 0, score, NULL);
  safeguard_table_match (risks->table, facts, match);

  return safeguard_match_get_state (match, position) == SAFEGUARD_ROW_STATE_YES ? match->winner
                                                                                : SAFEGUARD_NO_ROW;
}

static const SafeguardRiskRow *
get_row (const SafeguardRiskRules *risks, int position)
{
  return risks->rows->pdata[safeguard_table_get_row (risks->table, (guint)position)->index];
}

static void
report (const SafeguardNode *when,
        const SafeguardRiskRow *own,
        const SafeguardRiskRow *winner,
        gint64 score,
        SafeguardIssueLog *log)
{
  g_autofree char *name = g_strconcat ("governance.risks.rows.", own->id, NULL);
  g_autofree char *message
      = g_strdup_printf ("the row '%.60s' does not apply to a score of %" G_GINT64_FORMAT
                         ", because the earlier row '%.60s' also matches it",
                         own->id, score, winner->id);

  safeguard_overlay_report (
      &(SafeguardOverlayNote){
          .node = when,
          .name = name,
          .code = SAFEGUARD_ERROR_NO_EFFECT,
          .severity = SAFEGUARD_ISSUE_SEVERITY_WARNING,
          .message = message,
          .remedy = "Change the earlier row's 'when' so that it leaves out this score."},
      log);
}

/* Rows often overlap on purpose, so only the scores at the ends of a row's range are checked. */
static void
check_row (const SafeguardRiskRules *risks,
           int position,
           const SafeguardNode *when,
           SafeguardIssueLog *log)
{
  const SafeguardRiskRow *own = get_row (risks, position);
  gint64 scale = risks->max_likelihood * risks->max_impact;
  int previous = find_winner (risks, (guint)position, 0);

  for (gint64 score = 1; score <= (scale > 0 ? scale : DEFAULT_MAX_SCORE); score++)
    {
      int current = find_winner (risks, (guint)position, score);
      gboolean begins = previous == SAFEGUARD_NO_ROW && current != SAFEGUARD_NO_ROW;
      gboolean ends = previous != SAFEGUARD_NO_ROW && current == SAFEGUARD_NO_ROW;
      const SafeguardRiskRow *winner
          = begins || ends ? get_row (risks, begins ? current : previous) : own;

      if (winner->escalated != own->escalated || g_strcmp0 (winner->to, own->to) != 0)
        {
          report (when, own, winner, begins ? score : score - 1, log);
          return;
        }
      previous = current;
    }
}

/* Checks each row at or under @node that has a condition. `add` can be at any depth. */
static void
check_rows (const SafeguardRiskRules *risks, const SafeguardNode *node, SafeguardIssueLog *log)
{
  if (node == NULL)
    return;

  const SafeguardNode *when = safeguard_node_get (node, "when");
  const char *id = when != NULL ? safeguard_rule_get_id (node) : NULL;
  int position = id != NULL ? safeguard_table_find (risks->table, id) : SAFEGUARD_NO_ROW;

  if (position != SAFEGUARD_NO_ROW)
    check_row (risks, position, when, log);
  else
    SAFEGUARD_NODE_FOREACH (child, node)
      check_rows (risks, child, log);
}

void
safeguard_overlay_check_scores (const SafeguardPack *overlay,
                                SafeguardPolicy *policy,
                                SafeguardIssueLog *log)
{
  static const char *const paths[] = {"governance.risks", "governance.add.risks"};
  SafeguardGovernance *governance = safeguard_policy_get_governance (policy, NULL);
  const SafeguardRiskRules *risks
      = governance != NULL ? &safeguard_governance_peek_assurance (governance)->risks : NULL;

  for (guint i = 0; risks != NULL && risks->table != NULL && i < G_N_ELEMENTS (paths); i++)
    check_rows (risks, safeguard_pack_find (overlay, paths[i]), log);
}
