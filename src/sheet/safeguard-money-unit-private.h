/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the unit that a heading or a title gives to amounts of money. */
#pragma once

#include "safeguard-sheet-display-private.h"

typedef enum
{
  SAFEGUARD_UNIT_POUNDS,
  SAFEGUARD_UNIT_THOUSANDS,
  SAFEGUARD_UNIT_MILLIONS,
  SAFEGUARD_UNIT_PENCE,
  SAFEGUARD_UNIT_FOREIGN,
} SafeguardMoneyUnit;

/* Reads "Amount (£000)" or "All figures in £m". A text that names no unit means pounds. */
SafeguardMoneyUnit safeguard_money_unit_read (const char *text);
/* The unit of the number that a cell stores, if it is shown in @style under a heading of @self. */
SafeguardMoneyUnit safeguard_money_unit_of_cell (SafeguardMoneyUnit self,
                                                 SafeguardNumberStyle style);
/* Words such as "thousands of pounds". */
const char *safeguard_money_unit_get_name (SafeguardMoneyUnit self);
/* Whether @text has the sign or name of another currency, and not that of pounds. */
gboolean safeguard_names_other_currency (const char *text);
