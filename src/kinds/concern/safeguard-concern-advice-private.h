/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-facts-private.h"
#include "safeguard-concern-events-private.h"
#include "safeguard-duty-step-private.h"
#include "safeguard-plan-private.h"

/* The thresholds say what to do about the facts as they are now. These files turn that advice into
 * items that start and end. A step is advised for a period. Each period has one or more rounds,
 * because a step that was done is needed again after a new report. Each round is an item.
 *
 * An entry with no event means "none". */

#define SAFEGUARD_EVENT_DISCUSSION "strategy-discussion"
#define SAFEGUARD_EVENT_CONFERENCE "initial-conference-held"

/* --- safeguard-kind-concern.c */

/* Applies the thresholds to the history of @result, which has no parts yet. */
void safeguard_concern_assess (SafeguardResult *result, SafeguardThresholds *thresholds);
/* The concern that they were applied to. Borrowed. */
SafeguardConcern *safeguard_concern_peek_assessed (SafeguardResult *result);

/* --- safeguard-concern-periods.c */

typedef struct
{
  SafeguardSummaryStep *step; /* in its latest wording */
  SafeguardEntry start, end;
  guint previous_end; /* the number of the entry that ended the step's previous period, or 0 */
  guint place;        /* from 1 in the current advice; otherwise 0 */
  gboolean is_emergency;
  gboolean protects; /* it makes a referred child safe, and cannot wait */
  guint kept_from; /* the number of the new report that took such a step out of the advice, or 0 */
  gboolean leads_to_discussion; /* a strategy discussion takes its place */
  gboolean is_about_signs;      /* and so does a decision on the signs of harm */
  char **ended_by;              /* the types of event that make it unnecessary, or NULL */
  gboolean was_referred;        /* the child had been referred when the step was last advised */
} SafeguardAdvicePeriod;

typedef struct
{
  GPtrArray *periods;
  GArray *raises;         /* of SafeguardEntry: the facts and notes that raised the response */
  gboolean needed_review; /* at some time, a note did */
} SafeguardAdviceHistory;

/* @current is the advice of @result. */
SafeguardAdviceHistory safeguard_advice_history_read (SafeguardResult *result,
                                                      SafeguardSummaryParts *current);
void safeguard_advice_history_clear (SafeguardAdviceHistory *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardAdviceHistory, safeguard_advice_history_clear)
/* Whether the answer to @fact is yes. It may be SAFEGUARD_NO_FACT. */
gboolean safeguard_advice_has_fact (SafeguardLevelRuling *advice, int fact);
/* Whether the pack says that an event of @type makes the step unnecessary. */
gboolean safeguard_advice_period_is_ended_by (const SafeguardAdvicePeriod *self, const char *type);
/* Whether the step only decides if a report needs a strategy discussion. */
gboolean safeguard_advice_period_weighs_report (const SafeguardAdvicePeriod *self);
/* The fact whose date starts the step's timescale, or SAFEGUARD_NO_FACT. */
int safeguard_advice_period_find_start_fact (const SafeguardAdvicePeriod *self,
                                             SafeguardThresholds *thresholds);

/* --- safeguard-concern-rounds.c */

typedef enum
{
  SAFEGUARD_ROUND_OPEN,
  SAFEGUARD_ROUND_DONE,
  SAFEGUARD_ROUND_OVERTAKEN, /* by a later step of the case */
  SAFEGUARD_ROUND_CLOSED,
  SAFEGUARD_ROUND_WITHDRAWN, /* the advice changed */
} SafeguardRoundOutcome;

typedef struct
{
  const char *id;
  SafeguardEntry start, end;
  SafeguardEntry counted_from;  /* the report that starts the step's timescale */
  SafeguardDayNumber last_day;  /* of an open round's latest report */
  gboolean follows_death;       /* it is open, and has a report that came after the child's death */
  gboolean outlasts_closure;    /* it is open, because nobody weighed its report before a closure */
  SafeguardEvent *overtaken_by; /* a later step or a closure, even if this step was done first */
  SafeguardRoundOutcome outcome;
} SafeguardRound;

/* A record's reports, and the responses to them. */
typedef struct _SafeguardRounds SafeguardRounds;

SafeguardRounds *safeguard_rounds_new (SafeguardResult *result,
                                       const SafeguardAdviceHistory *history);
void safeguard_rounds_free (SafeguardRounds *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardRounds, safeguard_rounds_free)
/* Call it once for each period, in order. @self owns the ids.
 * (transfer full) (element-type SafeguardRound) */
GArray *safeguard_rounds_list (SafeguardRounds *self, const SafeguardAdvicePeriod *period);
/* The rounds of a step @rule for minor news about a closed case. (transfer full) */
GArray *safeguard_rounds_list_after_closures (SafeguardRounds *self, const char *rule);
/* The rounds of a step @rule for each report that was entered after a closure, and counts as
 * answered only because of its earlier date. (transfer full) */
GArray *safeguard_rounds_list_backdated (SafeguardRounds *self, const char *rule);
/* Whether @decision covers all the news about the child. */
gboolean safeguard_rounds_are_covered (const SafeguardRounds *self, SafeguardEvent *decision);

/* --- safeguard-concern-advice.c */

/* Adds the items of the plan's answer, and those of earlier advice. Call it after the case's. */
void safeguard_concern_advice_add_items (SafeguardPlan *plan);
