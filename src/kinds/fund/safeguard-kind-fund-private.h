/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-fund-keys-private.h"
#include "safeguard-plan-private.h"

/* The parts of the kind "fund". */

#define SAFEGUARD_FUND_MAX_EVENTS 1000000

/* The policies of a date, the start and end of its financial year, and the first event. */
#define SAFEGUARD_FUND_N_POLICIES 4

/* The one at @position, or NULL if it has no fund. (transfer full) */
SafeguardPolicy *safeguard_fund_get_policy (const SafeguardContext *context,
                                            SafeguardDayNumber day,
                                            guint position,
                                            SafeguardDayNumber first_day);
gboolean safeguard_fund_is_same_policy (gconstpointer a, gconstpointer b);
/* The same for the date in @context, and then for the date when events were last @recorded. */
SafeguardPolicy *safeguard_fund_get_candidate (const SafeguardContext *context,
                                               guint choice,
                                               SafeguardDayNumber first_day,
                                               gint64 recorded);
/* Posts the events under the first candidate that they fit, unless another lists more of their
 * headings. @chosen and @choice may both be NULL. (transfer full) */
SafeguardFund *safeguard_fund_post (const SafeguardContext *context,
                                    SafeguardPolicy **chosen,
                                    guint *choice,
                                    GError **error);
/* The same, for a fund that will take new events, which may be from unlisted payers. */
SafeguardFund *safeguard_fund_post_for_import (const SafeguardContext *context, GError **error);
/* Gives @error the field of @event as its path, and returns FALSE. */
gboolean safeguard_fund_blame_field (SafeguardEvent *event, GError **error);

/* A record's first events, posted under one policy only to find out which are rejected. */
typedef struct
{
  SafeguardPolicy *policy;
  struct _SafeguardBook *book;
  GArray *undos;      /* a SafeguardUndo for each position that has been posted */
  GArray *rejected;   /* positions, in order */
  GPtrArray *errors;  /* a GError for each of those */
  GHashTable *needed; /* from an event or a total to the last position that depends on it */
  guint n_undone;
  gboolean is_large;
} SafeguardTrial;

SafeguardTrial *safeguard_trial_new (SafeguardPolicy *policy);
void safeguard_trial_free (SafeguardTrial *self);
/* Posts the next of @events, which may include NULL. Returns FALSE at the end. */
gboolean safeguard_trial_advance (SafeguardTrial *self, const GPtrArray *events);
/* Changes the event at @position, or removes it if @event is NULL. If later events could be
 * affected, this goes back to that position instead. */
void safeguard_trial_replace (SafeguardTrial *self, guint position, SafeguardEvent *event);

void safeguard_fund_free_state (gpointer state);
/* The fields of @type, with the record's own headings and contributors. (transfer full) */
SafeguardFields *safeguard_fund_get_kept_fields (const SafeguardContext *context,
                                                 SafeguardFundType type,
                                                 GError **error);
/* The rules that those fields came from. Call it only after that function. */
const SafeguardFunding *safeguard_fund_peek_described (const SafeguardContext *context);
gboolean safeguard_fund_check_change (const SafeguardContext *context,
                                      SafeguardEvent *event,
                                      SafeguardEvent *replaced,
                                      GError **error);
/* Checks a new @event, which is the last of the @events that @trial has accepted. Fails with
 * MISSING_KEY if the result would have to ask for its `replaces` or `from-balance`. */
gboolean safeguard_fund_check_is_clear (const SafeguardContext *context,
                                        const SafeguardTrial *trial,
                                        const GPtrArray *events,
                                        SafeguardEvent *event,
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
/* This year or the next, if a partner has an agreed share for it and no promise. Otherwise 0. */
gint safeguard_fund_find_unpledged_year (SafeguardFundRuling *statement);
/* Writes the amounts of "shares-pledged". */
gboolean safeguard_fund_complete_shares (const SafeguardContext *context,
                                         const SafeguardNode *given,
                                         SafeguardJson *json,
                                         GError **error);

/* Writes the payer of a receipt that has only the heading of a payer that the record added. */
void safeguard_fund_complete_payer (const SafeguardContext *context,
                                    const SafeguardNode *given,
                                    SafeguardJson *json);
/* Adds a warning for the entries whose stored id now means another payer. @rules are the policy's,
 * and @fund has the events of @history. */
void safeguard_fund_query_moved_payers (SafeguardFundRuling *statement,
                                        SafeguardHistory *history,
                                        SafeguardFunding *rules,
                                        const SafeguardFund *fund);

gboolean safeguard_fund_convert (SafeguardAreaRecord *record, const char *text, GError **error);

/* Adds a notice for each event that has no effect. */
void safeguard_unused_events_check_fund (SafeguardResult *result, const SafeguardFund *fund);
/* Whether @event is only for the checklist. */
gboolean safeguard_fund_ignores (SafeguardEvent *event);
