/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decisions: whether a vote was carried, and whose decision it was. */
#include "safeguard-year-area-records-private.h"

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "safeguard-assurance-rules-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-list-private.h"
#include "safeguard-rights-private.h"
#include "safeguard-vote-private.h"
#include "safeguard-year-unsettled-private.h"

static gboolean
is_agreed_by_all (const SafeguardYearDecision *decision, guint n_partners)
{
  g_autofree char *said
      = g_ascii_strdown (decision->agreed_by != NULL ? decision->agreed_by : "", -1);

  return (n_partners == 3
          && (g_str_has_prefix (said, "all three") || g_str_has_prefix (said, "all 3")))
         || (n_partners == 4
             && (g_str_has_prefix (said, "all four") || g_str_has_prefix (said, "all 4")))
         || strcmp (said, "all partners") == 0 || strcmp (said, "all the partners") == 0;
}

static gboolean
has_ballots (const SafeguardYearDecision *decision)
{
  return decision->in_favour != NULL || decision->against != NULL || decision->abstained != NULL;
}

#define NO_VOTE ((SafeguardVoteOutcome)0)

typedef struct
{
  const SafeguardYearDecision *decision;
  const char *rule, *date;
  const char **partners;
} Vote;

static void
write_ballots (SafeguardJson *json, const char *const *agencies, const char *ballot)
{
  for (guint i = 0; agencies != NULL && agencies[i] != NULL; i++)
    safeguard_json_add_text (json, agencies[i], ballot);
}

static void
write_vote (gpointer item, SafeguardJson *json)
{
  const Vote *vote = item;
  const SafeguardYearDecision *decision = vote->decision;
  gboolean is_counted = has_ballots (decision);

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "type", "vote");
  safeguard_json_add_text (json, "at", vote->date);
  safeguard_json_add_text (json, "decision", vote->rule);
  write_ballots (json,
                 !is_counted && is_agreed_by_all (decision, g_strv_length ((char **)vote->partners))
                     ? vote->partners
                     : decision->in_favour,
                 "yes");
  write_ballots (json, decision->against, "no");
  write_ballots (json, decision->abstained, "abstain");
  safeguard_json_end_object (json);
}

SafeguardResult *
safeguard_year_evaluate_vote (const SafeguardYearAsked *asked,
                              const SafeguardYearDecision *decision,
                              const char *motion,
                              const char **partners,
                              GError **error)
{
  g_autoptr (SafeguardArea) area = safeguard_year_open_local_area (asked, decision->day, error);
  g_autoptr (SafeguardAreaRecord) record
      = area != NULL ? safeguard_area_create (area, "meeting", "vote", error) : NULL;

  if (record == NULL)
    return NULL;

  g_autofree char *date = safeguard_day_number_to_iso (safeguard_area_get_now (area).day);

  return safeguard_area_record_import_written (record, write_vote,
                                               &(Vote){decision, motion, date, partners}, error)
             ? safeguard_year_evaluate_now (record, error)
             : NULL;
}

/* Returns NO_VOTE without an error if the area's rules have no vote on it. */
static SafeguardVoteOutcome
judge_vote (const SafeguardYearAsked *asked,
            SafeguardGovernance *governance,
            const SafeguardYearDecision *decision,
            GError **error)
{
  g_autoptr (SafeguardVote) known = safeguard_vote_new (governance, decision->title, NULL);

  if (known == NULL || known->naming != SAFEGUARD_NAMING_LISTED
      || safeguard_vote_has_no_rule (known))
    return NO_VOTE;

  g_autofree const char **partners = safeguard_actors_list_partners (governance->actors);
  g_autoptr (SafeguardResult) result
      = safeguard_year_evaluate_vote (asked, decision, known->rule->id, partners, error);

  return result != NULL ? safeguard_vote_ruling_get_outcome (
                              safeguard_list_peek (safeguard_result_get_votes (result), 0))
                        : NO_VOTE;
}

/* Minutes give a decision as an action and a subject, as in "Approve the budget". Returns NULL if
 * no right covers it, or the rules do not have the group. (transfer full) */
static SafeguardRightRuling *
judge_right (SafeguardGovernance *governance, const SafeguardYearDecision *decision, GError **error)
{
  const GPtrArray *rights = governance->assurance->rights;
  const char *title = decision->title;
  g_auto (GStrv) words
      = g_strsplit (title + (g_ascii_strncasecmp (title, "to ", 3) ? 0 : 3), " ", 2);
  g_autofree char *body = safeguard_year_find_body (governance, decision->group, NULL);

  if (body == NULL || g_strv_length (words) < 2)
    return NULL;

  g_autofree char *act = safeguard_rights_understand_act (governance, words[0]);
  g_autofree char *matter = safeguard_rights_understand_matter (governance, act, words[1]);

  for (guint i = 0; i < rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (rights, i);

      if (right->matter != NULL && safeguard_matter_means (matter, right->matter))
        return safeguard_governance_may (governance, body, act, matter, error);
    }

  return NULL;
}

/* With four partners, "All three partners" does not say which of them voted. */
static gboolean
is_agreement_unread (const SafeguardYearDecision *decision, SafeguardVoteOutcome outcome)
{
  return decision->agreed_by != NULL && !has_ballots (decision)
         && outcome == SAFEGUARD_VOTE_OUTCOME_UNDETERMINED;
}

static void
put_judgement (SafeguardListing *listing,
               const SafeguardYearAsked *asked,
               const SafeguardYearDecision *decision)
{
  static const char *const outcomes[]
      = {NULL, "carried", "not carried", "not known", "undecided", "referred"};
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) policy
      = safeguard_year_get_local_policy (asked, decision->day, &error);
  SafeguardGovernance *governance = policy != NULL && decision->title != NULL
                                        ? safeguard_policy_get_governance (policy, &error)
                                        : NULL;
  SafeguardVoteOutcome outcome
      = governance != NULL ? judge_vote (asked, governance, decision, &error) : NO_VOTE;
  g_autoptr (SafeguardRuling) right
      = governance != NULL && error == NULL
            ? (SafeguardRuling *)judge_right (governance, decision, &error)
            : NULL;
  g_autoptr (SafeguardSummary) summary
      = right != NULL ? safeguard_ruling_get_summary (right) : NULL;
  SafeguardAnswer may = right != NULL
                            ? safeguard_right_ruling_get_may (SAFEGUARD_RIGHT_RULING (right))
                            : SAFEGUARD_ANSWER_UNDECIDED;
  g_autofree char *unread
      = is_agreement_unread (decision, outcome)
            ? g_strjoin (" ",
                         "'Agreed by' does not show how each partner voted. If they all agreed, "
                         "write 'All partners'.",
                         summary != NULL ? safeguard_summary_get_headline (summary) : NULL, NULL)
            : NULL;

  safeguard_listing_put_text (listing, outcomes[outcome]);
  safeguard_listing_put_text (listing, right == NULL                 ? NULL
                                       : may == SAFEGUARD_ANSWER_YES ? "yes"
                                       : may == SAFEGUARD_ANSWER_NO  ? "no"
                                                                     : "undecided");
  safeguard_listing_put_text (listing, error != NULL     ? safeguard_year_say_why (error)
                                       : unread != NULL  ? unread
                                       : summary != NULL ? safeguard_summary_get_headline (summary)
                                       : outcome == NO_VOTE
                                           ? "no local rule was found for this decision"
                                           : NULL);
}

static void
put_recorded (SafeguardListing *listing, const SafeguardYearDecision *decision)
{
  g_autofree char *outcome = g_ascii_strdown (decision->outcome, -1);

  safeguard_listing_put_text (listing, outcome);
  safeguard_listing_put_text (listing, NULL);
  safeguard_listing_put_text (
      listing, decision->needs_confirming ? "a quorate meeting needs to confirm this" : NULL);
}

SafeguardListing *
safeguard_year_list_decisions (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"ref", "Ref", SAFEGUARD_COLUMN_TEXT},
      {"day", "Date", SAFEGUARD_COLUMN_DAY},
      {"group", "Group", SAFEGUARD_COLUMN_TEXT},
      {"decision", "Decision", SAFEGUARD_COLUMN_TEXT},
      {"again", "Review date", SAFEGUARD_COLUMN_DAY},
      {"vote", "Vote", SAFEGUARD_COLUMN_TEXT},
      {"may", "Within the group's powers", SAFEGUARD_COLUMN_TEXT},
      {"note", "Note", SAFEGUARD_COLUMN_TEXT},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new ("decisions", "Decisions and votes", columns);
  const GArray *decisions = asked->records->decisions;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearDecision, decision, decisions)
    {
      if (decision->day > asked->on
          || (asked->group != NULL && g_strcmp0 (asked->group, decision->group) != 0))
        continue;
      safeguard_listing_put_text (listing, decision->ref);
      safeguard_listing_put_day (listing, decision->day > SAFEGUARD_SOME_DAY ? decision->day : 0);
      safeguard_listing_put_text (listing, decision->group);
      safeguard_listing_put_text (listing, decision->title);
      safeguard_listing_put_day (listing, decision->again);
      if (decision->record != NULL)
        put_recorded (listing, decision);
      else
        put_judgement (listing, asked, decision);
      safeguard_year_put_place (listing, &decision->at);
    }

  return listing;
}
