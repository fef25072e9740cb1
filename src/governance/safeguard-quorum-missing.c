/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-meeting-private.h"

#include "safeguard-index-private.h"
#include "safeguard-list-private.h"
#include "safeguard-trace-private.h"

#include <string.h>

/* The fewest steps that would make a meeting quorate: somebody comes for an agency or into a seat,
 * somebody more comes, or a particular is put on record. A step is one thing to do, though it may
 * change several facts at once: with an agency comes a head. Every set of one step is tried, then
 * every set of two, and so on. */

#define MAX_STEPS 40
#define MAX_WAYS 16
#define BUDGET 4000
/* Of a meeting of so many more each try costs more. */
#define USUAL_MEETING 100

typedef enum
{
  STEP_AGENCY,     /* somebody of the agency comes */
  STEP_NOMINEE,    /* the agency's nominee comes */
  STEP_SEAT,       /* the holder of the seat comes */
  STEP_ANYBODY,    /* one more member comes */
  STEP_AUTHORITY,  /* a substitute's authority is put on record */
  STEP_NOMINATION, /* somebody's nomination is put on record */
} StepKind;

typedef struct
{
  StepKind kind;
  guint index;                   /* agency or seat */
  const SafeguardCounted *entry; /* whose authority or nomination it records, or NULL */
} Step;

typedef struct
{
  SafeguardMeeting *meeting;
  const SafeguardQuorumFacts *all;
  GArray *counted;
  GArray *steps; /* of Step: what could be done */
  guint taken[MAX_STEPS];
  guint n_taken;
  GPtrArray *ways; /* of GArray of guint */
  gint budget;
  guint n_entries;     /* all that count, including those that @counted does not list */
  GHashTable *answers; /* from the effects of the steps taken, as GBytes, to is_quorate() */
} Search;

static gboolean
uses (const Search *search, guint fact)
{
  return safeguard_table_uses (search->meeting->body->quorum->table, fact);
}

static void
add_step (Search *search, StepKind kind, guint index, const SafeguardCounted *entry)
{
  Step step = {kind, index, entry};

  g_array_append_val (search->steps, step);
}

/* The agencies, or with @seats the seats, of those who are there for nobody else: whoever is may
 * not count for it. */
static gboolean *
list_there (const Search *search, gboolean seats)
{
  const GArray *counted = search->counted;
  gboolean *there
      = g_new0 (gboolean, (gsize)(seats ? search->all->n_seats : search->all->n_agencies) + 1);
  g_autofree gboolean *several = g_new0 (gboolean, (gsize)counted->len + 1);
  g_autoptr (SafeguardIndex) people = safeguard_index_new ();

  for (guint i = 0; i < counted->len; i++)
    {
      const char *person = g_array_index (counted, SafeguardCounted, i).person;

      if (!safeguard_index_add (people, person, i))
        several[i] = several[safeguard_index_find (people, person)] = TRUE;
    }
  for (guint i = 0; i < counted->len; i++)
    {
      const SafeguardCounted *entry = &g_array_index (counted, SafeguardCounted, i);
      int which = seats ? entry->seat : entry->agency;

      if (which >= 0 && !several[i])
        there[which] = TRUE;
    }

  return there;
}

/* Whether the body has a seat for the agency; every partner's where no seat of it is known. */
static gboolean
belongs_to_body (const Search *search, const char *agency)
{
  SafeguardGovernance *governance = search->meeting->governance;
  gboolean has_seats = FALSE;

  for (guint i = 0; i < governance->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (governance->seats, i);

      if (!safeguard_seat_is_of (seat, search->meeting->body->id))
        continue;
      has_seats = TRUE;
      if (seat->votes && !safeguard_meeting_is_seat_open (search->meeting, seat)
          && g_strcmp0 (seat->agency, agency) == 0)
        return TRUE;
    }

  return !has_seats && safeguard_actors_is_partner (governance->actors, agency);
}

static void
list_agency_steps (Search *search)
{
  const SafeguardQuorumFacts *all = search->all;
  g_autofree gboolean *agencies = list_there (search, FALSE), *seats = list_there (search, TRUE);

  for (guint i = 0; i < all->n_agencies; i++)
    {
      gboolean counted
          = uses (search, all->n_agencies_fact) && belongs_to_body (search, all->agencies[i]);

      if (uses (search, all->n_agencies + i))
        add_step (search, STEP_NOMINEE, i, NULL);
      else if ((uses (search, i) || counted) && !agencies[i])
        add_step (search, STEP_AGENCY, i, NULL);
    }
  for (guint i = 0; i < all->n_seats; i++)
    if (uses (search, 2 * all->n_agencies + i) && !seats[i])
      add_step (search, STEP_SEAT, i, NULL);
  if (uses (search, all->heads) || uses (search, all->members))
    add_step (search, STEP_ANYBODY, 0, NULL);
}

static void
list_particulars (Search *search, const SafeguardRoll *roll, StepKind kind)
{
  const GArray *entries = kind == STEP_AUTHORITY ? roll->unauthorised : roll->unnominated;

  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardCounted *entry = &g_array_index (entries, SafeguardCounted, i);

      if (safeguard_roll_get_standing (roll, entry->attendee)
          == (kind == STEP_AUTHORITY ? SAFEGUARD_STANDING_NO_AUTHORITY : SAFEGUARD_STANDING_COUNTS))
        add_step (search, kind, 0, entry);
    }
}

static int
index_of (char **ids, const char *id)
{
  for (int i = 0; id != NULL && ids[i] != NULL; i++)
    if (g_strcmp0 (ids[i], id) == 0)
      return i;

  return -1;
}

static const Step *
get_taken (const Search *search, guint i)
{
  return &g_array_index (search->steps, Step, search->taken[i]);
}

/* The first step taken that is about the same person as step @i. */
static guint
find_same_person (const Search *search, guint i)
{
  const SafeguardCounted *entry = get_taken (search, i)->entry;

  for (guint j = 0; entry != NULL && j < i; j++)
    if (get_taken (search, j)->entry != NULL
        && g_str_equal (get_taken (search, j)->entry->person, entry->person))
      return j;

  return i;
}

/* Gives one of @peers entries of their own, under @name, so that a step can change them. */
static void
single_out (GArray *counted, gconstpointer peers, const char *name)
{
  const SafeguardCounted *chosen = NULL;

  for (guint i = 0; i < counted->len; i++)
    {
      const SafeguardCounted *entry = &g_array_index (counted, SafeguardCounted, i);

      if (entry->peers == peers && (chosen == NULL || entry->n_more > 0))
        chosen = entry;
    }

  const char *person = chosen != NULL ? chosen->person : NULL;

  for (guint i = 0, n = counted->len; i < n; i++)
    {
      SafeguardCounted *entry = &g_array_index (counted, SafeguardCounted, i), own = *entry;

      if (entry->peers != peers || !g_str_equal (entry->person, person))
        continue;
      own.person = name;
      own.peers = NULL;
      own.n_more = 0;
      if (entry->n_more == 0)
        *entry = own;
      else
        {
          entry->n_more--;
          g_array_append_val (counted, own);
        }
    }
}

/* Nominates one entry of @kind for the person who was singled out as @name. */
static void
nominate (GArray *counted, const char *name, gconstpointer kind)
{
  SafeguardCounted *chosen = NULL;

  for (guint i = 0; i < counted->len; i++)
    {
      SafeguardCounted *entry = &g_array_index (counted, SafeguardCounted, i);

      if (entry->person == name && entry->kind == kind && (chosen == NULL || entry->n_repeats > 0))
        chosen = entry;
    }
  g_assert (chosen != NULL);

  SafeguardCounted own = *chosen;

  own.nominated = SAFEGUARD_RECORDED_YES;
  own.kind = NULL;
  own.n_repeats = 0;
  if (chosen->n_repeats == 0)
    *chosen = own;
  else
    {
      chosen->n_repeats--;
      g_array_append_val (counted, own);
    }
}

/* Those who count once all steps are taken. Each step's person gets an id that nobody else has. */
static GArray *
take_steps (const Search *search, GPtrArray *names)
{
  const SafeguardQuorumFacts *all = search->all;
  GArray *counted = g_array_copy (search->counted);

  for (guint i = 0; i < search->n_taken; i++)
    {
      const Step *step = get_taken (search, i);
      const SafeguardAttendee *attendee = step->entry != NULL ? step->entry->attendee : NULL;
      SafeguardCounted entry = {NULL, -1, -1, SAFEGUARD_RECORDED_NO, FALSE, attendee};
      const SafeguardSeat *seat
          = attendee != NULL ? attendee->seat
            : step->kind == STEP_SEAT
                ? g_ptr_array_index (search->meeting->governance->seats, step->index)
                : NULL;
      guint first = find_same_person (search, i);

      g_ptr_array_add (names, g_strdup_printf ("\n%u", i));
      entry.person = names->pdata[first];
      if (step->entry != NULL && first == i)
        single_out (counted, step->entry->peers, entry.person);
      if (step->kind == STEP_NOMINATION)
        {
          nominate (counted, entry.person, step->entry->kind);
          continue;
        }
      entry.agency = seat != NULL ? index_of (all->agencies, seat->agency) : -1;
      entry.seat = seat != NULL ? index_of (all->seats, seat->id) : -1;
      entry.open = attendee != NULL
                   && ((seat != NULL && safeguard_meeting_is_seat_open (search->meeting, seat))
                       || safeguard_meeting_is_stranger (search->meeting, attendee));
      if (step->kind == STEP_AGENCY || step->kind == STEP_NOMINEE)
        entry.agency = (int)step->index;
      if (step->kind == STEP_NOMINEE)
        entry.nominated = SAFEGUARD_RECORDED_YES;
      g_array_append_val (counted, entry);
    }

  return counted;
}

static gboolean
is_quorate (Search *search)
{
  /* Steps with the same effects change the quorum in the same way. */
  gconstpointer effects[MAX_STEPS][3];
  guint n_entries = search->n_entries;

  for (guint i = 0; i < search->n_taken; i++)
    {
      const Step *step = get_taken (search, i);

      effects[i][0] = step->entry != NULL ? step->entry->peers : step;
      effects[i][1] = step->entry != NULL ? step->entry->kind : NULL;
      effects[i][2] = GUINT_TO_POINTER (find_same_person (search, i));
      n_entries += step->kind != STEP_NOMINATION;
    }
  search->budget -= 1 + (gint)(n_entries / USUAL_MEETING);

  g_autoptr (GBytes) key = g_bytes_new (effects, search->n_taken * sizeof *effects);
  gpointer known;

  if (g_hash_table_lookup_extended (search->answers, key, NULL, &known))
    return GPOINTER_TO_INT (known);

  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GArray) counted = take_steps (search, names);
  SafeguardQuorumAnswer answer;

  safeguard_quorum_judge_counted (search->meeting->governance, search->meeting->body, search->all,
                                  counted, TRUE, &answer);
  safeguard_quorum_answer_clear (&answer);
  g_hash_table_insert (search->answers, g_steal_pointer (&key),
                       GINT_TO_POINTER (answer.answer == SAFEGUARD_QUORATE_YES));

  return answer.answer == SAFEGUARD_QUORATE_YES;
}

static void
try_sets (Search *search, guint from, guint left)
{
  if (left == 0)
    {
      if (is_quorate (search))
        {
          GArray *way = g_array_new (FALSE, FALSE, sizeof (guint));

          g_array_append_vals (way, search->taken, search->n_taken);
          g_ptr_array_add (search->ways, way);
        }
      return;
    }

  /* One way more than can be listed shows that the list is not complete. */
  for (guint i = from;
       i < search->steps->len && search->budget > 0 && search->ways->len <= MAX_WAYS; i++)
    {
      gboolean again = g_array_index (search->steps, Step, i).kind == STEP_ANYBODY;

      search->taken[search->n_taken++] = i;
      try_sets (search, again ? i : i + 1, left - 1);
      search->n_taken--;
    }
}

/* --- in words */

static guint
count_heads (const Search *search, gboolean people)
{
  g_autoptr (GHashTable) heads = g_hash_table_new (g_str_hash, g_str_equal);
  const SafeguardCounted *entries = (gconstpointer)search->counted->data;
  guint n = 0;

  for (guint i = 0; i < search->counted->len; i++)
    if (!people || g_hash_table_add (heads, (gpointer)entries[i].person))
      n += (1 + entries[i].n_more) * (people ? 1 : 1 + entries[i].n_repeats);

  return n;
}

/* So many more, told once with the number that they make up; the other newcomers are among them. */
static SafeguardNeed *
need_more (const Search *search, guint more)
{
  gboolean heads = uses (search, search->all->heads);
  guint now = count_heads (search, heads);
  g_autofree char *from = g_strdup_printf ("%u", now);
  g_autofree char *to = g_strdup_printf ("%u", now + more);

  return safeguard_need_new (heads ? "heads" : "members", from, to);
}

static SafeguardNeed *
need_of (const Search *search, const Step *step)
{
  const SafeguardQuorumFacts *all = search->all;
  g_autofree char *fact = NULL;

  switch (step->kind)
    {
    case STEP_NOMINEE:
      fact = g_strconcat ("nominee-of-", all->agencies[step->index], NULL);
      return safeguard_need_new (fact, "absent", "present");
    case STEP_SEAT:
      fact = g_strconcat ("seat-", all->seats[step->index], NULL);
      return safeguard_need_new (fact, "absent", "present");
    case STEP_AUTHORITY:
      fact = g_strconcat ("authority-for-",
                          step->entry->attendee->seat != NULL ? step->entry->attendee->seat->id
                                                              : step->entry->attendee->agency,
                          NULL);
      return safeguard_need_new (fact, "not on record", "on record");
    case STEP_NOMINATION:
      fact = g_strconcat ("nominee-of-", safeguard_attendee_get_agency (step->entry->attendee),
                          NULL);
      return safeguard_need_new (
          fact,
          step->entry->attendee->nominated == SAFEGUARD_RECORDED_NO ? "not nominated" : "unknown",
          "nominated");
    case STEP_AGENCY:
    case STEP_ANYBODY:
      break;
    }

  return safeguard_need_new (all->agencies[step->index], "absent", "present");
}

static SafeguardChange *
change_of (const Search *search, const GArray *way)
{
  GPtrArray *needs = g_ptr_array_new ();
  guint more = 0, newcomers = 0;

  for (guint i = 0; i < way->len; i++)
    {
      const Step *step = &g_array_index (search->steps, Step, g_array_index (way, guint, i));

      newcomers += step->kind != STEP_NOMINATION ? 1 : 0;
      if (step->kind == STEP_ANYBODY)
        more++;
      else
        g_ptr_array_add (needs, need_of (search, step));
    }
  if (more > 0)
    g_ptr_array_add (needs, need_more (search, newcomers));

  return safeguard_change_new ("yes", safeguard_list_new_take (SAFEGUARD_TYPE_NEED, needs));
}

static void
run (Search *search)
{
  if (is_quorate (search))
    return;
  for (guint n = 1; n <= MAX_STEPS && search->ways->len == 0 && search->budget > 0; n++)
    {
      gboolean repeats = uses (search, search->all->heads) || uses (search, search->all->members);

      if (n > search->steps->len && !repeats)
        return;
      try_sets (search, 0, n);
    }
}

GListModel *
safeguard_quorum_find_missing (const SafeguardRoll *roll, gboolean *complete)
{
  SafeguardMeeting *meeting = roll->meeting;
  GPtrArray *changes = g_ptr_array_new ();
  Search search = {.meeting = meeting, .all = &roll->all, .budget = BUDGET};

  if (complete != NULL)
    *complete = TRUE;
  if (meeting->body->quorum->table == NULL)
    return safeguard_list_new_take (SAFEGUARD_TYPE_CHANGE, changes);

  search.counted = safeguard_meeting_count (roll);
  search.n_entries = count_heads (&search, FALSE);
  search.steps = g_array_new (FALSE, TRUE, sizeof (Step));
  search.ways = g_ptr_array_new_with_free_func ((GDestroyNotify)g_array_unref);
  search.answers
      = g_hash_table_new_full (g_bytes_hash, g_bytes_equal, (GDestroyNotify)g_bytes_unref, NULL);
  list_agency_steps (&search);
  list_particulars (&search, roll, STEP_AUTHORITY);
  list_particulars (&search, roll, STEP_NOMINATION);
  run (&search);
  for (guint i = 0; i < MIN (search.ways->len, MAX_WAYS); i++)
    g_ptr_array_add (changes, change_of (&search, g_ptr_array_index (search.ways, i)));
  if (complete != NULL)
    *complete = search.budget > 0 && search.ways->len <= MAX_WAYS;
  g_hash_table_unref (search.answers);
  g_ptr_array_unref (search.ways);
  g_array_unref (search.steps);
  g_array_unref (search.counted);

  return safeguard_list_new_take (SAFEGUARD_TYPE_CHANGE, changes);
}
