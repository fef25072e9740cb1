/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* One year of a fund's reserves, added together. The amounts are in pence. */
typedef struct
{
  gboolean is_used; /* any amount is not 0 */
  gint64 opening, from_balance, new_money, drawn, closing;
  /* The amount leaves out a reserve whose holding is not known. */
  gboolean is_opening_unknown, is_closing_unknown;
} SafeguardReserveYear;
