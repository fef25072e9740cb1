/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-fund-keys-private.h"
#include "safeguard-plan-private.h"

/* The parts of the kind "fund". */

#define SAFEGUARD_FUND_MAX_EVENTS 1000000

/* A record's events, posted to a fund under one policy. A record keeps one between changes, so that
 * a new event is checked without posting the others again. */
typedef struct
{
  SafeguardPolicy *policy;
  SafeguardFund *fund;
  gboolean uses_first_rules;    /* the events only fit the rules in force when they began */
  gboolean uses_accepted_rules; /* they only fit those in force when they were recorded */
  gint checked_year;            /* an earlier year whose rules need no separate check; or 0 */

  GHashTable *rejected;  /* the events that the rules rejected, referenced */
  SafeguardEvent *cause; /* the first of them that was not excused; borrowed; or NULL */
  GError *error;         /* for @cause */

  gboolean locked[SAFEGUARD_LEDGER_N_QUARTERS];
  SafeguardDayNumber first_day;

  guint n_stored;           /* the revision of the record that it matches */
  SafeguardDayNumber today; /* when it was made */
  GHashTable *needed;       /* the parts of @fund that its first @n_indexed acts depend on */
  guint n_indexed;
  GHashTable *stale; /* the parts of @fund that a correction has made out of date */
  SafeguardFunding *described;
  SafeguardFields *fields[SAFEGUARD_FUND_N_TYPES]; /* for @described */
} SafeguardPosted;

/* Posts @events under the first policy that they fit: that of the date in @context, of the start or
 * the end of its financial year, of the first event, or of the date when they were recorded. If
 * they fit none, the first policy is used and the result has a cause. An event in @excused, which
 * may be NULL, is never a cause. Nor is one after @until, unless that is NULL. Fails if none of the
 * policies has a fund. */
SafeguardPosted *safeguard_posted_new (const SafeguardContext *context,
                                       const GPtrArray *events,
                                       GHashTable *excused,
                                       const SafeguardMoment *until,
                                       GError **error);
void safeguard_posted_free (SafeguardPosted *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardPosted, safeguard_posted_free)
/* Posts one more event. An error has the field as its path. */
gboolean safeguard_posted_add (SafeguardPosted *self, SafeguardEvent *event, GError **error);
/* Checks an event from an earlier financial year against the rules of that year. */
gboolean safeguard_posted_check_date (SafeguardPosted *self,
                                      const SafeguardContext *context,
                                      SafeguardEvent *event,
                                      GError **error);
/* Whether another policy might accept what the policy of @self has rejected, on @day. */
gboolean safeguard_posted_has_other_policy (SafeguardPosted *self,
                                            const SafeguardContext *context,
                                            SafeguardDayNumber day);

/* The state of the record in @context, brought up to date. Borrowed. */
SafeguardPosted *safeguard_fund_peek_posted (const SafeguardContext *context, GError **error);
gboolean safeguard_fund_check_change (const SafeguardContext *context,
                                      SafeguardEvent *event,
                                      SafeguardEvent *replaced,
                                      GError **error);
/* The fields of @type. Financial years are offered around @day. (transfer full) */
SafeguardFields *safeguard_fund_fields_new (const SafeguardFunding *funding,
                                            SafeguardFundType type,
                                            SafeguardDayNumber day);
void safeguard_fund_propose (const SafeguardContext *context,
                             SafeguardResult *result,
                             SafeguardPlan *plan);
/* Adds the tests, the decision and the signature of each business case. */
void safeguard_fund_propose_cases (SafeguardPlan *plan);
gboolean safeguard_fund_convert (SafeguardAreaRecord *record, const char *text, GError **error);

/* Adds a notice for each event that has no effect. */
void safeguard_unused_events_check_fund (SafeguardResult *result, const SafeguardFund *fund);
/* Whether @event is only for the checklist. */
gboolean safeguard_fund_ignores (SafeguardEvent *event);
