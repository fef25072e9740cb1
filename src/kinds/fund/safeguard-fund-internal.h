/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the files of this folder share. No other module includes it. */
#pragma once

#include "area/safeguard-kind-private.h"
#include "safeguard-fund-keys-private.h"
#include "safeguard-kind-fund-private.h"

/* --- safeguard-kind-fund.c */

/* The parts of the kind "fund". */

#define SAFEGUARD_FUND_MAX_EVENTS 1000000

gboolean safeguard_fund_is_same_policy (gconstpointer a, gconstpointer b);
/* The same for the date in @context, and then for the date when events were last @recorded. */
SafeguardPolicy *safeguard_fund_get_candidate (const SafeguardContext *context,
                                               guint choice,
                                               SafeguardDayNumber first_day,
                                               gint64 recorded);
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

/* --- safeguard-fund-names.c */

/* @funding with everyone who promises money in @events, so that a payment is matched in the same
 * way if it was entered before the promise. (transfer full) */
SafeguardFunding *safeguard_fund_learn_promisers (SafeguardFunding *funding,
                                                  const GPtrArray *events);
/* Names the payers who promised nothing, but may have meant to pay an unpaid promise. */
void safeguard_fund_warn_strays (SafeguardResult *result);
