/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-book-private.h"

/* What a book keeps for planning, in addition to the ledger: proposals, notices, the reviews that
 * the fund pays for, and spending by month. Adding an event takes a constant time. */
typedef struct _SafeguardPlans SafeguardPlans;

/* £100 billion. A table stores amounts as doubles, which are exact at this size. */
#define SAFEGUARD_PLAN_MAX_PENCE 10000000000000

#define SAFEGUARD_NO_CONTRIBUTOR (-1)

typedef struct
{
  char *reference;
  SafeguardDayNumber started; /* 0 if only payments mention it */
  SafeguardDayNumber ended;   /* 0 if it has not ended */
  SafeguardMoment estimated;
  gint64 estimate; /* of the whole cost; -1 if there is none */
  gint64 spent;
} SafeguardFundReview;

/* The spending under one heading in each month of a year, April first. */
typedef struct
{
  gint64 all[12];
  gint64 on_commitments[12]; /* the part that paid a commitment, which will not recur */
} SafeguardMonths;

struct _SafeguardPlans
{
  /* Each is NULL until it is needed. */
  GHashTable *latest; /* from a type, contributor and year to the latest such SafeguardFundAct */
  GHashTable *months; /* from an account and year to its SafeguardMonths */
  GPtrArray *reviews; /* of SafeguardFundReview */
  GHashTable *reviews_by_reference;

  gboolean has_reserve; /* money has been added to a reserve */
};

SafeguardPlans *safeguard_plans_new (void);
void safeguard_plans_free (SafeguardPlans *self);
/* Fills @self, which is new. */
void safeguard_plans_copy (SafeguardPlans *self, const SafeguardPlans *other);

/* Checks an event that makes no entry in the ledger. */
gboolean
safeguard_plans_check (const SafeguardPlans *self, const SafeguardFundAct *act, GError **error);
/* Call this for each event that @book accepts. Its entries in the ledger start at @first_entry. */
void safeguard_plans_add (SafeguardBook *book, SafeguardFundAct *act, guint32 first_entry);
/* Does nothing if @reference is NULL. */
void safeguard_plans_add_review_cost (SafeguardPlans *self, const char *reference, gint64 pence);

/* The latest event of @type about that contributor and year, or NULL. */
const SafeguardFundAct *safeguard_plans_find (const SafeguardPlans *self,
                                              SafeguardFundType type,
                                              int contributor,
                                              gint year);
/* The latest `budgeted` event with a forecast for that heading and year, or NULL. */
const SafeguardFundAct *
safeguard_plans_find_forecast (const SafeguardPlans *self, guint heading, gint year);
/* Counts @pence of a payment as having paid a commitment that it does not name. */
void
safeguard_plans_count_once (SafeguardBook *book, const SafeguardFundAct *payment, gint64 pence);
/* NULL if there was no spending. */
const SafeguardMonths *
safeguard_plans_get_months (const SafeguardPlans *self, guint32 account, gint year);
/* April is 0. */
guint safeguard_day_number_get_financial_month (SafeguardDayNumber day);
