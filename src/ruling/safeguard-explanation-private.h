/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"
#include "safeguard-explain-private.h"
#include "safeguard-layers-private.h"

/* Explains the outcomes of decision tables, for every module's results. */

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
/* A SafeguardChange for each smallest set of changes that reaches a rank from @least to @most. Each
 * starts with the SafeguardTableChanges in @first, which may be NULL and are already applied to
 * @facts. Fails with SAFEGUARD_ERROR_CONDITION_TOO_LARGE if the search is abandoned, because an
 * empty list would mean that there is no way. (transfer full) */
GListModel *safeguard_explained_changes (
    const SafeguardExplained *self, const GArray *first, gint32 least, gint32 most, GError **error);

/* The same explanations, written as JSON without making objects. Only safeguard-explanation-write.c
 * has the members' names. */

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

/* The data behind both the objects and the JSON. */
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

/* The gaps are read once and shared, but are read again if there are issues to report. They live as
 * long as the layers. Borrowed. */
const SafeguardGaps *safeguard_gaps_compile (SafeguardLayers *layers, SafeguardIssueLog *log);
/* Returns FALSE, and reports an issue at @node, if the policy declares no such gap. */
gboolean safeguard_gaps_require (const SafeguardGaps *self,
                                 const char *id,
                                 const SafeguardNode *node,
                                 SafeguardIssueLog *log);
/* The gap for a result, with each declared answer as a "possible" reading. NULL if it is not
 * declared. (transfer full) */
SafeguardGap *safeguard_gaps_make (const SafeguardGaps *self, const char *id);
/* Adds the named gap, if it is declared and not yet listed. */
void safeguard_gaps_add (const SafeguardGaps *self, const char *id, GPtrArray *out);
/* Adds each gap that is declared for a place, such as "governance/risks", unless @out has it. */
void safeguard_gaps_add_at (const SafeguardGaps *self, const char *where, GPtrArray *out);
/* Writes every declared gap as the list @name. */
void safeguard_gaps_write (const SafeguardGaps *self, const char *name, SafeguardJson *builder);
/* The gap's description, or NULL if it is not declared. Borrowed. */
const char *safeguard_gaps_says (const SafeguardGaps *self, const char *id);
/* Adds a SafeguardGap for each disputed row. */
void safeguard_explained_add_undecided (const SafeguardExplained *self,
                                        const SafeguardGaps *gaps,
                                        GPtrArray *out);
