/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-dated-text-private.h"
#include "safeguard-reviews-private.h"

/* Agreed actions. A review follows each until it is signed off, and other records until it is
 * completed. */

#define SAFEGUARD_PLAN_EVENT_AGREED "action-agreed"
#define SAFEGUARD_PLAN_EVENT_CHANGED "action-changed"
#define SAFEGUARD_PLAN_EVENT_COMPLETED "action-completed"
#define SAFEGUARD_PLAN_EVENT_MODERATED "action-moderated"
#define SAFEGUARD_PLAN_EVENT_SIGNED_OFF "action-signed-off"
#define SAFEGUARD_PLAN_EVENT_DROPPED "action-dropped"
#define SAFEGUARD_ACTION_TIMESCALE "review-action"

/* In the order in which an action normally reaches them. */
typedef enum
{
  SAFEGUARD_PLAN_OPEN,
  SAFEGUARD_PLAN_COMPLETED,
  SAFEGUARD_PLAN_MODERATED,
  SAFEGUARD_PLAN_SIGNED_OFF,
  SAFEGUARD_PLAN_DROPPED,
} SafeguardPlanStatus;

/* The strings belong to the plan. A date is 0, and a string is NULL, if it is not recorded. */
typedef struct
{
  const char *reference;
  const char *what;
  const char *owner;    /* for a sentence */
  const char *item;     /* on a meeting's agenda */
  const char *priority; /* of the partnership */
  const char *evidence;
  const char *reason; /* why it was returned or dropped */
  SafeguardPlanStatus status;
  gboolean is_returned; /* it is open because moderation asked for more work */
  SafeguardDayNumber agreed, first_due, due, completed, moderated, signed_off, dropped;

  /*< private >*/
  SafeguardDatedText all_evidence;
} SafeguardPlanAction;

typedef struct _SafeguardActionPlan
{
  SafeguardProcedure *procedure; /* NULL outside a review */
  const SafeguardActors *actors; /* or NULL */
  SafeguardTimescales *timescales;
  GPtrArray *actions; /* of SafeguardPlanAction, in the order in which they were agreed */
  GPtrArray *clocks;  /* for the actions with a due date */
  GHashTable *by_reference;
  GStringChunk *texts;
  gboolean is_closed; /* its review is closed, so a completed action needs nothing more */
  /* The actions that may be open, completed or moderated, for an event about the whole plan. */
  GPtrArray *waiting[SAFEGUARD_PLAN_SIGNED_OFF];
} SafeguardActionPlan;

/* @actors and @timescales must outlive the plan. */
SafeguardActionPlan *safeguard_action_plan_new (SafeguardProcedure *procedure,
                                                const SafeguardActors *actors,
                                                SafeguardTimescales *timescales);
void safeguard_action_plan_free (SafeguardActionPlan *self);
/* Adds the action that the event `action-agreed` describes. */
gboolean
safeguard_action_plan_agree (SafeguardActionPlan *self, SafeguardEvent *event, GError **error);
/* Applies any other event, once every action has been added. Give the events in the order in which
 * they happened. An event that is not about actions changes nothing. */
gboolean
safeguard_action_plan_apply (SafeguardActionPlan *self, SafeguardEvent *event, GError **error);
/* Call this after the last event. */
void safeguard_action_plan_start_clocks (SafeguardActionPlan *self, const SafeguardMoment *at);

/* Whether two references mean the same action. Letter case and spaces do not matter. */
gboolean safeguard_action_reference_equal (gconstpointer a, gconstpointer b);
guint safeguard_action_reference_hash (gconstpointer reference);
/* Set the errors for a reference that is unknown, or is used twice. They return FALSE. */
gboolean safeguard_action_reject_unknown (GError **error);
gboolean safeguard_action_reject_repeated (GError **error);
/* Reads the date in the field @name of @event. @out is unchanged if there is no such field. */
gboolean safeguard_event_read_day (SafeguardEvent *event,
                                   const char *name,
                                   SafeguardDayNumber *out,
                                   GError **error);

guint safeguard_action_plan_count (const SafeguardActionPlan *self, SafeguardPlanStatus status);
/* How many actions are neither signed off nor dropped, or are open if the review is closed. */
guint safeguard_action_plan_count_unfinished (const SafeguardActionPlan *self);
/* The date on which the last action was finished. */
SafeguardDayNumber safeguard_action_plan_find_end (const SafeguardActionPlan *self);
gboolean safeguard_plan_action_is_overdue (const SafeguardPlanAction *self,
                                           SafeguardDayNumber today);

/* Who moderates or signs off the actions. */
typedef struct
{
  char *name;            /* or NULL */
  GListModel *citations; /* NULL if no rule says, and it is whoever oversees the actions */
} SafeguardPlanBody;

/* @status is MODERATED or SIGNED_OFF. */
SafeguardPlanBody safeguard_action_plan_find_body (const SafeguardActionPlan *self,
                                                   SafeguardPlanStatus status,
                                                   SafeguardDayNumber day);
void safeguard_plan_body_clear (SafeguardPlanBody *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardPlanBody, safeguard_plan_body_clear)
