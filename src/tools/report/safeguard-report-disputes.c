/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The public tables of where disputes ended and how long they took. Their labels are our own, so
 * that no text from a record can be published. */
#include "safeguard-report-making-private.h"

#include "safeguard-year-area-records-private.h"

/* A larger number in a sheet is a typo or a reference. */
#define MAX_STAGE 12

static const SafeguardListingColumn columns[]
    = {{"what", "What"}, SAFEGUARD_REPORT_COUNT ("number", "Number"), {NULL}};

static const struct
{
  int most;
  const char *label;
} lengths[] = {{5, "Up to 5 working days"},
               {10, "6 to 10 working days"},
               {20, "11 to 20 working days"},
               {G_MAXINT, "More than 20 working days"}};

typedef struct
{
  guint n_ended;
  guint by_stage[MAX_STAGE + 1]; /* the first is for an unknown stage */
  guint by_length[G_N_ELEMENTS (lengths)];
  guint n_untimed;
} Counts;

static void
count_dispute (Counts *counts, const SafeguardYearDisputeJudged *judged)
{
  guint length = 0;

  counts->n_ended++;
  counts->by_stage[judged->step >= 1 && judged->step <= MAX_STAGE ? judged->step : 0]++;
  while (judged->working_days > lengths[length].most)
    length++;
  ++*(judged->working_days >= 0 ? &counts->by_length[length] : &counts->n_untimed);
}

static void
put_row (SafeguardListing *listing, const char *label, guint count)
{
  safeguard_listing_put_text (listing, label);
  safeguard_listing_put_count (listing, count);
}

static void
add_stages (SafeguardYearlyReport *report, const Counts *counts)
{
  SafeguardListing *listing = safeguard_report_begin_table (
      report, "disputes_by_stage", "Where disputes ended", columns, SAFEGUARD_REPORT_CHILDREN);
  guint last = MAX_STAGE;

  while (counts->by_stage[last] == 0)
    last--;
  for (guint stage = 1; stage <= last; stage++)
    put_row (listing, safeguard_report_print (report, "At stage %u", stage),
             counts->by_stage[stage]);
  if (counts->by_stage[0] > 0)
    put_row (listing, "Stage not known", counts->by_stage[0]);
  safeguard_report_add_total (report);
}

static void
add_lengths (SafeguardYearlyReport *report, const Counts *counts)
{
  SafeguardListing *listing = safeguard_report_begin_table (
      report, "disputes_by_length", "How long disputes took", columns, SAFEGUARD_REPORT_CHILDREN);

  for (guint i = 0; i < G_N_ELEMENTS (lengths); i++)
    put_row (listing, lengths[i].label, counts->by_length[i]);
  if (counts->n_untimed > 0)
    put_row (listing, "Length not known", counts->n_untimed);
  safeguard_report_add_total (report);
}

void
safeguard_report_add_ended_disputes (const SafeguardReportMaking *self)
{
  Counts counts = {0};

  for (guint i = 0; i < self->records->disputes->len; i++)
    {
      const SafeguardYearDispute *one
          = &g_array_index (self->records->disputes, SafeguardYearDispute, i);
      SafeguardYearDisputeJudged judged;

      if (!safeguard_report_is_in_year (self, one->raised)
          || !safeguard_year_is_dispute_closed (&self->asked, one)
          || !safeguard_year_judge_dispute (&self->asked, one, &judged))
        continue;
      count_dispute (&counts, &judged);
      g_free (judged.stage);
      g_free (judged.note);
    }
  if (counts.by_stage[0] < counts.n_ended)
    add_stages (self->report, &counts);
  if (counts.n_untimed < counts.n_ended)
    add_lengths (self->report, &counts);
}
