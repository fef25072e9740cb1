/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-extract-private.h"

/* The columns of a table in which days have the month first, as American programs write them: one
 * day such as 9/28/2009 shows it for all of its column, and for the columns whose days fit both
 * ways unless another has the day first. Cleared to begin with. */
typedef struct
{
  GArray *columns;   /* of Evidence; NULL: no column has it */
  gboolean is_usual; /* for those that do not show it */
} SafeguardMonthFirst;

/* The table is read from its beginning afterwards. FALSE with TOO_LARGE. */
gboolean
safeguard_month_first_find (SafeguardMonthFirst *self, SafeguardExtract *extract, GError **error);
void safeguard_month_first_clear (SafeguardMonthFirst *self);
gboolean safeguard_month_first_has (const SafeguardMonthFirst *self, guint column);
