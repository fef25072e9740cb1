/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The answer about a meeting: one headline, and a row for the quorum and each vote. */
#include "safeguard-kind-meeting-private.h"

#include "safeguard-summary-caveats-private.h"
#include "safeguard-vote-private.h"

/* A vote on whether to notify a serious incident comes before the quorum. */
static SafeguardRuling *
find_lead (const GPtrArray *parts)
{
  for (guint i = 0; i < parts->len; i++)
    if (SAFEGUARD_IS_VOTE_RULING (parts->pdata[i])
        && safeguard_vote_rule_is_to_notify (SAFEGUARD_VOTE_RULING (parts->pdata[i])->vote->rule))
      return parts->pdata[i];

  return parts->len > 0 ? parts->pdata[0] : NULL;
}

static gboolean
contains (GPtrArray *texts, const char *text)
{
  return texts != NULL && g_ptr_array_find_with_equal_func (texts, text, g_str_equal, NULL);
}

/* The parts share their sources, so most notices would be repeated. */
static void
add_notices (SafeguardSummaryParts *answer, const SafeguardSummaryParts *part)
{
  for (guint i = 0; i < part->notices->len; i++)
    {
      const char *notice = part->notices->pdata[i];
      const char *caveat = safeguard_summary_find_caveat (part, notice);

      if (contains (answer->notices, notice))
        continue;
      if (contains (part->safety_notices, notice))
        safeguard_summary_add_safety_notice (answer, notice);
      else if (caveat != NULL)
        safeguard_summary_add_short_caveat (answer, notice, caveat);
      else
        safeguard_summary_add_notice (answer, notice);
    }
}

static void
add_row (SafeguardSummaryParts *answer,
         const char *name,
         const SafeguardSummaryParts *part,
         gboolean with_headline)
{
  g_autoptr (GString) text
      = g_string_new (with_headline || part->rows == NULL ? part->headline : "");

  for (guint i = 0; part->rows != NULL && i < part->rows->len; i++)
    g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "", (char *)part->rows->pdata[i]);
  safeguard_summary_add_row (answer, name, text->str);
}

SafeguardRuling *
safeguard_meeting_fill_answer (SafeguardPlan *plan)
{
  const GPtrArray *parts = SAFEGUARD_RULING (plan->result)->parts;
  guint n_votes = g_list_model_get_n_items (safeguard_result_get_votes (plan->result));
  gboolean is_about_vote = SAFEGUARD_IS_VOTE_RULING (plan->result->shown);
  SafeguardRuling *lead = is_about_vote ? plan->result->shown : find_lead (parts);
  g_autoptr (GPtrArray) rules = g_ptr_array_new_with_free_func (g_free);

  if (lead != NULL)
    safeguard_ruling_fill_summary (lead, &plan->answer);
  if (parts->len < 2 || is_about_vote)
    return lead;
  if (SAFEGUARD_IS_VOTE_RULING (lead))
    safeguard_summary_remove_rows (&plan->answer);
  g_ptr_array_add (rules, g_strdup (plan->answer.rule));
  for (guint i = 0, number = 0; i < parts->len; i++)
    {
      SafeguardRuling *ruling = parts->pdata[i];
      gboolean is_vote = SAFEGUARD_IS_VOTE_RULING (ruling);
      g_autofree char *name = is_vote && n_votes > 1 ? g_strdup_printf ("vote %u", ++number)
                                                     : g_strdup (is_vote ? "vote" : "quorum");
      g_auto (SafeguardSummaryParts) part = {0};

      safeguard_summary_parts_init (&part);
      safeguard_ruling_fill_summary (ruling, &part);
      if (is_vote || ruling != lead)
        add_row (
            &plan->answer, name, &part,
            !is_vote
                || !safeguard_vote_rule_is_to_notify (SAFEGUARD_VOTE_RULING (ruling)->vote->rule));
      add_notices (&plan->answer, &part);
      if (contains (rules, part.rule))
        continue;
      safeguard_summary_add_to_rule (&plan->answer, part.rule);
      g_ptr_array_add (rules, g_strdup (part.rule));
    }

  return lead;
}
