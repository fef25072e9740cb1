/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-ledger-private.h"

#include <string.h>

/* The inside of a ledger, for the files that work on it. */
struct _SafeguardLedger
{
  GPtrArray *names;           /* of accounts; owned */
  GHashTable *accounts;       /* borrowed name -> number */
  GPtrArray *clauses;         /* owned texts */
  GHashTable *clause_numbers; /* borrowed text -> number */
  guint8 *kinds;              /* this and the next two are indexed by account */
  gint64 *balances;
  gint64 *moved[SAFEGUARD_LEDGER_N_QUARTERS]; /* NULL: nothing moved in that quarter */
  guint32 accounts_room;

  SafeguardEntryHead *heads; /* by entry */
  guint32 *first;            /* each entry's first posting, and one more for the end */
  guint32 n_entries;
  guint32 entries_room;
  guint32 *posting_accounts;
  gint64 *posting_pence;
  guint32 n_postings;
  guint32 postings_room;

  gint64 turnover;                           /* the total of all debits */
  guint locked[SAFEGUARD_LEDGER_N_QUARTERS]; /* the number of locks on each */

  GArray *reservations; /* of SafeguardReservation */
  gint64 reserved;      /* the total of the open reservations */
  GHashTable *ending;   /* the pence that expire by each date, as a tree of partial sums */
};

/* Copies another ledger's reservations into one that has none. */
void safeguard_ledger_copy_reservations (SafeguardLedger *self, const SafeguardLedger *other);
/* Settles an open reservation, or reopens a settled one. */
void safeguard_ledger_set_reservation (SafeguardLedger *self,
                                       guint32 number,
                                       SafeguardReservationState state);
