/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-explanation-private.h"

/* The gaps that apply when no row of a table decides. Each covers every combination of facts, or
 * those in its `when`. Immutable. */
typedef struct _SafeguardSilences SafeguardSilences;

/* @where has the table's names in gaps, and ends in NULL. Their conditions use @vocabulary. */
SafeguardSilences *safeguard_silences_compile (SafeguardLayers *layers,
                                               const char *const *where,
                                               SafeguardVocabulary *vocabulary,
                                               SafeguardIssueLog *log);
void safeguard_silences_free (SafeguardSilences *self);
/* Adds the gaps that are about @facts, which no row decides. */
void safeguard_silences_add (const SafeguardSilences *self,
                             const SafeguardFacts *facts,
                             const SafeguardGaps *gaps,
                             GPtrArray *out);
