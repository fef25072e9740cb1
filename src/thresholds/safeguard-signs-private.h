/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-facts-private.h"

/* The packs' `harm` section. It lists the facts about actual or likely significant harm, and the
 * signs that make those questions come first. Immutable. */
typedef struct _SafeguardSigns SafeguardSigns;

/* What is known about significant harm in one case. */
typedef struct
{
  SafeguardAnswer answer; /* yes, no or undetermined. Undecided if no layer asks */
  SafeguardAnswer danger; /* whether immediate protection is needed. 0 if no fact covers it */
  gboolean sign;          /* there is a sign that nobody has decided on */
  gboolean stands;        /* such a sign is enough alone, despite any "no" */
  gboolean weighed;       /* there are signs, and all have been decided on */
  gboolean owed;          /* a known fact brings a statutory duty */
  gboolean enquiries;     /* a known fact brings section 47 enquiries */
} SafeguardHarm;

/* @lowest has the lowest layers' facts, and @vocabulary has the whole policy's. Both are
 * referenced. Never returns NULL. */
SafeguardSigns *safeguard_signs_compile (SafeguardLayers *layers,
                                         SafeguardVocabulary *lowest,
                                         SafeguardVocabulary *vocabulary,
                                         SafeguardIssueLog *log);
void safeguard_signs_free (SafeguardSigns *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardSigns, safeguard_signs_free)

/* Sets `answer`, `sign`, `stands` and `weighed` for a packed case in the policy's vocabulary.
 * @decided has a flag for each sign that has been decided on, or is NULL. */
SafeguardHarm
safeguard_signs_judge (const SafeguardSigns *self, const guint64 *words, const guint64 *decided);
/* The flags of word @i that are present and not over: an overdose is over once a hospital has seen
 * the child. */
guint64 safeguard_signs_get_present (const SafeguardSigns *self, const guint64 *words, guint i);
/* Clears the facts that have ended. @facts uses the lowest layers' vocabulary. */
void safeguard_signs_end_over (const SafeguardSigns *self, SafeguardFacts *facts);
/* Whether the fact is a sign of harm. */
gboolean safeguard_signs_has (const SafeguardSigns *self, guint fact);
/* Whether the fact is enough alone to suspect significant harm. */
gboolean safeguard_signs_is_standing (const SafeguardSigns *self, guint fact);
/* The fact that has to be known before a decision ends the sign, or SAFEGUARD_NO_FACT. */
int safeguard_signs_get_needed (const SafeguardSigns *self, guint fact);
/* The fact that asks for any sign of harm, or SAFEGUARD_NO_FACT. */
int safeguard_signs_get_first (const SafeguardSigns *self);
/* The facts that ask whether there is significant harm, as indexes: guint. Borrowed. */
const GArray *safeguard_signs_get_asks (const SafeguardSigns *self);
/* The ids of all yes-or-no signs. The first is the general fact for any sign of harm. Borrowed. */
const GPtrArray *safeguard_signs_get_ids (const SafeguardSigns *self);
/* The ids of the signs in the policy's @facts, ending in NULL. Those that are enough alone come
 * first. (transfer full) */
char **safeguard_signs_list (const SafeguardSigns *self, const SafeguardFacts *facts);
/* Whether the fact is asked only as a follow-up to a sign. */
gboolean safeguard_signs_is_asked_next (const SafeguardSigns *self, guint fact);
/* Adds the guint indexes of the known signs' follow-up facts. The serious kinds of a broad sign
 * come first. */
void
safeguard_signs_add_next (const SafeguardSigns *self, const SafeguardFacts *facts, GArray *out);

/* Whether @fact says how one occurrence of @sign ended, as "seen at hospital" does for an overdose.
 * Either can be SAFEGUARD_NO_FACT, which matches any. */
gboolean safeguard_signs_is_outcome (const SafeguardSigns *self, int fact, int sign);

/* Who may decide on a sign. */
typedef enum
{
  SAFEGUARD_DECIDER_OTHER, /* apparently a professional */
  SAFEGUARD_DECIDER_SOCIAL_CARE,
  SAFEGUARD_DECIDER_FAMILY, /* a parent or suspect, who cannot decide */
} SafeguardDecider;

SafeguardDecider safeguard_signs_get_decider (const SafeguardSigns *self, const char *by);
