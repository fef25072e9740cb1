/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Continues regular payments until March. doc/reference/fund.md gives the method. It is frozen, and
 * CONTRIBUTING.md says why. */
#include "safeguard-projection-private.h"

#include "safeguard-outlook-private.h"

#include <stdlib.h>
#include <string.h>

static int
compare_pence (const void *a, const void *b)
{
  gint64 one = *(const gint64 *)a, other = *(const gint64 *)b;

  return (one > other) - (one < other);
}

static gint64
find_median (const gint64 *months, guint n)
{
  gint64 sorted[12];

  memcpy (sorted, months, n * sizeof *months);
  qsort (sorted, n, sizeof *sorted, compare_pence);

  return safeguard_pence_add (sorted[(n - 1) / 2], sorted[n / 2]) / 2;
}

static int
find_large_month (const gint64 *months, guint n_complete, gint64 median)
{
  int found = -1;

  for (guint i = 0; i < n_complete; i++)
    {
      if (months[i] <= safeguard_pence_add (median, median))
        continue;
      if (found >= 0)
        return -1;
      found = (int)i;
    }

  return found;
}

static gint64
scale (gint64 pence, guint by, guint over)
{
  gint64 scaled;

  return safeguard_pence_scale (pence, by, over, &scaled) ? scaled : G_MAXINT64;
}

/* A cost that began during the year is counted from its first month. The latest month may not have
 * been entered yet, so it can be empty. */
SafeguardProjection
safeguard_project_months (const gint64 *months, guint n_complete)
{
  guint first = 0, last = 0, n_paid = 0;
  gint64 sum = 0;

  for (guint i = 0; months != NULL && i < n_complete; i++)
    {
      sum += months[i];
      if (months[i] <= 0)
        continue;
      if (n_paid++ == 0)
        first = i;
      last = i;
    }

  guint span = last - first + 1;

  if (n_paid < SAFEGUARD_PROJECTION_MIN_MONTHS || n_paid * 3 < span * 2 || last + 2 < n_complete
      || sum <= 0)
    return (SafeguardProjection){-1, -1};

  gint64 median = find_median (months + first, span);

  return (SafeguardProjection){scale (sum, 12 - first, span),
                               find_large_month (months, n_complete, median), median,
                               safeguard_pence_add (sum, scale (median, 11 - last, 1))};
}
