/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"
#include "safeguard-explain-private.h"
#include "safeguard-layers-private.h"

/* What decision tables say, put into the words of a ruling: once for every room. */

/* The answer that a rank stands for, such as the number of a level; (transfer full). */
typedef char *(*SafeguardAnswerFunc) (gint32 rank, gconstpointer rules);

/* A table together with what its ranks mean. */
typedef struct
{
  const SafeguardDecisionTable *table;
  const SafeguardFacts *facts;
  SafeguardAnswerFunc answer;
  gconstpointer rules;
  gboolean numeric; /* answers are numbers */
} SafeguardExplained;

/* Adds a SafeguardQuestion for each unknown fact that matters. @from may be NULL. */
void safeguard_explained_add_questions (const SafeguardExplained *self,
                                        const char *from,
                                        GPtrArray *out);
/* (transfer full): a list of SafeguardTrace, in order of precedence. */
GListModel *safeguard_explained_trace (const SafeguardExplained *self);
/* (transfer full): SafeguardTrace for the rows with a rank from @least to @most that do not fire.
 */
GListModel *safeguard_explained_why_not (const SafeguardExplained *self, gint32 least, gint32 most);
/* (transfer full): SafeguardChange for every smallest way to a rank from @least to @most. Each
 * begins with the steps in @first (of SafeguardTableChange; may be NULL), which @facts have behind
 * them. NULL with SAFEGUARD_ERROR_CONDITION_TOO_LARGE if the search was given up: an empty list
 * would say that there is no way. */
GListModel *safeguard_explained_changes (
    const SafeguardExplained *self, const GArray *first, gint32 least, gint32 most, GError **error);

/* The same as JSON, without an object of each. What an explanation is called there stands in
 * safeguard-explanation-write.c alone. */

/* Each writes the items of the list that @builder is in. */
void safeguard_explained_write_trace (const SafeguardExplained *self, SafeguardJson *builder);
void safeguard_explained_write_why_not (const SafeguardExplained *self,
                                        gint32 least,
                                        gint32 most,
                                        SafeguardJson *builder);
/* @first is not NULL. FALSE, and nothing written, if the search was given up. */
gboolean safeguard_explained_write_changes (const SafeguardExplained *self,
                                            const GArray *first,
                                            gint32 least,
                                            gint32 most,
                                            SafeguardJson *builder);
void safeguard_need_write (gpointer need, SafeguardJson *builder);
void safeguard_change_write (gpointer change, SafeguardJson *builder);

/* What both are made of. */
typedef struct
{
  gint32 rank;
  GArray *steps; /* of SafeguardTableChange */
} SafeguardExplainedChange;

/* Borrowed: the id of a fact of the table. */
const char *safeguard_explained_get_fact (const SafeguardExplained *self, guint fact);
/* (transfer full): of SafeguardTableTrace; as for why_not. */
GPtrArray *
safeguard_explained_list_why_not (const SafeguardExplained *self, gint32 least, gint32 most);
/* (transfer full): of SafeguardExplainedChange; as for changes. */
GPtrArray *safeguard_explained_list_changes (const SafeguardExplained *self,
                                             gint32 least,
                                             gint32 most,
                                             GError **error);

/* The gaps that a policy declares: what its documents leave open. */
typedef struct _SafeguardGaps SafeguardGaps;

/* Read once for all who ask, and again where there is something to complain of. They live as long
 * as the layers; borrowed. */
const SafeguardGaps *safeguard_gaps_compile (SafeguardLayers *layers, SafeguardIssueLog *log);
/* FALSE, with a complaint about @node, if the policy declares no gap of that name. */
gboolean safeguard_gaps_require (const SafeguardGaps *self,
                                 const char *id,
                                 const SafeguardNode *node,
                                 SafeguardIssueLog *log);
/* The gap as a ruling tells it, without readings that differ; NULL if none of that name is
 * declared. (transfer full) */
SafeguardGap *safeguard_gaps_make (const SafeguardGaps *self, const char *id);
/* Adds the gap of that name, if it is declared and not told yet. */
void safeguard_gaps_add (const SafeguardGaps *self, const char *id, GPtrArray *out);
/* Adds each gap that is declared for a place, such as "governance/risks", and not told yet. */
void safeguard_gaps_add_at (const SafeguardGaps *self, const char *where, GPtrArray *out);
/* The list @name of all that are declared. */
void safeguard_gaps_write (const SafeguardGaps *self, const char *name, SafeguardJson *builder);
/* What the documents leave open there; borrowed, NULL if no gap of that name is declared. */
const char *safeguard_gaps_says (const SafeguardGaps *self, const char *id);
/* Adds a SafeguardGap for each disputed row. */
void safeguard_explained_add_undecided (const SafeguardExplained *self,
                                        const SafeguardGaps *gaps,
                                        GPtrArray *out);
