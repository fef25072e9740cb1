/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-duties-private.h"

/* The SafeguardDuty objects, with the most serious first. Borrowed. */
const GPtrArray *safeguard_duties_peek_all (const SafeguardDuties *self);
/* The table with a row for each duty that has a condition. Borrowed, or NULL. */
const SafeguardDecisionTable *safeguard_duties_peek_table (const SafeguardDuties *self);
/* For each of the policy's facts, its index in the national vocabulary, or SAFEGUARD_NO_FACT.
 * Borrowed; NULL if no layer has facts. */
const int *safeguard_duties_peek_in_law (const SafeguardDuties *self);
/* The rules under `beside-any-duty`. Borrowed; NULL if no layer has facts. */
const SafeguardSignAdvice *safeguard_duties_peek_advice (const SafeguardDuties *self);
/* The wording at @index under `in-case`, and its condition. Borrowed; NULL after the last. */
SafeguardDuty *
safeguard_duty_peek_case (SafeguardDuty *self, guint index, SafeguardDecisionTable **when);
