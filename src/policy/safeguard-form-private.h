/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-facts-private.h"
#include "safeguard-json-private.h"

#include <safeguard/safeguard.h>

/* A form's version of a result's @question, with its answer from @facts. */
SafeguardFormQuestion *safeguard_form_question_new (SafeguardQuestion *question,
                                                    const SafeguardFacts *facts);
void safeguard_form_question_write (gpointer question, SafeguardJson *builder);

/* The form for the record that @ruling evaluated under @policy at @at. Fails if its facts cannot be
 * evaluated again. */
SafeguardForm *safeguard_form_new_of_ruling (SafeguardPolicy *policy,
                                             SafeguardRuling *ruling,
                                             GDateTime *at,
                                             GError **error);
/* Writes the members `questions` and `summary`. */
void safeguard_form_write (SafeguardForm *self, SafeguardJson *builder);
