/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-private.h"
#include "safeguard-table-private.h"

/* Extra advice for a sign, whichever duty comes first. Each entry of `thresholds.beside-any-duty`
 * is {when: condition, family: text or id under families, steps: [...]}. While the child is in
 * danger, advice about the family applies only if it is cautious or has `in-danger: true`. Steps
 * then apply only if they are marked `anywhere`, because those protect a child directly. It is
 * immutable, and must not outlive the layers. */
typedef struct _SafeguardSignAdvice SafeguardSignAdvice;

SafeguardSignAdvice *safeguard_sign_advice_compile (SafeguardLayers *layers,
                                                    SafeguardVocabulary *vocabulary,
                                                    SafeguardIssueLog *log);
void safeguard_sign_advice_free (SafeguardSignAdvice *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardSignAdvice, safeguard_sign_advice_free)

/* The clock that gives a step's due date, or NULL. If @begun, it must have started.
 * (transfer full) */
typedef SafeguardClock *(*SafeguardFindClock) (gpointer of, const char *id, gboolean begun);

/* Sets the first matching advice about the family, unless a later match is more cautious. If @acts,
 * it also adds each matching step that @out lacks. To count unknown @facts as absent, call
 * safeguard_facts_close() first. @find is called with @of for each step's timescale, and may be
 * NULL. @contact is for steps that need one. @told is the id of a shared step that is already shown
 * in other words, or NULL. */
void safeguard_sign_advice_give (const SafeguardSignAdvice *self,
                                 const SafeguardFacts *facts,
                                 SafeguardFindClock find,
                                 gpointer of,
                                 const char *contact,
                                 const char *told,
                                 gboolean acts,
                                 SafeguardSummaryParts *out);
/* Adds the ids of the time limits of the steps that fit @facts, which are borrowed. */
void safeguard_sign_advice_add_clocks (const SafeguardSignAdvice *self,
                                       const SafeguardFacts *facts,
                                       GPtrArray *out);
/* Raises @tell to the advice about the family that fits @facts. Then adds to @out the condition (a
 * borrowed SafeguardDecisionTable) of each piece of advice that is more cautious still. */
void safeguard_sign_advice_list_more_cautious (const SafeguardSignAdvice *self,
                                               const SafeguardFacts *facts,
                                               SafeguardTellFamily *tell,
                                               GPtrArray *out);
