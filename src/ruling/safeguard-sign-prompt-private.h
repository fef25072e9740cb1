/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-sign-advice-private.h"

/* How a sign changes the start of a mild answer. The strings are borrowed. */
typedef struct
{
  const char *headline;
  const char *act;  /* replaces the general question about harm, or is NULL */
  const char *step; /* otherwise, the id of the sign's step that leads */
  gboolean is_routine;
} SafeguardSignPrompt;

/* The first prompt that fits @facts, or NULL. A routine one fits only if nothing else is reported.
 */
const SafeguardSignPrompt *safeguard_sign_advice_find_prompt (const SafeguardSignAdvice *self,
                                                              const SafeguardFacts *facts,
                                                              gboolean has_step);
