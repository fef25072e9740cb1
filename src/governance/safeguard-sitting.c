/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* How a meeting's quorum changed as people came and went, and where its business fits in. */
#include "safeguard-sitting-private.h"

#include "safeguard-name-key-private.h"

SafeguardEvent *
safeguard_sitting_get_cause (const SafeguardSitting *self, guint spell)
{
  return self->movements->pdata[spell - 1];
}

static const SafeguardMoment *
get_start (const SafeguardSitting *self, guint spell)
{
  return safeguard_event_peek_moment (safeguard_sitting_get_cause (self, spell));
}

/* Two things on one date have no known order unless both have times. */
static gboolean
can_be_ordered (const SafeguardMoment *one, const SafeguardMoment *other)
{
  return one->day != other->day || (one->has_time && other->has_time);
}

static guint
count_known_before (const SafeguardSitting *self, const SafeguardMoment *at, gboolean includes_ties)
{
  guint n = self->movements->len;

  for (; n > 0; n--)
    if (can_be_ordered (get_start (self, n), at)
        && safeguard_moment_compare (get_start (self, n), at) < (includes_ties ? 1 : 0))
      break;

  return n;
}

guint
safeguard_sitting_count_before (const SafeguardSitting *self, const SafeguardMoment *at)
{
  return count_known_before (self, at, TRUE);
}

static void
judge_spells (SafeguardSitting *self)
{
  guint last = self->movements->len;
  g_autoptr (SafeguardRoll) roll = safeguard_roll_start (self->meeting, self->movements);

  for (guint spell = 0; spell <= last; spell++)
    {
      SafeguardQuorumAnswer judged;

      safeguard_roll_move (roll, spell);
      safeguard_quorum_judge_roll (roll, &judged);
      safeguard_quorum_answer_clear (&judged);
      self->answers[spell] = (guint8)judged.answer;
    }
  self->run_ends[last] = last;
  for (guint spell = last; spell-- > 0;)
    self->run_ends[spell]
        = self->answers[spell] == self->answers[spell + 1] ? self->run_ends[spell + 1] : spell;
}

static guint
find_assembled (const SafeguardSitting *self)
{
  static const guint ranks[] = {[SAFEGUARD_QUORATE_NO] = 0,
                                [SAFEGUARD_QUORATE_CHAIR_DECIDES] = 1,
                                [SAFEGUARD_QUORATE_UNDECIDED] = 2,
                                [SAFEGUARD_QUORATE_UNDETERMINED] = 3,
                                [SAFEGUARD_QUORATE_YES] = 4};
  guint best = self->first;

  for (guint spell = best + 1; spell <= self->movements->len; spell++)
    if (ranks[self->answers[spell]] > ranks[self->answers[best]])
      best = spell;

  return best;
}

/* Someone who left and came back is not a late arrival. */
static guint
find_settled (const SafeguardSitting *self)
{
  g_autoptr (GHashTable) seen = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL, NULL);
  guint settled = self->first;

  for (guint spell = 1; spell <= self->run_ends[self->assembled]; spell++)
    {
      SafeguardEvent *event = safeguard_sitting_get_cause (self, spell);

      if (g_hash_table_add (seen, (gpointer)safeguard_event_get_by (event))
          && g_str_equal (safeguard_event_get_event_type (event), "arrived"))
        settled = MAX (settled, spell);
    }

  return settled;
}

SafeguardSitting *
safeguard_sitting_new (SafeguardMeeting *meeting)
{
  const GPtrArray *events = SAFEGUARD_RECORD (meeting)->events;
  g_autofree guint *order = safeguard_events_order (events);
  SafeguardSitting *self = g_new0 (SafeguardSitting, 1);

  self->meeting = meeting;
  self->movements = g_ptr_array_sized_new (events->len);
  for (guint i = 0; i < events->len; i++)
    g_ptr_array_add (self->movements, events->pdata[order[i]]);
  self->answers = g_new0 (guint8, (gsize)events->len + 1);
  self->run_ends = g_new0 (guint, (gsize)events->len + 1);
  judge_spells (self);
  self->first = count_known_before (self, &meeting->moment, FALSE);
  self->assembled = find_assembled (self);
  self->settled = find_settled (self);

  return self;
}

void
safeguard_sitting_free (SafeguardSitting *self)
{
  g_ptr_array_unref (self->movements);
  g_free (self->answers);
  g_free (self->run_ends);
  g_free (self);
}

SafeguardSpells
safeguard_sitting_place_untimed (const SafeguardSitting *self, SafeguardSpells bounds)
{
  guint settled = CLAMP (self->settled, bounds.first, bounds.last);

  /* If a late arrival changed the quorum, nobody knows whether the business waited for it. */
  return (SafeguardSpells){self->run_ends[bounds.first] >= settled ? settled : bounds.first,
                           bounds.last};
}

SafeguardSpells
safeguard_sitting_place (const SafeguardSitting *self, const SafeguardMoment *at, guint n_before)
{
  guint last = self->movements->len;
  SafeguardSpells spells = {n_before, n_before};

  if (!at->has_time || at->day != self->meeting->moment.day)
    return safeguard_sitting_place_untimed (self, (SafeguardSpells){self->first, last});
  while (spells.first > 0 && !can_be_ordered (get_start (self, spells.first), at))
    spells.first--;
  while (spells.last < last && !can_be_ordered (get_start (self, spells.last + 1), at))
    spells.last++;

  return spells;
}

SafeguardQuorate
safeguard_sitting_get_quorum (const SafeguardSitting *self, SafeguardSpells spells)
{
  return self->run_ends[spells.first] >= spells.last ? (SafeguardQuorate)self->answers[spells.first]
                                                     : SAFEGUARD_QUORATE_UNDETERMINED;
}

guint
safeguard_sitting_find_change (const SafeguardSitting *self, guint spell)
{
  gboolean was_quorate = self->answers[spell] == SAFEGUARD_QUORATE_YES;

  while (++spell <= self->movements->len)
    {
      SafeguardQuorate answer = (SafeguardQuorate)self->answers[spell];
      gboolean is_missed
          = answer == SAFEGUARD_QUORATE_NO || answer == SAFEGUARD_QUORATE_CHAIR_DECIDES;

      if (was_quorate ? is_missed : answer == SAFEGUARD_QUORATE_YES)
        return spell;
    }

  return 0;
}
