/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-meeting-private.h"

#include "safeguard-actors-partners-private.h"

#include <string.h>
#include "safeguard-own-partnership-private.h"

/* Who is there at a moment, and what it counts for. */

/* The search for what an item's quorum lacks may have to try everybody. */
#define MAX_CALLED 2000000

/* People whom the quorum cannot tell apart. Only their number matters, so a sample stands for them
 * all. It is large enough to show when there are too many doubts. The same goes for one
 * person's entries. */
#define SAMPLE_SIZE (SAFEGUARD_QUORUM_MAX_DOUBTS + 1)

typedef struct
{
  int n_people, n_there;
} Peers;

/* Entries that the quorum cannot tell apart. */
typedef struct
{
  gconstpointer person; /* the last one who had such an entry */
  guint n_entries;      /* how many of theirs have been read */
  SafeguardCounted *last_sampled;
} Kind;

typedef struct
{
  GPtrArray *counts; /* of int: those in `members` and `represented` that include this person */
  Peers *peers;
  int number; /* among the peers, from 1 */
  gboolean is_there;
  guint last_movement; /* the highest number that has been read */
} Person;

typedef struct
{
  SafeguardMoment at; /* first, for compare_moments() */
  guint number;       /* in the order of the record, from 1 */
  Person *person;     /* NULL if it changes nothing */
  gboolean arrives;
} Movement;

static gboolean
is_there (const SafeguardRoll *self, const char *person)
{
  return ((const Person *)g_hash_table_lookup (self->people, person))->is_there;
}

static guint
count_members (const SafeguardRoll *self, const SafeguardSeat *seat)
{
  const int *count = g_hash_table_lookup (self->members, seat);

  return count != NULL ? (guint)*count : 0;
}

void
safeguard_roll_free (SafeguardRoll *self)
{
  if (self == NULL)
    return;

  g_strfreev (self->all.agencies);
  g_array_unref (self->unauthorised);
  g_array_unref (self->unnominated);
  g_array_unref (self->sample);
  g_array_unref (self->movements);
  g_hash_table_unref (self->people);
  g_hash_table_unref (self->peers);
  g_hash_table_unref (self->kinds);
  g_hash_table_unref (self->represented);
  g_hash_table_unref (self->members);
  g_free (self);
}

static SafeguardStanding
standing_of_seat (const SafeguardSeat *seat)
{
  if (seat->votes)
    return SAFEGUARD_STANDING_COUNTS;

  return seat->klass == SAFEGUARD_SEAT_OBSERVER ? SAFEGUARD_STANDING_OBSERVER
                                                : SAFEGUARD_STANDING_ADVISER;
}

/* The model's quorums ask only that the partners attend, so a partner's own member counts. */
gboolean
safeguard_meeting_is_seat_open (const SafeguardMeeting *self, const SafeguardSeat *seat)
{
  return seat->class_open
         && !(seat->standing == SAFEGUARD_STANDING_MEMBER && seat->agency != NULL
              && g_strv_contains (safeguard_actors_get_partners (self->governance->actors),
                                  seat->agency)
              && safeguard_meeting_is_suggested (self));
}

/* As many members as the seat is for may be there themselves. */
static gboolean
is_beside_member (const SafeguardRoll *self, const SafeguardAttendee *attendee)
{
  return attendee->seat != NULL && count_members (self, attendee->seat) >= attendee->seat->count;
}

static SafeguardStanding
standing_of_substitute (const SafeguardRoll *self, const SafeguardAttendee *attendee)
{
  const SafeguardMeeting *meeting = self->meeting;
  const SafeguardSeat *seat = attendee->seat;
  /* The rules may list several members for the agency, or none. */
  gboolean is_for_agency = meeting->has_standing_orders && attendee->agency != NULL;

  if (seat != NULL ? !safeguard_seat_is_of (seat, meeting->body->id) : !is_for_agency)
    return SAFEGUARD_STANDING_FOR_NOBODY;
  if (seat != NULL && standing_of_seat (seat) != SAFEGUARD_STANDING_COUNTS)
    return standing_of_seat (seat);
  if (safeguard_meeting_find_authority (meeting, attendee) != SAFEGUARD_RECORDED_YES)
    return SAFEGUARD_STANDING_NO_AUTHORITY;

  return is_beside_member (self, attendee) ? SAFEGUARD_STANDING_BESIDE_MEMBER
                                           : SAFEGUARD_STANDING_COUNTS;
}

/* The designated nurse or doctor advises the executive, but represents health at a rapid review. An
 * area's own quorum decides that for itself. */
static gboolean
speaks_for_partner (const SafeguardMeeting *meeting, const SafeguardSeat *seat)
{
  return g_str_equal (meeting->body->id, "rapid-review-panel")
         && g_str_equal (seat->id, "designated-professional")
         && safeguard_meeting_is_suggested (meeting);
}

/* It may be "Grandmother". A post that belongs to no agency, such as the scrutineer, still counts.
 */
static gboolean
is_unrecognised (const SafeguardAttendee *attendee)
{
  const SafeguardOrganisation *who = attendee->organisation;

  return who != NULL && who->agency == NULL
         && ((who->kind == NULL && who->common == NULL) || who->called.or_name != NULL)
         && (attendee->seat == NULL || attendee->seat->agency != NULL);
}

static SafeguardStanding
standing_if_there (const SafeguardRoll *self, const SafeguardAttendee *attendee)
{
  if (is_unrecognised (attendee))
    return SAFEGUARD_STANDING_UNRECOGNISED;
  switch (attendee->as)
    {
    case SAFEGUARD_PRESENCE_OBSERVER:
      return SAFEGUARD_STANDING_OBSERVER;
    case SAFEGUARD_PRESENCE_ADVISER:
      return SAFEGUARD_STANDING_ADVISER;
    case SAFEGUARD_PRESENCE_SUBSTITUTE:
      return standing_of_substitute (self, attendee);
    case SAFEGUARD_PRESENCE_MEMBER:
      break;
    }
  if (attendee->seat != NULL && safeguard_seat_is_of (attendee->seat, self->meeting->body->id))
    return speaks_for_partner (self->meeting, attendee->seat) ? SAFEGUARD_STANDING_COUNTS
                                                              : standing_of_seat (attendee->seat);

  return SAFEGUARD_STANDING_COUNTS;
}

SafeguardStanding
safeguard_roll_get_standing (const SafeguardRoll *self, const SafeguardAttendee *attendee)
{
  return is_there (self, attendee->person) ? standing_if_there (self, attendee)
                                           : SAFEGUARD_STANDING_NOT_THERE;
}

const char *
safeguard_attendee_get_agency (const SafeguardAttendee *attendee)
{
  /* A substitute is there for the agency of the seat, whoever sent the person. */
  if (attendee->as == SAFEGUARD_PRESENCE_SUBSTITUTE && attendee->seat != NULL)
    return attendee->seat->agency;
  if (attendee->agency == NULL && attendee->seat != NULL)
    return attendee->seat->agency;

  return attendee->agency;
}

static gboolean
is_filled (const SafeguardRoll *self, const SafeguardSeat *seat)
{
  for (guint i = 0; i < self->meeting->attendees->len; i++)
    {
      const SafeguardAttendee *attendee = g_ptr_array_index (self->meeting->attendees, i);
      const char *agency = safeguard_attendee_get_agency (attendee);

      if (is_there (self, attendee->person)
          && (attendee->seat == seat
              || (attendee->seat == NULL && agency != NULL
                  && g_strcmp0 (agency, seat->agency) == 0)))
        return TRUE;
    }

  return FALSE;
}

GPtrArray *
safeguard_roll_list_absent (const SafeguardRoll *self)
{
  const GPtrArray *seats = self->meeting->governance->seats;
  GPtrArray *absent = g_ptr_array_new ();

  for (guint i = 0; i < seats->len && !self->meeting->is_attendance_unknown; i++)
    {
      SafeguardSeat *seat = g_ptr_array_index (seats, i);

      /* Some get the papers, come for one item, or are no members. */
      if (seat->standing == SAFEGUARD_STANDING_MEMBER && seat->klass != SAFEGUARD_SEAT_PAPERS_ONLY
          && seat->klass != SAFEGUARD_SEAT_ITEM_ONLY && !safeguard_seat_is_assumed (seat)
          && safeguard_seat_is_of (seat, self->meeting->body->id) && !is_filled (self, seat))
        g_ptr_array_add (absent, seat);
    }

  return absent;
}

gboolean
safeguard_attendee_is_in_two_seats (const SafeguardAttendee *a, const SafeguardAttendee *b)
{
  return strcmp (a->person, b->person) == 0
         && (a->seat != b->seat
             || g_strcmp0 (safeguard_attendee_get_agency (a), safeguard_attendee_get_agency (b))
                    != 0);
}

GArray *
safeguard_meeting_count (const SafeguardRoll *roll)
{
  GArray *counted = g_array_new (FALSE, TRUE, sizeof (SafeguardCounted));

  for (guint i = 0; i < roll->sample->len; i++)
    {
      SafeguardCounted entry = g_array_index (roll->sample, SafeguardCounted, i);
      const Person *person = g_hash_table_lookup (roll->people, entry.person);
      int n_more = person->peers->n_there - person->number;

      if (n_more < 0 || standing_if_there (roll, entry.attendee) != SAFEGUARD_STANDING_COUNTS)
        continue;
      entry.n_more = person->number == SAMPLE_SIZE ? (guint)n_more : 0;
      g_array_append_val (counted, entry);
    }

  return counted;
}

static gboolean
is_for_partner (const SafeguardRoll *self, const SafeguardAttendee *attendee)
{
  const char *agency = safeguard_attendee_get_agency (attendee);

  return agency != NULL && safeguard_actors_is_partner (self->meeting->governance->actors, agency);
}

const SafeguardAttendee *
safeguard_roll_add_unconfirmed (const SafeguardRoll *self, GArray *counted)
{
  const SafeguardAttendee *first = NULL;

  for (guint i = 0; i < self->unauthorised->len; i++)
    {
      const SafeguardCounted *entry = &g_array_index (self->unauthorised, SafeguardCounted, i);

      if (safeguard_meeting_find_authority (self->meeting, entry->attendee)
              != SAFEGUARD_RECORDED_NOT
          || !is_there (self, entry->person) || is_beside_member (self, entry->attendee))
        continue;
      g_array_append_vals (counted, entry, 1);
      /* A partner's substitute is the most likely to matter. */
      if (first == NULL
          || (!is_for_partner (self, first) && is_for_partner (self, entry->attendee)))
        first = entry->attendee;
    }

  return first;
}

gboolean
safeguard_roll_represents (const SafeguardRoll *self, const char *id, gboolean ever)
{
  const int *count = g_hash_table_lookup (self->represented, id);

  return count != NULL && (ever || *count > 0);
}

/* --- arrivals and departures */

static void
toggle_presence (Person *person)
{
  int change = person->is_there ? -1 : 1;

  person->is_there = !person->is_there;
  person->peers->n_there += change;
  for (guint i = 0; i < person->counts->len; i++)
    *(int *)person->counts->pdata[i] += change;
}

void
safeguard_roll_move (SafeguardRoll *self, guint spell)
{
  for (guint i = MIN (spell, self->spell); i < MAX (spell, self->spell); i++)
    if (g_array_index (self->movements, Movement, i).person != NULL)
      toggle_presence (g_array_index (self->movements, Movement, i).person);
  self->spell = spell;
}

guint
safeguard_roll_find_spell (const SafeguardRoll *self, const SafeguardMoment *at)
{
  guint from = 0, to = self->movements->len;

  while (from < to)
    {
      guint middle = from + (to - from) / 2;

      if (safeguard_moment_compare (&g_array_index (self->movements, Movement, middle).at, at) <= 0)
        from = middle + 1;
      else
        to = middle;
    }

  return from;
}

/* By day, and on a day what has no time before what has. */
static int
compare_moments (gconstpointer a, gconstpointer b)
{
  const SafeguardMoment *one = a, *two = b;

  if (one->day != two->day)
    return one->day < two->day ? -1 : 1;
  if (one->has_time != two->has_time)
    return one->has_time ? 1 : -1;

  return safeguard_moment_compare (one, two);
}

/* Someone whose first movement is an arrival was not there before. After that, the one that counts
 * is the last in the record's order that has happened. */
static void
read_movements (SafeguardRoll *self, const GPtrArray *events, gboolean by_time)
{
  g_autofree guint *order = by_time ? safeguard_events_order (events) : NULL;

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[by_time ? order[i] : i];
      const char *by = safeguard_event_get_by (event);
      const SafeguardAttendee *entry
          = by != NULL ? g_hash_table_lookup (self->meeting->people, by) : NULL;
      Movement one = {*safeguard_event_peek_moment (event), i + 1,
                      entry != NULL ? g_hash_table_lookup (self->people, entry->person) : NULL,
                      g_str_equal (safeguard_event_get_event_type (event), "arrived")};

      g_array_append_val (self->movements, one);
      if (one.person == NULL || one.person->last_movement != 0)
        continue;
      one.person->last_movement = one.number;
      if (one.arrives)
        toggle_presence (one.person);
    }
  if (by_time)
    g_array_sort (self->movements, compare_moments);
  for (guint i = 0; i < events->len; i++)
    {
      Movement *one = &g_array_index (self->movements, Movement, i);
      gboolean counts = one->person != NULL && one->number >= one->person->last_movement;

      if (counts)
        one->person->last_movement = one->number;
      if (!counts || one->arrives == one->person->is_there)
        one->person = NULL;
      safeguard_roll_move (self, i + 1);
    }
  safeguard_roll_move (self, 0);
}

/* --- making a roll */

/* Adds a zeroed value of @size bytes if @table lacks @key. */
static gpointer
peek_value (GHashTable *table, const char *key, gsize size)
{
  if (!g_hash_table_contains (table, key))
    g_hash_table_insert (table, g_strdup (key), g_malloc0 (size));

  return g_hash_table_lookup (table, key);
}

static void
count_in (Person *person, GHashTable *counts, gconstpointer key)
{
  if (key == NULL)
    return;
  if (!g_hash_table_contains (counts, key))
    g_hash_table_insert (counts, (gpointer)key, g_new0 (int, 1));
  g_ptr_array_add (person->counts, g_hash_table_lookup (counts, key));
}

static void
count_entry (SafeguardRoll *self, Person *person, const SafeguardAttendee *entry)
{
  if (entry->as == SAFEGUARD_PRESENCE_MEMBER)
    count_in (person, self->members, entry->seat);
  else if (entry->as != SAFEGUARD_PRESENCE_SUBSTITUTE)
    return;
  count_in (person, self->represented, safeguard_attendee_get_agency (entry));
  count_in (person, self->represented, entry->role);
  count_in (person, self->represented, entry->seat != NULL ? entry->seat->id : NULL);
}

static void
free_person (gpointer person)
{
  g_ptr_array_unref (((Person *)person)->counts);
  g_free (person);
}

/* The partnership's own staff do not make up the number of agencies. A post that a pack names, such
 * as the chair, still counts as itself, because a quorum can need it. */
static const char *
find_counted_agency (const SafeguardMeeting *meeting, const SafeguardAttendee *attendee)
{
  const SafeguardOrganisation *who = attendee->organisation;

  if (who == NULL || who->agency == NULL || safeguard_organisation_is_listed_post (who)
      || safeguard_actors_is_partner (meeting->governance->actors, who->agency)
      || !safeguard_organisation_is_own_partnership (who, meeting->governance->actors, NULL))
    return safeguard_attendee_get_agency (attendee);

  return attendee->seat != NULL ? attendee->seat->agency : NULL;
}

static SafeguardCounted
describe_entry (SafeguardRoll *self,
                const SafeguardAttendee *attendee,
                const SafeguardIndex *agencies,
                const SafeguardIndex *seats)
{
  SafeguardMeeting *meeting = self->meeting;
  gboolean of_body
      = attendee->seat != NULL && safeguard_seat_is_of (attendee->seat, meeting->body->id);
  int agency = safeguard_index_find (agencies, find_counted_agency (meeting, attendee));
  g_autofree char *key = g_strdup_printf (
      "%d %d %u %u %u %d %p", agency, is_unrecognised (attendee) ? -1 : attendee->agency != NULL,
      attendee->as, attendee->authority, attendee->nominated,
      safeguard_attendee_is_deputy (attendee), (gpointer)attendee->seat);

  return (SafeguardCounted){
      .person = attendee->person,
      .agency = agency,
      .seat = of_body ? safeguard_index_find (seats, attendee->seat->id) : SAFEGUARD_NOWHERE,
      .nominated = attendee->nominated,
      .open = (of_body && safeguard_meeting_is_seat_open (meeting, attendee->seat))
              || safeguard_meeting_is_stranger (meeting, attendee),
      .attendee = attendee,
      .kind = peek_value (self->kinds, key, sizeof (Kind))};
}

/* @entries has the SafeguardCounted of each attendee. The sample keeps a person's last entries of
 * each kind, and the others are removed from @entries. */
static void
add_person (SafeguardRoll *self, const char *name, GHashTable *entries)
{
  const SafeguardAttendee *last = g_hash_table_lookup (self->meeting->people, name);
  Person *person = g_new0 (Person, 1);
  g_autoptr (GString) key = g_string_new (NULL);

  person->counts = g_ptr_array_new ();
  for (const SafeguardAttendee *attendee = last; attendee != NULL; attendee = attendee->before)
    {
      SafeguardCounted *entry = g_hash_table_lookup (entries, attendee);
      Kind *kind = (Kind *)entry->kind;

      count_entry (self, person, attendee);
      g_string_append_printf (key, "%p,", entry->kind);
      if (kind->person != person)
        *kind = (Kind){.person = person};
      if (++kind->n_entries <= SAMPLE_SIZE)
        kind->last_sampled = entry;
      else
        {
          kind->last_sampled->n_repeats++;
          g_hash_table_remove (entries, attendee);
        }
    }
  person->peers = peek_value (self->peers, key->str, sizeof (Peers));
  person->number = ++person->peers->n_people;
  g_hash_table_insert (self->people, (gpointer)name, person);
  toggle_presence (person);
}

static gboolean
lacks_nomination (const SafeguardRoll *self, const SafeguardCounted *entry)
{
  const SafeguardDecisionTable *table = self->meeting->body->quorum->table;

  return entry->nominated != SAFEGUARD_RECORDED_YES && entry->agency >= 0 && table != NULL
         && safeguard_table_uses (table, self->all.n_agencies + (guint)entry->agency);
}

static void
read_attendees (SafeguardRoll *self)
{
  const GPtrArray *attendees = self->meeting->attendees;
  g_autoptr (SafeguardIndex) agencies = safeguard_index_new_of (self->all.agencies);
  g_autoptr (SafeguardIndex) seats = safeguard_index_new_of (self->all.seats);
  g_autofree SafeguardCounted *entries = g_new (SafeguardCounted, attendees->len);
  g_autoptr (GHashTable) sampled = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < attendees->len; i++)
    {
      entries[i] = describe_entry (self, attendees->pdata[i], agencies, seats);
      g_hash_table_insert (sampled, attendees->pdata[i], &entries[i]);
    }
  for (guint i = 0; i < attendees->len; i++)
    {
      SafeguardCounted *entry = &entries[i];

      if (entry->attendee->before == NULL)
        add_person (self, entry->person, sampled);

      const Person *person = g_hash_table_lookup (self->people, entry->person);

      entry->peers = person->peers;
      if (standing_if_there (self, entry->attendee) == SAFEGUARD_STANDING_NO_AUTHORITY)
        {
          g_array_append_val (self->unauthorised, *entry);
          continue;
        }
      if (lacks_nomination (self, entry))
        g_array_append_val (self->unnominated, *entry);
      if (person->number <= SAMPLE_SIZE && g_hash_table_contains (sampled, entry->attendee))
        g_array_append_val (self->sample, *entry);
    }
}

SafeguardRoll *
safeguard_roll_start (SafeguardMeeting *meeting, const GPtrArray *movements)
{
  SafeguardRoll *self = g_new0 (SafeguardRoll, 1);

  self->meeting = meeting;
  self->unauthorised = g_array_new (FALSE, FALSE, sizeof (SafeguardCounted));
  self->unnominated = g_array_new (FALSE, FALSE, sizeof (SafeguardCounted));
  self->people = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, free_person);
  self->kinds = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->peers = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->members = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  self->represented = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free);
  self->sample = g_array_new (FALSE, FALSE, sizeof (SafeguardCounted));
  self->movements = g_array_new (FALSE, FALSE, sizeof (Movement));
  safeguard_quorum_facts_of (meeting->governance, &self->all);
  read_attendees (self);
  read_movements (self, movements != NULL ? movements : SAFEGUARD_RECORD (meeting)->events,
                  movements == NULL);

  return self;
}

SafeguardRoll *
safeguard_roll_new (SafeguardMeeting *meeting, const SafeguardMoment *at)
{
  SafeguardRoll *self = safeguard_roll_start (meeting, NULL);

  safeguard_roll_move (self, safeguard_roll_find_spell (self, at));

  return self;
}

/* --- items */

SafeguardMoment
safeguard_meeting_item_get_moment (SafeguardMeeting *self, const SafeguardMeetingItem *item)
{
  return item->moment.day != 0 ? item->moment : self->moment;
}

gboolean
safeguard_meeting_check_size (SafeguardMeeting *self, GError **error)
{
  guint64 n_events = safeguard_record_get_n_events (SAFEGUARD_RECORD (self));
  guint64 n_calls = MIN (self->items->len, n_events + 1);

  if (n_calls * (self->attendees->len + n_events) <= MAX_CALLED)
    return TRUE;

  g_autofree char *message
      = g_strdup_printf ("the meeting is too large. It has %u people, %u arrivals and departures, "
                         "and %u agenda items, but the limit is 1,000 of each",
                         self->attendees->len, (guint)n_events, self->items->len);
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_TOO_LARGE, NULL, message,
      "Leave out agenda items that do not need a quorum, and people who do not count towards it.");

  safeguard_error_set_issue (error, issue);
  return FALSE;
}
