/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The year's activity as the council's returns count it. */
#include "safeguard-report-sections-private.h"

#include "safeguard-case-activity-private.h"
#include "safeguard-disclosure-private.h"
#include "safeguard-hint-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-report-rows-private.h"

#define HINT_CASELOAD SAFEGUARD_HINT ("open-caseload", "open the returns as a caseload.")

void
safeguard_report_put_suppressed (SafeguardListing *listing, gint64 number)
{
  if (number == SAFEGUARD_ACTIVITY_SUPPRESSED)
    safeguard_listing_put_text (listing, SAFEGUARD_REPORT_SUPPRESSED);
  else
    safeguard_listing_put_count (listing, number);
}

/* The counts of open, started and ended plans reveal each other. The caseload allows for that, so
 * the public table uses its suppression. */
static void
list_activity (SafeguardYearlyReport *report,
               const SafeguardCaseload *caseload,
               gboolean is_internal)
{
  g_autofree char *before = safeguard_financial_year_to_text ((gint)report->year - 1);
  g_autofree char *now = safeguard_financial_year_to_text ((gint)report->year);
  const SafeguardListingColumn columns[] = {{"what", "What"},
                                            SAFEGUARD_REPORT_COUNT ("last_year", before),
                                            SAFEGUARD_REPORT_COUNT ("this_year", now),
                                            {NULL}};
  g_autoptr (GArray) rows
      = safeguard_caseload_list_activity (caseload, is_internal ? 0 : SAFEGUARD_DEFAULT_THRESHOLD);
  SafeguardListing *listing = safeguard_report_begin_table (
      report, is_internal ? "returns_in_full" : "returns",
      is_internal ? "Local authority returns in full"
                  : "Figures from the local authority's returns",
      columns, is_internal ? SAFEGUARD_REPORT_INTERNAL : SAFEGUARD_REPORT_CHILDREN);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardActivityRow, row, rows)
    {
      if (row->by != NULL && !is_internal)
        continue;

      g_autofree char *what
          = g_strconcat (row->name, row->in_part ? " (part of the year only)" : "",
                         row->by != NULL ? ", " : NULL, row->by, ": ", row->group, NULL);

      safeguard_report_add_row_id (listing,
                                   row->in_part ? SAFEGUARD_REPORT_ROW_PART_OF_YEAR : "whole_year");
      safeguard_listing_put_text (listing, what);
      safeguard_report_put_suppressed (listing, row->last_year);
      safeguard_report_put_suppressed (listing, row->number);
    }
}

void
safeguard_report_note_errors_in_returns (SafeguardYearlyReport *self, SafeguardCaseload *returns)
{
  g_autoptr (GListModel) issues = safeguard_caseload_get_issues (returns);
  guint n_issues = g_list_model_get_n_items (issues);

  if (n_issues > 0)
    g_ptr_array_add (
        self->notes,
        (char *)safeguard_report_print (
            self, "Data errors in the returns: %u. To list them, " HINT_CASELOAD, n_issues));
}

void
safeguard_report_add_returns (const SafeguardReportMaking *self)
{
  safeguard_report_begin_section (self->report, "returns", "Children's social care");
  list_activity (self->report, self->returns, FALSE);
  list_activity (self->report, self->returns, TRUE);
  if (safeguard_report_count_rows (self->report, "returns", NULL) == 0)
    safeguard_report_miss (self->report, "returns that cover this year", "The local authority");
  safeguard_report_note_errors_in_returns (self->report, self->returns);
}
