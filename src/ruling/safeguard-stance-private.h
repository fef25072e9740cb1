/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-difference-private.h"
#include "safeguard-ruling-private.h"

/* One policy's outcome for a record, for comparing with another's. Two outcomes are equal if their
 * answers are the same string. */
struct _SafeguardStance
{
  /* The id of the decision or group, which must be the same in both policies. NULL if the result is
   * only about the record. */
  char *subject;
  char *move;            /* the answer in a word or two, by which cases are counted: "carried" */
  char *answer;          /* the answer with its consequences */
  char *duty;            /* the name of the legal duty, whatever the answer; or NULL */
  gboolean has_level;    /* a level of need is decided */
  char *rule;            /* the id of the rule that prevails; or NULL */
  GListModel *citations; /* of what prevails; or NULL */
  const SafeguardFacts *facts; /* borrowed from the result; or NULL */
  GPtrArray *hangs_on;         /* the rules that the answer depends on */
};

void safeguard_stance_clear (SafeguardStance *self);
/* For a policy that has no rule for the record. */
void safeguard_stance_set_silent (SafeguardStance *self);
/* Takes @move; the answer begins with it. */
void safeguard_stance_take_move (SafeguardStance *self, char *move);
/* Appends a consequence to the answer. It takes @more, which may be NULL. */
void safeguard_stance_take_more (SafeguardStance *self, char *more);
/* "by the local authority": the phrase filled in with @ids as words; nothing if there are none. */
void safeguard_stance_add_names (SafeguardStance *self, const char *phrase, const char *const *ids);
/* Adds the due dates of some SafeguardClocks. */
void safeguard_stance_add_clocks (SafeguardStance *self, const GPtrArray *clocks);
void safeguard_stance_set_rule (SafeguardStance *self, const char *rule, GListModel *citations);
/* Records that the answer depends on this rule or, if it is NULL, on every rule of that aspect. */
void safeguard_stance_add_rule (SafeguardStance *self,
                                const char *room,
                                SafeguardAspect aspect,
                                const char *rule);
/* Whether the answer depends on any rule in that part. */
gboolean safeguard_stance_is_judged_in (const SafeguardStance *self, const char *room);
gboolean safeguard_stance_hangs_on (const SafeguardStance *self,
                                    SafeguardPolicyDifference *difference);
