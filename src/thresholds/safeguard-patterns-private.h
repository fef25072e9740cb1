/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-thresholds-private.h"

/* One event type, fact or indicator under `of`. */
typedef struct
{
  const char *text;
  int fact;    /* or SAFEGUARD_NO_FACT */
  guint group; /* its position under `of`, which the terms of an inner list share */
} SafeguardCountTerm;

/* A pattern to look for in a child's record. The strings belong to the packs. */
typedef struct
{
  const char *id, *name;
  const SafeguardNode *node;
  GArray *terms;                   /* of SafeguardCountTerm */
  const char **after, **or_topics; /* either may be NULL */
  gint64 at_least, months;         /* 0 months is the whole record */
  gboolean counts_groups;          /* instead of days */
  SafeguardGrade from, grade;
  gboolean needs_review;
  gboolean is_model;
  SafeguardDecisionTable *when; /* or NULL */
  GListModel *citations;
} SafeguardHistoryPattern;

void safeguard_patterns_compile (SafeguardThresholds *thresholds, SafeguardIssueLog *log);
/* Reports each name in the area's own patterns that could never match. @steps has the types of
 * event in a child's case. */
gboolean safeguard_patterns_check_names (SafeguardThresholds *thresholds,
                                         const char *const *steps,
                                         SafeguardIssueLog *log);
/* Whether a record that has nothing but @facts might show a pattern. */
gboolean safeguard_patterns_may_match (SafeguardThresholds *thresholds,
                                       const SafeguardFacts *facts);
/* The same for a pattern that has a response. Any other only asks for a review. */
gboolean safeguard_patterns_may_suggest_level (SafeguardThresholds *thresholds,
                                               const SafeguardFacts *facts);
