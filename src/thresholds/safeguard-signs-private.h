/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-facts-private.h"

/* Section `harm` of the layers: the facts that ask whether a child suffers or is likely to suffer
 * significant harm, and the signs that put that question first. Immutable. */
typedef struct _SafeguardSigns SafeguardSigns;

/* How the question of significant harm stands, of one case. */
typedef struct
{
  SafeguardAnswer answer; /* yes, no or undetermined; undecided where no layer asks it */
  SafeguardAnswer danger; /* whether protection is called for at once; 0: no fact says so */
  gboolean sign;          /* one is known that nobody has decided on */
  gboolean stands;        /* and one of those is reason by itself, whatever was answered "no" */
  gboolean weighed;       /* every sign that is known has been decided on, and there was one */
  gboolean owed;          /* a fact is known that brings a statutory duty */
  gboolean enquiries;     /* a fact is known that brings enquiries under section 47 */
} SafeguardHarm;

/* @lowest are the facts as the lowest layers mean them, @vocabulary as the policy has them; both
 * are referenced. Never NULL. */
SafeguardSigns *safeguard_signs_compile (SafeguardLayers *layers,
                                         SafeguardVocabulary *lowest,
                                         SafeguardVocabulary *vocabulary,
                                         SafeguardIssueLog *log);
void safeguard_signs_free (SafeguardSigns *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardSigns, safeguard_signs_free)

/* Of a packed case over the vocabulary of the policy: answer, sign and stands. @decided is a set of
 * flags, the signs on which somebody has decided; NULL: none. */
SafeguardHarm
safeguard_signs_judge (const SafeguardSigns *self, const guint64 *words, const guint64 *decided);
/* The flags of word @i that are present and not over: an overdose is over once a hospital has seen
 * the child. */
guint64 safeguard_signs_get_present (const SafeguardSigns *self, const guint64 *words, guint i);
/* Forgets in @facts, which are those of the lowest layers, what is over. */
void safeguard_signs_end_over (const SafeguardSigns *self, SafeguardFacts *facts);
/* Whether the fact is a sign of harm, ... */
gboolean safeguard_signs_has (const SafeguardSigns *self, guint fact);
/* ... and one that is reason by itself to suspect significant harm. */
gboolean safeguard_signs_is_standing (const SafeguardSigns *self, guint fact);
/* The fact that has to be known before a decision ends the sign, or SAFEGUARD_NO_FACT. */
int safeguard_signs_get_needed (const SafeguardSigns *self, guint fact);
/* The fact that asks for any sign of harm, or SAFEGUARD_NO_FACT. */
int safeguard_signs_get_first (const SafeguardSigns *self);
/* The facts that ask whether there is significant harm, as indexes: guint. Borrowed. */
const GArray *safeguard_signs_get_asks (const SafeguardSigns *self);
/* The ids of all signs that are present or absent, the first of them asking for all. Borrowed. */
const GPtrArray *safeguard_signs_get_ids (const SafeguardSigns *self);
/* (transfer full): the ids of the signs that are known among the policy's @facts, those that stand
 * first; ends in NULL. */
char **safeguard_signs_list (const SafeguardSigns *self, const SafeguardFacts *facts);
/* Whether the fact is asked about only once a sign is known that leads to it. */
gboolean safeguard_signs_is_asked_next (const SafeguardSigns *self, guint fact);
/* Adds what the known signs lead to ask, as indexes: guint: the grave kinds of a wide one first. */
void
safeguard_signs_add_next (const SafeguardSigns *self, const SafeguardFacts *facts, GArray *out);

/* Whether @fact says how one occurrence of @sign ended, as "seen at hospital" does for an overdose.
 * Either can be SAFEGUARD_NO_FACT, which matches any. */
gboolean safeguard_signs_is_outcome (const SafeguardSigns *self, int fact, int sign);
/* Whether "no" to @fact can lower the response to a sign. */
gboolean safeguard_signs_can_rule_out_harm (const SafeguardSigns *self, guint fact);
/* Whether @fact, which is a number or a choice, has a value in @facts that is a sign of harm. */
gboolean
safeguard_signs_has_value (const SafeguardSigns *self, const SafeguardFacts *facts, guint fact);

/* Who may decide on a sign. */
typedef enum
{
  SAFEGUARD_DECIDER_OTHER, /* a professional, as far as the words tell */
  SAFEGUARD_DECIDER_SOCIAL_CARE,
  SAFEGUARD_DECIDER_FAMILY, /* a parent, or whoever is suspected: never */
} SafeguardDecider;

SafeguardDecider safeguard_signs_get_decider (const SafeguardSigns *self, const char *by);
