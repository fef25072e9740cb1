/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-issue-private.h"

/* Which way money goes, seen from the fund. */
typedef enum
{
  SAFEGUARD_MONEY_EITHER,
  SAFEGUARD_MONEY_IN,
  SAFEGUARD_MONEY_OUT,
} SafeguardMoney;

/* An amount in pence, which is negative for a minus or brackets, and the direction from any CR or
 * DR. */
typedef struct
{
  gint64 pence;
  SafeguardMoney money;
} SafeguardPounds;

/* "£1,234.50", "£-50.00", "(12.00)", "12.00-", "12.00 DR". FALSE with NOT_PENCE or OUT_OF_RANGE. */
gboolean safeguard_pounds_parse (const char *text, SafeguardPounds *out, GError **error);
/* "Debit", "CR", "paid in": which way the money goes; EITHER: it does not say so. */
SafeguardMoney safeguard_money_read (const char *text);
