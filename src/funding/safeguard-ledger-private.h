/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* A double-entry ledger in pence. An entry must balance, and never changes. Each column is a flat
 * array. Quarterly totals are kept for each account, so that a yearly statement adds only a few
 * cells. */
typedef struct _SafeguardLedger SafeguardLedger;

typedef enum
{
  SAFEGUARD_ACCOUNT_ASSET,
  SAFEGUARD_ACCOUNT_INCOME,
  SAFEGUARD_ACCOUNT_EXPENDITURE,
  SAFEGUARD_ACCOUNT_EQUITY,     /* reserves and amounts carried forward */
  SAFEGUARD_ACCOUNT_MEMORANDUM, /* promised, committed: no money yet */
  SAFEGUARD_ACCOUNT_IN_KIND,    /* valued, and never cash */
} SafeguardAccountKind;

/* A debit is positive, and a credit is negative. */
typedef struct
{
  guint32 account;
  gint64 pence;
} SafeguardPosting;

/* An entry's details, apart from its postings. */
typedef struct
{
  SafeguardDayNumber effective; /* the date on which it takes effect */
  guint32 clause;               /* the clause that allows it. 0 is rejected */
  guint32 corrects;             /* the number of another entry, plus one; 0: none */
} SafeguardEntryHead;

typedef enum
{
  SAFEGUARD_RESERVATION_OPEN,
  SAFEGUARD_RESERVATION_POSTED,
  SAFEGUARD_RESERVATION_VOIDED,
} SafeguardReservationState;

/* Money that is set aside, but has not moved yet. */
typedef struct
{
  SafeguardEntryHead head;
  guint32 debit;
  guint32 credit;
  gint64 pence;
  SafeguardDayNumber expires; /* the last date for posting it, or 0 for no limit */
  SafeguardReservationState state;
} SafeguardReservation;

/* Financial years run from April to March, and are numbered by the year in which they start. */
#define SAFEGUARD_LEDGER_FIRST_YEAR 1978
#define SAFEGUARD_LEDGER_LAST_YEAR 2098
#define SAFEGUARD_LEDGER_N_QUARTERS                                                                \
  ((SAFEGUARD_LEDGER_LAST_YEAR - SAFEGUARD_LEDGER_FIRST_YEAR + 1) * 4)

/* The quarter, counted from April of the first year; FALSE if the ledger has no such day. */
gboolean safeguard_ledger_quarter_of (SafeguardDayNumber day, guint *quarter);
/* The first quarter of the financial year that begins in @year. */
guint safeguard_ledger_first_quarter (gint year);
/* FALSE with OUTSIDE_CALENDAR if the ledger has no such year. */
gboolean safeguard_financial_year_check (gint year, GError **error);
/* "2017-18". FALSE with IMPOSSIBLE_DATE or OUTSIDE_CALENDAR. */
gboolean safeguard_financial_year_parse (const char *text, gint *year, GError **error);
char *safeguard_financial_year_to_text (gint year);
/* The first and the last day. */
SafeguardDayNumber safeguard_financial_year_begin (gint year);
/* 2017 for a day of 2017-18. */
gint safeguard_day_number_get_financial_year (SafeguardDayNumber day);
SafeguardDayNumber safeguard_financial_year_end (gint year);

SafeguardLedger *safeguard_ledger_new (void);
void safeguard_ledger_free (SafeguardLedger *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardLedger, safeguard_ledger_free)

/* The account of that name, made if there is none. */
guint32
safeguard_ledger_add_account (SafeguardLedger *self, const char *name, SafeguardAccountKind kind);
guint32 safeguard_ledger_get_n_accounts (const SafeguardLedger *self);
const char *safeguard_ledger_get_account_name (const SafeguardLedger *self, guint32 account);
/* FALSE if there is none. */
gboolean
safeguard_ledger_find_account (const SafeguardLedger *self, const char *name, guint32 *account);
/* The number of a clause, by which entries cite it; from 1. */
guint32 safeguard_ledger_add_clause (SafeguardLedger *self, const char *name);
const char *safeguard_ledger_get_clause (const SafeguardLedger *self, guint32 clause);

/* Sets @entry, which may be NULL, to the entry's number. On failure nothing changes, and the error
 * is UNBALANCED_ENTRY, PERIOD_LOCKED, NO_CITATION, OUTSIDE_CALENDAR or OUT_OF_RANGE (zero, or more
 * than 64 bits). */
gboolean safeguard_ledger_post (SafeguardLedger *self,
                                const SafeguardEntryHead *head,
                                const SafeguardPosting *postings,
                                guint n_postings,
                                guint32 *entry,
                                GError **error);
/* Whether an entry with @head could be posted. */
gboolean safeguard_ledger_check_head (const SafeguardLedger *self,
                                      const SafeguardEntryHead *head,
                                      GError **error);
guint32 safeguard_ledger_get_n_entries (const SafeguardLedger *self);
SafeguardEntryHead safeguard_ledger_get_head (const SafeguardLedger *self, guint32 entry);
guint safeguard_ledger_get_n_postings (const SafeguardLedger *self, guint32 entry);
SafeguardPosting
safeguard_ledger_get_posting (const SafeguardLedger *self, guint32 entry, guint position);

/* Nothing more is posted into these quarters. */
void safeguard_ledger_lock (SafeguardLedger *self, guint first_quarter, guint n_quarters);

/* Sets money aside. No balance changes until it is posted. */
gboolean safeguard_ledger_reserve (SafeguardLedger *self,
                                   const SafeguardReservation *reservation,
                                   guint32 *number,
                                   GError **error);
/* Posts all of it or a part, once. FALSE: RESERVATION_SETTLED, OUT_OF_RANGE, or as for post. */
gboolean safeguard_ledger_post_reservation (SafeguardLedger *self,
                                            guint32 number,
                                            const SafeguardEntryHead *head,
                                            gint64 pence,
                                            guint32 *entry,
                                            GError **error);
/* FALSE: RESERVATION_SETTLED. */
gboolean safeguard_ledger_void_reservation (SafeguardLedger *self,
                                            guint32 number,
                                            SafeguardDayNumber day,
                                            GError **error);
const SafeguardReservation *safeguard_ledger_get_reservation (const SafeguardLedger *self,
                                                              guint32 number);
/* The total of the reservations that are not posted, voided or expired before @day. */
gint64 safeguard_ledger_get_reserved (const SafeguardLedger *self, SafeguardDayNumber day);

gint64 safeguard_ledger_get_balance (const SafeguardLedger *self, guint32 account);
/* An account's net movement over some quarters. */
gint64 safeguard_ledger_get_movement (const SafeguardLedger *self,
                                      guint32 account,
                                      guint first_quarter,
                                      guint n_quarters);
/* An account's line in the statement for a financial year. Income and spending are both positive.
 */
gint64 safeguard_ledger_get_year_amount (const SafeguardLedger *self, guint32 account, gint year);
/* The sum of those lines for all accounts of @kind. */
gint64
safeguard_ledger_get_year_total (const SafeguardLedger *self, SafeguardAccountKind kind, gint year);
/* The balance once a quarter has ended. */
gint64
safeguard_ledger_get_balance_after (const SafeguardLedger *self, guint32 account, guint quarter);
/* A copy with the totals by account and quarter, but no entries. (transfer full) */
SafeguardLedger *safeguard_ledger_snapshot (const SafeguardLedger *self);
