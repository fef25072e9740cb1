/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-meeting-private.h"
#include "safeguard-join-private.h"

/* Findings name bodies, seats and agencies, never a person. */

static void
add_answer (SafeguardMeetingRuling *self, GPtrArray *out)
{
  static const char *const codes[] = {"",
                                      "quorate",
                                      "not-quorate",
                                      "quorum-chair-decides",
                                      "quorum-undetermined",
                                      "quorum-undecided"};
  const SafeguardBody *body = self->meeting->body;
  const SafeguardQuorumAnswer *answer = &self->answer;
  const char *code = codes[answer->answer];

  if (answer->answer == SAFEGUARD_QUORATE_NO && safeguard_meeting_is_suggested (self->meeting))
    code = "suggested-quorum-not-met";
  if (answer->row != SAFEGUARD_NO_ROW)
    g_ptr_array_add (out, safeguard_finding_new (
                              code, safeguard_decision_get_citations (body->quorum, answer->row),
                              NULL, "body", body->name, "row",
                              safeguard_table_get_row (body->quorum->table, (guint)answer->row)->id,
                              NULL));
  else
    g_ptr_array_add (out,
                     safeguard_finding_new (body->quorum->table == NULL ? "quorum-not-held" : code,
                                            body->quorum->table == NULL ? body->citations : NULL,
                                            NULL, "body", body->name, NULL));
}

/* The seat, or else the agency, or else just what it is. */
static const char *
name_of (SafeguardMeeting *meeting, const SafeguardAttendee *attendee)
{
  const char *agency = safeguard_attendee_get_agency (attendee);

  if (attendee->seat != NULL)
    return attendee->seat->name;

  return agency != NULL ? safeguard_actors_name (meeting->governance->actors, agency)
                        : "someone whose agency is not recorded";
}

/* A substitute who counts: a deputy, or somebody of whom the documents do not speak. */
static void
add_stand_in (SafeguardMeetingRuling *self, const SafeguardAttendee *attendee, GPtrArray *out)
{
  SafeguardMeeting *meeting = self->meeting;
  gboolean deputy = safeguard_meeting_is_named (meeting, attendee);
  GListModel *citations = safeguard_attendee_is_deputy (attendee)
                              ? attendee->seat->citations
                              : meeting->governance->substitutes;

  if (deputy || safeguard_meeting_is_stranger (meeting, attendee))
    g_ptr_array_add (out, safeguard_finding_new (deputy ? "deputy-stands-in" : "substitute-open",
                                                 citations, NULL, "who",
                                                 name_of (meeting, attendee), NULL));
}

static void
add_standing (SafeguardMeetingRuling *self,
              const SafeguardAttendee *attendee,
              SafeguardStanding standing,
              GPtrArray *out)
{
  static const char *const codes[] = {
      [SAFEGUARD_STANDING_OBSERVER] = "observer-present",
      [SAFEGUARD_STANDING_ADVISER] = "adviser-present",
      [SAFEGUARD_STANDING_NO_AUTHORITY] = "substitute-without-authority",
      [SAFEGUARD_STANDING_FOR_NOBODY] = "substitute-for-nobody",
      [SAFEGUARD_STANDING_BESIDE_MEMBER] = "substitute-beside-member",
  };
  SafeguardMeeting *meeting = self->meeting;
  GListModel *citations = attendee->seat != NULL ? attendee->seat->citations : NULL;

  if (standing == SAFEGUARD_STANDING_COUNTS && attendee->as == SAFEGUARD_PRESENCE_SUBSTITUTE)
    add_stand_in (self, attendee, out);
  if (self->answer.seats_open && standing == SAFEGUARD_STANDING_COUNTS && attendee->seat != NULL
      && safeguard_meeting_is_seat_open (meeting, attendee->seat))
    g_ptr_array_add (out, safeguard_finding_new ("seat-class-open", citations, NULL, "who",
                                                 name_of (meeting, attendee), NULL));
  if (codes[standing] == NULL)
    return;
  if (standing == SAFEGUARD_STANDING_NO_AUTHORITY)
    citations = meeting->governance->substitutes;
  /* Citing the suggestion keeps this from being a breach. */
  if (standing == SAFEGUARD_STANDING_FOR_NOBODY && safeguard_meeting_is_suggested (meeting))
    citations = safeguard_decision_get_citations (meeting->body->quorum, 0);
  g_ptr_array_add (
      out, safeguard_finding_new (safeguard_meeting_is_stranger (meeting, attendee)
                                          && standing == SAFEGUARD_STANDING_NO_AUTHORITY
                                      ? "substitute-unsupported"
                                      : codes[standing],
                                  citations, NULL, "who", name_of (meeting, attendee), NULL));
}

/* A hash table key for two strings. (transfer full) */
static char *
make_key (const char *first, const char *second)
{
  return g_strdup_printf ("%" G_GSIZE_FORMAT ":%s%s", (gsize)strlen (first), first, second);
}

/* @reported has the pairs of names so far. Their order makes no difference. */
static void
add_pair (SafeguardMeetingRuling *self,
          const SafeguardAttendee *attendee,
          const SafeguardAttendee *other,
          GHashTable *reported,
          GPtrArray *out)
{
  static const char *const codes[] = {
      [SAFEGUARD_TWO_SEATS_NOT_SAID] = "two-seats-undecided",
      [SAFEGUARD_TWO_SEATS_ONCE] = "two-seats-once",
      [SAFEGUARD_TWO_SEATS_TWICE] = "two-seats-twice",
  };
  SafeguardMeeting *meeting = self->meeting;
  const char *name = name_of (meeting, attendee);
  const char *other_name = name_of (meeting, other);

  if (safeguard_attendee_is_in_two_seats (attendee, other)
      && g_hash_table_add (reported, strcmp (name, other_name) < 0 ? make_key (name, other_name)
                                                                   : make_key (other_name, name)))
    g_ptr_array_add (out, safeguard_finding_new (codes[meeting->governance->two_seats],
                                                 meeting->governance->two_seats_citations, NULL,
                                                 "who", name, "other", other_name, NULL));
}

/* Whether @attendee can give a finding that the person's earlier entries cannot. Two different
 * seats or agencies can share a name, so up to two entries are needed for each name. @seen maps a
 * person and a name to the first entry, or to NULL once there is a second. */
static gboolean
is_new_role (SafeguardMeeting *meeting, SafeguardAttendee *attendee, GHashTable *seen)
{
  g_autofree char *key = make_key (attendee->person, name_of (meeting, attendee));
  gpointer first = NULL;

  if (g_hash_table_lookup_extended (seen, key, NULL, &first)
      && (first == NULL || !safeguard_attendee_is_in_two_seats (first, attendee)))
    return FALSE;
  g_hash_table_insert (seen, g_steal_pointer (&key), first == NULL ? attendee : NULL);

  return TRUE;
}

/* For each entry that counts and has a new role, the same person's next such entry, or 0. */
static guint *
list_next (SafeguardMeetingRuling *self, const SafeguardStanding *standings)
{
  const GPtrArray *attendees = self->meeting->attendees;
  guint *next = g_new0 (guint, (gsize)attendees->len + 1);
  g_autoptr (SafeguardIndex) people = safeguard_index_new ();
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < attendees->len; i++)
    {
      SafeguardAttendee *attendee = g_ptr_array_index (attendees, i);

      if (standings[i] != SAFEGUARD_STANDING_COUNTS || !is_new_role (self->meeting, attendee, seen))
        continue;

      int previous = safeguard_index_find (people, attendee->person);

      if (previous >= 0)
        next[previous] = i;
      safeguard_index_put (people, attendee->person, i);
    }

  return next;
}

/* "the chair, the Lead Member and the police" */
static void
add_absent (SafeguardMeetingRuling *self, const SafeguardRoll *roll, GPtrArray *out)
{
  g_autoptr (GPtrArray) absent = safeguard_roll_list_absent (roll);
  g_autoptr (GString) seats = g_string_new (NULL);

  for (guint i = 0; i < absent->len; i++)
    safeguard_join_append (seats, i, i + 1 == absent->len,
                           ((SafeguardSeat *)g_ptr_array_index (absent, i))->name);
  if (absent->len > 0)
    g_ptr_array_add (out,
                     safeguard_finding_new ("seats-absent", NULL, NULL, "body",
                                            self->meeting->body->name, "seats", seats->str, NULL));
}

static void
add_attendees (SafeguardMeetingRuling *self, GPtrArray *out)
{
  const GPtrArray *attendees = self->meeting->attendees;
  g_autoptr (SafeguardRoll) roll = safeguard_meeting_ruling_call_roll (self);
  g_autofree SafeguardStanding *standings = g_new0 (SafeguardStanding, (gsize)attendees->len + 1);
  g_autofree guint *next = NULL;
  g_autoptr (GHashTable) reported = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < attendees->len; i++)
    standings[i] = safeguard_roll_get_standing (roll, g_ptr_array_index (attendees, i));
  next = list_next (self, standings);
  for (guint i = 0; i < attendees->len; i++)
    {
      const SafeguardAttendee *attendee = g_ptr_array_index (attendees, i);

      add_standing (self, attendee, standings[i], out);
      for (guint other = next[i]; other != 0; other = next[other])
        add_pair (self, attendee, g_ptr_array_index (attendees, other), reported, out);
    }
  add_absent (self, roll, out);
}

void
safeguard_meeting_add_existence (const SafeguardMeeting *self, GPtrArray *out)
{
  const SafeguardBody *body = self->body;
  SafeguardDayNumber day = self->moment.day;
  gboolean before = body->from != 0 && day < body->from;
  SafeguardDayNumber limit = before ? body->from : body->until;

  if (!before && (body->until == 0 || day <= body->until))
    return;

  g_autofree char *when = safeguard_day_number_to_text (day);
  g_autofree char *end = safeguard_day_number_to_text (limit);
  g_ptr_array_add (out, safeguard_finding_new (
                            before ? "meeting-before-body" : "meeting-after-body", body->citations,
                            NULL, "body", body->name, "when", when, "limit", end, NULL));
}

static void
add_items (SafeguardMeetingRuling *self, GPtrArray *out)
{
  static const char *const codes[]
      = {"", NULL, "item-not-quorate", "item-chair-decides", "item-undetermined", NULL};
  const GPtrArray *items = self->meeting->items;

  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardMeetingItem *item = g_ptr_array_index (items, i);
      SafeguardQuorate answer = (SafeguardQuorate)self->item_answers[i];

      if (answer != self->answer.answer && codes[answer] != NULL)
        g_ptr_array_add (out, safeguard_finding_new (codes[answer], NULL, NULL, "item", item->id,
                                                     "body", self->meeting->body->name, NULL));
    }
}

void
safeguard_meeting_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardMeetingRuling *self = SAFEGUARD_MEETING_RULING (ruling);

  add_answer (self, out);
  if (self->meeting->unlisted != NULL)
    g_ptr_array_add (out, safeguard_finding_new ("group-not-listed", NULL, NULL, "body",
                                                 self->meeting->body->name, NULL));
  if (self->meeting->naming == SAFEGUARD_NAMING_OTHER_NAME)
    g_ptr_array_add (out, safeguard_finding_new ("group-name-matched", NULL, NULL, "body",
                                                 self->meeting->body->name, NULL));
  safeguard_meeting_add_existence (self->meeting, out);
  add_items (self, out);
  add_attendees (self, out);
}
