/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-governance-private.h"

/* How a name in a record relates to the groups or decisions that the policy lists. */
typedef enum
{
  SAFEGUARD_NAMING_LISTED,
  SAFEGUARD_NAMING_OTHER_NAME, /* taken to mean a listed one, which the answer must say */
  SAFEGUARD_NAMING_UNLISTED,   /* the general rule applies */
} SafeguardNaming;

/* The words of @name that are not in @ignored, joined by spaces. @ignored has a space before and
 * after each word. (transfer full) */
char *safeguard_governance_make_key (const char *name, const char *ignored);
/* Finds the group that @name means. Returns `other_groups` for an unlisted subgroup, or NULL with
 * UNKNOWN_BODY. */
const SafeguardBody *safeguard_governance_match_group (SafeguardGovernance *self,
                                                       const char *name,
                                                       SafeguardNaming *naming,
                                                       GError **error);
/* Finds the vote that @name means. Returns `other_votes` for an unlisted decision, or NULL with
 * UNKNOWN_DECISION if it may be a listed one. */
const SafeguardVoteRule *safeguard_governance_match_vote (SafeguardGovernance *self,
                                                          const char *name,
                                                          SafeguardNaming *naming,
                                                          GError **error);
/* Whether @name is the id, name or subject of @vote, apart from words such as "approve". */
gboolean safeguard_vote_rule_has_name (const SafeguardVoteRule *vote, const char *name);
/* Whether the policy has a rule for the decisions that it does not list. If it has none,
 * `other_votes` only records the ballots. */
gboolean safeguard_governance_has_general_vote (const SafeguardGovernance *self);
/* Whether the policy gives the council the duty to notify a serious incident. */
gboolean safeguard_governance_council_notifies (const SafeguardGovernance *self);
/* Repeats the finding with @code as a notice, if @ruling has one. */
void safeguard_governance_add_notice (SafeguardRuling *ruling,
                                      const char *code,
                                      SafeguardSummaryParts *out);
/* Whether @vote is on whether to notify a serious incident. */
gboolean safeguard_vote_rule_is_to_notify (const SafeguardVoteRule *vote);
/* Whether only the model suggests this member, so the group may not have one. The 3 partners are
 * always members. */
gboolean safeguard_seat_is_assumed (const SafeguardSeat *seat);
