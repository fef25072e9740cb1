/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-incident-review-private.h"
#include "safeguard-listing-private.h"
#include "safeguard-result-private.h"

/* The work of a rapid review on an incident's record: immediate actions, agencies' returns, the
 * panel's meeting, its recommendation and the partners' sign-offs. */

#define SAFEGUARD_EVENT_ACTION_AGREED "immediate-action-determined"
#define SAFEGUARD_EVENT_IMMEDIATE_ACTION_DONE "immediate-action-done"
#define SAFEGUARD_EVENT_PANEL_CONVENED "rapid-review-convened"
#define SAFEGUARD_EVENT_PANEL_ATTENDED "attended"
#define SAFEGUARD_EVENT_RECOMMENDATION "recommendation-made"
#define SAFEGUARD_EVENT_PARTNER_SIGNED_OFF "partner-signed-off"
#define SAFEGUARD_EVENT_RAPID_REVIEW_SIGNED_OFF "rapid-review-signed-off"

#define SAFEGUARD_CLOCK_AGENCY_RETURN "agency-return"
#define SAFEGUARD_CLOCK_IMMEDIATE_ACTION "immediate-action"

#define SAFEGUARD_RAPID_REVIEW_PANEL "rapid-review-panel"

/* What the panel can recommend. */
typedef struct
{
  const char *id;
  const char *name;     /* "a local child safeguarding practice review" */
  const char *decision; /* the event that records the partners' decision to do it */
} SafeguardRecommendation;

/* Ends with a NULL id. */
extern const SafeguardRecommendation safeguard_recommendations[];

/* --- events: safeguard-rapid-review-events.c */

/* The types that an incident has in every area, whether or not its policy has an act for them. Ends
 * in NULL. */
extern const char *const safeguard_rapid_review_types[];

gboolean safeguard_rapid_review_has_type (const char *type);
/* Sets the error for a step that only other editions have. It offers a note instead. */
void safeguard_rapid_review_reject_step (GError **error);
/* The fields of one of those types. (transfer full) */
SafeguardFields *safeguard_rapid_review_describe (const SafeguardContext *context,
                                                  SafeguardReviews *reviews,
                                                  const char *type,
                                                  GError **error);
/* Adds what the rapid review needs to the fields of an act. */
void safeguard_rapid_review_add_fields (SafeguardFields *fields);
/* The form that marks one of @actions as done. They are items of the checklist.
 * (transfer full) */
SafeguardFields *safeguard_rapid_review_offer_actions (const GPtrArray *actions);
/* Checks any act of an incident, or any event with one of those types. */
gboolean safeguard_rapid_review_check (const SafeguardContext *context,
                                       SafeguardReviews *reviews,
                                       SafeguardEvent *event,
                                       GError **error);
/* The recommendation that @event makes, or NULL. */
const SafeguardRecommendation *safeguard_event_get_recommendation (SafeguardEvent *event);
/* The date in the field `due` of @event, or 0. */
SafeguardDayNumber safeguard_event_get_due_date (SafeguardEvent *event);

/* --- what the events add up to: safeguard-rapid-review.c */

/* An action that the facts call for, or that people agreed. */
typedef struct
{
  const char *id;  /* of the rule, or of the event that agreed it */
  char *name;      /* a sentence with no full stop */
  const char *who; /* or NULL */
  SafeguardDayNumber due;
  SafeguardEvent *agreed; /* NULL if it comes from a rule */
  SafeguardEvent *done;   /* or NULL */
  gboolean is_new;        /* a report calls for it that the review does not cover */
  GListModel *citations;  /* of the rule, or NULL */
} SafeguardImmediateAction;

typedef struct _SafeguardSharedActions SafeguardSharedActions;

/* It borrows the events from the result's history. */
typedef struct
{
  SafeguardResult *result;
  SafeguardReviews *reviews;
  GPtrArray *events;        /* all of them, in the order in which they happened */
  GHashTable *first;        /* from the id of an act or a type to its first event */
  GHashTable *replaced;     /* from the id of an act to its latest event that no longer applies */
  GHashTable *revisions;    /* the set of events that do a step of the rapid review again */
  gboolean is_queried;      /* the national panel has responded with anything but agreement */
  gboolean awaits_sending;  /* no sending or answer so far can meet the review's timescale */
  SafeguardEvent *convened; /* the panel's latest meeting, or NULL */
  GPtrArray *attendance;    /* the events for that meeting */
  SafeguardEvent *recommendation; /* the latest, or NULL */
  GHashTable *sign_offs;          /* from the id of a partner to its event */
  GPtrArray *stray_signers;       /* the SafeguardOrganisations that signed for nobody */
  SafeguardEvent *last_sign_off;  /* the one that completed them, or NULL */
  GHashTable *done;               /* from the key of an action to the event that says it is done */
  SafeguardSharedActions *shared; /* those that several owners have in the same words */
} SafeguardRapidReview;

/* Whether the record has any event that the rules alone do not deal with. */
gboolean safeguard_rapid_review_is_used (const SafeguardContext *context);
/* The result's policy must have rules for reviews. */
SafeguardRapidReview *safeguard_rapid_review_new (SafeguardResult *result);
void safeguard_rapid_review_free (SafeguardRapidReview *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardRapidReview, safeguard_rapid_review_free)

/* The id of the act that @event records, or otherwise its type. */
const char *safeguard_rapid_review_get_type_of (SafeguardReviews *reviews, SafeguardEvent *event);
/* The first event of the act or type @id, or NULL. */
SafeguardEvent *safeguard_rapid_review_find (const SafeguardRapidReview *self, const char *id);
/* Whether @event is a further meeting of the panel or a revised review, which the rules would
 * report as a repeat. */
gboolean safeguard_rapid_review_is_revision (const SafeguardRapidReview *self,
                                             SafeguardEvent *event);
/* The words of the immediate action that @event agrees, or NULL if it agrees none. */
const char *safeguard_event_get_agreed_action (SafeguardEvent *event, SafeguardReviews *reviews);
/* How the words or the id of an action are compared. (transfer full) */
char *safeguard_immediate_action_make_key (const char *text);

/* For evaluate(): counts an event that the policy has no act for. @review may be NULL. */
void safeguard_rapid_review_count_event (SafeguardResult *result,
                                         SafeguardReview *review,
                                         SafeguardEvent *event);
/* For evaluate(): gives the rules what the events mean for them. @review may be NULL. */
void safeguard_rapid_review_count (const SafeguardRapidReview *self,
                                   SafeguardIncident *incident,
                                   SafeguardReview *review);
/* For evaluate(): adds the panel's meeting to the result, if anyone's attendance is recorded. */
void safeguard_rapid_review_add_meeting (const SafeguardRapidReview *self);
/* The panel's meeting with @attendance, or NULL if the policy has no such group. @reject is called
 * for each event that the rules reject, and takes the error. (transfer full) */
SafeguardMeeting *safeguard_rapid_review_read_meeting (SafeguardPolicy *policy,
                                                       SafeguardMoment when,
                                                       const GPtrArray *attendance,
                                                       void (*reject) (SafeguardEvent *event,
                                                                       GError *failure,
                                                                       gpointer data),
                                                       gpointer data);

/* The rest need an evaluated result. */

/* (transfer full): of SafeguardImmediateAction */
GPtrArray *safeguard_rapid_review_list_actions (const SafeguardRapidReview *self);
/* From each of @actions that was ever done to the events that say so, earliest first. New harm can
 * call for an action again. (transfer full) */
GHashTable *safeguard_rapid_review_index_completions (const SafeguardRapidReview *self,
                                                      const GPtrArray *actions);
/* The state of a step of the rapid review that has no event: later, due, not recorded or not
 * needed. */
SafeguardItemState safeguard_rapid_review_get_phase (const SafeguardRapidReview *self);
/* Whether the process is at a stage that comes before the rapid review. */
gboolean safeguard_rapid_review_is_ahead (const SafeguardProceedingRuling *ruling, int rapid_stage);
/* The state of @agency's return, in a rapid review whose phase is @phase. */
SafeguardItemState safeguard_rapid_review_get_return_state (const SafeguardRapidReview *self,
                                                            SafeguardItemState phase,
                                                            const SafeguardAgency *agency);
/* For evaluate(), after the review is a part of the result: gives it the dates that people set. */
void safeguard_rapid_review_add_clocks (SafeguardResult *result);
/* Whether the panel has met. */
gboolean safeguard_rapid_review_has_met (const SafeguardRapidReview *self);
/* Whether the partners have recorded what kind of review follows, if any. */
gboolean safeguard_rapid_review_is_decided (const SafeguardRapidReview *self);
/* The partners that have not signed off. Ends in NULL. (transfer container) */
const char **safeguard_rapid_review_list_unsigned (const SafeguardRapidReview *self);

/* --- showing it */

/* Adds the rapid review's steps to @out, and removes those that they replace. */
void safeguard_rapid_review_add_steps (SafeguardResult *result, GPtrArray *out);
/* The table `returns`, or NULL if the record has no requests or returns. (transfer full) */
SafeguardListing *safeguard_rapid_review_list_returns (SafeguardResult *result);
