/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"
#include "safeguard-comparison-private.h"
#include "safeguard-explanation-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-timescales-diff-private.h"

/* The subject of a difference. All modules share this list, so that it can be translated in one
 * place. */
typedef enum
{
  SAFEGUARD_ASPECT_LEVEL,
  SAFEGUARD_ASPECT_DANGER,
  SAFEGUARD_ASPECT_NOTIFIABLE,
  SAFEGUARD_ASPECT_RAPID_REVIEW,
  SAFEGUARD_ASPECT_NOTIFIES,
  SAFEGUARD_ASPECT_TOLD,
  SAFEGUARD_ASPECT_STARTED,
  SAFEGUARD_ASPECT_TIMESCALE,
  SAFEGUARD_ASPECT_QUORUM,
  SAFEGUARD_ASPECT_VOTE,
  SAFEGUARD_ASPECT_RISK,
  SAFEGUARD_ASPECT_RIGHT,
  SAFEGUARD_ASPECT_TEST,
  SAFEGUARD_ASPECT_BODY,
  SAFEGUARD_ASPECT_SEAT,
  SAFEGUARD_ASPECT_PROCEDURE,
  SAFEGUARD_ASPECT_STAGE,
  SAFEGUARD_ASPECT_ACT,
  SAFEGUARD_ASPECT_FUND,
  SAFEGUARD_ASPECT_LAYER,
  SAFEGUARD_ASPECT_GAP,
  SAFEGUARD_ASPECT_HEADING,
  SAFEGUARD_ASPECT_CONTRIBUTOR,
  SAFEGUARD_ASPECT_RESERVE,
  SAFEGUARD_ASPECT_AGENCY,
  SAFEGUARD_ASPECT_BOARD,
  SAFEGUARD_ASPECT_SCRUTINY,
  SAFEGUARD_ASPECT_EXPECTATION,
  SAFEGUARD_ASPECT_REPORT,
  SAFEGUARD_ASPECT_SOURCE,
  SAFEGUARD_ASPECT_SUBMISSION,
  SAFEGUARD_ASPECT_SUNSET,
  SAFEGUARD_ASPECT_LEAD,
  SAFEGUARD_ASPECT_AUDIT,
  SAFEGUARD_ASPECT_INFORMATION,
  SAFEGUARD_ASPECT_RESPONSIBILITY,
  SAFEGUARD_ASPECT_CONTACT,
  SAFEGUARD_ASPECT_DEFINITION,
  SAFEGUARD_ASPECT_PRIORITY,
  SAFEGUARD_ASPECT_COMMITMENT,
  SAFEGUARD_ASPECT_NOT_SHOWN,
  SAFEGUARD_ASPECT_FIGURE,
  SAFEGUARD_ASPECT_DUTY,
  SAFEGUARD_ASPECT_HARM,
  SAFEGUARD_ASPECT_FACT,
  SAFEGUARD_ASPECT_ROUTE,
  SAFEGUARD_ASPECT_SHARING,
  SAFEGUARD_ASPECT_CONSENT,
  SAFEGUARD_ASPECT_AT_ONCE,
  SAFEGUARD_ASPECT_NOTIFICATION,
  SAFEGUARD_ASPECT_HOLIDAY,
  SAFEGUARD_ASPECT_CALENDAR,
  SAFEGUARD_ASPECT_WHISTLEBLOWING,
  SAFEGUARD_ASPECT_SUBSTITUTES,
  SAFEGUARD_ASPECT_TWO_SEATS,
  SAFEGUARD_ASPECT_ATTENDANCE,
} SafeguardAspect;

/* The rule that is compared. @name is its name in the pack, or NULL if the aspect is enough. */
typedef struct
{
  const char *room; /* "thresholds" */
  const char *rule; /* its id */
  SafeguardAspect aspect;
  const char *name;
} SafeguardComparedRule;

/* The differences found so far between two policies. */
typedef struct
{
  char *labels[2];       /* what the policies are called */
  GPtrArray *found;      /* of SafeguardPolicyDifference */
  GPtrArray *unfinished; /* of char *: "thresholds/level" */
} SafeguardDifferences;

void safeguard_differences_init (SafeguardDifferences *self, const char *first, const char *second);
void safeguard_differences_clear (SafeguardDifferences *self);

/* A rule that only one of them (0 or 1) has. */
void safeguard_differences_add_only (SafeguardDifferences *self,
                                     const SafeguardComparedRule *rule,
                                     guint side,
                                     GListModel *citations);
/* Reports in one sentence all the @names (strings) that only one policy has, if there are any. Each
 * item of @citations is a GListModel or NULL, and each citation is given once. */
void safeguard_differences_add_several (SafeguardDifferences *self,
                                        const SafeguardComparedRule *rule,
                                        guint side,
                                        const GPtrArray *names,
                                        const GPtrArray *citations);
/* The same for the timescales of a layer that the other policy does not have. */
void safeguard_differences_add_layer (SafeguardDifferences *self,
                                      const SafeguardComparedRule *rule,
                                      guint side,
                                      const GPtrArray *names,
                                      const GPtrArray *citations);
/* Within each part, puts changes before additions and removals. */
void safeguard_differences_sort (SafeguardDifferences *self);
/* Reports a term of a rule, if its two values differ. @term is a static string such as "limit",
 * which the phrase "term-limit" words. A missing value is NULL. */
void safeguard_differences_add_term (SafeguardDifferences *self,
                                     const SafeguardComparedRule *rule,
                                     const char *term,
                                     const char *first,
                                     const char *second,
                                     GListModel *const citations[2]);
/* Compares values that no table decides. Each side has any number of const SafeguardNodes. Free
 * text is compared by its presence, and lists and conditions by their contents in any order. */
void safeguard_differences_add_said (SafeguardDifferences *self,
                                     const SafeguardComparedRule *rule,
                                     const char *term,
                                     const GPtrArray *first,
                                     const GPtrArray *second,
                                     GListModel *const citations[2]);
/* The same for one key of two rules, either of which may be NULL. */
void safeguard_differences_add_key (SafeguardDifferences *self,
                                    const SafeguardComparedRule *rule,
                                    const char *key,
                                    const char *term,
                                    const SafeguardNode *first,
                                    const SafeguardNode *second,
                                    GListModel *const citations[2]);
/* Reports that the same start, @begun, gives different due dates. */
void safeguard_differences_add_move (SafeguardDifferences *self,
                                     const SafeguardComparedRule *rule,
                                     const char *begun,
                                     const char *first,
                                     const char *second,
                                     GListModel *const citations[2]);

/* Borrowed; NULL if the row has none. */
typedef GListModel *(*SafeguardRowCiteFunc) (gconstpointer rules, guint index);

/* @otherwise is the outcome if no row is met, such as "no". If it is NULL, such cases are
 * undecided. */
typedef struct
{
  SafeguardComparedTable table;
  SafeguardRowCiteFunc cite;
  const char *otherwise;
} SafeguardCitedTable;

/* Every set of cases that the two tables decide differently. */
void safeguard_differences_add_tables (SafeguardDifferences *self,
                                       const SafeguardComparedRule *rule,
                                       const SafeguardCitedTable *first,
                                       const SafeguardCitedTable *second,
                                       SafeguardFactNameFunc name,
                                       gconstpointer name_rules);
/* Reports a rule that could not be compared in full. */
void safeguard_differences_add_unfinished (SafeguardDifferences *self,
                                           const SafeguardComparedRule *rule);
/* "complex needs present, score under 12 and carer absent"; (transfer full) */
char *safeguard_differences_describe (const char *const *facts, const char *const *conditions);
/* An id as words; NULL as NULL. (transfer full) */
char *safeguard_differences_words (const char *id);
/* Ids as words, sorted so that equal sets give the same string. NULL if there are none.
 * (transfer full) */
char *safeguard_differences_list (const char *const *ids);
/* The answer of a condition, which is a table of one row. (transfer full) */
char *safeguard_differences_answer_yes (gconstpointer rules, guint index);

/* Takes @what, and adds the dates that are not 0: "executive from Sat 1 Jan 2022 until Thu 31 Mar
 * 2022". (transfer full) */
char *safeguard_differences_date (char *what, SafeguardDayNumber from, SafeguardDayNumber until);

/* Compares the declared gaps and their possible answers. */
void safeguard_gaps_diff (const SafeguardGaps *first,
                          const SafeguardGaps *second,
                          SafeguardDifferences *out);
/* Checklists by their ids; (element-type SafeguardChecklist). */
void safeguard_checklists_compare (const GPtrArray *first,
                                   const GPtrArray *second,
                                   const char *room,
                                   SafeguardDifferences *out);
/* Reports each timescale that differs, with examples from @day onwards. For each side, @missing
 * lists the editions whose area has no layer in the other policy, and ends in NULL. */
void safeguard_differences_add_timescales (SafeguardDifferences *self,
                                           SafeguardTimescales *first,
                                           SafeguardTimescales *second,
                                           char *const *const missing[2],
                                           SafeguardDayNumber day);

/* Whether the difference applies to the facts known on each side. Either may be NULL. A difference
 * that depends on no facts applies to every case. */
gboolean safeguard_policy_difference_covers (SafeguardPolicyDifference *self,
                                             const SafeguardFacts *first,
                                             const SafeguardFacts *second);
/* Borrowed. */
SafeguardFinding *safeguard_policy_difference_get_words (SafeguardPolicyDifference *self);
/* The citations in @lists, without repeats. Each item is a GListModel or NULL. (transfer full) */
GListModel *safeguard_citations_gather (const GPtrArray *lists);
SafeguardAspect safeguard_policy_difference_get_aspect (SafeguardPolicyDifference *self);
void safeguard_policy_difference_write (gpointer difference, SafeguardJson *builder);
