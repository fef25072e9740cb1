/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The answer about a meeting: one headline, and a row for the quorum and each vote. */
#include "safeguard-meeting-internal.h"

#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-list-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-sitting-private.h"
#include "safeguard-summary-caveats-private.h"
#include "safeguard-vote-steps-private.h"

#define MAX_CHANGES 2

static gboolean
is_vote_on_notifying (SafeguardRuling *part)
{
  return SAFEGUARD_IS_VOTE_RULING (part)
         && safeguard_vote_rule_is_to_notify (SAFEGUARD_VOTE_RULING (part)->vote->rule);
}

static gboolean
is_replaced (SafeguardRuling *part)
{
  return SAFEGUARD_IS_VOTE_RULING (part) && SAFEGUARD_VOTE_RULING (part)->vote->is_replaced;
}

guint
safeguard_meeting_count_motions (SafeguardResult *result)
{
  const GPtrArray *votes = safeguard_list_peek_all (safeguard_result_get_votes (result));
  guint n = 0;

  for (guint i = 0; i < votes->len; i++)
    n += !is_replaced (votes->pdata[i]);

  return n;
}

/* The part that gives the headline is the first of these:
 * - a vote on notifying an incident whose next step is not done, unless it went against notifying
 * - a vote against notifying whose reasons are not recorded yet
 * - the quorum, or any vote that a later one has not replaced */
static SafeguardRuling *
find_headline_part (const GPtrArray *parts)
{
  SafeguardRuling *against = NULL;

  for (guint i = 0; i < parts->len; i++)
    {
      if (!is_vote_on_notifying (parts->pdata[i])
          || SAFEGUARD_VOTE_RULING (parts->pdata[i])->is_followed_up)
        continue;
      if (!g_str_equal (safeguard_vote_ruling_find_notify_step (parts->pdata[i]),
                        SAFEGUARD_VOTE_STEP_REASONS))
        return parts->pdata[i];
      against = against != NULL ? against : parts->pdata[i];
    }

  for (guint i = 0; against == NULL && i < parts->len; i++)
    if (!is_replaced (parts->pdata[i]))
      return parts->pdata[i];

  return against;
}

/* (transfer full) */
static char *
describe_quorum_change (const SafeguardSitting *sitting, guint spell)
{
  const SafeguardMoment *at
      = safeguard_event_peek_moment (safeguard_sitting_get_cause (sitting, spell));
  gboolean is_gained = sitting->answers[spell] == SAFEGUARD_QUORATE_YES;

  if (!at->has_time)
    return g_strdup (is_gained ? "It gained its quorum when a member arrived."
                               : "It lost its quorum when a member left.");

  g_autoptr (GDateTime) time = safeguard_moment_to_clock (at);

  return g_date_time_format (time, is_gained ? "It was quorate from %H:%M."
                                             : "It lost its quorum at %H:%M.");
}

static void
add_changes (SafeguardMeetingRuling *ruling, SafeguardSummaryParts *out)
{
  const SafeguardSitting *sitting = ruling->sitting;
  guint spell = sitting->first;

  for (guint n = 0; ruling->is_whole && n <= MAX_CHANGES; n++)
    {
      if ((spell = safeguard_sitting_find_change (sitting, spell)) == 0)
        return;

      g_autofree char *before = out->headline;
      g_autofree char *change = describe_quorum_change (sitting, spell);

      out->headline
          = g_strjoin (" ", before, n < MAX_CHANGES ? change : "This changed again later.", NULL);
    }
}

static void
fill_part (const SafeguardPlan *plan, SafeguardRuling *part, SafeguardSummaryParts *out)
{
  safeguard_ruling_fill_summary (part, out);
  if (SAFEGUARD_IS_MEETING_RULING (part))
    add_changes (SAFEGUARD_MEETING_RULING (part), out);
  else if (SAFEGUARD_VOTE_RULING (part)->is_followed_up)
    {
      g_autofree char *label = safeguard_plan_word_step (
          plan, safeguard_vote_ruling_find_notify_step (SAFEGUARD_VOTE_RULING (part)), "done",
          NULL);
      g_autofree char *sentence = g_strconcat (label, ".", NULL);

      safeguard_summary_add_row (out, "done", sentence);
    }
}

static gboolean
contains (GPtrArray *texts, const char *text)
{
  return texts != NULL && g_ptr_array_find_with_equal_func (texts, text, g_str_equal, NULL);
}

static void
add_row (SafeguardSummaryParts *answer,
         const char *name,
         const char *subject,
         const SafeguardSummaryParts *part,
         gboolean with_headline)
{
  g_autoptr (GString) text = g_string_new (NULL);

  if (subject != NULL)
    {
      g_autofree char *line = safeguard_actions_make_line (subject);

      g_string_printf (text, "%s: ", line);
    }
  g_string_append (text, with_headline || part->rows == NULL ? part->headline : "");
  for (guint i = 0; part->rows != NULL && i < part->rows->len; i++)
    g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "", (char *)part->rows->pdata[i]);
  safeguard_summary_add_row (answer, name, text->str);
}

/* Replaces the votes' notices about voters who did not attend with one that names them all. */
static void
merge_not_attending (const GPtrArray *votes, SafeguardSummaryParts *answer)
{
  g_autoptr (GPtrArray) all = g_ptr_array_new_with_free_func (g_free);
  SafeguardGovernance *governance = NULL;

  for (guint i = 0; i < votes->len; i++)
    {
      governance = SAFEGUARD_VOTE_RULING (votes->pdata[i])->vote->governance;
      if (is_replaced (votes->pdata[i]))
        continue;

      g_auto (GStrv) ids = safeguard_vote_ruling_list_not_attending (votes->pdata[i]);

      for (char **id = ids; *id != NULL; id++)
        if (!contains (all, *id))
          g_ptr_array_add (all, g_strdup (*id));
    }
  g_ptr_array_add (all, NULL);
  safeguard_vote_note_not_attending (governance, (char **)all->pdata, answer);
}

/* A vote does not name its incident, so one notification cannot answer another vote. */
static void
explain_other_notification (const GPtrArray *votes,
                            SafeguardRuling *lead,
                            SafeguardSummaryParts *answer)
{
  guint position;

  if (!is_vote_on_notifying (lead) || SAFEGUARD_VOTE_RULING (lead)->is_followed_up
      || !g_ptr_array_find ((GPtrArray *)votes, lead, &position))
    return;
  for (guint i = 0; i < votes->len; i++)
    if (SAFEGUARD_VOTE_RULING (votes->pdata[i])->is_followed_up
        && g_str_equal (safeguard_vote_ruling_find_notify_step (votes->pdata[i]),
                        SAFEGUARD_VOTE_STEP_NOTIFY))
      {
        g_ptr_array_add (answer->notices,
                         g_strdup_printf ("A notification is recorded for vote %u. If vote %u is "
                                          "about the same incident, mark its step as done too.",
                                          i + 1, position + 1));
        return;
      }
}

/* Whether the vote has words, and the same item would join it to another vote in those words. */
static gboolean
can_be_joined (const SafeguardVote *vote, SafeguardEvent *event)
{
  gboolean has_words = vote->unlisted != NULL || vote->rule != vote->governance->other_votes;

  return has_words && !safeguard_vote_may_be_about_child (vote, event);
}

/* Votes in the same words can be different motions, so only the clerk can join them. */
static void
query_same_words (SafeguardResult *result, SafeguardSummaryParts *answer)
{
  g_autoptr (GArray) decisions = safeguard_meeting_list_decisions (result);
  g_autoptr (GHashTable) latest = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL, NULL);

  for (guint i = 0; i < decisions->len; i++)
    {
      const SafeguardMeetingDecision *one = &g_array_index (decisions, SafeguardMeetingDecision, i);

      if (one->vote == NULL || is_replaced (SAFEGUARD_RULING (one->vote))
          || !can_be_joined (one->vote->vote, one->event))
        continue;

      const char *words = safeguard_event_peek_particular (one->event, "decision");
      SafeguardEvent *earlier = words != NULL ? g_hash_table_lookup (latest, words) : NULL;

      if (words != NULL)
        g_hash_table_insert (latest, (gpointer)words, one->event);
      if (earlier == NULL)
        continue;
      if (safeguard_event_peek_particular (earlier, "item") == NULL
          || safeguard_event_peek_particular (one->event, "item") == NULL)
        {
          g_ptr_array_add (
              answer->notices,
              g_strdup_printf ("The votes %s and %s have the same words, but count as separate "
                               "motions. If they are one motion, give both the same 'item'.",
                               safeguard_event_get_id (earlier),
                               safeguard_event_get_id (one->event)));
          return;
        }
    }
}

/* The clerk's words for each vote, or NULL. (transfer container) */
static GPtrArray *
list_subjects (SafeguardResult *result)
{
  g_autoptr (GArray) decisions = safeguard_meeting_list_decisions (result);
  GPtrArray *subjects = g_ptr_array_new ();

  for (guint i = 0; i < decisions->len; i++)
    {
      const SafeguardMeetingDecision *one = &g_array_index (decisions, SafeguardMeetingDecision, i);

      if (one->vote != NULL)
        g_ptr_array_add (subjects,
                         (char *)safeguard_vote_get_subject (one->vote->vote, one->event));
    }

  return subjects;
}

SafeguardRuling *
safeguard_meeting_fill_answer (SafeguardPlan *plan)
{
  const GPtrArray *parts = SAFEGUARD_RULING (plan->result)->parts;
  const GPtrArray *votes = safeguard_list_peek_all (safeguard_result_get_votes (plan->result));
  gboolean is_about_vote = SAFEGUARD_IS_VOTE_RULING (plan->result->shown);
  SafeguardRuling *lead = is_about_vote ? plan->result->shown : find_headline_part (parts);
  g_autoptr (GPtrArray) rules = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) subjects = list_subjects (plan->result);
  guint n_motions = safeguard_meeting_count_motions (plan->result);

  if (lead != NULL)
    fill_part (plan, lead, &plan->answer);
  if (parts->len - votes->len + n_motions < 2 || is_about_vote)
    return lead;
  if (SAFEGUARD_IS_VOTE_RULING (lead))
    safeguard_summary_remove_rows (&plan->answer);
  g_ptr_array_add (rules, g_strdup (plan->answer.rule));
  for (guint i = 0, number = 0; i < parts->len; i++)
    {
      SafeguardRuling *ruling = parts->pdata[i];
      gboolean is_vote = SAFEGUARD_IS_VOTE_RULING (ruling);
      const char *subject = is_vote ? subjects->pdata[number++] : NULL;

      if (is_replaced (ruling))
        continue;

      g_autofree char *name = is_vote && n_motions > 1 ? g_strdup_printf ("vote %u", number)
                                                       : g_strdup (is_vote ? "vote" : "quorum");
      g_auto (SafeguardSummaryParts) part = {0};

      safeguard_summary_parts_init (&part);
      fill_part (plan, ruling, &part);
      if (is_vote || ruling != lead)
        add_row (&plan->answer, name, subject, &part, !is_vote_on_notifying (ruling));
      safeguard_summary_merge_notices (&plan->answer, &part);
      if (contains (rules, part.rule)
          || (!is_vote && SAFEGUARD_MEETING_RULING (ruling)->meeting->body->quorum->table == NULL))
        continue;
      safeguard_summary_add_to_rule (&plan->answer, part.rule);
      g_ptr_array_add (rules, g_strdup (part.rule));
    }
  merge_not_attending (votes, &plan->answer);
  query_same_words (plan->result, &plan->answer);
  explain_other_notification (votes, lead, &plan->answer);

  return lead;
}
