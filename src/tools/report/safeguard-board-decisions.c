/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Raises the decisions and votes that are not settled, however old their meetings are. One that may
 * be about a child has no date, group or voters. */
#include "safeguard-board-points-private.h"

#include "area/safeguard-result-private.h"
#include "safeguard-join-private.h"
#include "safeguard-year-unsettled-private.h"

static const char *const undated_names[SAFEGUARD_N_ABOUTS] = {
    [SAFEGUARD_ABOUT_RAPID_REVIEW] = "rapid review",
    [SAFEGUARD_ABOUT_CHILD] = "meeting about a child",
    [SAFEGUARD_ABOUT_CASE] = "meeting that may have discussed an incident or a review",
};

static const char *
name_meeting (const SafeguardBoardPage *self, const SafeguardYearUnsettled *one)
{
  const char *group = safeguard_board_name_group (self, one->group);

  return safeguard_report_print (self->report, "the meeting%s%s on %s", group != NULL ? " of " : "",
                                 group != NULL ? group : "",
                                 safeguard_board_say_day (self, one->day));
}

/* Adds one point for each kind of meeting about a child that has a decision with @reason. */
static void
add_undated (SafeguardBoardPage *self,
             const GArray *all,
             SafeguardUnsettledReason reason,
             const char *what)
{
  gboolean is_found[SAFEGUARD_N_ABOUTS] = {};

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearUnsettled, one, all)
    is_found[one->about] |= one->reason == reason;
  for (guint about = 0; about < SAFEGUARD_N_ABOUTS; about++)
    if (is_found[about] && undated_names[about] != NULL)
      safeguard_board_raise (self, "At least one %s had %s by %s.", undated_names[about], what,
                             self->date);
}

static void
add_split_vote (SafeguardBoardPage *self, const SafeguardYearUnsettled *one)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  for (char **name = one->against; *name != NULL; name++)
    safeguard_texts_add_once (names, safeguard_board_name_agency (self, *name));

  g_autofree char *who = safeguard_join (names, " and ");

  safeguard_board_raise (self, "%s was split on %s: %s voted against. It was not agreed by %s.",
                         name_meeting (self, one),
                         one->vote != NULL ? safeguard_board_continue_with (self, one->vote)
                                           : "a motion",
                         who, self->date);
}

/* The partnership's own decisions that have one reason. */
typedef struct
{
  guint n;
  gboolean all_lack_quorum;
  const char *source; /* a sentence that dates the oldest */
} Tally;

static Tally
count_decisions (const SafeguardBoardPage *self, const GArray *all, SafeguardUnsettledReason reason)
{
  Tally tally = {.all_lack_quorum = TRUE};
  const SafeguardYearUnsettled *oldest = NULL;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearUnsettled, one, all)
    if (one->reason == reason && one->about == SAFEGUARD_ABOUT_PARTNERSHIP)
      {
        oldest = tally.n++ == 0 ? one : oldest;
        tally.all_lack_quorum &= one->lacks_quorum;
      }
  if (oldest != NULL)
    tally.source = safeguard_report_print (self->report, "%s from %s.",
                                           tally.n == 1 ? "It is" : "The oldest is",
                                           name_meeting (self, oldest));

  return tally;
}

static void
add_votes (SafeguardBoardPage *self, const GArray *all)
{
  Tally open = count_decisions (self, all, SAFEGUARD_UNSETTLED_NO_OUTCOME);
  gboolean has_unjudged = FALSE, has_old_unjudged = FALSE;

  self->topic = "votes";
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearUnsettled, one, all)
    {
      if (one->reason == SAFEGUARD_UNSETTLED_NOT_JUDGED)
        *(one->day >= self->making->first ? &has_unjudged : &has_old_unjudged) = TRUE;
      if (one->reason == SAFEGUARD_UNSETTLED_SPLIT && one->about == SAFEGUARD_ABOUT_PARTNERSHIP)
        add_split_vote (self, one);
    }
  add_undated (self, all, SAFEGUARD_UNSETTLED_SPLIT, "a split vote that was not agreed");
  /* An earlier paper has raised an old one, and a majority may have carried it. */
  if (has_unjudged || has_old_unjudged)
    safeguard_board_add_point (
        self, has_unjudged ? SAFEGUARD_BOARD_NEEDS_ATTENTION : SAFEGUARD_BOARD_NOT_KNOWN,
        "At least one decision in the log had votes against it. The "
        "records do not show whether it was settled.");
  if (open.n > 0)
    safeguard_board_raise (self, "%u %s not reached a decision by %s. %s", open.n,
                           open.n == 1 ? "vote had" : "votes had", self->date, open.source);
  add_undated (self, all, SAFEGUARD_UNSETTLED_NO_OUTCOME, "a vote that had not reached a decision");
}

static void
add_quorums (SafeguardBoardPage *self, const GArray *all)
{
  Tally tally = count_decisions (self, all, SAFEGUARD_UNSETTLED_UNCONFIRMED);

  self->topic = "meetings";
  if (tally.n > 0)
    safeguard_board_raise (self, "%u decision%s that %s a quorum %s not confirmed by %s. %s",
                           tally.n, tally.n == 1 ? "" : "s",
                           tally.all_lack_quorum ? "lacked" : "may have lacked",
                           tally.n == 1 ? "was" : "were", self->date, tally.source);
  add_undated (self, all, SAFEGUARD_UNSETTLED_UNCONFIRMED,
               "a decision that may have lacked a quorum, and was not confirmed");
}

/* Only a stored meeting shows both its votes and its quorum. */
static void
add_all_clear (SafeguardBoardPage *self)
{
  const SafeguardYearRecords *records = self->making->records;
  gboolean has_checked = FALSE, has_unchecked = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearDecision, one, records->decisions)
    {
      const SafeguardYearStored *stored
          = one->record != NULL ? g_hash_table_lookup (records->results, one->record) : NULL;

      if (stored == NULL || one->day > self->making->asked.on)
        continue;

      SafeguardMeetingRuling *meeting = safeguard_result_get_meeting (stored->result);

      has_checked = TRUE;
      has_unchecked |= one->day >= self->making->first
                       && (meeting == NULL
                           || safeguard_meeting_ruling_get_quorate (meeting)
                                  == SAFEGUARD_QUORATE_UNDETERMINED);
    }
  self->topic = "votes";
  if (has_unchecked)
    safeguard_board_add_point (
        self, SAFEGUARD_BOARD_NOT_KNOWN,
        "The records do not show whether every decision in this period had a quorum.");
  else if (has_checked)
    safeguard_board_add_point (
        self, SAFEGUARD_BOARD_CLEAR,
        "No decision in the meeting records was waiting to be agreed or confirmed.");
}

void
safeguard_board_add_decision_points (SafeguardBoardPage *self)
{
  g_autoptr (GArray) all = safeguard_year_find_unsettled (&self->making->asked);
  g_autoptr (GHashTable) noted = g_hash_table_new (g_str_hash, g_str_equal);

  add_votes (self, all);
  add_quorums (self, all);
  if (all->len == 0)
    add_all_clear (self);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearUnsettled, one, all)
    if (one->ref != NULL && g_hash_table_add (noted, (char *)one->ref))
      safeguard_board_add_note (self, "an unsettled decision", one->ref);
}
