/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-meeting-private.h"

/* A meeting from start to finish. Each arrival or departure begins a new spell, and spell 0 comes
 * before them all. */
struct _SafeguardSitting
{
  SafeguardMeeting *meeting; /* borrowed */
  GPtrArray *movements;      /* borrowed events, in order */
  guint8 *answers;           /* the SafeguardQuorate of each spell */
  guint *run_ends;           /* for each spell, the last one in a row with the same answer */
  guint first;               /* the spell in which the meeting started */
  guint assembled;           /* the first spell with the meeting's best answer */
  guint settled; /* the first spell after the late arrivals, unless the quorum was lost */
};

/* The spells in which something could have happened. Both ends are included. */
typedef struct
{
  guint first, last;
} SafeguardSpells;

/* @meeting must outlive it, and must not change. */
SafeguardSitting *safeguard_sitting_new (SafeguardMeeting *meeting);
void safeguard_sitting_free (SafeguardSitting *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardSitting, safeguard_sitting_free)

/* How many movements had happened by @at. */
guint safeguard_sitting_count_before (const SafeguardSitting *self, const SafeguardMoment *at);
/* The spells of business that is dated @at, and comes after @n_before movements in the record. */
SafeguardSpells
safeguard_sitting_place (const SafeguardSitting *self, const SafeguardMoment *at, guint n_before);
/* The spells of business with no time, which is known to be within @bounds. */
SafeguardSpells safeguard_sitting_place_untimed (const SafeguardSitting *self,
                                                 SafeguardSpells bounds);
/* The quorum in @spells, which is undetermined if it changed. */
SafeguardQuorate safeguard_sitting_get_quorum (const SafeguardSitting *self,
                                               SafeguardSpells spells);
/* The first spell after @spell in which the quorum was gained or lost, or 0. */
guint safeguard_sitting_find_change (const SafeguardSitting *self, guint spell);
/* The arrival or departure that began @spell, which must not be 0. */
SafeguardEvent *safeguard_sitting_get_cause (const SafeguardSitting *self, guint spell);
