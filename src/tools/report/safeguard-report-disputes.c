/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The public tables of the disputes that ended. Their labels are our own, so
 * that no text from a record can be published. */
#include "safeguard-report-sections-private.h"

#include "kinds/dispute/safeguard-kind-dispute-private.h"
#include "safeguard-compare-private.h"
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
  GPtrArray *subjects, *decisions; /* one for each dispute that records it */
} Counts;

static void
count_dispute (Counts *counts, const SafeguardYearDisputeJudged *judged)
{
  guint length = 0;

  counts->n_ended++;
  if (judged->subject != NULL)
    g_ptr_array_add (counts->subjects, (gpointer)judged->subject);
  if (judged->decision != NULL)
    g_ptr_array_add (counts->decisions, (gpointer)judged->decision);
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

static guint
count_text (const GPtrArray *texts, const char *text)
{
  guint n = 0;

  for (guint i = 0; i < texts->len; i++)
    n += g_str_equal (texts->pdata[i], text);

  return n;
}

static void
add_subjects (SafeguardYearlyReport *report, const Counts *counts)
{
  SafeguardListing *listing
      = safeguard_report_begin_table (report, "disputes_by_subject", "What disputes were about",
                                      columns, SAFEGUARD_REPORT_CHILDREN);
  GPtrArray *subjects = counts->subjects;

  g_ptr_array_sort (subjects, safeguard_compare_strings);
  for (guint i = 0, n; i < subjects->len; i += n)
    {
      const char *name = subjects->pdata[i];

      n = count_text (subjects, name);
      put_row (listing, safeguard_report_print (report, "%c%s", g_ascii_toupper (*name), name + 1),
               n);
    }
  if (subjects->len < counts->n_ended)
    put_row (listing, "Subject not recorded", counts->n_ended - subjects->len);
  safeguard_report_add_total (report);
}

static void
add_decisions (SafeguardYearlyReport *report, const Counts *counts)
{
  SafeguardListing *listing = safeguard_report_begin_table (
      report, "disputes_by_decision", "What happened to the decisions that were challenged",
      columns, SAFEGUARD_REPORT_CHILDREN);

  for (const SafeguardDisputeDecision *one = safeguard_dispute_decisions; one->id != NULL; one++)
    put_row (listing, one->name, count_text (counts->decisions, one->id));
  if (counts->decisions->len < counts->n_ended)
    put_row (listing, "Not recorded", counts->n_ended - counts->decisions->len);
  safeguard_report_add_total (report);
}

void
safeguard_report_add_ended_disputes (const SafeguardReportMaking *self)
{
  g_autoptr (GPtrArray) subjects = g_ptr_array_new ();
  g_autoptr (GPtrArray) decisions = g_ptr_array_new ();
  Counts counts = {.subjects = subjects, .decisions = decisions};

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearDispute, one, self->records->disputes)
    {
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
  if (subjects->len > 0)
    add_subjects (self->report, &counts);
  if (decisions->len > 0)
    add_decisions (self->report, &counts);
}
