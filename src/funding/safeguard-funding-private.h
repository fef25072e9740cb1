/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-actors-private.h"
#include "safeguard-checklist-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-list-private.h"
#include "safeguard-names-private.h"
#include "safeguard-policy-difference-private.h"
#include "safeguard-timescales-private.h"

#define SAFEGUARD_NO_HEADING (-1)

/* The only events that start or meet a fund's timescales. This module records them. */
#define SAFEGUARD_EVENT_CONTRIBUTION_DUE "contribution-due"
#define SAFEGUARD_EVENT_CONTRIBUTION_RECEIVED "contribution-received"
#define SAFEGUARD_EVENT_CONTRIBUTION_GIVEN_UP "contribution-given-up"
#define SAFEGUARD_EVENT_IN_FORCE "arrangements-in-force"

/* A line of the statement. A line with others under it is a sub-total, and cannot take entries. */
typedef struct
{
  char *id;
  char *name;
  char **also;               /* other names for it; may be NULL */
  SafeguardAccountKind kind; /* income or expenditure */
  int under;                 /* SAFEGUARD_NO_HEADING: of none */
  gboolean is_group;
  gboolean has_open_kind; /* a record added it and has only given it a budget so far */
  GListModel *citations;
} SafeguardHeading;

/* How a document describes a share when it gives no figure. */
typedef enum
{
  SAFEGUARD_SHARE_NOT_SAID,
  SAFEGUARD_SHARE_LARGEST,
  SAFEGUARD_SHARE_CORE,
} SafeguardShareSaid;

typedef struct
{
  char *id;
  char *name;
  char **also; /* may be NULL */
  gboolean any_agency;
  SafeguardShareSaid share;
  int heading;
  GListModel *citations;
} SafeguardContributor;

/* Money kept for a purpose: in the fund, or by an agency that passes it on. */
typedef struct
{
  char *id;
  char *name;
  char *purpose;
  char *draw_down; /* NULL: no source says when it may be drawn on */
  char *gap;       /* the gap about that, or NULL */
  gint64 minimum;  /* in pence, or 0 for none */
  gboolean outside;
  int heading; /* the income heading for money that is drawn */
  int cost;    /* the spending that it is for, or SAFEGUARD_NO_HEADING */
  GListModel *citations;
} SafeguardReserveRule;

/* Who pays or receives the cost under a heading, or the purpose of income. */
typedef struct
{
  char *id;
  char *who;
  char *says;
  int heading;
  int cost;
  GListModel *citations;
} SafeguardTie;

/* A clause that allows an entry, or sets a rule for the whole fund. */
typedef struct
{
  char *id;
  char *says;
  GListModel *citations;
} SafeguardFundClause;

typedef struct
{
  SafeguardDayNumber day;
  char *id;
  GListModel *citations;
} SafeguardStandstillEnd;

typedef struct
{
  GArray *ends; /* of SafeguardStandstillEnd: the readings of when it ends, the earliest first */
  char *gap;
  SafeguardDayNumber renewal_by;
  char *renewal_says;
} SafeguardStandstill;

/* How a sum is divided, as far as a document or an overlay says. */
typedef struct
{
  char *who;
  gint64 flat;
  gint64 weight;
  gint64 least; /* -1: no bound */
  gint64 most;
  gint64 each; /* the flat sum for each of its @count members, or 0 */
  gint64 count;
  gint64 percent; /* of the total, in hundredths; safeguard_division_make_shares() sets @flat */
  gboolean takes_rest;
  gboolean is_scaled; /* @weight is the amount that was agreed for another total */
} SafeguardShareRule;

/* As safeguard_shares_add(); @rule is copied. */
void safeguard_shares_add_rule (SafeguardShares *self, const SafeguardShareRule *rule);

/* What happens to an overspend. */
typedef enum
{
  SAFEGUARD_OVERSPEND_OPEN,
  SAFEGUARD_OVERSPEND_CARRIED,
  SAFEGUARD_OVERSPEND_MADE_UP,
  SAFEGUARD_OVERSPEND_BORNE_BY_ONE,
} SafeguardOverspend;

/* The keys under `funding`, ending in NULL. */
extern const char *const *const safeguard_funding_sections;

struct _SafeguardFunding
{
  GObject parent_instance;

  SafeguardLayers *layers;
  const SafeguardGaps *gaps;
  SafeguardActors *actors;
  GPtrArray *headings;                /* of SafeguardHeading */
  GPtrArray *contributors;            /* of SafeguardContributor */
  GPtrArray *reserves;                /* of SafeguardReserveRule */
  GPtrArray *bears;                   /* of SafeguardTie */
  GPtrArray *purposes;                /* of SafeguardTie */
  GPtrArray *recipients;              /* of SafeguardTie */
  struct _SafeguardRoster *promisers; /* each copy of the rules has its own reference */
  GPtrArray *clauses;                 /* of SafeguardFundClause */
  GPtrArray *access;                  /* of SafeguardChecklist: the tests of a business case */
  char *decision_by;                  /* NULL if a commitment needs no decision */
  char *decision_vote;                /* the vote by which it is decided; NULL: none is named */
  char *signature_by;
  char *host;
  SafeguardTimescales *timescales;
  /* The timescale for paying a contribution, or NULL. */
  char *contribution_clock;
  char **standstill_clocks; /* of the standstill and its renewal; NULL: none */
  gint64 commitment_years;  /* the years that each pledge should cover, or 0 */
  gint64 notice_months;     /* before a contribution may be cut; 0 if no rule gives a period */
  gboolean asks_uplift;
  gboolean carries_underspend;
  SafeguardOverspend overspend;
  char *overspend_gap;
  SafeguardStandstill standstill;
  struct _SafeguardDivision *division; /* of contributions */
  GHashTable *years;                   /* from a financial year to its division */
  GPtrArray *id_lists;     /* of vectors that end in NULL: headings, contributors, reserves */
  SafeguardFunding *whole; /* the owner of the shared rules, for another date; or NULL */
  gboolean accepts_any;    /* headings and contributors that are not listed */
  gboolean accepts_any_heading;
  guint n_added; /* if not 0, @headings and @contributors are not those of @whole */
};

/* --- funds that accept any heading and contributor */

/* Finds the contributor that @said means, and adds it if the fund accepts any. Only while @self is
 * being compiled. Returns -1 with UNKNOWN_CONTRIBUTOR, also for a likely typo. */
int safeguard_funding_list_contributor (SafeguardFunding *self,
                                        const char *said,
                                        GListModel *citations,
                                        GError **error);
/* The same for a fund's events. Rules are immutable, so a new name replaces the reference in @self
 * with a copy that has the name. Existing positions stay valid. */
int safeguard_funding_admit_contributor (SafeguardFunding **self, const char *said, GError **error);
/* The same for a heading of @kind. With @any_kind, an existing heading of either kind is used. */
int safeguard_funding_admit_heading (SafeguardFunding **self,
                                     const char *said,
                                     SafeguardAccountKind kind,
                                     gboolean any_kind,
                                     GError **error);
#define SAFEGUARD_SHARE_TYPO "this looks like a typo"
#define SAFEGUARD_SHARE_TYPO_REMEDY "Correct the name, or give a new contributor a fuller name."
/* The usual name in a list of shares that @said is probably a typo for; or NULL. */
const char *safeguard_funding_find_share_typo (const char *said);
/* Adds a finding for each name that a record added and that is probably a typo. */
void safeguard_funding_add_typos (const SafeguardFunding *self, GPtrArray *findings);

/* Never returns NULL. Errors go in @log. */
SafeguardFunding *safeguard_funding_compile (SafeguardLayers *layers,
                                             SafeguardVocabulary *vocabulary,
                                             SafeguardTimescales *timescales,
                                             SafeguardActors *actors,
                                             SafeguardIssueLog *log);
/* The same rules for the date of @layers. (transfer full) */
SafeguardFunding *safeguard_funding_on (SafeguardFunding *self, SafeguardLayers *layers);
/* As safeguard_funding_assess_at(), of the financial year that begins in @year. */
SafeguardFundRuling *safeguard_funding_assess_year (
    SafeguardFunding *self, SafeguardFund *fund, gint year, GDateTime *at, GError **error);
void safeguard_funding_compile_rules (SafeguardFunding *self, SafeguardIssueLog *log);
/* A cycle is an error, because making a statement would never finish. */
void safeguard_funding_refuse_circles (SafeguardFunding *self, SafeguardIssueLog *log);
/* Reports tests for business cases that are impossible or redundant. */
void safeguard_funding_check (SafeguardFunding *self, SafeguardIssueLog *log);

/* Compares the tests for business cases, and the fund's rules. */
void safeguard_funding_diff (const SafeguardFunding *first,
                             const SafeguardFunding *second,
                             SafeguardDifferences *out);

/* Compares the headings, contributors and reserves. */
void safeguard_fund_lists_diff (const SafeguardFunding *first,
                                const SafeguardFunding *second,
                                SafeguardDifferences *out);

/* -1 with UNKNOWN_HEADING or UNKNOWN_CONTRIBUTOR, and the nearest. */
int safeguard_funding_find_heading (const SafeguardFunding *self, const char *id, GError **error);
int
safeguard_funding_find_contributor (const SafeguardFunding *self, const char *id, GError **error);
/* The same, but also accepts a name, or an agency that a contributor represents. */
int safeguard_funding_understand_contributor (const SafeguardFunding *self,
                                              const char *said,
                                              GError **error);
/* "largest", "core", or NULL if not stated. */
const char *safeguard_contributor_get_share (const SafeguardContributor *self);
int safeguard_funding_find_reserve (const SafeguardFunding *self, const char *id, GError **error);
const SafeguardHeading *safeguard_funding_get_heading (const SafeguardFunding *self, guint heading);
const SafeguardContributor *safeguard_funding_get_contributor (const SafeguardFunding *self,
                                                               guint contributor);
const SafeguardReserveRule *safeguard_funding_get_reserve (const SafeguardFunding *self,
                                                           guint reserve);
/* NULL if the documents have no such clause. */
const SafeguardFundClause *safeguard_funding_find_clause (const SafeguardFunding *self,
                                                          const char *id);
/* A clause's citations. Borrowed, or NULL if there is no such clause. */
GListModel *safeguard_funding_cite (const SafeguardFunding *self, const char *clause);

/* Formats an amount as "£1,234.56", with any minus sign first. Whole pounds have no pence. */
char *safeguard_pence_to_text (gint64 pence);
/* 3050 as "30.5%". */
char *safeguard_percent_to_text (gint64 hundredths);
/* @a * @b / @over, rounded down, and the remainder. Returns G_MAXUINT64 on overflow. */
guint64 safeguard_multiply_divide (guint64 a, guint64 b, guint64 over, guint64 *rest);
/* @pence * @by / @over, rounding halves to even. Returns FALSE on overflow. */
gboolean safeguard_pence_scale (gint64 pence, gint64 by, gint64 over, gint64 *out);
