/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Links each vote and decision of a record to the quorum at that time, and to its sign-offs. */
#include "safeguard-meeting-internal.h"

#include "area/safeguard-area-event-private.h"
#include "kinds/common/safeguard-simple-file-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-sitting-private.h"
#include "safeguard-vote-steps-private.h"

typedef struct
{
  SafeguardResult *result;
  SafeguardMeeting *meeting;       /* or NULL */
  const SafeguardSitting *sitting; /* NULL unless attendance is recorded */
  SafeguardRoll *roll;             /* likewise */
  gboolean has_attendance;
  const GPtrArray *events; /* in order */
  GHashTable *done;
  GHashTable *interests; /* from an agenda item to each agency that declared one, and whether it
                            stood aside */
  GHashTable *items;     /* from an agenda item that has a time to its SafeguardSpells */
  GHashTable *motions;
  GPtrArray *votes;
  GHashTable *by_id;           /* from the id of an event to its vote */
  GHashTable *dates;           /* from a vote to the date of its event */
  GHashTable *earlier, *later; /* from a vote to its neighbour on the same motion */
  GHashTable *awaited; /* from a vote that had no quorum to the set of voters who must reply */
} Reader;

/* --- sign-offs */

static gboolean
is_voted_by (const Reader *self, SafeguardVote *vote, SafeguardEvent *sign_off)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (self->dates, vote))
         <= safeguard_event_peek_moment (sign_off)->day;
}

/* A sign-off that names no vote is for the earliest one that is waiting for it, or otherwise for
 * the last. None before @first is waiting. It covers the motion as it was on that date. */
static SafeguardVote *
find_signed (const Reader *self, GHashTable *waiting, guint *first, SafeguardEvent *sign_off)
{
  const char *id = safeguard_event_peek_particular (sign_off, "vote");
  const GPtrArray *votes = self->votes;
  SafeguardVote *vote, *other;

  while (*first + 1 < votes->len && !g_hash_table_contains (waiting, votes->pdata[*first]))
    ++*first;
  vote = id != NULL       ? g_hash_table_lookup (self->by_id, id)
         : votes->len > 0 ? votes->pdata[*first]
                          : NULL;
  while ((other = g_hash_table_lookup (self->later, vote)) != NULL
         && is_voted_by (self, other, sign_off))
    vote = other;
  while ((other = g_hash_table_lookup (self->earlier, vote)) != NULL
         && !is_voted_by (self, vote, sign_off))
    vote = other;

  return vote;
}

static void
add_sign_offs (const Reader *self)
{
  g_autoptr (GHashTable) waiting = g_hash_table_new (NULL, NULL);
  guint first = 0;

  for (guint i = 0; i < self->votes->len; i++)
    {
      SafeguardVote *vote = self->votes->pdata[i];
      g_autoptr (SafeguardVoteRuling) ruling = vote->rule->sign_off != NULL && !vote->is_replaced
                                                   ? safeguard_vote_ruling_new (vote)
                                                   : NULL;

      if (ruling != NULL && ruling->counted == SAFEGUARD_VOTE_OUTCOME_CARRIED)
        g_hash_table_add (waiting, vote);
    }
  for (guint i = 0; i < self->events->len; i++)
    {
      SafeguardEvent *event = self->events->pdata[i];
      g_autoptr (GError) failure = NULL;

      if (safeguard_meeting_event_get_type_of (event) != SAFEGUARD_MEETING_SIGNED_OFF)
        continue;

      SafeguardVote *vote = find_signed (self, waiting, &first, event);

      if (vote == NULL)
        safeguard_field_error (&failure, SAFEGUARD_ERROR_UNKNOWN_ENTRY, NULL, NULL,
                               "the record does not have the vote that was signed off");
      if (vote == NULL || !safeguard_record_append (SAFEGUARD_RECORD (vote), event, &failure))
        safeguard_result_skip_event (self->result, event, &failure);
      else if (vote->rule->sign_off == NULL || vote->is_replaced)
        continue;
      else if (g_strcmp0 (safeguard_actors_find_called (vote->governance->actors,
                                                        safeguard_event_get_by (event), NULL),
                          vote->rule->sign_off)
               != 0)
        safeguard_unused_events_add (self->result, event,
                                     "someone else must sign off this decision");
      else if (!g_hash_table_remove (waiting, vote))
        safeguard_unused_events_add (self->result, event,
                                     "the decision was not carried, or was already signed off");
    }
}

/* --- conflicts of interest */

static void
index_interests (Reader *self)
{
  for (guint i = 0; i < self->events->len; i++)
    {
      SafeguardEvent *event = self->events->pdata[i];

      if (safeguard_meeting_event_get_type_of (event) != SAFEGUARD_MEETING_INTEREST)
        continue;

      const char *item = safeguard_event_peek_particular (event, "item");
      const char *agency = safeguard_meeting_find_declarer (self->meeting, event);

      if (item == NULL || agency == NULL)
        continue;
      if (!g_hash_table_contains (self->interests, item))
        g_hash_table_insert (self->interests, (char *)item,
                             g_hash_table_new (g_str_hash, g_str_equal));

      GHashTable *agencies = g_hash_table_lookup (self->interests, item);
      gboolean stood_aside
          = g_strcmp0 (safeguard_event_peek_particular (event, "stood-aside"), "true") == 0;

      if (stood_aside || !g_hash_table_contains (agencies, agency))
        g_hash_table_insert (agencies, (char *)agency, GINT_TO_POINTER (stood_aside));
    }
}

static gboolean
add_interests (const Reader *self, SafeguardVote *vote, SafeguardEvent *event, GError **error)
{
  const char *item = safeguard_event_peek_particular (event, "item");
  GHashTable *agencies = item != NULL ? g_hash_table_lookup (self->interests, item) : NULL;

  for (char **voter = vote->rule->voters; agencies != NULL && *voter != NULL; voter++)
    if (g_hash_table_lookup (agencies, *voter)
        && !safeguard_vote_declare_conflict (vote, *voter, error))
      return FALSE;
  for (guint i = 0; agencies != NULL && i < vote->entries->len; i++)
    {
      SafeguardVoterEntry *entry = vote->entries->pdata[i];

      entry->has_interest = g_hash_table_contains (agencies, entry->voter);
    }

  return TRUE;
}

/* @agency may be NULL for any partner. */
static gboolean
stands_aside (const SafeguardVote *vote, const char *agency)
{
  for (guint i = 0; i < vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = vote->entries->pdata[i];

      if (safeguard_vote_stands_aside (vote, entry)
          && (agency == NULL || g_str_equal (vote->rule->voters[entry->place], agency)))
        return TRUE;
    }

  return FALSE;
}

/* Whether @spell began with a partner leaving the room to stand aside from @vote. */
static gboolean
leaves_for_vote (const Reader *self, guint spell, const SafeguardVote *vote)
{
  SafeguardEvent *movement = safeguard_sitting_get_cause (self->sitting, spell);
  const char *agency = safeguard_attendee_get_agency (
      g_hash_table_lookup (self->meeting->people, safeguard_event_get_by (movement)));

  return safeguard_meeting_event_get_type_of (movement) == SAFEGUARD_MEETING_LEFT && agency != NULL
         && stands_aside (vote, agency);
}

/* --- the quorum */

static gboolean
is_counted_movement (const Reader *self, SafeguardEvent *event)
{
  return self->meeting != NULL
         && safeguard_record_has_id (SAFEGUARD_RECORD (self->meeting),
                                     safeguard_event_get_id (event));
}

static gboolean
has_time (const Reader *self, SafeguardEvent *event)
{
  const SafeguardMoment *at = safeguard_event_peek_moment (event);

  return at->has_time && at->day == self->meeting->moment.day;
}

/* An item lasts until the next one that starts later. */
static void
index_items (Reader *self)
{
  guint n_before = self->sitting->movements->len, end = n_before, next_end = end;
  gint64 next_start = G_MAXINT64;

  for (guint i = self->events->len; i-- > 0;)
    {
      SafeguardEvent *event = self->events->pdata[i];
      const SafeguardMoment *at = safeguard_event_peek_moment (event);

      if (is_counted_movement (self, event))
        n_before--;
      if (safeguard_meeting_event_get_type_of (event) != SAFEGUARD_MEETING_ITEM
          || !has_time (self, event))
        continue;

      SafeguardSpells start = safeguard_sitting_place (self->sitting, at, n_before);

      end = at->instant < next_start ? next_end : end;
      g_hash_table_insert (self->items, (gpointer)safeguard_event_peek_particular (event, "item"),
                           g_memdup2 (&(SafeguardSpells){start.first, end}, sizeof start));
      next_end = at->instant < next_start ? start.last : next_end;
      next_start = at->instant;
    }
}

static SafeguardSpells
place (const Reader *self, SafeguardEvent *event, guint n_before)
{
  const char *item = safeguard_event_peek_particular (event, "item");
  const SafeguardSpells *bounds = item != NULL ? g_hash_table_lookup (self->items, item) : NULL;

  return bounds != NULL && !has_time (self, event)
             ? safeguard_sitting_place_untimed (self->sitting, *bounds)
             : safeguard_sitting_place (self->sitting, safeguard_event_peek_moment (event),
                                        n_before);
}

/* Prefers the business itself, and then an arrival or departure that changed the quorum. */
static const char *
find_untimed (const Reader *self, SafeguardEvent *event, SafeguardSpells spells)
{
  const SafeguardSitting *sitting = self->sitting;
  SafeguardEvent *found = event;

  for (guint i = spells.first; has_time (self, event) && i < spells.last; i++)
    {
      SafeguardEvent *movement = safeguard_sitting_get_cause (sitting, i + 1);

      if (!has_time (self, movement)
          && (found == event || sitting->answers[i] != sitting->answers[i + 1]))
        found = movement;
    }

  return safeguard_event_get_id (found);
}

static gboolean
met_own_quorum (const Reader *self)
{
  return safeguard_meeting_find_own_quorum (self->result) != NULL;
}

static SafeguardQuorate
find_quorum (const Reader *self, SafeguardEvent *event, SafeguardSpells spells)
{
  if (met_own_quorum (self))
    return SAFEGUARD_QUORATE_YES;
  if (self->sitting->run_ends[spells.first] < spells.last)
    g_hash_table_insert (safeguard_meeting_state (self->result)->unplaced,
                         (gpointer)safeguard_event_get_id (event),
                         (gpointer)find_untimed (self, event, spells));

  return safeguard_sitting_get_quorum (self->sitting, spells);
}

/* A partner who leaves the room to stand aside still counts towards the quorum. */
static SafeguardQuorate
find_vote_quorum (const Reader *self,
                  const SafeguardVote *vote,
                  SafeguardEvent *event,
                  SafeguardSpells spells)
{
  if (!stands_aside (vote, NULL) || met_own_quorum (self))
    return find_quorum (self, event, spells);
  while (spells.first > 0 && leaves_for_vote (self, spells.first, vote))
    spells.first--;

  const guint8 *answers = self->sitting->answers;

  for (guint spell = spells.first + 1; spell <= spells.last; spell++)
    if (answers[spell] != answers[spells.first] && !leaves_for_vote (self, spell, vote))
      return find_quorum (self, event, spells);

  return (SafeguardQuorate)answers[spells.first];
}

/* If the time of the vote is not known, any part of the meeting counts. */
static void
mark_not_attending (const Reader *self, SafeguardVote *vote, SafeguardSpells spells)
{
  safeguard_roll_move (self->roll, spells.first);
  for (guint i = 0; i < vote->entries->len; i++)
    {
      SafeguardVoterEntry *entry = vote->entries->pdata[i];

      entry->is_not_attending
          = !safeguard_roll_represents (self->roll, entry->voter, spells.first != spells.last);
    }
}

static gboolean
is_blank (const SafeguardVote *vote, guint place)
{
  for (guint i = 0; i < vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = vote->entries->pdata[i];

      if (entry->place == (int)place)
        return entry->ballot == 0 && !safeguard_vote_stands_aside (vote, entry);
    }

  return TRUE;
}

/* Once everyone present has voted, a blank means absent. An attender's blank stays unknown, even if
 * they missed an earlier vote on the motion. */
static void
mark_absent (const Reader *self, SafeguardVote *vote, SafeguardSpells spells)
{
  char **voters = vote->rule->voters;

  if (safeguard_vote_rule_is_to_notify (vote->rule) || safeguard_vote_has_no_rule (vote))
    return;
  for (guint i = 0; i < vote->entries->len; i++)
    {
      SafeguardVoterEntry *entry = vote->entries->pdata[i];

      if (entry->is_assumed_absent)
        entry->ballot = 0;
      entry->is_assumed_absent = FALSE;
    }
  safeguard_roll_move (self->roll, spells.first);
  for (guint i = 0; voters[i] != NULL; i++)
    if (is_blank (vote, i)
        && safeguard_roll_represents (self->roll, voters[i], spells.first != spells.last))
      return;
  for (guint i = 0; voters[i] != NULL; i++)
    if (is_blank (vote, i))
      {
        SafeguardVoterEntry *entry = safeguard_vote_ensure_voter (vote, i);

        entry->ballot = SAFEGUARD_BALLOT_ABSENT;
        entry->is_assumed_absent = entry->is_not_attending = TRUE;
      }
}

SafeguardEvent *
safeguard_meeting_find_own_quorum (SafeguardResult *result)
{
  return safeguard_meeting_state (result)->own_quorum;
}

SafeguardQuorate
safeguard_meeting_get_decision_quorum (SafeguardResult *result, SafeguardEvent *decision)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (safeguard_meeting_state (result)->quorums,
                                                safeguard_event_get_id (decision)));
}

const char *
safeguard_meeting_find_untimed (SafeguardResult *result, SafeguardEvent *event)
{
  return g_hash_table_lookup (safeguard_meeting_state (result)->unplaced,
                              safeguard_event_get_id (event));
}

gboolean
safeguard_meeting_can_confirm (SafeguardResult *result, SafeguardEvent *event)
{
  SafeguardQuorate quorate = safeguard_meeting_get_decision_quorum (result, event);

  /* A group with no quorum rule cannot be short of a quorum. */
  return quorate == SAFEGUARD_QUORATE_YES || quorate == SAFEGUARD_QUORATE_UNDECIDED;
}

/* --- reading the business */

static void
add_decision (const Reader *self, SafeguardEvent *event, guint n_before)
{
  if (self->sitting != NULL)
    g_hash_table_insert (
        safeguard_meeting_state (self->result)->quorums, (gpointer)safeguard_event_get_id (event),
        GUINT_TO_POINTER (find_quorum (self, event, place (self, event, n_before))));
  if (safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_DECISION
      && safeguard_meeting_get_decision_quorum (self->result, event) == SAFEGUARD_QUORATE_NO)
    safeguard_replies_expect (self->result, event, place (self, event, n_before));
  if (safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_DECISION_CONFIRMED
      && !safeguard_meeting_can_confirm (self->result, event))
    safeguard_unused_events_add (self->result, event,
                                 safeguard_meeting_find_untimed (self->result, event) != NULL
                                     ? "the quorum changed during the meeting and a time is missing"
                                     : "the record does not show that this meeting was quorate");
}

static gboolean
has_ballot (const SafeguardVoterEntry *entry)
{
  return entry->ballot != 0 && entry->ballot != SAFEGUARD_BALLOT_ABSENT;
}

static gboolean
has_voted (const SafeguardVote *vote, const char *agency)
{
  for (guint i = 0; i < vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = vote->entries->pdata[i];

      if (has_ballot (entry) && g_strcmp0 (entry->voter, agency) == 0)
        return TRUE;
    }

  return FALSE;
}

/* A vote with no time came after the arrival of each partner who voted. */
static SafeguardSpells
place_vote (const Reader *self, const SafeguardVote *vote, SafeguardEvent *event, guint n_before)
{
  SafeguardSpells spells = place (self, event, n_before);
  guint last = has_time (self, event) ? spells.first : MIN (spells.last, self->sitting->settled);

  for (guint spell = spells.first + 1; spell <= last; spell++)
    {
      SafeguardEvent *movement = safeguard_sitting_get_cause (self->sitting, spell);
      const char *agency = safeguard_attendee_get_agency (
          g_hash_table_lookup (self->meeting->people, safeguard_event_get_by (movement)));

      if (safeguard_meeting_event_get_type_of (movement) != SAFEGUARD_MEETING_LEFT
          && has_voted (vote, agency))
        spells.first = spell;
    }

  return has_time (self, event) ? spells : safeguard_sitting_place_untimed (self->sitting, spells);
}

/* A further vote is by email if it is dated after the meeting, or only absent partners cast it. */
static gboolean
is_by_email (const Reader *self, const SafeguardVote *vote, SafeguardDayNumber day)
{
  guint n_absent = 0, n_present = 0;

  for (guint i = 0; self->roll != NULL && i < vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = vote->entries->pdata[i];
      gboolean was_present = safeguard_roll_represents (self->roll, entry->voter, TRUE);

      n_present += has_ballot (entry) && was_present;
      n_absent += has_ballot (entry) && !was_present;
    }

  return day > self->meeting->moment.day || (n_absent > 0 && n_present == 0);
}

static gboolean
counts_in (const Reader *self, const char *agency, guint spell)
{
  safeguard_roll_move (self->roll, spell);
  for (guint i = 0; i < self->meeting->attendees->len; i++)
    {
      const SafeguardAttendee *one = self->meeting->attendees->pdata[i];

      if (g_strcmp0 (safeguard_attendee_get_agency (one), agency) == 0
          && safeguard_roll_get_standing (self->roll, one) == SAFEGUARD_STANDING_COUNTS)
        return TRUE;
    }

  return FALSE;
}

/* Those who did not count must reply by email to make up for the quorum. If everyone counted and
 * there was still no quorum, they all must. (transfer full) */
static GHashTable *
list_awaited (const Reader *self, const SafeguardVote *vote, SafeguardSpells spells)
{
  GHashTable *awaited = g_hash_table_new (g_str_hash, g_str_equal);

  for (int takes_all = self->roll == NULL; takes_all <= TRUE && g_hash_table_size (awaited) == 0;
       takes_all++)
    for (char **voter = vote->rule->voters; *voter != NULL; voter++)
      if (!stands_aside (vote, *voter)
          && (takes_all || !counts_in (self, *voter, spells.first)
              || !counts_in (self, *voter, spells.last)))
        g_hash_table_add (awaited, *voter);

  return awaited;
}

/* A vote by email needs no quorum, but one partner's reply does not speak for another. Call it
 * before @reply has the earlier ballots. */
static SafeguardQuorate
find_reply_quorum (const Reader *self, SafeguardVote *reply, SafeguardVote *earlier)
{
  GHashTable *awaited = g_hash_table_lookup (self->awaited, earlier);

  if (awaited == NULL)
    return 0;
  for (guint i = 0; i < reply->entries->len; i++)
    if (has_ballot (reply->entries->pdata[i]))
      g_hash_table_remove (awaited, ((SafeguardVoterEntry *)reply->entries->pdata[i])->voter);
  g_hash_table_insert (self->awaited, reply, g_hash_table_ref (awaited));

  return g_hash_table_size (awaited) > 0 ? earlier->quorate : 0;
}

static void
answer_decision (const Reader *self, SafeguardVote *vote, SafeguardEvent *event)
{
  SafeguardReplies *replies = safeguard_replies_find (self->result, vote, event);
  SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;

  if (replies == NULL)
    return;
  if (replies->awaited == NULL)
    replies->awaited = list_awaited (self, vote, replies->spells);
  replies->was_put_to_vote |= !is_by_email (self, vote, day);
  safeguard_replies_add (replies, vote, day);
}

static gboolean
add_vote (const Reader *self, SafeguardEvent *event, guint n_before, GError **error)
{
  SafeguardVote *vote = safeguard_vote_event_read (self->result->context.policy, event, error);
  SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;

  if (vote == NULL)
    return FALSE;
  g_ptr_array_add (self->votes, vote);
  g_hash_table_insert (self->by_id, (gpointer)safeguard_event_get_id (event), vote);
  g_hash_table_insert (self->dates, vote, GUINT_TO_POINTER (day));
  if (!add_interests (self, vote, event, error))
    return FALSE;
  answer_decision (self, vote, event);

  SafeguardVote *earlier = safeguard_motions_add (self->motions, vote, event);
  gboolean is_reply
      = vote->agrees_to_decision
        || (earlier != NULL && self->meeting != NULL && is_by_email (self, vote, day));
  gboolean is_in_sitting = self->sitting != NULL && !is_reply;
  SafeguardSpells spells
      = is_in_sitting ? place_vote (self, vote, event, n_before) : (SafeguardSpells){0};

  if (is_in_sitting)
    mark_not_attending (self, vote, spells);
  if (is_reply)
    vote->quorate = find_reply_quorum (self, vote, earlier);
  if (earlier != NULL)
    {
      safeguard_vote_replace (vote, earlier);
      g_hash_table_insert (self->earlier, vote, earlier);
      g_hash_table_insert (self->later, earlier, vote);
    }
  if (is_in_sitting)
    {
      mark_absent (self, vote, spells);
      vote->quorate = find_vote_quorum (self, vote, event, spells);
    }
  else if (!is_reply && (self->meeting != NULL || self->has_attendance))
    vote->quorate = SAFEGUARD_QUORATE_UNDETERMINED;
  if (self->meeting == NULL)
    return TRUE;
  if (!is_reply && vote->quorate != SAFEGUARD_QUORATE_YES)
    g_hash_table_insert (self->awaited, vote, list_awaited (self, vote, spells));
  vote->body = g_strdup (self->meeting->body->id);
  vote->is_quorum_suggested = safeguard_meeting_is_suggested (self->meeting);
  vote->is_allowed_by_chair = vote->quorate == SAFEGUARD_QUORATE_CHAIR_DECIDES
                              && g_hash_table_contains (self->done, SAFEGUARD_MEETING_STEP_QUORUM);
  /* A vote that is entered later must not move the due date for notifying. */
  vote->day = MIN (day, self->meeting->moment.day);

  return TRUE;
}

static void
add_parts (const Reader *self)
{
  for (guint i = 0, n = 0; i < self->events->len; i++)
    {
      SafeguardEvent *event = self->events->pdata[i];

      if (safeguard_meeting_event_get_type_of (event) != SAFEGUARD_MEETING_VOTE)
        continue;

      SafeguardVoteRuling *ruling = safeguard_vote_ruling_new (self->votes->pdata[n++]);
      const char *step = safeguard_vote_ruling_find_notify_step (ruling);
      g_autofree char *id
          = step != NULL ? safeguard_item_make_id (step, safeguard_event_get_id (event), NULL)
                         : NULL;

      ruling->is_followed_up = id != NULL && g_hash_table_contains (self->done, id);
      safeguard_result_take_part (self->result, ruling);
    }
}

static gboolean
read_business (Reader *self, GError **error)
{
  index_interests (self);
  if (self->sitting != NULL)
    index_items (self);
  for (guint i = 0, n_before = 0; i < self->events->len; i++)
    {
      SafeguardEvent *event = self->events->pdata[i];
      SafeguardMeetingEventType type = safeguard_meeting_event_get_type_of (event);

      if (is_counted_movement (self, event))
        n_before++;
      else if (type == SAFEGUARD_MEETING_DECISION || type == SAFEGUARD_MEETING_DECISION_CONFIRMED)
        add_decision (self, event, n_before);
      else if (type == SAFEGUARD_MEETING_VOTE && !add_vote (self, event, n_before, error))
        return safeguard_error_explain_event (error, event, safeguard_event_get_id (event));
    }
  add_sign_offs (self);
  add_parts (self);
  if (self->votes->len > 0 && g_hash_table_size (self->done) > 0)
    safeguard_meeting_settle_votes (self->result);

  return TRUE;
}

gboolean
safeguard_meeting_add_votes (SafeguardResult *result, GError **error)
{
  const SafeguardMeetingRuling *ruling
      = safeguard_result_find_part (result, SAFEGUARD_TYPE_MEETING_RULING);
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);
  gboolean has_attendance
      = safeguard_meeting_events_find (events, SAFEGUARD_MEETING_ATTENDED) != NULL;
  const SafeguardSitting *sitting = ruling != NULL && has_attendance ? ruling->sitting : NULL;
  g_autoptr (SafeguardRoll) roll
      = sitting != NULL ? safeguard_roll_start (sitting->meeting, sitting->movements) : NULL;
  g_autoptr (GHashTable) done = safeguard_step_done_index (result);
  g_autoptr (GHashTable) interests = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL,
                                                               (GDestroyNotify)g_hash_table_unref);
  g_autoptr (GHashTable) items = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL, g_free);
  g_autoptr (GPtrArray) votes = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GHashTable) motions = safeguard_motions_new ();
  g_autoptr (GHashTable) by_id = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) dates = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) earlier = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) later = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) awaited
      = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify)g_hash_table_unref);
  Reader reader = {.result = result,
                   .meeting = ruling != NULL ? ruling->meeting : NULL,
                   .sitting = sitting,
                   .roll = roll,
                   .has_attendance = has_attendance,
                   .events = events,
                   .done = done,
                   .interests = interests,
                   .items = items,
                   .motions = motions,
                   .votes = votes,
                   .by_id = by_id,
                   .dates = dates,
                   .earlier = earlier,
                   .later = later,
                   .awaited = awaited};

  safeguard_meeting_state (result)->quorums = g_hash_table_new (g_str_hash, g_str_equal);
  safeguard_meeting_state (result)->unplaced = g_hash_table_new (g_str_hash, g_str_equal);
  if (sitting != NULL && safeguard_meeting_is_suggested (ruling->meeting))
    safeguard_meeting_state (result)->own_quorum
        = g_hash_table_lookup (done, SAFEGUARD_MEETING_STEP_OWN_QUORUM);

  return read_business (&reader, error);
}
