/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Next year's spending budget, and how much of it the partners have promised. */
#pragma once

#include "safeguard-outlook-private.h"

/* The amounts are in pence. */
typedef struct
{
  gint year;
  gboolean has_budget, has_promises;
  gint64 budget, promised;
  gint64 gap;          /* @budget less @promised */
  gint64 other_income; /* budgeted, apart from contributions */
} SafeguardNextBudget;

/* For the year after @outlook's. */
SafeguardNextBudget safeguard_next_budget_get (const SafeguardOutlook *outlook);
/* What @contributor has promised for @year, after any cut or waiver. @all are that year's
 * contributions. Returns FALSE if it has made no promise. */
gboolean safeguard_next_budget_get_promise (const SafeguardBook *book,
                                            const SafeguardContribution *all,
                                            guint contributor,
                                            gint year,
                                            gint64 *pence);
/* Whether the partners' contributions are entered under @heading. */
gboolean safeguard_funding_heading_has_contributions (const SafeguardFunding *funding,
                                                      guint heading);
