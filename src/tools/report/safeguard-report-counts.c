/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Hides the counts in the public tables of a report. */
#include "safeguard-report-sums-private.h"

typedef SafeguardReportCount Count;

static gboolean
find_sums (guint id, gpointer user_data)
{
  SafeguardReportSums *sums = user_data;

  safeguard_report_sums_explore (sums, sums->counts->pdata[id - 1]);

  return !safeguard_report_sums_are_spent (sums);
}

static GArray *
list_year_counts (const SafeguardYearlyReport *report, const SafeguardReportSums *sums)
{
  GArray *listed = g_array_new (FALSE, FALSE, sizeof (SafeguardReportYearCount));

  for (guint year = 0; year < 2; year++)
    for (guint i = 0; i < sums->lists[year]->len; i++)
      {
        const Count *count = sums->lists[year]->pdata[i];
        SafeguardReportYearCount one = {count->is_known ? count->value : NAN, year == 0,
                                        count->is_hidden, count->fellows != NULL,
                                        safeguard_report_is_board_paper (report)
                                            || (count->is_indicator && !count->is_yearly_total)};

        g_array_append_val (listed, one);
      }

  return listed;
}

GArray *
safeguard_report_suppress_counts (const SafeguardYearlyReport *self,
                                  const GArray *tables,
                                  const GPtrArray *internal,
                                  GHashTable *labels)
{
  g_autoptr (SafeguardReportSums) sums = safeguard_report_sums_new (self, tables, internal);

  safeguard_disclosure_set_sum_finder (sums->disclosure, find_sums, sums);
  if (!safeguard_report_sums_are_spent (sums))
    safeguard_disclosure_suppress (sums->disclosure);
  for (guint i = 0; i < sums->counts->len; i++)
    {
      Count *count = sums->counts->pdata[i];

      /* If some sums were not found, any count might reveal a small one. */
      count->is_hidden = safeguard_report_sums_are_spent (sums)
                         || safeguard_disclosure_is_hidden (sums->disclosure, count->id);
      if (count->is_hidden && count->cell != NULL)
        safeguard_report_hide (count->cell);
      if (count->is_hidden && count->label != NULL)
        g_hash_table_add (labels, (gpointer)count->label);
    }

  return list_year_counts (self, sums);
}
