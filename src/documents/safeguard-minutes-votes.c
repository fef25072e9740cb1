/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A vote in the minutes: its outcome, its ballots and what follows. */
#include "safeguard-documents-internal.h"

#include "kinds/meeting/safeguard-kind-meeting-private.h"
#include "safeguard-actors-partners-private.h"
#include "safeguard-join-private.h"
#include "safeguard-list-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-sitting-private.h"
#include "safeguard-summary-step-private.h"
#include "safeguard-vote-steps-private.h"

/* Adds the field @id with the lines of @lines, unless there are none, and empties @lines. */
static void
flush_lines (SafeguardComposer *self, const char *id, GString *lines)
{
  if (lines->len > 0)
    safeguard_composer_add_field (self, id, lines->str);
  g_string_truncate (lines, 0);
}

static void
add_line (SafeguardComposer *self, GString *lines, const char *text)
{
  g_string_append_printf (lines, "%s%s", lines->len > 0 ? "\n" : "",
                          safeguard_composer_capitalise (self, text));
}

static gboolean
has_ballot (const SafeguardVote *vote, guint place)
{
  for (guint i = 0; i < vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = vote->entries->pdata[i];

      if (entry->place == (int)place
          && (entry->ballot != 0 || safeguard_vote_stands_aside (vote, entry)))
        return TRUE;
    }

  return FALSE;
}

static const char *
name_voter (SafeguardVote *vote, const SafeguardVoterEntry *entry)
{
  return entry->seat != NULL
             ? entry->seat->name
             : safeguard_actors_name_member (vote->governance->actors, entry->voter);
}

static void
add_ballots (SafeguardComposer *self, SafeguardVote *vote)
{
  /* In the order of SafeguardBallot. */
  static const char *const ballots[] = {"for", "against", "abstained", "absent"};
  g_autoptr (GString) lines = g_string_new (NULL);

  for (guint ballot = 1; ballot <= G_N_ELEMENTS (ballots); ballot++)
    {
      for (guint i = 0; i < vote->entries->len; i++)
        {
          const SafeguardVoterEntry *entry = vote->entries->pdata[i];
          const char *name = name_voter (vote, entry);

          if (entry->ballot == ballot)
            add_line (self, lines,
                      safeguard_vote_admits (vote, entry)
                          ? name
                          : safeguard_composer_fill (self, "not-counted", "voter", name, NULL));
        }
      flush_lines (self, ballots[ballot - 1], lines);
    }
  for (guint i = 0; vote->rule->voters[i] != NULL; i++)
    if (!has_ballot (vote, i))
      add_line (self, lines,
                safeguard_actors_name_member (vote->governance->actors, vote->rule->voters[i]));
  flush_lines (self, "no-ballot", lines);
  for (guint i = 0; i < vote->entries->len; i++)
    if (((const SafeguardVoterEntry *)vote->entries->pdata[i])->conflict)
      add_line (self, lines, name_voter (vote, vote->entries->pdata[i]));
  flush_lines (self, "conflicts", lines);
}

static void
add_sign_offs (SafeguardComposer *self, SafeguardVote *vote)
{
  const GPtrArray *events = SAFEGUARD_RECORD (vote)->events;
  const SafeguardActors *actors = vote->governance->actors;
  g_autoptr (GString) lines = g_string_new (NULL);

  for (guint i = 0; i < events->len; i++)
    {
      const char *by = safeguard_event_get_by (events->pdata[i]);
      const char *id = by != NULL ? safeguard_actors_find_called (actors, by, NULL) : NULL;
      SafeguardDayNumber day = safeguard_event_peek_moment (events->pdata[i])->day;

      add_line (
          self, lines,
          safeguard_composer_fill (self, "signed-off-on", "who",
                                   id != NULL ? safeguard_actors_name_member (actors, id) : by,
                                   "date", safeguard_composer_date (self, day), NULL));
    }
  flush_lines (self, "signed-off", lines);
}

/* The steps are worded as they were at the meeting. The checklist says which remain. */
static void
add_next_steps (SafeguardComposer *self,
                SafeguardSummary *summary,
                const char *vote_id,
                GHashTable *done)
{
  const GPtrArray *steps = safeguard_list_peek_all (safeguard_summary_get_steps (summary));
  g_autoptr (GString) lines = g_string_new (NULL);

  for (guint i = 0; i < steps->len; i++)
    {
      const char *act = safeguard_summary_step_get_act (steps->pdata[i]);
      const char *by = safeguard_summary_step_get_by (steps->pdata[i]);
      g_autofree char *id
          = safeguard_item_make_id (SAFEGUARD_SUMMARY_STEP (steps->pdata[i])->rule, vote_id, NULL);

      if (g_hash_table_contains (done, id))
        continue;
      add_line (self, lines,
                by != NULL
                    ? safeguard_composer_fill (self, "step-when", "step", act, "when", by, NULL)
                    : act);
    }
  flush_lines (self, "next-steps", lines);
}

/* Under its agenda item, a vote needs no other subject. */
static const char *
name_vote (SafeguardComposer *self, const SafeguardVote *vote, SafeguardEvent *event)
{
  const char *name = vote->unlisted != NULL ? vote->unlisted
                     : safeguard_vote_get_subject (vote, event) != NULL
                         ? safeguard_event_peek_particular (event, "item")
                         : vote->rule->name;
  const char *motion = safeguard_composer_capitalise (self, name);

  if (vote->is_replaced || vote->replaces_another)
    return safeguard_composer_fill (self,
                                    !vote->is_replaced       ? "final-vote"
                                    : vote->replaces_another ? "further-vote"
                                                             : "first-vote",
                                    "motion", motion, NULL);

  return name == vote->unlisted || name == vote->rule->name
             ? motion
             : safeguard_composer_text (self, "vote");
}

/* A reply by email has its own date. */
static void
add_vote_time (SafeguardComposer *self, SafeguardEvent *event)
{
  const SafeguardMeetingRuling *ruling = safeguard_result_get_meeting (self->result);
  const SafeguardMoment *at = safeguard_event_peek_moment (event);

  if (ruling == NULL || at->day != ruling->meeting->moment.day)
    safeguard_composer_add_field (self, "date", safeguard_composer_date (self, at->day));
  else if (at->has_time)
    safeguard_composer_add_field (self, "vote-time", safeguard_minutes_format_time (self, at));
}

static const char *
choose_replaced_wording (const SafeguardVoteRuling *ruling)
{
  if (ruling->outcome == SAFEGUARD_VOTE_OUTCOME_CARRIED)
    return "replaced-agreed";

  return ruling->outcome == SAFEGUARD_VOTE_OUTCOME_NOT_CARRIED
                 || ruling->outcome == SAFEGUARD_VOTE_OUTCOME_REFERRED
             ? "replaced-not-agreed"
             : "replaced";
}

/* Once the referral is done, it is no longer among the next steps. */
static void
add_referral (SafeguardComposer *self,
              SafeguardVoteRuling *ruling,
              const char *vote_id,
              GHashTable *done)
{
  const char *referee = safeguard_vote_ruling_get_referee (ruling);
  g_autofree char *id = safeguard_item_make_id (SAFEGUARD_VOTE_STEP_REFER, vote_id, NULL);

  if (referee != NULL && g_hash_table_contains (done, id))
    safeguard_composer_add_field (
        self, "referred-to",
        safeguard_composer_capitalise (
            self, safeguard_actors_name (ruling->vote->governance->actors, referee)));
}

/* Those who made the decision did not vote, so a reply has no ballots or outcome to show. */
static void
add_reply (SafeguardComposer *self, SafeguardVote *vote, SafeguardEvent *event)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  for (guint i = 0; i < vote->entries->len; i++)
    if (((const SafeguardVoterEntry *)vote->entries->pdata[i])->ballot == SAFEGUARD_BALLOT_YES)
      g_ptr_array_add (names, (char *)name_voter (vote, vote->entries->pdata[i]));

  g_autofree char *who = safeguard_join (names, " and ");
  const char *date = safeguard_composer_date (self, safeguard_event_peek_moment (event)->day);

  safeguard_paper_add_paragraph (self->paper,
                                 safeguard_composer_fill (self, "reply", "who", who, "date", date,
                                                          "motion", vote->unlisted, NULL));
}

void
safeguard_minutes_add_vote (SafeguardComposer *self,
                            SafeguardVoteRuling *ruling,
                            guint level,
                            SafeguardEvent *event,
                            GHashTable *done)
{
  SafeguardVote *vote = ruling->vote;

  if (vote->agrees_to_decision)
    {
      add_reply (self, vote, event);
      return;
    }
  safeguard_paper_add_heading (self->paper, level, name_vote (self, vote, event));
  if (vote->is_replaced || vote->replaces_another)
    add_vote_time (self, event);
  if (vote->is_replaced)
    {
      safeguard_composer_add_field (
          self, "outcome", safeguard_composer_text (self, choose_replaced_wording (ruling)));
      add_ballots (self, vote);
      add_sign_offs (self, vote);
      return;
    }

  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (ruling));

  safeguard_composer_add_field (self, "outcome",
                                ruling->outcome == SAFEGUARD_VOTE_OUTCOME_UNDECIDED
                                    ? safeguard_composer_text (self, "outcome-prompt")
                                    : safeguard_summary_get_headline (summary));
  if (safeguard_summary_get_basis (summary) == SAFEGUARD_BASIS_MODEL)
    safeguard_composer_add_field (self, "rule", safeguard_composer_text (self, "suggested-rule"));
  if (vote->quorate == SAFEGUARD_QUORATE_NO || vote->quorate == SAFEGUARD_QUORATE_CHAIR_DECIDES)
    safeguard_composer_add_field (self, "quorum",
                                  safeguard_composer_text (self, "vote-not-quorate"));
  else if (vote->quorate != 0 && vote->quorate != SAFEGUARD_QUORATE_YES)
    safeguard_composer_add_field (self, "quorum",
                                  safeguard_composer_text (self, "vote-quorum-unknown"));
  add_ballots (self, vote);
  add_sign_offs (self, vote);
  add_referral (self, ruling, safeguard_event_get_id (event), done);
  add_next_steps (self, summary, safeguard_event_get_id (event), done);
}
