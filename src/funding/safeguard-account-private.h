/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-fund-private.h"

/* One account for each partner. Every task, table, letter, report and export reads these figures,
 * and works out none of its own. doc/funding.md gives the rules. All amounts are in pence. */

typedef struct _SafeguardBook SafeguardBook;

/* What decides which of a year's pledges still count. */
typedef struct
{
  /* The latest pledge that replaces others. It replaces those with an earlier date, and those of
   * its own date that come before it in the ledger. */
  SafeguardDayNumber replaced_on;
  guint32 first_current;
  SafeguardDayNumber latest;   /* the date of the latest pledge */
  const SafeguardFundAct *due; /* the amount that is the promise until there is a pledge; or NULL */
  gboolean drops_late_entry;   /* a pledge came after its due amount or its replacement */
} SafeguardPledgeOrder;

/* One year of one partner's account. A book keeps them in order of contributor, and then year. */
typedef struct
{
  int contributor;
  gint year;
  int pays_for; /* the partner whose commissioner, mayor or post this is; otherwise -1 */

  /* The totals of the events. */
  gint64 pledged;
  gint64 paid;
  gint64 paid_without_year;
  gint64 forgiven;

  /* Where the money went. If there is a promise, @pledged is @received + @given_up + @unpaid. */
  gint64 received; /* towards the promise, from any year. With no promise, the money that stayed */
  gint64 given_up; /* what was forgiven, unless it was paid after all */
  gint64 unpaid;
  gint64 expected;    /* @received + @unpaid: the contribution for the year */
  gint64 credit;      /* above the promise, with no debt to pay */
  gint64 sent_ahead;  /* above the promise, and paying for a later year */
  gint64 from_others; /* from those that pay for it. It is negative in their own accounts */
  gint64 movable;     /* only while the money is being allocated */

  /* For checking later events. */
  gint64 years;      /* the consecutive years that it covers, or 0 if not pledged */
  gint64 forgivable; /* see safeguard_promise_get_forgivable() */
  SafeguardPledgeOrder order;

  /* Only in a statement's book. */
  SafeguardDayNumber due; /* the first date that is unpaid, or the last if all is paid; or 0 */
  gint64 payable;         /* what is overdue, or otherwise the next amount to pay */
  gint64 overdue;
  gint64 fallen_due; /* the part of @pledged whose date has come */
  guint first_instalment, n_instalments;
  const SafeguardFundAct *last_payment; /* the last that paid part of the promise; or NULL */
  SafeguardDayNumber given_up_last;
  gboolean is_overforgiven; /* a waiver was for more than was unpaid on its date */
  gint64
      returned; /* the part of @unpaid that was paid and then taken back, until it is asked for */
  SafeguardClock *clock; /* for @due. Borrowed from the statement */
} SafeguardPromise;

/* A part of a promise with its own due date. */
typedef struct
{
  SafeguardDayNumber day; /* 0 for the part that has no date */
  gint64 pence;           /* less anything that was forgiven */
  gint64 unpaid;
} SafeguardInstalment;

typedef enum
{
  SAFEGUARD_ACCOUNT_PROMISED,
  SAFEGUARD_ACCOUNT_PAID,
  SAFEGUARD_ACCOUNT_FORGIVEN,
} SafeguardAccountSide;

/* What one event did to one year of an account. */
typedef struct
{
  SafeguardAccountSide side;
  int contributor;
  gint year;
  gint64 pence;
  gint64 posted;                    /* to the partner's memorandum account in the ledger */
  const SafeguardFundAct *act;      /* borrowed from the book */
  const SafeguardFundAct *original; /* what @act corrects, or otherwise @act */
  guint32 n_entries;                /* in the ledger after the event */
  SafeguardPledgeOrder order;       /* the promise's, before the event */
  gboolean forgives_all;            /* so its amount depends on the payments up to its date */
} SafeguardAccountChange;

/* --- the totals, in an array of SafeguardPromise */

/* NULL if nothing is recorded for that partner and year. */
SafeguardPromise *safeguard_accounts_find (const GArray *accounts, int contributor, gint year);
/* Adds the year if it is new, which moves the others. */
SafeguardPromise *
safeguard_accounts_open (GArray *accounts, const SafeguardFunding *funding, int who, gint year);
/* Adds @change to the totals, or with a @sign of -1 takes it out, and allocates the money again.
 * Its year must be open. */
void safeguard_accounts_apply (GArray *accounts, const SafeguardAccountChange *change, int sign);
/* What a partner has not paid, for all years. */
gint64 safeguard_accounts_get_unpaid (const GArray *accounts, int contributor);
/* The most that `lapsed` or `waived` can give. Stored funds must still open, so it ignores the
 * payments that versions before 1.7 did not count towards the year. */
gint64 safeguard_promise_get_forgivable (const SafeguardPromise *self);
/* Whether @name is that of our own police and crime commissioner, mayor or their office. */
gboolean safeguard_funding_pays_for_police (const SafeguardFunding *self, const char *name);
/* The partner whose promise @name pays, as its commissioner, its mayor or a post that a pack lists.
 * Returns -1 if there is none, or if that partner is not a contributor. */
int safeguard_funding_find_paid_for (const SafeguardFunding *self, const char *name);

/* --- events. A book calls these. */

/* Takes `pledged`, `shares-pledged`, `due`, `lapsed` and `waived`. */
gboolean safeguard_book_take_promise (SafeguardBook *self, SafeguardFundAct *act, GError **error);
/* Changes the account by @pence for @original, which is a contribution or one of those events. */
void safeguard_book_adjust_account (SafeguardBook *self,
                                    const SafeguardFundAct *act,
                                    const SafeguardFundAct *original,
                                    gint64 pence);
/* Whether @pledge, which may be a share or an amount that is due, is no longer part of @promise. */
gboolean safeguard_book_is_replaced (const SafeguardBook *self,
                                     const SafeguardFundAct *pledge,
                                     const SafeguardPromise *promise);
/* Takes out the changes from @first to before @end. */
void safeguard_book_undo_changes (SafeguardBook *self, guint first, guint end);

/* --- the position on a date */

/* Completes the accounts of a statement's book. @source has the events, and may be @self. With a
 * @day of 0, nothing is overdue. */
void safeguard_book_close_accounts (SafeguardBook *self,
                                    const SafeguardBook *source,
                                    SafeguardDayNumber day);
/* In order of date, with the undated part last. */
const SafeguardInstalment *safeguard_book_get_instalment (const SafeguardBook *self,
                                                          const SafeguardPromise *promise,
                                                          guint position);

/* What the ledger's memorandum account for a partner needs, to agree with its account. */
typedef struct
{
  const SafeguardFundAct *act; /* the cause */
  guint32 n_entries;           /* of the ledger that come before it */
  int contributor;
  gint64 pence;
} SafeguardMemorandum;

/* In the order of the ledger. (transfer full) */
GArray *safeguard_book_list_memoranda (const SafeguardBook *self);
