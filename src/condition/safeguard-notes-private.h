/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-facts-private.h"
#include "safeguard-suggestion-private.h"

/* The fact that asks about any sign of harm. Rejecting it sets aside a hint of harm. */
#define SAFEGUARD_FACT_ANY_SIGN "signs-of-harm"
#define SAFEGUARD_FACT_DANGER "immediate-danger"

/* What the notes on a case suggest. It is kept apart from the facts, which come only from ids. */
typedef struct
{
  gboolean has_text;      /* FALSE if there are only rejections */
  gboolean is_understood; /* the reader found something in the text */
  GPtrArray *suggestions; /* of SafeguardSuggestion: one for each fact, in the reader's order */
  GPtrArray *rejected;    /* fact ids */

  /* A hint raises the urgency and names no fact. */
  SafeguardLeadsTo hint;
  char *hint_name;
  gboolean hints_at_abuse;
  gboolean doubts_harm; /* a hint of harm that is too weak to count, and is asked about */

  SafeguardNoteTraits traits;
  int age; /* in years; -1 if the notes give none */

  /* Set by safeguard_notes_settle(): the notes read as serious, but a person rejected that. */
  gboolean is_set_aside;
} SafeguardNotes;

SafeguardNotes *safeguard_notes_new (void);
SafeguardNotes *safeguard_notes_copy (const SafeguardNotes *self);
void safeguard_notes_free (SafeguardNotes *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardNotes, safeguard_notes_free)

/* Adds one note. @taken, of SafeguardTaken, and @traits are what the reader found in it. A meaning
 * whose fact is not in @vocabulary becomes a hint. */
void safeguard_notes_add (SafeguardNotes *self,
                          const SafeguardVocabulary *vocabulary,
                          const GPtrArray *taken,
                          const SafeguardNoteTraits *traits);
void safeguard_notes_reject (SafeguardNotes *self, const char *fact);
gboolean safeguard_notes_is_rejected (const SafeguardNotes *self, const char *fact);
/* The suggestion of @fact; borrowed, or NULL. */
SafeguardSuggestion *safeguard_notes_find (const SafeguardNotes *self, const char *fact);

/* The notes as a result uses them. Each suggestion has its state, given the @confirmed facts and
 * the rejections, and a hint that a person has rejected is gone. Returns NULL if @self is NULL or
 * has no text. The functions below take settled notes. (transfer full) */
SafeguardNotes *safeguard_notes_settle (const SafeguardNotes *self,
                                        const SafeguardFacts *confirmed);
/* Adds to @facts what cautious advice has to assume. Returns whether it assumed any flag. */
gboolean safeguard_notes_assume (const SafeguardNotes *self, SafeguardFacts *facts);
/* Whether any suggestion is waiting for a person to check it. */
gboolean safeguard_notes_has_pending (const SafeguardNotes *self);
/* Whether telling the parents first could put the child at risk. */
gboolean safeguard_notes_implicate_family (const SafeguardNotes *self);
/* Names the most serious things that are assumed, to follow "Your note suggests". Returns NULL if
 * nothing is assumed. (transfer full) */
char *safeguard_notes_describe (const SafeguardNotes *self);
