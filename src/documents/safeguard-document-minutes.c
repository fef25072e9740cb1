/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The minutes of a meeting: attendance, quorum, and each item with its votes, decisions and
 * actions. */
#include "safeguard-composer-private.h"

#include "safeguard-actions-private.h"
#include "safeguard-actors-partners-private.h"
#include "safeguard-kind-meeting-private.h"
#include "safeguard-link-private.h"
#include "safeguard-list-private.h"
#include "safeguard-meeting-motions-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-sitting-private.h"
#include "safeguard-step-done-private.h"
#include "safeguard-vote-steps-private.h"

/* "14:30", or NULL if the time is not known. */
static const char *
format_time (SafeguardComposer *self, const SafeguardMoment *moment)
{
  g_autoptr (GDateTime) time = moment->has_time ? safeguard_moment_to_clock (moment) : NULL;

  return time != NULL ? safeguard_composer_take (self, g_date_time_format (time, "%H:%M")) : NULL;
}

static void
add_details (SafeguardComposer *self, const SafeguardSchedule *schedule)
{
  SafeguardMeetingRuling *ruling = safeguard_result_get_meeting (self->result);
  g_autoptr (SafeguardMeeting) meeting = ruling != NULL ? g_object_ref (ruling->meeting) : NULL;

  /* The evaluation has already checked the group of a planned meeting. */
  if (meeting == NULL && schedule->body != NULL)
    meeting = safeguard_meeting_make (safeguard_policy_get_governance (self->context->policy, NULL),
                                      schedule->body, schedule->start, NULL);

  const char *group = meeting != NULL ? meeting->body->name : NULL;

  safeguard_paper_set_title (self->paper,
                             safeguard_composer_fill (self, "title", "group", group, NULL));
  if (schedule->state == SAFEGUARD_SCHEDULE_CANCELLED)
    safeguard_paper_add_notice (self->paper, safeguard_composer_text (self, "cancelled"));
  safeguard_composer_add_field (self, "date", safeguard_composer_date (self, schedule->start.day));
  safeguard_composer_add_field (self, "time", format_time (self, &schedule->start));
  safeguard_composer_add_field (self, "place",
                                safeguard_composer_or (self, schedule->place, "place-prompt"));
}

static void
put_name (SafeguardComposer *self, SafeguardListing *table, const char *name)
{
  safeguard_listing_put_text (
      table,
      safeguard_composer_or (self, safeguard_composer_capitalise (self, name), "not-recorded"));
}

/* "Member" is the default, so the post decides. */
static SafeguardPresence
find_capacity (const SafeguardAttendee *attendee)
{
  if (attendee->as != SAFEGUARD_PRESENCE_MEMBER || attendee->seat == NULL)
    return attendee->as;

  return attendee->seat->klass == SAFEGUARD_SEAT_ADVISER    ? SAFEGUARD_PRESENCE_ADVISER
         : attendee->seat->klass == SAFEGUARD_SEAT_OBSERVER ? SAFEGUARD_PRESENCE_OBSERVER
                                                            : SAFEGUARD_PRESENCE_MEMBER;
}

static void
add_attendees (SafeguardComposer *self, const SafeguardMeeting *meeting)
{
  static const SafeguardListingColumn columns[] = {
      {"person", "person", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"agency", "agency", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"role", "role", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"capacity", "capacity", SAFEGUARD_COLUMN_TEXT, FALSE},
      {0},
  };
  static const char *const capacities[] = {"member", "substitute", "observer", "adviser"};
  SafeguardListing *table = safeguard_composer_new_table (self, "attendance", columns);

  for (guint i = 0; i < meeting->attendees->len; i++)
    {
      const SafeguardAttendee *attendee = meeting->attendees->pdata[i];
      const char *id = safeguard_attendee_get_agency (attendee);
      const char *agency
          = id != NULL ? safeguard_actors_name_member (meeting->governance->actors, id) : NULL;
      const char *role = attendee->seat != NULL ? attendee->seat->name : attendee->role;
      /* A form that only ticks the members gives each one's role as the person. */
      gboolean is_unnamed
          = safeguard_name_matches (attendee->person, role, SAFEGUARD_NAME_OF_PERSON);

      safeguard_listing_put_text (table, is_unnamed ? safeguard_composer_text (self, "name-prompt")
                                                    : attendee->person);
      /* Some posts, such as the scrutineer, belong to no agency. */
      if (agency == NULL && attendee->seat != NULL)
        safeguard_listing_put_text (table, NULL);
      else
        put_name (self, table, agency);
      put_name (self, table,
                attendee->as == SAFEGUARD_PRESENCE_SUBSTITUTE && attendee->seat != NULL
                    ? safeguard_composer_fill (self, "standing-in", "member", role, NULL)
                    : role);
      safeguard_listing_put_text (
          table, safeguard_composer_text (self, capacities[find_capacity (attendee) - 1]));
    }
  safeguard_paper_take_table (self->paper, table);
}

static void
add_movements (SafeguardComposer *self)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (self->context->history);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      gboolean arrived = safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_ARRIVED;

      if (safeguard_meeting_event_is_movement (event))
        safeguard_paper_add_bullet (
            self->paper,
            safeguard_composer_fill (
                self, arrived ? "arrived" : "left", "person", safeguard_event_get_by (event),
                "time", format_time (self, safeguard_event_peek_moment (event)), NULL));
    }
}

static void
add_apologies (SafeguardComposer *self, SafeguardMeetingRuling *ruling)
{
  g_autoptr (GArray) all = safeguard_meeting_list_apologies (self->result);

  safeguard_composer_add_heading (self, 2, "apologies");
  if (all->len == 0)
    safeguard_composer_add_paragraph (self, "apologies-prompt");
  for (guint i = 0; i < all->len; i++)
    {
      const SafeguardApology *one = &g_array_index (all, SafeguardApology, i);
      const char *parts[] = {one->seat, one->agency != NULL ? safeguard_actors_name_member (
                                            ruling->meeting->governance->actors, one->agency)
                                                            : NULL};
      g_autoptr (GString) line = g_string_new (one->person);

      for (guint j = 0; j < G_N_ELEMENTS (parts); j++)
        if (parts[j] != NULL && line->len > 0)
          g_string_append_printf (
              line,
              g_str_has_suffix (line->str, ".") || (j > 0 && one->seat != NULL) ? " (%s)" : ", %s",
              parts[j]);
        else if (parts[j] != NULL)
          g_string_append (line, safeguard_composer_capitalise (self, parts[j]));
      safeguard_paper_add_bullet (self->paper, line->str);
    }
}

static void
add_attendance (SafeguardComposer *self, SafeguardMeetingRuling *ruling)
{
  safeguard_composer_add_heading (self, 1, "attendance");
  if (ruling != NULL && ruling->meeting->attendees->len > 0)
    add_attendees (self, ruling->meeting);
  else
    safeguard_composer_add_paragraph (self, "attendance-prompt");
  add_movements (self);
  add_apologies (self, ruling);
}

static void
add_quorum_changes (SafeguardComposer *self, const SafeguardSitting *sitting)
{
  for (guint spell = sitting->first; (spell = safeguard_sitting_find_change (sitting, spell)) != 0;)
    {
      SafeguardEvent *cause = safeguard_sitting_get_cause (sitting, spell);
      const char *id = sitting->answers[spell] != SAFEGUARD_QUORATE_YES ? "quorum-lost"
                       : spell == sitting->assembled                    ? "quorum-gained"
                                                                        : "quorum-regained";

      safeguard_paper_add_paragraph (
          self->paper,
          safeguard_composer_fill (self, id, "person", safeguard_event_get_by (cause), "time",
                                   format_time (self, safeguard_event_peek_moment (cause)), NULL));
    }
}

static const char *
choose_substitute_wording (const SafeguardMeeting *meeting, const SafeguardAttendee *substitute)
{
  SafeguardRecorded authority = safeguard_meeting_find_authority (meeting, substitute);

  if (authority != SAFEGUARD_RECORDED_YES)
    return authority == SAFEGUARD_RECORDED_NO ? "substitute-unauthorised" : "substitute-unknown";
  if (substitute->authority == SAFEGUARD_RECORDED_YES)
    return "substitute-authorised";

  return safeguard_meeting_is_named (meeting, substitute) ? "substitute-named"
                                                          : "substitute-allowed";
}

static void
add_substitutes (SafeguardComposer *self, const SafeguardMeeting *meeting)
{
  for (guint i = 0; i < meeting->attendees->len; i++)
    {
      const SafeguardAttendee *one = meeting->attendees->pdata[i];

      if (one->as != SAFEGUARD_PRESENCE_SUBSTITUTE || (one->seat == NULL && one->agency == NULL))
        continue;

      const char *member
          = one->seat != NULL
                ? one->seat->name
                : safeguard_actors_name_member (meeting->governance->actors, one->agency);

      safeguard_paper_add_paragraph (
          self->paper, safeguard_composer_fill (self, choose_substitute_wording (meeting, one),
                                                "person", one->person, "member", member, NULL));
    }
}

/* Whether the chair had to rule on the meeting, or on some of its business. */
static gboolean
needs_chairs_ruling (SafeguardResult *result, SafeguardMeetingRuling *ruling)
{
  g_autoptr (GArray) decisions = safeguard_meeting_list_decisions (result);

  for (guint i = 0; i < decisions->len; i++)
    {
      const SafeguardMeetingDecision *one = &g_array_index (decisions, SafeguardMeetingDecision, i);

      if ((one->vote != NULL ? one->vote->vote->quorate
                             : safeguard_meeting_get_decision_quorum (result, one->event))
          == SAFEGUARD_QUORATE_CHAIR_DECIDES)
        return TRUE;
    }

  return ruling->answer.answer == SAFEGUARD_QUORATE_CHAIR_DECIDES;
}

static gboolean
has_business (SafeguardComposer *self)
{
  static const SafeguardMeetingEventType types[]
      = {SAFEGUARD_MEETING_ITEM, SAFEGUARD_MEETING_VOTE, SAFEGUARD_MEETING_DECISION,
         SAFEGUARD_MEETING_DISCUSSION, SAFEGUARD_MEETING_ACTION_REVIEWED};
  const GPtrArray *events = safeguard_history_get_events (self->context->history);

  for (guint i = 0; i < G_N_ELEMENTS (types); i++)
    if (safeguard_meeting_events_find (events, types[i]) != NULL)
      return TRUE;

  return self->context->action_events != NULL && self->context->action_events->len > 0;
}

/* The step records that the chair ruled. Only the business shows which way. */
static void
add_chairs_ruling (SafeguardComposer *self)
{
  g_autoptr (GHashTable) done = safeguard_step_done_index (self->result);
  SafeguardEvent *step = g_hash_table_lookup (done, SAFEGUARD_MEETING_STEP_QUORUM);

  /* A later meeting's confirmation completes the step too, but is not a ruling by the chair. */
  if (step == NULL || safeguard_event_id_is_copy (safeguard_event_get_id (step)))
    safeguard_composer_add_paragraph (self, "chair-prompt");
  else
    safeguard_composer_add_paragraph (self,
                                      has_business (self) ? "chair-went-ahead" : "chair-ruled");
}

static void
add_quorum (SafeguardComposer *self, SafeguardMeetingRuling *ruling)
{
  safeguard_composer_add_heading (self, 1, "quorum");
  if (ruling == NULL || ruling->meeting->attendees->len == 0
      || safeguard_meeting_ruling_get_quorate (ruling) == SAFEGUARD_QUORATE_UNDECIDED)
    {
      safeguard_composer_add_paragraph (self, "quorum-prompt");
      return;
    }

  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (ruling));

  safeguard_paper_add_paragraph (self->paper, safeguard_summary_get_headline (summary));
  add_quorum_changes (self, ruling->sitting);
  add_substitutes (self, ruling->meeting);
  if (needs_chairs_ruling (self->result, ruling))
    add_chairs_ruling (self);
  if (safeguard_meeting_is_suggested (ruling->meeting))
    safeguard_composer_add_paragraph (self, "suggested-quorum");
}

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
                      entry->place >= 0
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

/* The ids of the checklist's items that are done. (transfer container) */
static GHashTable *
index_done (SafeguardResult *result)
{
  const GPtrArray *items = safeguard_result_peek_plan (result)->items;
  GHashTable *done = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

      if (item->state == SAFEGUARD_ITEM_STATE_DONE)
        g_hash_table_add (done, (gpointer)item->id);
    }

  return done;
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
    safeguard_composer_add_field (self, "vote-time", format_time (self, at));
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

static void
add_vote (SafeguardComposer *self,
          SafeguardVoteRuling *ruling,
          guint level,
          SafeguardEvent *event,
          GHashTable *done)
{
  SafeguardVote *vote = ruling->vote;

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

/* --- the agenda */

/* The events under one item. */
typedef struct
{
  const char *name;
  GPtrArray *decisions, *votes, *actions, *interests, *discussion;
  SafeguardQuorate quorate; /* 0 unless the item has its own event */
  gboolean is_early;        /* it began before the quorum assembled */
} Item;

typedef struct
{
  GPtrArray *items; /* the first has the events that name no item */
  GHashTable *by_name;
  GHashTable *rulings; /* from the event of a vote to its result */
  GHashTable *done;
} Agenda;

static void
free_item (gpointer data)
{
  Item *item = data;

  g_ptr_array_unref (item->decisions);
  g_ptr_array_unref (item->votes);
  g_ptr_array_unref (item->actions);
  g_ptr_array_unref (item->interests);
  g_ptr_array_unref (item->discussion);
  g_free (item);
}

static Item *
append_item (Agenda *agenda, const char *name)
{
  Item *item = g_new (Item, 1);

  *item = (Item){name,
                 g_ptr_array_new (),
                 g_ptr_array_new (),
                 g_ptr_array_new (),
                 g_ptr_array_new (),
                 g_ptr_array_new ()};
  g_ptr_array_add (agenda->items, item);
  if (name != NULL)
    g_hash_table_insert (agenda->by_name, (char *)name, item);

  return item;
}

/* An item needs no event of its own. */
static Item *
ensure_item (Agenda *agenda, const char *name)
{
  Item *item = name != NULL ? g_hash_table_lookup (agenda->by_name, name) : agenda->items->pdata[0];

  return item != NULL ? item : append_item (agenda, name);
}

static Item *
find_item (Agenda *agenda, SafeguardEvent *event)
{
  return ensure_item (agenda, safeguard_event_peek_particular (event, "item"));
}

static void
fill_agenda (SafeguardComposer *self, SafeguardMeetingRuling *ruling, Agenda *agenda)
{
  const GPtrArray *votes = safeguard_list_peek_all (safeguard_result_get_votes (self->result));
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (self->context->history);
  const GPtrArray *actions = self->context->action_events;
  const SafeguardNode *planned = safeguard_meeting_read_schedule (self->result).items;

  append_item (agenda, NULL);
  if (planned != NULL)
    SAFEGUARD_NODE_FOREACH (item, planned)
      ensure_item (agenda, item->text);
  for (guint i = 0; ruling != NULL && i < ruling->meeting->items->len; i++)
    {
      Item *item
          = ensure_item (agenda, ((SafeguardMeetingItem *)ruling->meeting->items->pdata[i])->id);

      item->quorate = ruling->item_answers[i];
      item->is_early = ruling->answer.answer == SAFEGUARD_QUORATE_YES
                       && item->quorate != SAFEGUARD_QUORATE_UNDETERMINED
                       && ruling->spells[i] < ruling->sitting->assembled;
    }
  for (guint i = 0, n = 0; i < events->len; i++)
    if (safeguard_meeting_event_get_type_of (events->pdata[i]) == SAFEGUARD_MEETING_DECISION)
      g_ptr_array_add (find_item (agenda, events->pdata[i])->decisions, events->pdata[i]);
    else if (safeguard_meeting_event_get_type_of (events->pdata[i]) == SAFEGUARD_MEETING_INTEREST)
      g_ptr_array_add (find_item (agenda, events->pdata[i])->interests, events->pdata[i]);
    else if (safeguard_meeting_event_get_type_of (events->pdata[i]) == SAFEGUARD_MEETING_DISCUSSION)
      g_ptr_array_add (find_item (agenda, events->pdata[i])->discussion, events->pdata[i]);
    else if (safeguard_meeting_event_get_type_of (events->pdata[i]) == SAFEGUARD_MEETING_VOTE)
      {
        g_ptr_array_add (find_item (agenda, events->pdata[i])->votes, events->pdata[i]);
        g_hash_table_insert (agenda->rulings, events->pdata[i], votes->pdata[n++]);
      }
  for (guint i = 0; actions != NULL && i < actions->len; i++)
    if (g_str_equal (safeguard_event_get_event_type (actions->pdata[i]),
                     SAFEGUARD_PLAN_EVENT_AGREED))
      g_ptr_array_add (find_item (agenda, actions->pdata[i])->actions, actions->pdata[i]);
}

/* Votes have headings, so they come last. */
static void
add_decisions (SafeguardComposer *self, const Agenda *agenda, const Item *item)
{
  for (guint i = 0; i < item->decisions->len; i++)
    {
      SafeguardEvent *event = item->decisions->pdata[i];
      SafeguardQuorate quorate = safeguard_meeting_get_decision_quorum (self->result, event);

      safeguard_composer_add_field (self, "decision",
                                    safeguard_event_peek_particular (event, "what"));
      if (quorate == SAFEGUARD_QUORATE_NO)
        safeguard_composer_add_paragraph (self, "decision-not-quorate");
      else if (quorate == SAFEGUARD_QUORATE_UNDETERMINED)
        safeguard_composer_add_paragraph (self, "decision-quorum-unknown");
      if (safeguard_meeting_decision_lacks_vote (self->result, event))
        safeguard_composer_add_paragraph (self, "decision-needs-vote");
    }
  for (guint i = 0; i < item->votes->len; i++)
    add_vote (self, g_hash_table_lookup (agenda->rulings, item->votes->pdata[i]),
              item->name != NULL ? 3 : 2, item->votes->pdata[i], agenda->done);
}

/* Minutes give each action as it was agreed, without later changes. */
static void
add_actions (SafeguardComposer *self, const Item *item, guint level, const char *heading)
{
  static const SafeguardListingColumn columns[] = {
      {"reference", "reference", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"action", "action", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"owner", "owner", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"due", "due", SAFEGUARD_COLUMN_TEXT, FALSE},
      {0},
  };

  if (item->actions->len == 0)
    return;

  SafeguardListing *table = safeguard_composer_new_table (self, "actions", columns);
  const SafeguardActors *actors = self->result->actions->actors;

  safeguard_composer_add_heading (self, level, heading);
  for (guint i = 0; i < item->actions->len; i++)
    {
      SafeguardEvent *event = item->actions->pdata[i];
      const char *owner = safeguard_event_peek_particular (event, "owner");
      SafeguardDayNumber due = 0;

      safeguard_listing_put_text (table, safeguard_event_peek_particular (event, "action"));
      safeguard_listing_put_text (table, safeguard_event_peek_particular (event, "what"));
      put_name (self, table,
                owner != NULL && actors != NULL ? safeguard_actors_name_member (actors, owner)
                                                : owner);
      put_name (self, table,
                safeguard_event_read_day (event, "due", &due, NULL)
                    ? safeguard_composer_date (self, due)
                    : NULL);
    }
  safeguard_paper_take_table (self->paper, table);
}

static void
add_item_quorum (SafeguardComposer *self, SafeguardMeetingRuling *ruling, const Item *item)
{
  static const char *const ids[] = {[SAFEGUARD_QUORATE_YES] = "item-quorate",
                                    [SAFEGUARD_QUORATE_NO] = "item-not-quorate",
                                    [SAFEGUARD_QUORATE_CHAIR_DECIDES] = "item-not-quorate",
                                    [SAFEGUARD_QUORATE_UNDETERMINED] = "item-quorum-unknown",
                                    [SAFEGUARD_QUORATE_UNDECIDED] = "item-quorum-unknown"};

  if (item->quorate != 0 && ruling->meeting->attendees->len > 0
      && item->quorate != safeguard_meeting_ruling_get_quorate (ruling))
    safeguard_composer_add_paragraph (self,
                                      item->is_early ? "item-before-quorum" : ids[item->quorate]);
}

static void
add_interests (SafeguardComposer *self, SafeguardMeetingRuling *ruling, const Item *item)
{
  for (guint i = 0; i < item->interests->len; i++)
    {
      SafeguardEvent *event = item->interests->pdata[i];
      const char *who = safeguard_event_peek_particular (event, "person");
      gboolean stood_aside
          = g_strcmp0 (safeguard_event_peek_particular (event, "stood-aside"), "true") == 0;

      if (who == NULL && ruling != NULL)
        who = safeguard_composer_capitalise (
            self, safeguard_actors_name_member (
                      ruling->meeting->governance->actors,
                      safeguard_meeting_find_declarer (ruling->meeting, event)));
      safeguard_paper_add_paragraph (
          self->paper, safeguard_composer_fill (
                           self, stood_aside ? "interest-stood-aside" : "interest", "who", who,
                           "what", safeguard_event_peek_particular (event, "what"), NULL));
    }
}

static void
add_discussion (SafeguardComposer *self, const Item *item)
{
  for (guint i = 0; i < item->discussion->len; i++)
    safeguard_paper_add_paragraph (
        self->paper, safeguard_event_peek_particular (item->discussion->pdata[i], "what"));
}

static void
put_progress (SafeguardComposer *self, SafeguardListing *table, SafeguardEvent *event)
{
  const char *status = safeguard_event_peek_particular (event, "status");
  const char *what = safeguard_event_peek_particular (event, "what");
  g_autofree char *reference = g_strconcat (safeguard_event_peek_particular (event, "meeting"), "/",
                                            safeguard_event_peek_particular (event, "action"),
                                            what != NULL ? ": " : NULL, what, NULL);
  gboolean is_completed = g_str_equal (status, "completed");
  const char *field = is_completed ? SAFEGUARD_FIELD_COMPLETED_ON : "due";
  SafeguardDayNumber day = 0;
  gboolean has_day = safeguard_event_read_day (event, field, &day, NULL) && day != 0;
  const char *id = is_completed && has_day           ? "status-completed-on"
                   : is_completed                    ? "status-completed"
                   : g_str_equal (status, "dropped") ? "status-dropped"
                   : has_day                         ? "status-new-date"
                                                     : "status-open";

  safeguard_listing_put_text (table, reference);
  safeguard_listing_put_text (table, safeguard_event_peek_particular (event, "progress"));
  safeguard_listing_put_text (
      table, safeguard_composer_fill (self, id, "date", safeguard_composer_date (self, day), NULL));
}

static void
add_matters_arising (SafeguardComposer *self)
{
  static const SafeguardListingColumn columns[] = {
      {"action", "action", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"progress", "progress", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"status", "status", SAFEGUARD_COLUMN_TEXT, FALSE},
      {0},
  };

  if (safeguard_result_find_table (self->result, "matters-arising") == NULL)
    return;

  g_autoptr (GPtrArray) events = safeguard_history_sort_events (self->context->history);
  SafeguardListing *table = safeguard_composer_new_table (self, "matters", columns);

  safeguard_composer_add_heading (self, 1, "matters");
  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const char *what = safeguard_event_peek_particular (event, "what");

      if (safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_ACTION_REVIEWED)
        put_progress (self, table, event);
      if (safeguard_meeting_event_get_type_of (event) != SAFEGUARD_MEETING_DECISION_CONFIRMED)
        continue;

      const char *id = !safeguard_meeting_can_confirm (self->result, event) ? "unconfirmed"
                       : what != NULL                                       ? "confirmed"
                                                                            : "confirmed-all";

      safeguard_paper_add_paragraph (
          self->paper, safeguard_composer_fill (self, id, "meeting",
                                                safeguard_event_peek_particular (event, "meeting"),
                                                "what", what, NULL));
    }
  safeguard_paper_take_table (self->paper, table);
}

/* Adds whatever names no item. The flags say what the items above had. */
static void
add_others (SafeguardComposer *self,
            const Agenda *agenda,
            gboolean had_decisions,
            gboolean had_actions)
{
  const Item *others = agenda->items->pdata[0];
  gboolean has_decisions = others->decisions->len + others->votes->len > 0;

  if (has_decisions || !had_decisions)
    safeguard_composer_add_heading (self, 1, had_decisions ? "other-votes" : "votes");
  if (!has_decisions && !had_decisions)
    safeguard_composer_add_paragraph (self, "no-votes");
  add_decisions (self, agenda, others);
  add_actions (self, others, 1, had_actions ? "other-actions" : "actions");
  if (had_actions || others->actions->len > 0)
    return;
  safeguard_composer_add_heading (self, 1, "actions");
  safeguard_composer_add_paragraph (self, "actions-prompt");
}

static gboolean
was_taken (const Item *item)
{
  return item->quorate != 0 || item->decisions->len + item->votes->len + item->actions->len > 0;
}

static void
add_agenda (SafeguardComposer *self, SafeguardMeetingRuling *ruling)
{
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (free_item);
  g_autoptr (GHashTable) by_name = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL, NULL);
  g_autoptr (GHashTable) rulings = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) done = index_done (self->result);
  Agenda agenda = {items, by_name, rulings, done};
  gboolean had_decisions = FALSE, had_actions = FALSE;

  fill_agenda (self, ruling, &agenda);

  const Item *general = items->pdata[0];

  if (general->interests->len > 0)
    safeguard_composer_add_heading (self, 1, "interests");
  add_interests (self, ruling, general);
  add_matters_arising (self);
  safeguard_composer_add_heading (self, 1, "items");
  add_discussion (self, general);
  if (items->len == 1 && general->discussion->len == 0)
    safeguard_composer_add_paragraph (self, "items-prompt");
  for (guint i = 1; i < items->len; i++)
    {
      const Item *item = items->pdata[i];

      safeguard_paper_add_heading (self->paper, 2, item->name);
      add_item_quorum (self, ruling, item);
      add_interests (self, ruling, item);
      add_discussion (self, item);
      if (item->discussion->len == 0)
        safeguard_composer_add_paragraph (self,
                                          was_taken (item) ? "item-prompt" : "planned-item-prompt");
      add_decisions (self, &agenda, item);
      add_actions (self, item, 3, "actions");
      had_decisions |= item->decisions->len + item->votes->len > 0;
      had_actions |= item->actions->len > 0;
    }
  add_others (self, &agenda, had_decisions, had_actions);
}

static void
compose (SafeguardComposer *self)
{
  SafeguardMeetingRuling *ruling = safeguard_result_get_meeting (self->result);

  SafeguardSchedule schedule = safeguard_meeting_read_schedule (self->result);

  add_details (self, &schedule);
  add_attendance (self, ruling);
  add_quorum (self, ruling);
  add_agenda (self, ruling);
  safeguard_composer_add_heading (self, 1, "approval");
  safeguard_composer_add_field (self, "chair", schedule.chair != NULL ? schedule.chair : "");
  safeguard_composer_add_field (self, "signature", "");
  safeguard_composer_add_field (self, "date-signed", "");
}

const SafeguardDocumentType safeguard_document_type_minutes = {
    .name = "minutes",
    .kind = "meeting",
    /* A meeting can discuss a child, or vote on notifying an incident. */
    .is_about_case = TRUE,
    .compose = compose,
};
