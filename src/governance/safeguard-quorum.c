/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-meeting-private.h"

#include "safeguard-index-private.h"

/* What the table of a quorum makes of those who count. Their facts hang together (somebody more is
 * a head more, and perhaps an agency), so what is in doubt is tried in every way rather than left
 * unknown: the answer is one if it is the same in all of them. */

typedef enum
{
  DOUBT_NOMINATION, /* whether one is nominated */
  DOUBT_SEATS,      /* for which of several seats a person counts */
  DOUBT_COUNTING,   /* whether one counts at all, which the documents do not say */
} DoubtKind;

typedef struct
{
  DoubtKind kind;
  guint index; /* the entry, or the first one of the person */
} Doubt;

typedef struct
{
  const SafeguardDecision *decision;
  const SafeguardQuorumFacts *all;
  const GArray *counted;
  gboolean *enabled;   /* of each entry: its seat is the one that counts of its person's */
  gboolean *sits;      /* likewise: its seat counts at all */
  gboolean *nominated; /* likewise */
  GArray *doubts;      /* of Doubt */
  guint answers;       /* a bit for each rank that was answered */
  int row;
  gboolean yes_or_not;
  gboolean once; /* someone in several seats counts for only one */
} Judge;

static const SafeguardCounted *
entry_of (const Judge *judge, guint index)
{
  return &g_array_index (judge->counted, SafeguardCounted, index);
}

static void
set_flag (const Judge *judge, SafeguardFacts *facts, guint fact, gboolean present)
{
  if (safeguard_table_uses (judge->decision->table, fact))
    safeguard_facts_set_flag (facts, fact, present, NULL);
}

static gboolean
is_in (const Judge *judge, guint index)
{
  return judge->enabled[index] && judge->sits[index];
}

static guint
count_people (const Judge *judge)
{
  g_autoptr (GHashTable) people = g_hash_table_new (g_str_hash, g_str_equal);
  guint n = 0;

  for (guint i = 0; i < judge->counted->len; i++)
    if (is_in (judge, i) && g_hash_table_add (people, (gpointer)entry_of (judge, i)->person))
      n += 1 + entry_of (judge, i)->n_more;

  return n;
}

/* What the entries that count are of, a flag for each fact of an agency, a nominee or a seat. */
static gboolean *
list_held (const Judge *judge)
{
  const SafeguardQuorumFacts *all = judge->all;
  gboolean *held = g_new0 (gboolean, 2 * (gsize)all->n_agencies + all->n_seats + 1);

  for (guint i = 0; i < judge->counted->len; i++)
    {
      const SafeguardCounted *entry = entry_of (judge, i);

      if (!is_in (judge, i))
        continue;
      if (entry->agency >= 0)
        held[entry->agency] = TRUE;
      if (entry->agency >= 0 && judge->nominated[i])
        held[all->n_agencies + (guint)entry->agency] = TRUE;
      if (entry->seat >= 0)
        held[2 * all->n_agencies + (guint)entry->seat] = TRUE;
    }

  return held;
}

static SafeguardFacts *
make_facts (const Judge *judge)
{
  SafeguardFacts *facts = safeguard_facts_new (judge->decision->vocabulary);
  const SafeguardQuorumFacts *all = judge->all;
  g_autofree gboolean *held = list_held (judge);
  guint members = 0, agencies = 0;

  for (guint i = 0; i < 2 * all->n_agencies + all->n_seats; i++)
    {
      agencies += i < all->n_agencies && held[i] ? 1 : 0;
      set_flag (judge, facts, i, held[i]);
    }
  for (guint i = 0; i < judge->counted->len; i++)
    if (is_in (judge, i))
      members += (1 + entry_of (judge, i)->n_more)
                 * (judge->once ? 1 : 1 + entry_of (judge, i)->n_repeats);
  safeguard_facts_set_number (facts, all->heads, count_people (judge), NULL);
  safeguard_facts_set_number (facts, all->members, members, NULL);
  safeguard_facts_set_number (facts, all->n_agencies_fact, agencies, NULL);

  return facts;
}

static void
answer_once (Judge *judge)
{
  g_autoptr (SafeguardFacts) facts = make_facts (judge);
  gint32 rank = safeguard_decision_judge (judge->decision, facts, &judge->row);

  judge->answers |= 1U << MAX (rank, 0);
}

static void
try_doubts (Judge *judge, guint at)
{
  const Doubt *doubt;

  if (judge->yes_or_not && (judge->answers & ~(1U << SAFEGUARD_QUORUM_QUORATE)) != 0)
    return;
  if (at == judge->doubts->len)
    {
      answer_once (judge);
      return;
    }

  doubt = &g_array_index (judge->doubts, Doubt, at);
  if (doubt->kind != DOUBT_SEATS)
    {
      gboolean *flag = doubt->kind == DOUBT_COUNTING ? judge->sits : judge->nominated;

      for (guint yes = 0; yes < 2; yes++)
        {
          flag[doubt->index] = yes != 0;
          try_doubts (judge, at + 1);
        }
      return;
    }
  for (guint i = doubt->index; i < judge->counted->len; i++)
    {
      const SafeguardCounted *one = entry_of (judge, i), *other;
      gboolean is_tried = g_str_equal (one->person, entry_of (judge, doubt->index)->person);

      /* Of a person's equivalent entries, try only the last. */
      for (guint j = judge->counted->len; is_tried && j-- > doubt->index;)
        if (g_str_equal ((other = entry_of (judge, j))->person, one->person))
          {
            judge->enabled[j] = i == j;
            is_tried = j <= i || one->agency != other->agency || one->seat != other->seat
                       || one->nominated != other->nominated || one->open != other->open;
          }
      if (is_tried)
        try_doubts (judge, at + 1);
    }
}

/* The entries of people of whom there are several: the first of each. */
static gboolean *
list_first_of_two (const Judge *judge)
{
  gboolean *first = g_new0 (gboolean, (gsize)judge->counted->len + 1);
  g_autoptr (SafeguardIndex) people = safeguard_index_new ();

  for (guint i = 0; i < judge->counted->len; i++)
    {
      const char *person = entry_of (judge, i)->person;

      if (!safeguard_index_add (people, person, i))
        first[safeguard_index_find (people, person)] = TRUE;
    }

  return first;
}

static gboolean
asks_for_nominee (const Judge *judge, const SafeguardCounted *entry)
{
  return entry->agency >= 0
         && safeguard_table_uses (judge->decision->table,
                                  judge->all->n_agencies + (guint)entry->agency);
}

static void
find_doubts (Judge *judge, gboolean once, gboolean open)
{
  g_autofree gboolean *first_of_two = once ? list_first_of_two (judge) : NULL;

  judge->once = once;
  g_array_set_size (judge->doubts, 0);
  for (guint i = 0; i < judge->counted->len; i++)
    {
      const SafeguardCounted *entry = entry_of (judge, i);
      Doubt nomination = {DOUBT_NOMINATION, i}, seats = {DOUBT_SEATS, i},
            counting = {DOUBT_COUNTING, i};

      judge->enabled[i] = judge->sits[i] = TRUE;
      judge->nominated[i] = entry->nominated == SAFEGUARD_RECORDED_YES;
      if (entry->nominated == SAFEGUARD_RECORDED_NOT && asks_for_nominee (judge, entry))
        g_array_append_val (judge->doubts, nomination);
      if (once && first_of_two[i])
        g_array_append_val (judge->doubts, seats);
      if (open && entry->open)
        g_array_append_val (judge->doubts, counting);
    }
}

/* The ranks that are answered if one person in two seats counts once, or twice; and if those count
 * of whom no document says it, or in every way that they may. */
static guint
ranks_if (Judge *judge, gboolean once, gboolean open)
{
  find_doubts (judge, once, open);
  judge->answers = 0;
  if (judge->doubts->len > SAFEGUARD_QUORUM_MAX_DOUBTS)
    judge->answers = G_MAXUINT;
  else
    try_doubts (judge, 0);

  return judge->answers;
}

static gboolean
is_one (guint answers)
{
  return (answers & (answers - 1)) == 0;
}

static SafeguardQuorate
meaning_of (guint answers)
{
  if (!is_one (answers))
    return SAFEGUARD_QUORATE_UNDETERMINED;
  if (answers == 1U << SAFEGUARD_QUORUM_QUORATE)
    return SAFEGUARD_QUORATE_YES;
  if (answers == 1U << SAFEGUARD_QUORUM_NOT_QUORATE)
    return SAFEGUARD_QUORATE_NO;

  return answers == 1U << SAFEGUARD_QUORUM_CHAIR_DECIDES ? SAFEGUARD_QUORATE_CHAIR_DECIDES
                                                         : SAFEGUARD_QUORATE_UNDECIDED;
}

static void
answer_seats (Judge *judge, SafeguardTwoSeats rule, SafeguardQuorumAnswer *out)
{
  guint twice, once;

  if (rule != SAFEGUARD_TWO_SEATS_NOT_SAID)
    {
      out->answer = meaning_of (ranks_if (judge, rule == SAFEGUARD_TWO_SEATS_ONCE, FALSE));
      return;
    }

  once = ranks_if (judge, TRUE, FALSE);
  twice = ranks_if (judge, FALSE, FALSE);
  out->answer = meaning_of (once | twice);
  /* What is not recorded well enough either way is not for the documents to decide. */
  if (once != twice && is_one (twice))
    {
      out->two_seats_open = TRUE;
      out->answer = SAFEGUARD_QUORATE_UNDECIDED;
    }
}

/* What would be so if everybody counted is not so if a document leaves open whether one does. */
static void
answer (Judge *judge, SafeguardTwoSeats rule, SafeguardQuorumAnswer *out)
{
  guint either = 0;

  answer_seats (judge, rule, out);
  if (out->answer >= SAFEGUARD_QUORATE_UNDETERMINED)
    return;

  out->row = judge->row;
  if (rule != SAFEGUARD_TWO_SEATS_TWICE)
    either |= ranks_if (judge, TRUE, TRUE);
  if (rule != SAFEGUARD_TWO_SEATS_ONCE)
    either |= ranks_if (judge, FALSE, TRUE);
  if (meaning_of (either) == out->answer)
    return;
  out->seats_open = TRUE;
  out->answer = SAFEGUARD_QUORATE_UNDECIDED;
  out->row = SAFEGUARD_NO_ROW;
}

void
safeguard_quorum_judge_counted (SafeguardGovernance *governance,
                                const SafeguardBody *body,
                                const SafeguardQuorumFacts *all,
                                const GArray *counted,
                                gboolean yes_or_not,
                                SafeguardQuorumAnswer *out)
{
  g_autofree gboolean *enabled = g_new0 (gboolean, counted->len + 1);
  g_autofree gboolean *sits = g_new0 (gboolean, counted->len + 1);
  g_autofree gboolean *nominated = g_new0 (gboolean, counted->len + 1);
  g_autoptr (GArray) doubts = g_array_new (FALSE, TRUE, sizeof (Doubt));
  Judge judge = {body->quorum, all, counted,          enabled,    sits, nominated,
                 doubts,       0,   SAFEGUARD_NO_ROW, yes_or_not, FALSE};

  *out = (SafeguardQuorumAnswer){SAFEGUARD_QUORATE_UNDECIDED, SAFEGUARD_NO_ROW, FALSE, FALSE, NULL};
  if (body->quorum->table == NULL)
    return;

  answer (&judge, governance->two_seats, out);
  find_doubts (&judge, FALSE, FALSE);
  out->facts = make_facts (&judge);
}

void
safeguard_quorum_judge (SafeguardMeeting *meeting,
                        const SafeguardMoment *at,
                        SafeguardQuorumAnswer *out)
{
  g_autoptr (SafeguardRoll) roll = safeguard_roll_new (meeting, at);

  safeguard_quorum_judge_roll (roll, out);
}

static void
try_unconfirmed (const SafeguardRoll *roll, GArray *counted, SafeguardQuorumAnswer *out)
{
  const SafeguardAttendee *unconfirmed = safeguard_roll_add_unconfirmed (roll, counted);
  SafeguardQuorumAnswer at_best;

  if (unconfirmed == NULL)
    return;
  safeguard_quorum_judge_counted (roll->meeting->governance, roll->meeting->body, &roll->all,
                                  counted, FALSE, &at_best);
  safeguard_quorum_answer_clear (&at_best);
  if (at_best.answer != out->answer)
    *out = (SafeguardQuorumAnswer){SAFEGUARD_QUORATE_UNDETERMINED, SAFEGUARD_NO_ROW,
                                   .facts = out->facts, .unconfirmed = unconfirmed};
}

void
safeguard_quorum_judge_roll (const SafeguardRoll *roll, SafeguardQuorumAnswer *out)
{
  const SafeguardMeeting *meeting = roll->meeting;
  g_autoptr (GArray) counted = safeguard_meeting_count (roll);

  safeguard_quorum_judge_counted (meeting->governance, meeting->body, &roll->all, counted, FALSE,
                                  out);
  if (meeting->is_attendance_unknown && meeting->body->quorum->table != NULL)
    {
      out->answer = SAFEGUARD_QUORATE_UNDETERMINED;
      out->row = SAFEGUARD_NO_ROW;
    }
  if (out->answer != SAFEGUARD_QUORATE_YES)
    try_unconfirmed (roll, counted, out);
}

void
safeguard_quorum_answer_clear (SafeguardQuorumAnswer *self)
{
  g_clear_pointer (&self->facts, safeguard_facts_free);
}
