/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-extract-private.h"

/* Finds the columns whose dates have the month first. One date such as 9/28/2009 decides its
 * column. It also decides the ambiguous columns, unless another has the day first. Zero this before
 * use. */
typedef struct
{
  GArray *columns;   /* of Evidence; NULL: no column has it */
  gboolean is_usual; /* the default for ambiguous columns */
} SafeguardMonthFirst;

/* This rewinds the table. Fails with TOO_LARGE. */
gboolean
safeguard_month_first_find (SafeguardMonthFirst *self, SafeguardExtract *extract, GError **error);
/* The same for a table whose export has the month first elsewhere. So `is_usual` is set unless a
 * column of this table has the day first. */
gboolean
safeguard_month_first_assume (SafeguardMonthFirst *self, SafeguardExtract *extract, GError **error);
void safeguard_month_first_clear (SafeguardMonthFirst *self);
gboolean safeguard_month_first_has (const SafeguardMonthFirst *self, guint column);
