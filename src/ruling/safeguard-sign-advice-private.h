/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-private.h"
#include "safeguard-table-private.h"

/* What a sign asks for beside whatever comes first: what the family is told, and what is not to be
 * forgotten. From `thresholds.beside-any-duty` of the packs:
 *   - {when: condition, family: text or id under families, steps: [...]}
 * While the child is in danger the family's words count if they are cautious or `in-danger: true`,
 * and only the steps marked `anywhere`, which protect a child directly.
 * Immutable; not to outlive the layers. */
typedef struct _SafeguardSignAdvice SafeguardSignAdvice;

SafeguardSignAdvice *safeguard_sign_advice_compile (SafeguardLayers *layers,
                                                    SafeguardVocabulary *vocabulary,
                                                    SafeguardIssueLog *log);
void safeguard_sign_advice_free (SafeguardSignAdvice *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardSignAdvice, safeguard_sign_advice_free)

/* The clock that says by which day a step is done; NULL if there is none. @begun: only one that was
 * started. (transfer full) */
typedef SafeguardClock *(*SafeguardFindClock) (gpointer of, const char *id, gboolean begun);

/* Puts what fits @facts into @out, where what is unknown counts as absent: the first words for the
 * family that fit, and every step that is not there yet. @find, which may be NULL, is asked for the
 * time limits of steps, with @of; @contact is whom a step says to contact, where it asks for
 * somebody; @told, or NULL, the id of a common step that was told in other words.
 */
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
