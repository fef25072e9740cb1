/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the files that read an incident's history share with each other. */
#pragma once

#include "safeguard-incident-internal.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-ids-private.h"
#include "safeguard-review-terms-private.h"
#include "safeguard-thresholds-private.h"

#define AWARE "authority-aware"
#define NOTIFIED "notification-sent"
#define NOT_MET "criteria-not-met"
#define OVERDOSE "overdose"
#define ABUSE "abuse-or-neglect-known-or-suspected"
#define DIED "child-died"
#define HARMED "child-seriously-harmed"
#define IMPORTED_REVIEW SAFEGUARD_EVENT_IMPORTED
#define TYPES(...) ((const char *const[]){__VA_ARGS__, NULL})

struct _SafeguardIncidentHistory
{
  SafeguardResult *result; /* which owns this */
  SafeguardReviews *reviews;
  SafeguardIncidentRuling *facts; /* the result without any events or clocks */
  SafeguardIncidentReports *reports;
  gboolean has_later_note;
  SafeguardProtectiveSteps *protection;
  GPtrArray *events;                /* in the order in which they happened */
  SafeguardEvent *ending;           /* the first event that ends the immediate actions, or NULL */
  SafeguardEvent *progress;         /* reports that it does not cover are new; or NULL */
  SafeguardEvent *aware, *notified; /* the first of each, or NULL */
  GPtrArray *milestones;
  GHashTable *reopenings; /* from the id of a step to the last event that reopened it */
  GHashTable *unchecked;  /* the set of notes that still have a question to answer */
  GHashTable *outdated;   /* a set of events */
  SafeguardDayNumber last_outdated;
  SafeguardDayNumber restored; /* when the restored timescales start; 0 to leave them as they are */
  GPtrArray *new_acts;
  SafeguardIncidentRuling *first_answer;
  SafeguardEvent *imported_review; /* began an imported stage after the rapid review; or NULL */
};

/* --- safeguard-incident-history.c */

const SafeguardIncidentHistory *safeguard_incident_history_peek (SafeguardResult *result);
/* The first event of one of @types that covers @time, or NULL. */
SafeguardEvent *safeguard_incident_history_find_covering (const SafeguardIncidentHistory *self,
                                                          const char *const *types,
                                                          SafeguardReportTime time);
/* Whether @fact is a sign of a fact that @table uses. */
gboolean safeguard_incident_history_is_sign_for (const SafeguardIncidentHistory *self,
                                                 const SafeguardDecisionTable *table,
                                                 guint fact);
gboolean safeguard_incident_history_is_in_criteria (const SafeguardIncidentHistory *self,
                                                    guint fact);
/* Every report of a sign counts. A repeated fact of the criteria describes the same incident, until
 * its review has been sent or closed. */
gboolean safeguard_incident_history_counts (const SafeguardIncidentHistory *self,
                                            const SafeguardIncidentReport *report);
/* The first report of harm to @child, or otherwise their first entry. */
SafeguardReportTime safeguard_incident_history_get_child_time (const SafeguardIncidentHistory *self,
                                                               const SafeguardChild *child);
/* The first event that ends the immediate actions and still applies, or NULL. */
SafeguardEvent *safeguard_incident_history_find_end (const SafeguardIncidentHistory *self);

/* --- safeguard-incident-outdated-decisions.c */

gboolean safeguard_incident_history_is_met_on (const SafeguardIncidentHistory *self,
                                               const SafeguardCriterion *criterion,
                                               SafeguardDayNumber day);
/* The reports that a decision on the criteria has to cover. @start gets the first date on which the
 * criteria were met. If that is still undetermined, it gets the date of the latest harm. */
SafeguardReportTime
safeguard_incident_history_get_criteria_time (const SafeguardIncidentHistory *self,
                                              SafeguardDayNumber *start);
gboolean safeguard_incident_history_needs_rapid_review (const SafeguardIncidentHistory *self);
/* Once the panel has been notified, it expects a rapid review unless the facts were wrong. */
void safeguard_incident_history_overrule_decisions (SafeguardIncidentHistory *self,
                                                    SafeguardResult *result);
/* One form notifies both the panel and Ofsted. A form that was only for Ofsted starts no rapid
 * review, so if abuse is suspected later, the panel must be notified from then. */
void safeguard_incident_history_find_notifications_to_ofsted (SafeguardIncidentHistory *self);
void safeguard_incident_history_find_outdated (SafeguardIncidentHistory *self);

/* --- safeguard-incident-restarts.c */

/* Whether the record first described a living child. Otherwise, a death that is entered late may
 * have been known from the start. */
gboolean safeguard_incident_history_is_death_news (const SafeguardIncidentHistory *self);
/* An import covers only what came before it. Returns the date of the first later report that needs
 * a notification, if none had been sent by then. Otherwise returns 0. */
SafeguardDayNumber
safeguard_incident_history_find_news_after_import (const SafeguardIncidentHistory *self);

/* --- safeguard-incident-open-actions.c */

/* Leaves only the new actions for @incident to list. */
void safeguard_incident_history_end_old_acts (const SafeguardIncidentHistory *self,
                                              SafeguardIncident *incident,
                                              SafeguardMoment at);
/* The set of notes that still have a question to answer. (transfer full) */
GHashTable *safeguard_incident_history_find_unchecked (const SafeguardIncidentHistory *self);
/* Gives each report and event to the engine, and finds the actions that are new. */
void safeguard_incident_history_follow_protection (SafeguardIncidentHistory *self);

/* --- events and facts */

static inline SafeguardReportTime
get_entry_time (SafeguardEntry entry)
{
  return (SafeguardReportTime){*safeguard_event_peek_moment (entry.event), entry.number - 1};
}

static inline gboolean
is_one_of (const SafeguardIncidentHistory *self, SafeguardEvent *event, const char *const *types)
{
  return safeguard_ids_contain (types, safeguard_rapid_review_get_type_of (self->reviews, event))
         || (event == self->imported_review && safeguard_ids_contain (types, IMPORTED_REVIEW));
}

static inline gboolean
covers (const SafeguardIncidentHistory *self, SafeguardEvent *event, SafeguardReportTime time)
{
  return time.position < safeguard_result_find_entry (self->result, event, NULL).number
         && safeguard_moment_compare (&time.at, safeguard_event_peek_moment (event)) <= 0;
}

static inline SafeguardEvent *
find_first (const SafeguardIncidentHistory *self, const char *const *types)
{
  return safeguard_incident_history_find_covering (self, types, (SafeguardReportTime){0});
}

static inline guint
count_facts (const SafeguardIncidentHistory *self)
{
  return safeguard_vocabulary_get_n_facts (self->reviews->vocabulary);
}

static inline const char *
get_id (const SafeguardIncidentHistory *self, guint fact)
{
  return safeguard_vocabulary_get_fact (self->reviews->vocabulary, fact)->id;
}

static inline SafeguardFactReports
get_reports (const SafeguardIncidentHistory *self, const char *id)
{
  int fact = safeguard_vocabulary_find (self->reviews->vocabulary, id);

  return fact != SAFEGUARD_NO_FACT ? self->reports->facts[fact] : (SafeguardFactReports){0};
}

/* Returns NULL after the last one. */
static inline const SafeguardIncidentReport *
get_report (const SafeguardIncidentHistory *self, guint index)
{
  const GArray *all = self->reports->all;

  return index < all->len ? &g_array_index (all, SafeguardIncidentReport, index) : NULL;
}

static inline gboolean
is_from (const SafeguardIncidentReport *report, const char *type)
{
  return g_str_equal (safeguard_event_get_event_type (report->said->entry.event), type);
}
