/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What other modules may call for a dispute's record. */
#pragma once

#include <safeguard/safeguard.h>

#include "kinds/common/safeguard-acts-private.h"

/* --- safeguard-dispute-log.c */

/* Something that was recorded. */
typedef struct
{
  SafeguardDayNumber day;
  const char *by;     /* the name of an agency or role; or NULL */
  const char *text;   /* as it was typed; or NULL */
  gboolean is_reason; /* @text says why the dispute moved on, and not what it is about */
} SafeguardDisputeEntry;

/* One stay at a stage. The days of things that have not happened are 0. */
typedef struct
{
  guint number;          /* from 1; 0 if the area's stages are not included */
  const char *name;      /* NULL likewise */
  const char *body;      /* who responds here in place of the agencies, such as "the executive" */
  guint level;           /* @number, or else 1 and the escalations since it was raised */
  gboolean is_return;    /* the dispute has been at this level before */
  gboolean is_first;     /* not escalated since it was raised, or raised again */
  gboolean is_reopening; /* it follows a closure */
  gboolean is_raised_again;
  gboolean is_reopened; /* it began with "reopened" */
  gboolean is_suggested;
  SafeguardDayNumber began, ended;
  SafeguardEvent *began_by, *answered_by, *ended_by;
  const char *ending;    /* "escalated", "resolved", "decided" or "withdrawn"; NULL while open */
  SafeguardClock *clock; /* the timescale for ending the stage; or NULL */

  const char *challenger;    /* the agency's name; or NULL */
  const char *respondents;   /* the names of the other agencies; or NULL */
  GPtrArray *others;         /* the same, as a list */
  const char *challenge_act; /* the type of the event that made the challenge; or NULL */
  GArray *challenges, *wanted, *responses, *outcomes; /* of SafeguardDisputeEntry */
  SafeguardDayNumber acknowledged;
  SafeguardEvent *first_reply; /* from any agency but the challenger; or NULL */
  gboolean has_reply;          /* to what the challenger last said */
  SafeguardDayNumber answered; /* when the last response that was awaited came */
  GPtrArray *awaited;          /* the names of the agencies that are known not to have responded */

  SafeguardEvent *outside_reply; /* the last from an agency that is not a party; or NULL */
} SafeguardDisputeStage;

typedef enum
{
  SAFEGUARD_DISPUTE_TURN_NOBODY,
  SAFEGUARD_DISPUTE_TURN_RESPOND,
  SAFEGUARD_DISPUTE_TURN_ACCEPT, /* or escalate */
  SAFEGUARD_DISPUTE_TURN_DECIDE,
} SafeguardDisputeTurn;

/* Its strings last as long as it does. */
typedef struct
{
  SafeguardResult *result;
  GStringChunk *texts;
  GHashTable *unnamed; /* the names that give only a type of agency, such as "the school" */
  const char *id, *area;
  SafeguardPolicy *policy;
  GArray *stages; /* of SafeguardDisputeStage, in order */
  GArray *later;  /* of SafeguardLaterStage: where an escalation could lead, in order */
  SafeguardEvent *reopened_by;     /* the last event that reopened it; or NULL */
  SafeguardEvent *raised_again_by; /* the last "raised" that did so; or NULL */
  SafeguardDayNumber on, began, closed;
  const char *outcome; /* NULL while the dispute is open */
  const char *about;   /* as it was typed; or NULL */
  const char *parties; /* their names; or NULL */
  const char *goes_to; /* where it must go, if no escalation process covers it; or NULL */
  gboolean is_danger, is_at_risk, is_paused;
  gboolean is_last_stage;
  gboolean is_urgent_subject;   /* an allegation, or whether to notify a serious incident */
  SafeguardEvent *referral;     /* to the Secretary of State; or NULL */
  const char *subject;          /* see safeguard_dispute_name_subject() */
  const char *decision;         /* "changed", "upheld" or "overtaken", once it is closed; or NULL */
  gboolean is_danger_suggested; /* only words suggest it, and nobody has confirmed it */
  SafeguardDisputeTurn turn;
  const char *who;    /* whose turn it is; NULL if it is nobody's */
  const char *action; /* what they need to do, such as "respond to the school" */
} SafeguardDisputeLog;

/* @result is that of a dispute record. (transfer full) */
SafeguardDisputeLog *safeguard_dispute_log_new (SafeguardResult *result);
void safeguard_dispute_log_free (SafeguardDisputeLog *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardDisputeLog, safeguard_dispute_log_free)

/* The current stage, or the one at which the dispute ended. NULL if it has not begun. */
const SafeguardDisputeStage *safeguard_dispute_log_get_last (const SafeguardDisputeLog *self);

typedef struct
{
  const char *id, *name;
  guint number;
  gboolean is_suggested;
} SafeguardLaterStage;

/* "a, b and c", or NULL if there are no @names. (transfer full) */
char *safeguard_dispute_join_names (const GPtrArray *names);

/* What became of the decision that was challenged. The list ends with a NULL id. */
typedef struct
{
  const char *id, *name;
} SafeguardDisputeDecision;

extern const SafeguardDisputeDecision safeguard_dispute_decisions[];

/* The id that @text gives, in any letter case, or NULL. */
const char *safeguard_dispute_read_decision (const char *text);
/* The subject that the words of @about or the process @kind show, such as "a threshold decision".
 * Returns a static string, or NULL if neither says. Either may be NULL. */
const char *safeguard_dispute_name_subject (const char *about, const char *kind);

/* --- dispute progress */

/* The date that was agreed for the current stage. (transfer full) (nullable) */
SafeguardNewDate *safeguard_dispute_find_new_date (const SafeguardDisputeLog *log);
/* The events that report the risks that are still open, in order. (transfer container) */
GPtrArray *safeguard_dispute_list_risk_reports (const SafeguardDisputeLog *log);

SafeguardChecklistItem *safeguard_dispute_find_outcome (const SafeguardDisputeLog *log,
                                                        const SafeguardPlan *plan);

/* --- joint escalations */

/* The set of @events that only repeat an escalation that the other side recorded on the same date.
 * They may be in any order. (transfer container) */
GHashTable *safeguard_events_find_joint_escalations (const GPtrArray *events,
                                                     const SafeguardProcedure *procedure);
