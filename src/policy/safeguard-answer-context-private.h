/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the summary of any answer says about the packs and the input that it used. */
#pragma once

#include <safeguard/safeguard-policy.h>

#include "safeguard-summary-answer-private.h"

/* The rules that an answer used, if they need a notice. Each array is borrowed. */
typedef struct
{
  GPtrArray *stand_ins; /* of SafeguardPolicy: the fallbacks, one for each area */
  GPtrArray *expired;   /* the notices about expired overlays, each once */
} SafeguardUsedRules;

typedef struct
{
  SafeguardCatalogue *catalogue;
  SafeguardUsedRules used; /* its arrays may be NULL */
  SafeguardDayNumber day;  /* that the answer is for, or 0 */
  guint n_unread;          /* items of the input that were left out */
  gboolean has_danger;     /* in input that the answer does not cover */
} SafeguardAnswerContext;

/* Adds a reference to @policy, unless @stand_ins has a policy for the same area. */
void safeguard_stand_ins_add (GPtrArray *stand_ins, SafeguardPolicy *policy);
/* Notes it if @policy is not its area's current edition, or lacks an overlay that has expired. */
void safeguard_used_rules_add (const SafeguardUsedRules *self, SafeguardPolicy *policy);
/* Notes only its expired overlays. */
void safeguard_used_rules_add_expired (const SafeguardUsedRules *self, SafeguardPolicy *policy);
/* Names each expired overlay, and says if the packs are old. (transfer full) (nullable) */
char *safeguard_answer_context_describe_old_rules (const SafeguardAnswerContext *self);
/* Takes the contents of @parts, which must have a headline. (transfer full) */
SafeguardSummary *safeguard_answer_context_summarise (const SafeguardAnswerContext *self,
                                                      SafeguardSummaryParts *parts);
