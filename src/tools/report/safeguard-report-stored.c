/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The tables that come from stored records' own results at the end of the year. */
#include "safeguard-report-stored-private.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/process/safeguard-kind-process-private.h"
#include "safeguard-actors-partners-private.h"
#include "safeguard-audit-private.h"
#include "safeguard-fund-ruling-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-listing-table-private.h"
#include "safeguard-office-stored-private.h"
#include "safeguard-office-typed-private.h"
#include "safeguard-partnership-private.h"
#include "safeguard-report-labels-private.h"
#include "safeguard-year-area-records-private.h"

static SafeguardListing *
ensure_table (const SafeguardReportMaking *self,
              const char *id,
              const char *title,
              const SafeguardListingColumn *columns,
              SafeguardReportTableFlags flags)
{
  const SafeguardReportTable *table = safeguard_report_find_table (self->report, id);

  return table != NULL ? table->listing
                       : safeguard_report_begin_table (self->report, id, title, columns, flags);
}

/* --- arrears */

static void
add_pledge (const SafeguardReportMaking *self,
            const SafeguardBook *book,
            const SafeguardPromise *promise)
{
  static const SafeguardListingColumn columns[] = {
      {"agency", "Partner"},
      {"item", "Contribution for"},
      SAFEGUARD_REPORT_PENCE ("pledged", "Pledged, less any write-off"),
      SAFEGUARD_REPORT_PENCE ("settled", "Paid towards it"),
      SAFEGUARD_REPORT_PENCE ("unpaid", "Still owed"),
      {NULL},
  };
  gboolean was_paid_late = promise->year < (gint)self->report->year && promise->last_payment != NULL
                           && safeguard_report_is_in_year (self, promise->last_payment->moment.day);

  if (promise->pledged == 0 || promise->year > (gint)self->report->year
      || (promise->unpaid == 0 && !was_paid_late))
    return;

  SafeguardListing *listing = ensure_table (self, "arrears", "Unpaid contributions and arrears",
                                            columns, SAFEGUARD_REPORT_PUBLIC);
  const char *name
      = safeguard_funding_get_contributor (book->funding, (guint)promise->contributor)->name;
  g_autofree char *year = safeguard_financial_year_to_text (promise->year);

  safeguard_listing_put_text (listing, safeguard_year_records_find_name (self->records, name));
  safeguard_listing_put_text (listing, year);
  safeguard_listing_put_number (listing, TRUE, (double)promise->expected);
  safeguard_listing_put_number (listing, TRUE, (double)promise->received);
  safeguard_listing_put_number (listing, TRUE, (double)promise->unpaid);
}

void
safeguard_report_add_arrears (const SafeguardReportMaking *self)
{
  if (safeguard_year_records_withholds (self->records, "fund", NULL))
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, self->records->counted)
    {
      SafeguardFundRuling *fund
          = stored->result != NULL ? safeguard_result_get_fund (stored->result) : NULL;

      if (fund == NULL)
        continue;
      SAFEGUARD_ARRAY_FOREACH (SafeguardPromise, promise, fund->book->accounts)
        add_pledge (self, fund->book, promise);
    }
  if (safeguard_report_find_table (self->report, "arrears") != NULL)
    safeguard_report_add_total (self->report);
}

/* --- audits */

/* The first column is the standard, and the last counts the agencies with no grade. */
static gboolean
has_grades (const SafeguardListing *standards)
{
  for (guint row = 0; row < safeguard_listing_get_n_rows (standards); row++)
    for (guint i = 1; i + 1 < standards->columns->len; i++)
      if (safeguard_listing_read_cell (standards, row, i).number > 0)
        return TRUE;

  return FALSE;
}

/* An audit's own standards and grades are labels that may need approval. Those in the packs do not.
 * Returns whether it has its own grades. */
static gboolean
protect_typed_names (const SafeguardReportMaking *self,
                     SafeguardResult *result,
                     SafeguardListing *listing)
{
  const SafeguardAudit *audit = safeguard_audit_ruling_peek_audit (
      safeguard_result_find_part (result, SAFEGUARD_TYPE_AUDIT_RULING));
  const SafeguardNode *typed = safeguard_event_peek_payload (audit->scheme->opened, NULL);
  SafeguardListingColumn *columns = &g_array_index (listing->columns, SafeguardListingColumn, 0);

  columns[0].id = safeguard_node_get (typed, "standards") != NULL ? "theme" : "item";
  for (guint i = 1; safeguard_node_get (typed, "grades") != NULL && i + 1 < listing->columns->len;
       i++)
    {
      const char *name
          = safeguard_report_decide_label (self->report, SAFEGUARD_LABEL_TOPIC, columns[i].heading)
                .text;

      columns[i].heading = name != NULL ? name
                                        : safeguard_report_print (self->report, "Grade %u%s", i,
                                                                  i == 1 ? " (best)" : "");
    }

  return safeguard_node_get (typed, "grades") != NULL;
}

/* The tables of grades are together at the end of @tables. */
static const char *
make_grades_id (const SafeguardReportMaking *self, const GArray *tables)
{
  for (guint i = 0; i < tables->len; i++)
    if (g_str_equal (g_array_index (tables, SafeguardReportTable, i).listing->id,
                     SAFEGUARD_REPORT_AUDIT_GRADES))
      return safeguard_report_print (self->report, SAFEGUARD_REPORT_AUDIT_GRADES "_%u",
                                     tables->len - i + 1);

  return SAFEGUARD_REPORT_AUDIT_GRADES;
}

void
safeguard_report_add_grades (const SafeguardReportMaking *self, const SafeguardYearAudit *audit)
{
  const SafeguardYearStored *stored = g_hash_table_lookup (self->records->results, audit->record);
  SafeguardTable *table = stored != NULL && audit->counts_agencies
                              ? safeguard_result_find_table (stored->result, "standards")
                              : NULL;

  if (table == NULL || !has_grades (safeguard_table_peek_listing (table)))
    return;

  SafeguardListing *listing = safeguard_listing_copy (safeguard_table_peek_listing (table));
  g_autofree char *done = safeguard_listing_say_number (audit->done, SAFEGUARD_COLUMN_DAY);
  GArray *tables = safeguard_report_find_section (self->report, "audits")->tables;
  SafeguardReportTable added = {listing, .has_no_summary = TRUE};

  listing->id = make_grades_id (self, tables);
  listing->title = safeguard_report_print (self->report, "%s (%s, completed on %s)", listing->title,
                                           audit->kind, done);
  if (protect_typed_names (self, stored->result, listing))
    added.typed_grades = safeguard_table_peek_listing (table);
  g_array_append_val (tables, added);
}

/* --- posts */

/* The first of several councils has posts such as "the council's chief executive". Returns its name
 * for one of those, and otherwise NULL. */
static const char *
find_unnamed_council (SafeguardResult *result, const SafeguardTenure *term)
{
  SafeguardGovernance *governance = safeguard_stored_get_governance (result);
  const SafeguardSeat *seat
      = governance != NULL ? safeguard_governance_find_seat (governance, term->place, NULL) : NULL;

  return seat != NULL && g_strcmp0 (seat->agency, "local-authority") == 0
             ? safeguard_actors_get_first_council (governance->actors)
             : NULL;
}

static void
add_post_holder (const SafeguardReportMaking *self,
                 SafeguardTable *posts,
                 guint row,
                 const char *council)
{
  /* The name comes first, so a row is published only if the name is approved. */
  static const SafeguardListingColumn columns[] = {
      {"person", "Name"},
      {"item", "Post"},
      {"state", "Role"},
      SAFEGUARD_REPORT_DAY ("from", "From"),
      SAFEGUARD_REPORT_DAY ("until", "Until"),
      {NULL},
  };
  SafeguardDayNumber from = safeguard_stored_get_day (posts, row, "from");
  SafeguardDayNumber until = safeguard_stored_get_day (posts, row, "until");

  if (from > self->last || (until != 0 && until < self->first))
    return;

  SafeguardListing *listing
      = ensure_table (self, SAFEGUARD_REPORT_POST_HOLDERS, "Post holders during the year", columns,
                      SAFEGUARD_REPORT_NO_SUMMARY);
  g_autofree char *post
      = g_strjoin (", ", safeguard_stored_get_text (posts, row, "post"), council, NULL);

  safeguard_listing_put_text (listing, safeguard_stored_get_text (posts, row, "person"));
  safeguard_listing_put_text (listing, safeguard_year_keep_label (&self->asked, post));
  safeguard_listing_put_text (listing, safeguard_stored_get_text (posts, row, "role"));
  safeguard_listing_put_day (listing, from);
  safeguard_listing_put_day (listing, until);
}

void
safeguard_report_add_post_holders (const SafeguardReportMaking *self)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, self->records->counted)
    {
      SafeguardTable *posts
          = stored->result != NULL && stored->result->kind == &safeguard_kind_partnership
                ? safeguard_result_find_table (stored->result, "posts")
                : NULL;

      if (posts == NULL)
        continue;

      const SafeguardPartnershipRuling *ruling
          = safeguard_result_find_part (stored->result, SAFEGUARD_TYPE_PARTNERSHIP_RULING);
      const GPtrArray *terms = ruling->partnership->terms;

      /* The table has a row for each term, unless it was replaced on the day that it began. */
      for (guint i = 0, row = 0; i < terms->len; i++)
        {
          const SafeguardTenure *term = terms->pdata[i];

          if (term->until != 0 && term->until < term->from)
            continue;
          if (term->kind != SAFEGUARD_TERM_ORGANISATION)
            add_post_holder (self, posts, row, find_unnamed_council (stored->result, term));
          row++;
        }
    }
}

/* --- recommendations */

static void
add_progress (const SafeguardReportMaking *self, SafeguardTable *table, guint row)
{
  /* Each typed text needs approval, and a row is left out unless its first is approved. */
  static const SafeguardListingColumn columns[] = {
      {"recommendation", "Recommendation"},
      {"response", "Action or response"},
      {"state", "Status"},
      {"evidence", "Evidence"},
      {NULL},
  };
  SafeguardDayNumber finished = safeguard_stored_get_day (table, row, "finished");
  const char *work = safeguard_stored_get_text (table, row, "work");

  if (finished != 0
      && MAX (finished, safeguard_stored_get_day (table, row, "received")) < self->first)
    return;

  SafeguardListing *listing
      = ensure_table (self, "recommendation_progress", "Progress on recommendations", columns,
                      SAFEGUARD_REPORT_NO_SUMMARY);

  safeguard_listing_put_text (listing, safeguard_stored_get_text (table, row, "what"));
  safeguard_listing_put_text (
      listing, work != NULL ? work : safeguard_stored_get_text (table, row, "response"));
  safeguard_listing_put_text (listing, safeguard_stored_get_text (table, row, "status"));
  safeguard_listing_put_text (listing, safeguard_stored_get_text (table, row, "evidence"));
}

void
safeguard_report_add_recommendation_progress (const SafeguardReportMaking *self)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, self->records->counted)
    {
      if (stored->result == NULL || safeguard_stored_process_is_about (stored->result, "child"))
        continue;

      SafeguardTable *table
          = safeguard_result_find_table (stored->result, SAFEGUARD_TABLE_RECOMMENDATIONS);

      for (guint row = 0; row < safeguard_stored_count_rows (table); row++)
        add_progress (self, table, row);
    }
}
