/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-funding-private.h"
#include "safeguard-record-private.h"

/* A fund's types of event. */
typedef enum
{
  SAFEGUARD_FUND_PLEDGED,
  SAFEGUARD_FUND_DUE,
  SAFEGUARD_FUND_RECEIVED,
  SAFEGUARD_FUND_INCOME_REVERSED,
  SAFEGUARD_FUND_LAPSED,
  SAFEGUARD_FUND_WAIVED,
  SAFEGUARD_FUND_IN_KIND,
  SAFEGUARD_FUND_UNDERTAKEN,
  SAFEGUARD_FUND_BUDGETED,
  SAFEGUARD_FUND_PAID,
  SAFEGUARD_FUND_SPENT,
  SAFEGUARD_FUND_RESERVED,
  SAFEGUARD_FUND_RESERVATION_POSTED,
  SAFEGUARD_FUND_RESERVATION_VOIDED,
  SAFEGUARD_FUND_CASE_SUBMITTED,
  SAFEGUARD_FUND_TESTED,
  SAFEGUARD_FUND_DECIDED,
  SAFEGUARD_FUND_SIGNED,
  SAFEGUARD_FUND_CASE_REFUSED,
  SAFEGUARD_FUND_COMMITTED,
  SAFEGUARD_FUND_RELEASED,
  SAFEGUARD_FUND_RESERVE_ADDED,
  SAFEGUARD_FUND_RESERVE_DRAWN,
  SAFEGUARD_FUND_CARRIED_FORWARD,
  SAFEGUARD_FUND_CORRECTED,
  SAFEGUARD_FUND_ENTRY,
  SAFEGUARD_FUND_PERIOD_LOCKED,
  SAFEGUARD_FUND_PRICE_INDEX,
  SAFEGUARD_FUND_CONTRIBUTIONS_DISCUSSED,
  SAFEGUARD_FUND_CONTRIBUTIONS_AGREED,
  SAFEGUARD_FUND_UPLIFT_AGREED,
  SAFEGUARD_FUND_BUDGET_PROPOSED,
  SAFEGUARD_FUND_CUT_NOTIFIED,
  SAFEGUARD_FUND_CONTRIBUTION_REQUESTED,
  SAFEGUARD_FUND_REVIEW_STARTED,
  SAFEGUARD_FUND_REVIEW_ENDED,
  SAFEGUARD_FUND_SHARES_PLEDGED,
  SAFEGUARD_FUND_ROWS_MISSING,
  SAFEGUARD_FUND_N_TYPES,
} SafeguardFundType;

/* Whether @type is a pledge, a due date, a receipt, its reversal or a waiver, which are first in
 * the list. */
static inline gboolean
safeguard_fund_type_is_for_account (SafeguardFundType type)
{
  return type <= SAFEGUARD_FUND_WAIVED;
}

/* Whether @type is a receipt or its reversal. */
static inline gboolean
safeguard_fund_type_is_income (SafeguardFundType type)
{
  return type == SAFEGUARD_FUND_RECEIVED || type == SAFEGUARD_FUND_INCOME_REVERSED;
}

typedef struct
{
  char *account;
  gint64 pence;
} SafeguardNamedPosting;

typedef struct
{
  int contributor;
  gint64 pence;
} SafeguardPledgedShare;

/* The answer to a question that an event may leave out. */
typedef enum
{
  SAFEGUARD_FUND_NOT_SAID,
  SAFEGUARD_FUND_SAID_NO,
  SAFEGUARD_FUND_SAID_YES,
} SafeguardFundAnswer;

/* A parsed event, with numbers instead of ids. */
typedef struct
{
  gatomicrefcount references;
  SafeguardFundType type;
  SafeguardMoment moment;
  gint64 recorded;
  SafeguardEvent *event; /* which owns @id and @by */
  const char *id;        /* or NULL */
  const char *by;
  struct _SafeguardOrganisation *from; /* NULL if the event gives a contributor's id */
  int contributor;                     /* this and the next two are -1 for none */
  int heading;
  int reserve;
  gint64 pence;    /* -1: not given */
  gint year;       /* 0 means the year of its date */
  gint64 years;    /* how many years it covers */
  gint64 forecast; /* for the whole year; -1 if it is not given */
  char *forecast_note;
  guint first_quarter;
  guint n_quarters;
  SafeguardDayNumber until;
  char *target; /* the case, commitment, reservation or entry that it is about */
  char *review; /* the reference of a review that the fund pays for, or NULL */
  char *test;
  gboolean is_grant; /* a receipt with a @purpose, or a spend-by date in @until */
  char *purpose;
  char *grant; /* the id of the receipt that pays for this spending, or NULL */
  gboolean answer;
  char *reason;
  char *clause;
  char *ruling_subject; /* of the result that it cites, or NULL */
  SafeguardAnswer ruling_answer;
  gint64 index; /* a price index, or an uplift in hundredths of a per cent */
  gboolean has_uplift;
  gboolean generated;
  gboolean is_payer_inferred; /* @contributor comes from the heading of a receipt */
  SafeguardFundAnswer replaces, from_balance;
  gboolean is_none_paid; /* a release of nothing: no payment so far was for the commitment */
  char **may_replace;    /* the ids of imported rows that this may be a new version of; or NULL */
  char *
      *missing; /* the ids of imported rows that a later extract left out, until they are checked */
  guint note_hash, source_hash; /* for finding duplicates; 0 if there is none */
  gboolean note_has_number;
  GArray *shares;   /* of SafeguardPledgedShare; or NULL */
  GArray *postings; /* of SafeguardNamedPosting; NULL: none are given */
} SafeguardFundAct;

/* FALSE with what is malformed: UNKNOWN_EVENT, UNKNOWN_KEY, MISSING_KEY, NOT_PENCE ... If the
 * event has a new heading or contributor, the reference in @funding is replaced. */
SafeguardFundAct *
safeguard_fund_act_read (SafeguardFunding **funding, SafeguardEvent *event, GError **error);
/* The same for @self, which is not changed. A new heading or contributor in the result is not yet
 * one of the fund's. The caller holds the record's lock. */
SafeguardFundAct *
safeguard_fund_read_act (SafeguardFund *self, SafeguardEvent *event, GError **error);
SafeguardFundAct *safeguard_fund_act_ref (SafeguardFundAct *self);
void safeguard_fund_act_unref (SafeguardFundAct *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardFundAct, safeguard_fund_act_unref)
const char *safeguard_fund_type_text (SafeguardFundType type);
/* Describes the event, such as "payment p-7". (transfer full) */
char *safeguard_fund_act_describe (const SafeguardFundAct *self);
gint safeguard_fund_act_get_year (const SafeguardFundAct *self);
/* The financial year of its date, whatever year it names. Returns 0 outside the ledger's range. */
gint safeguard_fund_act_get_day_year (const SafeguardFundAct *self);

struct _SafeguardFund
{
  SafeguardRecord parent_instance;

  SafeguardFunding *funding;
  char *id;
  GPtrArray *acts;             /* of SafeguardFundAct, by the position of their event */
  struct _SafeguardBook *book; /* after all the record's events */
};

struct _SafeguardFundClass
{
  SafeguardRecordClass parent_class;
};

/* How many headings the fund has that an included edition does not list. Another edition that lists
 * them knows their names and payers, and so is a better fit. */
static inline guint
safeguard_fund_count_unlisted (const SafeguardFund *self)
{
  const SafeguardFunding *own = self->funding, *listed = own->n_added > 0 ? own->whole : own;
  guint n_headings = own->headings->len - listed->headings->len;
  guint n_payers = own->contributors->len - listed->contributors->len;

  /* Each added payer has a heading too. */
  return own->reserves->len - listed->reserves->len
         + (own->accepts_any ? 0 : n_headings - MIN (n_headings, n_payers));
}

gboolean safeguard_fund_is_filled (gpointer fund);
/* Warnings about an act that is allowed: a SafeguardFinding for each failed criterion of its
 * business case. (transfer full) */
GListModel *safeguard_fund_list_doubts (SafeguardFund *self, SafeguardEvent *event);
gboolean
safeguard_fund_check_policy (SafeguardFund *self, const SafeguardLayers *layers, GError **error);
