/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The figures for setting a budget: the forecast for this year, next year's shares, cuts, and the
 * reserve. They are worked out from a statement, and the time does not depend on the number of
 * payments. All amounts are in pence. */
#pragma once

#include "safeguard-fund-ruling-private.h"
#include "safeguard-listing-private.h"
#include "safeguard-plans-private.h"

#include <stdckdint.h>

/* Stops at the limits of the type. Budgets and undertakings are not limited by the ledger. */
static inline gint64
safeguard_pence_add (gint64 a, gint64 b)
{
  gint64 sum;

  return ckd_add (&sum, a, b) ? (a > 0 ? G_MAXINT64 : -G_MAXINT64) : MAX (sum, -G_MAXINT64);
}

/* --- contributions */

/* What one contributor promised and paid for one year, whenever it was paid. */
typedef struct
{
  gint64 promised; /* pledged, or otherwise undertaken; 0 if neither is recorded */
  gint64 paid;     /* towards this year, so it leaves out credit and arrears */
  /* The promise less anything given up or cut by notice, or the amount paid if that is more. */
  gint64 amount;
  const SafeguardPromise *promise; /* or NULL */
  const SafeguardFundAct *notice;  /* of a cut; or NULL */
  gint64 undertaken;               /* or 0 */
} SafeguardContribution;

/* One for each of the fund's contributors. (transfer full) */
SafeguardContribution *safeguard_contributions_new (const SafeguardBook *book, gint year);
gboolean safeguard_contribution_is_recorded (const SafeguardContribution *self);
/* Whether a partner from the year before has neither promised nor paid for @year. */
gboolean safeguard_contributions_are_awaited (const SafeguardBook *book, gint year);
/* Each of @n amounts as hundredths of a per cent of their sum. They add up to exactly 10,000,
 * unless the sum is 0. (transfer full) */
gint64 *safeguard_amounts_to_shares (const gint64 *amounts, guint n);
/* @change as hundredths of a per cent of @before. FALSE if there is no such percentage. */
gboolean safeguard_change_to_percent (gint64 change, gint64 before, gint64 *hundredths);

/* --- the forecast */

typedef enum
{
  SAFEGUARD_FORECAST_PROMISES, /* received, plus promised and unpaid */
  SAFEGUARD_FORECAST_AVERAGE,  /* the monthly average continues */
  SAFEGUARD_FORECAST_MEDIAN,   /* one large month counts once, and the median continues */
  SAFEGUARD_FORECAST_BUDGET,
  SAFEGUARD_FORECAST_COMMITTED, /* spent, plus committed or set aside */
  SAFEGUARD_FORECAST_NO_MORE,
  SAFEGUARD_FORECAST_TYPED, /* given in a `budgeted` event */
  SAFEGUARD_FORECAST_N_METHODS,
} SafeguardForecastMethod;

typedef struct
{
  const char *id, *name;
  gboolean is_income;
  gboolean has_zero; /* an amount of 0 was recorded */
  gint64 so_far, committed, forecast;
  gint64 budget; /* -1 if there is none */
  SafeguardForecastMethod method;
  int heading;                   /* SAFEGUARD_NO_HEADING for money that is set aside */
  gint64 formula;                /* what the forecast would be without @typed */
  const SafeguardFundAct *typed; /* or NULL */
} SafeguardForecastLine;

/* Such as "Monthly average". */
const char *safeguard_forecast_method_get_name (SafeguardForecastMethod method);

typedef struct
{
  GArray *lines; /* of SafeguardForecastLine. Empty if there is no forecast */
  gint64 income, spending, balance;
  gint64 unpaid;         /* the contributions in @income that have not arrived */
  gboolean is_overspent; /* the balance is known, and is negative */
} SafeguardForecast;

/* --- next year's shares */

typedef struct
{
  gint64 total; /* -1 for an uplift */
  gint64 basis_points;
} SafeguardProposalTerms;

typedef struct
{
  gint year; /* 0 if nothing is proposed */
  SafeguardProposalTerms terms;
  SafeguardDayNumber agreed; /* 0 if no agreement is recorded since the proposal */
  gint64 *before, *after;    /* by contributor. @after is NULL if the total cannot be divided */
  gint64 total_before, total;
} SafeguardProposal;

/* --- cuts */

typedef enum
{
  SAFEGUARD_CUT_FROM_UNKNOWN,
  SAFEGUARD_CUT_FROM_PROMISE,
  SAFEGUARD_CUT_FROM_LAST_YEAR,
} SafeguardFundCutBasis;

typedef struct
{
  guint contributor;
  gint year;
  SafeguardFundCutBasis basis;
  gint64 was, now;
  SafeguardDayNumber notified;   /* 0 if no notice is recorded */
  SafeguardDayNumber notice_due; /* 0 if no rule gives a period */
} SafeguardFundCut;

/* --- the reserve */

typedef struct
{
  guint n_reviews;   /* under way */
  guint n_uncosted;  /* of those, how many have no estimate or have passed it */
  gint64 to_pay;     /* for the others */
  gboolean is_known; /* whether @reserve is recorded */
  gint64 reserve;
} SafeguardReviewCover;

gboolean safeguard_fund_review_is_under_way (const SafeguardFundReview *self);
/* -1 if it is not known. */
gint64 safeguard_fund_review_get_rest (const SafeguardFundReview *self);

/* --- all of them */

typedef enum
{
  SAFEGUARD_OUTLOOK_FORECAST,
  SAFEGUARD_OUTLOOK_METHOD,   /* of the forecast */
  SAFEGUARD_OUTLOOK_EXCEEDED, /* typed forecasts that are too low */
  SAFEGUARD_OUTLOOK_HEADINGS, /* notes on the forecasts of single headings */
  SAFEGUARD_OUTLOOK_PROPOSAL,
  SAFEGUARD_OUTLOOK_SHARES, /* how the proposal was divided, and any doubts about it */
  SAFEGUARD_OUTLOOK_CUTS,
  SAFEGUARD_OUTLOOK_RESERVE,
  SAFEGUARD_OUTLOOK_N_TOPICS,
} SafeguardOutlookTopic;

typedef struct
{
  SafeguardFundRuling *statement; /* borrowed. It must have a date */
  const SafeguardBook *book;
  const SafeguardFunding *funding;
  gint year;
  SafeguardDayNumber day;

  SafeguardForecast forecast;
  SafeguardProposal proposal;
  GArray *cuts; /* of SafeguardFundCut */
  SafeguardReviewCover cover;
  GPtrArray *findings[SAFEGUARD_OUTLOOK_N_TOPICS];
} SafeguardOutlook;

/* @terms replace any proposal that is recorded for next year. They may be NULL. */
SafeguardOutlook *safeguard_outlook_new (SafeguardFundRuling *statement,
                                         const SafeguardProposalTerms *terms);
/* The same, with the recorded proposal for @year. */
SafeguardOutlook *safeguard_outlook_new_for_year (SafeguardFundRuling *statement, gint year);
void safeguard_outlook_free (SafeguardOutlook *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardOutlook, safeguard_outlook_free)

/* NULL if the forecast has no line for @heading. */
const SafeguardForecastLine *safeguard_outlook_find_line (const SafeguardOutlook *self,
                                                          int heading);
void safeguard_outlook_add_findings (const SafeguardOutlook *self, GPtrArray *out);
/* The messages of the first @max findings about @topic, or NULL. (transfer full) */
char *safeguard_outlook_say (const SafeguardOutlook *self, SafeguardOutlookTopic topic, guint max);
/* Adds a row for each topic that has findings. With @as_headline, the proposal or the forecast
 * becomes the headline instead, and the rule is set. */
void safeguard_outlook_summarise (const SafeguardOutlook *self,
                                  gboolean as_headline,
                                  SafeguardSummaryParts *parts);
/* Adds each SafeguardListing that has rows. */
void safeguard_outlook_add_tables (const SafeguardOutlook *self, GPtrArray *out);
/* Adds the partners' accounts up to next year, if there are any. */
void safeguard_outlook_add_accounts (const SafeguardOutlook *self, GPtrArray *out);

/* Writes the object `statement` of the request record-evaluate. @events are the record's, as
 * corrected. */
gboolean safeguard_outlook_write_statement (const SafeguardOutlook *self,
                                            const GPtrArray *events,
                                            SafeguardJson *json,
                                            GError **error);
/* The statement's tables and the budget's tables, with a sheet for each. (transfer full) */
GBytes *safeguard_outlook_make_workbook (const SafeguardOutlook *self, GError **error);

/* Single tables, which may have no rows. (transfer full) */
SafeguardListing *safeguard_outlook_list_budget (const SafeguardOutlook *self);
SafeguardListing *safeguard_outlook_list_shares (const SafeguardOutlook *self);
/* The account of @contributor, or with -1 of every partner that has made a promise. A year after
 * @until is listed only if something has been paid for it. */
SafeguardListing *
safeguard_book_list_accounts (const SafeguardBook *self, int contributor, gint until);

/* Each contributor's agreed share for @year, or less if it gave notice of a cut. They come from an
 * agreed proposal, or with no proposal from the area's own shares. Returns NULL if there are none.
 * (transfer full) */
gint64 *safeguard_fund_ruling_dup_agreed_shares (SafeguardFundRuling *self, gint year);

/* --- for the parts */

void safeguard_outlook_make_forecast (SafeguardOutlook *self);
void safeguard_outlook_make_proposal (SafeguardOutlook *self,
                                      gint year,
                                      const SafeguardProposalTerms *terms);
/* The latest proposal or agreed uplift for @year, or NULL. */
const SafeguardFundAct *safeguard_book_find_proposal (const SafeguardBook *book, gint year);
void safeguard_outlook_find_cuts (SafeguardOutlook *self);
void safeguard_outlook_compare_reserve (SafeguardOutlook *self);

/* Adds a finding. @citations may be NULL, and the other arguments are names and values. */
#define safeguard_outlook_report(self, topic, code, citations, ...)                                \
  g_ptr_array_add ((self)->findings[SAFEGUARD_OUTLOOK_##topic],                                    \
                   safeguard_finding_new (code, citations, NULL, __VA_ARGS__, (char *)NULL))
