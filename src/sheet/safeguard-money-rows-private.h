/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides which rows of a table of money are totals or balances, from their labels and the
 * arithmetic. */
#pragma once

#include "safeguard-moment-private.h"

/* What a row's words suggest. A later value outranks an earlier one. */
typedef enum
{
  SAFEGUARD_LABEL_ORDINARY,
  SAFEGUARD_LABEL_MISSING,     /* the row has only amounts */
  SAFEGUARD_LABEL_NAMED_TOTAL, /* "Staffing Total", but also "Total Office Supplies" */
  SAFEGUARD_LABEL_BALANCE,     /* "Balance", "Balance at 30 June" or "Surplus" */
  SAFEGUARD_LABEL_TOTAL,       /* "Total" or "Grand total" */
  SAFEGUARD_LABEL_CLOSING,     /* "Balance c/f" */
  SAFEGUARD_LABEL_OPENING,     /* "Balance b/f" */
} SafeguardMoneyLabel;

SafeguardMoneyLabel safeguard_money_label_read (const char *text);

static inline gboolean
safeguard_money_label_is_total (SafeguardMoneyLabel self)
{
  return self == SAFEGUARD_LABEL_TOTAL || self == SAFEGUARD_LABEL_NAMED_TOTAL
         || self == SAFEGUARD_LABEL_MISSING;
}

static inline gboolean
safeguard_money_label_is_balance (SafeguardMoneyLabel self)
{
  return self != SAFEGUARD_LABEL_ORDINARY && !safeguard_money_label_is_total (self);
}

typedef enum
{
  SAFEGUARD_ROW_PAYMENT, /* or a receipt */
  SAFEGUARD_ROW_TOTAL,
  SAFEGUARD_ROW_CLOSING,
  SAFEGUARD_ROW_OPENING,  /* the first, which is brought forward */
  SAFEGUARD_ROW_REPEATED, /* a later opening balance, which is not new money */
} SafeguardMoneyRole;

typedef struct
{
  SafeguardMoneyLabel label;
  gint64 in, out;         /* in pence. A refund is negative */
  SafeguardDayNumber day; /* 0 if it has none */
  gboolean lacks_day;     /* although its table has dates */
  gboolean has_side;      /* its column or its sign shows which way the money goes */
  gboolean is_optional;   /* it is hidden or unpaid, so a total may leave it out */
  gboolean starts_group;  /* it follows a heading */
  gboolean starts_table;
  /* Its table's layout already shows a total or balance, so it is one even if it is in doubt. */
  gboolean is_presumed;
  /* It has the words of an opening balance, but is listed as spending. */
  gboolean may_be_spending;
  /* Its amount is from a column of running balances, so it includes every earlier payment. */
  gboolean is_running_balance;

  /* The functions below set these. */
  SafeguardMoneyRole role;
  gboolean is_in_doubt; /* the role is only a guess */
  gboolean is_equal;    /* it equals the rows above it, or the balance */
} SafeguardMoneyRow;

/* Finds the totals in one table. They may come below their rows or above them. */
void safeguard_money_rows_find_totals (SafeguardMoneyRow *rows, guint n_rows);
/* The same for a ledger whose undated rows are all totals or balances, whatever their labels.
 * Returns FALSE, and changes nothing, unless the arithmetic proves that they are. */
gboolean safeguard_money_rows_find_undated_sums (SafeguardMoneyRow *rows, guint n_rows);
/* Finds the balances among rows that are not totals. They are oldest first, and may come from
 * several tables. */
void safeguard_money_rows_find_balances (SafeguardMoneyRow *const *rows, guint n_rows);
