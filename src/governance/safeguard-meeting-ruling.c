/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-meeting-private.h"

#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-meeting-summary-private.h"
#include "safeguard-nick-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-question-private.h"
#include "safeguard-sitting-private.h"
#include "safeguard-unreadable-events-private.h"

#include <string.h>

/**
 * SafeguardMeetingRuling:
 *
 * Whether a meeting was quorate, at a moment and at each of its items, from who was
 * there then; what would make it so; and who does not count, and why. Immutable; may be
 * shared between threads.
 *
 * Since: 1.0
 */
G_DEFINE_FINAL_TYPE (SafeguardMeetingRuling, safeguard_meeting_ruling, SAFEGUARD_TYPE_RULING)

static void
safeguard_meeting_ruling_finalize (GObject *object)
{
  SafeguardMeetingRuling *self = SAFEGUARD_MEETING_RULING (object);

  safeguard_quorum_answer_clear (&self->answer);
  g_clear_pointer (&self->items, safeguard_index_free);
  g_clear_pointer (&self->sitting, safeguard_sitting_free);
  g_free (self->spells);
  g_free (self->item_answers);
  g_clear_object (&self->meeting);

  G_OBJECT_CLASS (safeguard_meeting_ruling_parent_class)->finalize (object);
}

static void
add_gap (SafeguardMeetingRuling *self, const char *id, GPtrArray *out)
{
  safeguard_gaps_add (self->meeting->governance->gaps, id, out);
}

/* What is left open of those who were there: as what they sit, or whether they may stand in. */
static void
add_seat_gaps (SafeguardMeetingRuling *self, GPtrArray *out)
{
  for (guint i = 0; i < self->meeting->attendees->len; i++)
    {
      const SafeguardAttendee *attendee = g_ptr_array_index (self->meeting->attendees, i);

      if (attendee->seat != NULL)
        add_gap (self, attendee->seat->gap, out);
      if (safeguard_meeting_is_stranger (self->meeting, attendee))
        add_gap (self, self->meeting->governance->substitutes_gap, out);
    }
}

/* What leaves the quorum open. */
static void
add_quorum_gaps (SafeguardMeetingRuling *self, GPtrArray *out)
{
  SafeguardGovernance *governance = self->meeting->governance;
  const SafeguardDecision *quorum = self->meeting->body->quorum;

  if (self->answer.two_seats_open)
    add_gap (self, governance->two_seats_gap, out);
  else if (self->answer.seats_open)
    add_seat_gaps (self, out);
  else if (quorum->table != NULL)
    safeguard_decision_add_undecided (quorum, self->answer.facts, governance->gaps, out);
  else
    add_gap (self, quorum->gap, out);
}

static void
safeguard_meeting_ruling_add_undecided (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardMeetingRuling *self = SAFEGUARD_MEETING_RULING (ruling);

  if (self->answer.answer == SAFEGUARD_QUORATE_UNDECIDED)
    add_quorum_gaps (self, out);
  add_gap (self, self->meeting->body->gap, out);
  add_seat_gaps (self, out);
}

static void
safeguard_meeting_ruling_add_questions (SafeguardRuling *ruling, GPtrArray *out)
{
  static const char *const to[] = {NULL};
  SafeguardMeetingRuling *self = SAFEGUARD_MEETING_RULING (ruling);

  if (self->answer.unconfirmed == NULL)
    return;

  g_autofree char *ask = safeguard_meeting_ask_authority (self->meeting, self->answer.unconfirmed);

  g_ptr_array_add (out, safeguard_question_new ("authority", ask, NULL, to, FALSE));
}

SafeguardRoll *
safeguard_meeting_ruling_call_roll (const SafeguardMeetingRuling *self)
{
  if (!self->is_whole)
    return safeguard_roll_new (self->meeting, &self->at);

  SafeguardRoll *roll = safeguard_roll_start (self->meeting, self->sitting->movements);

  safeguard_roll_move (roll, self->sitting->assembled);

  return roll;
}

static void
judge_items_in_sitting (SafeguardMeetingRuling *self)
{
  for (guint i = 0; i < self->meeting->items->len; i++)
    {
      SafeguardMoment at
          = safeguard_meeting_item_get_moment (self->meeting, self->meeting->items->pdata[i]);
      SafeguardSpells spells = safeguard_sitting_place (
          self->sitting, &at, safeguard_sitting_count_before (self->sitting, &at));

      self->spells[i] = spells.first;
      self->item_answers[i] = (guint8)safeguard_sitting_get_quorum (self->sitting, spells);
    }
}

/* Judges each spell that has an item. */
static void
judge_items_by_time (SafeguardMeetingRuling *self, SafeguardRoll *roll)
{
  SafeguardMeeting *meeting = self->meeting;
  guint n = meeting->items->len;
  guint n_spells = safeguard_record_get_n_events (SAFEGUARD_RECORD (meeting)) + 1;
  g_autofree guint8 *answers = g_new0 (guint8, n_spells);
  SafeguardQuorumAnswer judged;

  for (guint i = 0; i < n; i++)
    {
      const SafeguardMeetingItem *item = g_ptr_array_index (meeting->items, i);
      SafeguardMoment moment = safeguard_meeting_item_get_moment (meeting, item);

      self->spells[i] = safeguard_roll_find_spell (roll, &moment);
      answers[self->spells[i]] = SAFEGUARD_QUORATE_UNDETERMINED;
    }
  for (guint spell = 0; spell < n_spells; spell++)
    if (answers[spell] != 0)
      {
        safeguard_roll_move (roll, spell);
        safeguard_quorum_judge_roll (roll, &judged);
        safeguard_quorum_answer_clear (&judged);
        answers[spell] = (guint8)judged.answer;
      }
  for (guint i = 0; i < n; i++)
    self->item_answers[i] = answers[self->spells[i]];
}

static void
judge (SafeguardMeetingRuling *self)
{
  const GPtrArray *items = self->meeting->items;
  g_autoptr (SafeguardRoll) roll = safeguard_meeting_ruling_call_roll (self);

  safeguard_quorum_judge_roll (roll, &self->answer);
  self->items = safeguard_index_new ();
  self->spells = g_new0 (guint, (gsize)items->len + 1);
  self->item_answers = g_new0 (guint8, (gsize)items->len + 1);
  for (guint i = 0; i < items->len; i++)
    safeguard_index_add (self->items, ((SafeguardMeetingItem *)items->pdata[i])->id, i);
  if (self->is_whole)
    judge_items_in_sitting (self);
  else
    judge_items_by_time (self, roll);
}

static char *
answer_of (gint32 rank, gconstpointer rules)
{
  return g_strdup (safeguard_nick (SAFEGUARD_TYPE_QUORATE, rank));
}

static SafeguardExplained
explain (SafeguardMeetingRuling *self)
{
  return (SafeguardExplained){self->meeting->body->quorum->table, self->answer.facts, answer_of,
                              NULL, FALSE};
}

static void
write_missing (GListModel *missing, gboolean complete, SafeguardJson *builder)
{
  safeguard_json_add_list (builder, "missing", missing, safeguard_change_write);
  safeguard_json_add_boolean (builder, "missing_complete", complete);
}

/* What is missing is worked out once for all items at which the same people were there. */
static void
write_items (SafeguardMeetingRuling *self, SafeguardRoll *roll, SafeguardJson *builder)
{
  SafeguardMeeting *meeting = self->meeting;
  guint n_spells = safeguard_record_get_n_events (SAFEGUARD_RECORD (meeting)) + 1;
  g_autoptr (GPtrArray) missing = g_ptr_array_new_with_free_func (g_object_unref);
  g_autofree gboolean *complete = g_new0 (gboolean, n_spells);
  g_autofree guint *places = g_new0 (guint, n_spells);

  for (guint i = 0; i < meeting->items->len; i++)
    places[self->spells[i]] = 1;
  for (guint spell = 0; spell < n_spells; spell++)
    if (places[spell] != 0)
      {
        safeguard_roll_move (roll, spell);
        g_ptr_array_add (missing, safeguard_quorum_find_missing (roll, &complete[spell]));
        places[spell] = missing->len;
      }
  safeguard_json_begin_list (builder, "items");
  for (guint i = 0; i < meeting->items->len; i++)
    {
      const SafeguardMeetingItem *item = g_ptr_array_index (meeting->items, i);
      SafeguardMoment moment = safeguard_meeting_item_get_moment (meeting, item);
      g_autofree char *at = safeguard_moment_to_iso (&moment);
      guint spell = self->spells[i];

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", item->id);
      safeguard_json_add_text (builder, "at", at);
      safeguard_json_add_nick (builder, "quorate", SAFEGUARD_TYPE_QUORATE, self->item_answers[i]);
      write_missing (g_ptr_array_index (missing, places[spell] - 1), complete[spell], builder);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

static void
write_absent (const SafeguardRoll *roll, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) absent = safeguard_roll_list_absent (roll);

  safeguard_json_begin_list (builder, "absent");
  for (guint i = 0; i < absent->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (absent, i);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "seat", seat->id);
      safeguard_json_add_text (builder, "name", seat->name);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

static void
safeguard_meeting_ruling_write_result (SafeguardRuling *ruling, SafeguardJson *builder)
{
  SafeguardMeetingRuling *self = SAFEGUARD_MEETING_RULING (ruling);
  const SafeguardDecision *quorum = self->meeting->body->quorum;
  SafeguardExplained explained = explain (self);
  g_autofree char *when = safeguard_moment_to_iso (&self->meeting->moment);
  gboolean complete;
  g_autoptr (SafeguardRoll) roll = safeguard_meeting_ruling_call_roll (self);
  g_autoptr (GListModel) missing = safeguard_quorum_find_missing (roll, &complete);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "body", self->meeting->body->id);
  safeguard_json_add_text (builder, "name", self->meeting->body->name);
  safeguard_json_add_text (builder, "when", when);
  safeguard_json_add_nick (builder, "quorate", SAFEGUARD_TYPE_QUORATE, (int)self->answer.answer);
  if (safeguard_meeting_ruling_is_in_doubt (self))
    safeguard_json_add_boolean (builder, "in_doubt", TRUE);
  safeguard_json_add_text (
      builder, "rule",
      self->answer.row != SAFEGUARD_NO_ROW
          ? safeguard_table_get_row (quorum->table, (guint)self->answer.row)->id
          : NULL);
  write_missing (missing, complete, builder);
  write_absent (roll, builder);
  write_items (self, roll, builder);
  safeguard_json_begin_list (builder, "trace");
  if (explained.table != NULL)
    safeguard_explained_write_trace (&explained, builder);
  safeguard_json_end_array (builder);
  safeguard_json_end_object (builder);
}

/* What the chair is to decide is not decided yet. */
static void
safeguard_meeting_ruling_conclude (SafeguardRuling *ruling, SafeguardConclusion *out)
{
  static const SafeguardAnswer of_quorums[]
      = {SAFEGUARD_ANSWER_UNDETERMINED, SAFEGUARD_ANSWER_YES,          SAFEGUARD_ANSWER_NO,
         SAFEGUARD_ANSWER_UNDETERMINED, SAFEGUARD_ANSWER_UNDETERMINED, SAFEGUARD_ANSWER_UNDECIDED};
  SafeguardMeetingRuling *self = SAFEGUARD_MEETING_RULING (ruling);

  out->subject = self->meeting->body->id;
  out->answer = of_quorums[self->answer.answer];
  out->moment = self->at;
}

static void
safeguard_meeting_ruling_class_init (SafeguardMeetingRulingClass *klass)
{
  SafeguardRulingClass *ruling_class = SAFEGUARD_RULING_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = safeguard_meeting_ruling_finalize;
  ruling_class->add_findings = safeguard_meeting_ruling_add_findings;
  ruling_class->add_questions = safeguard_meeting_ruling_add_questions;
  ruling_class->add_undecided = safeguard_meeting_ruling_add_undecided;
  ruling_class->summarise = safeguard_meeting_ruling_summarise;
  ruling_class->write_result = safeguard_meeting_ruling_write_result;
  ruling_class->kind = "meeting";
  ruling_class->take_stance = safeguard_meeting_ruling_take_stance;
  ruling_class->conclude = safeguard_meeting_ruling_conclude;
}

static void
safeguard_meeting_ruling_init (SafeguardMeetingRuling *self)
{
}

/* What a meeting of the body rests on: its own rules and seats, not those of other bodies. */
static char **
list_places (const SafeguardGovernance *governance, const SafeguardBody *body)
{
  g_autoptr (GStrvBuilder) places = g_strv_builder_new ();
  g_autofree char *own = g_strconcat ("governance/bodies/", body->id, NULL);
  g_autofree char *quorum = g_strconcat ("governance/quorum/", body->id, NULL);

  g_strv_builder_add_many (places, "governance/one-person-two-seats", "governance/substitutes", own,
                           quorum, NULL);
  safeguard_governance_add_seat_places (governance, body->id, places);

  return g_strv_builder_end (places);
}

static SafeguardMeetingRuling *
make (SafeguardMeeting *meeting, SafeguardMoment at)
{
  SafeguardMeetingRuling *self = g_object_new (SAFEGUARD_TYPE_MEETING_RULING, NULL);

  safeguard_ruling_set_up (SAFEGUARD_RULING (self), meeting->governance->layers,
                           at.has_time ? at : SAFEGUARD_MOMENT_NONE);
  self->meeting = safeguard_meeting_copy (meeting);
  safeguard_ruling_check_unreadable (self, meeting);
  SAFEGUARD_RULING (self)->places = list_places (meeting->governance, meeting->body);
  self->at = at;

  return self;
}

SafeguardMeetingRuling *
safeguard_meeting_ruling_new (SafeguardMeeting *meeting, SafeguardMoment at)
{
  SafeguardMeetingRuling *self = make (meeting, at);

  judge (self);

  return self;
}

SafeguardMeetingRuling *
safeguard_meeting_ruling_new_sitting (SafeguardMeeting *meeting, const SafeguardMoment *at)
{
  SafeguardMeetingRuling *self = make (meeting, at != NULL ? *at : meeting->moment);

  self->sitting = safeguard_sitting_new (self->meeting);
  self->is_whole = at == NULL;
  judge (self);

  return self;
}

#define IS_FILLED(self) (SAFEGUARD_IS_MEETING_RULING (self) && (self)->meeting != NULL)

/**
 * safeguard_meeting_ruling_get_quorate:
 * @self: a ruling
 *
 * Gets whether the meeting was quorate at the time that was asked about. In the result of a record,
 * a meeting is quorate if its quorum assembled at any point.
 *
 * Returns: the answer
 *
 * Since: 1.0
 */
SafeguardQuorate
safeguard_meeting_ruling_get_quorate (SafeguardMeetingRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), SAFEGUARD_QUORATE_UNDETERMINED);

  return self->answer.answer;
}

/**
 * safeguard_meeting_ruling_get_item_quorate:
 * @self: a ruling
 * @item: the id of an item of the meeting
 * @error: return location for an error
 *
 * Gets whether the meeting was quorate when it came to an item.
 *
 * Errors: %SAFEGUARD_ERROR_WRONG_VALUE, naming the nearest, if the meeting had no such
 * item; the answer is undetermined then.
 *
 * Returns: the answer
 *
 * Since: 1.0
 */
SafeguardQuorate
safeguard_meeting_ruling_get_item_quorate (SafeguardMeetingRuling *self,
                                           const char *item,
                                           GError **error)
{
  g_return_val_if_fail (IS_FILLED (self), SAFEGUARD_QUORATE_UNDETERMINED);
  g_return_val_if_fail (item != NULL, SAFEGUARD_QUORATE_UNDETERMINED);
  g_return_val_if_fail (error == NULL || *error == NULL, SAFEGUARD_QUORATE_UNDETERMINED);

  int found = safeguard_index_find (self->items, item);

  if (found != SAFEGUARD_NOWHERE)
    return (SafeguardQuorate)self->item_answers[found];
  if (error == NULL)
    return SAFEGUARD_QUORATE_UNDETERMINED;

  g_autoptr (GPtrArray) ids = g_ptr_array_new ();
  for (guint i = 0; i < self->meeting->items->len; i++)
    g_ptr_array_add (ids,
                     ((SafeguardMeetingItem *)g_ptr_array_index (self->meeting->items, i))->id);
  g_ptr_array_add (ids, NULL);
  safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                       safeguard_nearest (item, (const char *const *)ids->pdata),
                       "the meeting has no agenda item called '%.80s'", item);
  return SAFEGUARD_QUORATE_UNDETERMINED;
}

/**
 * safeguard_meeting_ruling_get_missing:
 * @self: a ruling
 *
 * Gets what would make the meeting quorate: every way with the fewest people to come or
 * particulars to record, at most 16.
 *
 * Returns: (transfer full): a list of [class@Change]; empty if the meeting is quorate, or
 *   if no way is known
 *
 * Since: 1.0
 */
GListModel *
safeguard_meeting_ruling_get_missing (SafeguardMeetingRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);

  g_autoptr (SafeguardRoll) roll = safeguard_meeting_ruling_call_roll (self);

  return safeguard_quorum_find_missing (roll, NULL);
}

/**
 * safeguard_meeting_ruling_get_trace:
 * @self: a ruling
 *
 * Gets every rule of the quorum, in order, with what it needed of those present.
 *
 * Returns: (transfer full): a list of [class@Trace]; empty if no quorum is held
 *
 * Since: 1.0
 */
GListModel *
safeguard_meeting_ruling_get_trace (SafeguardMeetingRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);

  SafeguardExplained explained = explain (self);

  return explained.table != NULL ? safeguard_explained_trace (&explained)
                                 : safeguard_list_new_empty (SAFEGUARD_TYPE_TRACE);
}
