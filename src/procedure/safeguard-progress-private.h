/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-holds-private.h"
#include "safeguard-procedure-private.h"
#include "safeguard-record-private.h"

#define SAFEGUARD_EVENT_REOPENED "reopened"
#define SAFEGUARD_EVENT_AT_RISK "at-risk"
#define SAFEGUARD_EVENT_AT_RISK_ENDED "at-risk-ended"

/* A problem with an act, or a remark about it. */
typedef enum
{
  SAFEGUARD_REMARK_OUT_OF_ORDER, /* @other: a required earlier act */
  SAFEGUARD_REMARK_AFTER_CLOSURE,
  SAFEGUARD_REMARK_BY_ANOTHER,    /* @who did it */
  SAFEGUARD_REMARK_OUTSIDE_STAGE, /* @other: the stage that the matter was at, or NO_STAGE */
  SAFEGUARD_REMARK_CONDITION_NOT_MET,
  SAFEGUARD_REMARK_CONDITION_OPEN,
  SAFEGUARD_REMARK_NOT_PROVIDED,
  SAFEGUARD_REMARK_LACKS, /* @who: the missing field */
  SAFEGUARD_REMARK_REPEATED,
  SAFEGUARD_REMARK_STEP_MISSING,  /* @other: an act that should have happened by then */
  SAFEGUARD_REMARK_SKIPPED,       /* @other: a stage entered from one that does not lead to it */
  SAFEGUARD_REMARK_PASSED_OVER,   /* @other: the stage that an act led to, past another */
  SAFEGUARD_REMARK_NO_HOLDER,     /* @other: the stage, which had no holder */
  SAFEGUARD_REMARK_JUMPED,        /* likewise, for a child at immediate risk */
  SAFEGUARD_REMARK_BACKWARDS,     /* @other: the earlier stage that was entered */
  SAFEGUARD_REMARK_ENTRY_NOT_MET, /* @other: the stage entered */
  SAFEGUARD_REMARK_ENTRY_OPEN,
  SAFEGUARD_REMARK_NOWHERE_TO_GO,
  SAFEGUARD_REMARK_NO_MOVE, /* @other: the stage that it was already at */
  SAFEGUARD_REMARK_RECORDED_LATER,
  /* The rest have no finding. */
  SAFEGUARD_REMARK_NOTHING_TO_END,
  SAFEGUARD_REMARK_ALREADY_ENDED, /* a report, entered after an ending that has a later date */
  SAFEGUARD_REMARK_BEFORE_START,
  SAFEGUARD_N_REMARKS,
} SafeguardRemarkKind;

/* The first occurrence and a count, so that 100,000 acts after closure make only one remark. */
typedef struct
{
  SafeguardRemarkKind kind;
  guint act;
  int other;
  const char *who; /* owned */
  SafeguardMoment when;
  guint times;
} SafeguardRemark;

/* One stay in a stage. */
typedef struct
{
  guint stage;
  SafeguardMoment entered;
  SafeguardMoment left;  /* has no day for the current stage */
  SafeguardEvent *event; /* the one that led there */
  gboolean is_reopening;
} SafeguardVisit;

/* A matter's state after some events. */
typedef struct
{
  guint n_acts;
  guint *counts;       /* how often each act happened */
  GArray *visits;      /* of SafeguardVisit, in order */
  GArray *remarks;     /* of SafeguardRemark, in order */
  GArray *pauses;      /* of SafeguardMoment: when a pause was recorded, in order */
  int stage;           /* or NO_STAGE */
  const char *outcome; /* borrowed from the procedure; NULL while it is open */
  SafeguardMoment closed;
  SafeguardMoment beyond; /* when it was escalated from its last stage, if it was */
  SafeguardMoment last;   /* the last act that happened */
  gboolean escalated;     /* also where the stages are not included */
  gboolean begun;         /* something happened that is more than a remark */
  const char *task;       /* the last act's instruction, or NULL for the stage's */
  gboolean risk;          /* a child is at immediate risk */
  SafeguardMoment risk_since;
  gboolean at_risk; /* a child is at risk, which needs action today but is not an emergency */
  gboolean at_risk_confirmed;  /* FALSE if only the words of a note suggest it */
  gboolean escalation_guessed; /* only the words of a note suggest the last escalation */
  gboolean stage_failed;       /* those words say that a stage ended without agreement */
  SafeguardHolds holds;
  /* From an event that no longer applies to the event that replaced it. An event that only finishes
   * replaced work leads to itself. */
  GHashTable *replaced;
} SafeguardProgress;

/* Replays the events up to @at in date order. G_MAXINT64 means all. The record has already checked
 * that each is an act. */
SafeguardProgress *safeguard_progress_new (const SafeguardProcedure *procedure,
                                           SafeguardRecord *record,
                                           const SafeguardParties *parties,
                                           gint64 at);
void safeguard_progress_free (SafeguardProgress *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardProgress, safeguard_progress_free)

/* Whether @event, whose act is @act, continues a matter that was closed with @outcome. */
gboolean safeguard_act_rule_continues (const SafeguardActRule *act,
                                       SafeguardEvent *event,
                                       const char *outcome);

/* Whether @moment had happened by @at: a day counts from its first instant. */
gboolean safeguard_progress_has_happened (const SafeguardMoment *moment, gint64 at);

/* The stage that escalation leads to: the first that is neither optional nor ruled out, or
 * NO_STAGE. */
int safeguard_progress_find_next_stage (const SafeguardProgress *self,
                                        const SafeguardProcedure *procedure,
                                        const SafeguardParties *parties);
/* The stage that words such as "my manager" or "stage 2" refer to, or NO_STAGE. @has_failed, which
 * may be NULL, gets whether they say that a stage ended without agreement. */
int safeguard_procedure_guess_stage (const SafeguardProcedure *procedure,
                                     const char *words,
                                     gboolean *has_failed);
/* The stage that the `to` of an escalation means, by its name or by such words; or NO_STAGE. */
int safeguard_procedure_read_stage (const SafeguardProcedure *procedure, const char *name);
/* Whether the required earlier acts have happened: all of them, or one if the rule says so. If not,
 * @missing gets one of them. */
gboolean safeguard_progress_is_in_order (const SafeguardProgress *self,
                                         const SafeguardActRule *act,
                                         guint *missing);
gboolean safeguard_stage_rule_leads_to (const SafeguardStageRule *self, guint stage);
gboolean safeguard_stage_rule_has_clock (const SafeguardStageRule *self, const char *id);
/* Whether @act belongs only to stages that have been left. */
gboolean safeguard_progress_has_left (const SafeguardProgress *self, const SafeguardActRule *act);
gboolean safeguard_positions_contain (const GArray *positions, guint position);
