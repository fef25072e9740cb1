/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What we say about a caseload in words: its summary, and the notes that go with its tables. */
#include "safeguard-caseload-tables-private.h"

#include "safeguard-case-concerns-private.h"
#include "safeguard-case-gaps-private.h"
#include "safeguard-case-unsupported-private.h"
#include "safeguard-caseload-care-private.h"
#include "safeguard-caseload-publish-private.h"
#include "safeguard-caseload-scopes-private.h"
#include "safeguard-caseload-workbook-private.h"
#include "safeguard-headline-private.h"
#include "safeguard-join-private.h"
#include "safeguard-list-private.h"
#include "safeguard-summary-private.h"
#include "safeguard-summary-caveats-private.h"

char *
safeguard_caseload_name_publication (const SafeguardCaseload *self)
{
  g_autofree char *from = safeguard_day_number_to_text (self->year.from);
  g_autofree char *to = safeguard_day_number_to_text (self->year.to);

  return self->year.from != safeguard_case_find_year_before (self->year.to + 1)
             ? g_strdup_printf ("Children's social care, %s to %s", from, to)
             : g_strdup_printf ("Children's social care, year to %s", to);
}

/* --- notes */

SafeguardListing *
safeguard_caseload_begin_notes (const char *id)
{
  static const SafeguardListingColumn columns[]
      = {{"topic", "Topic", SAFEGUARD_COLUMN_TEXT, TRUE}, {"text", "Note"}, {NULL}};

  return safeguard_listing_new (id, "Notes", columns);
}

void
safeguard_caseload_add_note (SafeguardListing *notes, const char *topic, char *text)
{
  if (text == NULL)
    return;
  safeguard_listing_put_text (notes, topic);
  safeguard_listing_put_text (notes, text);
  g_free (text);
}

void
safeguard_caseload_add_omission_notes (SafeguardListing *notes, const SafeguardCaseRows *rows)
{
  if (rows->concerns == NULL)
    return;

  SafeguardListOmissions all = rows->concerns->omissions;

  safeguard_caseload_add_note (notes, "out-of-date", g_strdup (rows->concerns->unsynced));
  safeguard_caseload_add_note (
      notes, "unreadable",
      safeguard_list_omissions_describe ((SafeguardListOmissions){.n_unreadable = all.n_unreadable,
                                                                  .n_diverged = all.n_diverged}));
  safeguard_caseload_add_note (notes, "missing-overlay",
                               safeguard_list_omissions_describe ((SafeguardListOmissions){
                                   .n_without_overlays = all.n_without_overlays}));
}

/* A sentence for each thing that the files do not cover. (transfer full) */
static GPtrArray *
describe_unknown (const SafeguardCaseload *self, guint threshold)
{
  g_autoptr (GPtrArray) unknown = threshold > 0 ? safeguard_caseload_list_uncovered (self)
                                                : safeguard_caseload_list_unknown (self);
  GPtrArray *sentences = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < unknown->len; i++)
    g_ptr_array_add (sentences, g_strdup_printf ("Missing from the files, so not checked: %s.",
                                                 (const char *)unknown->pdata[i]));
  if (threshold == 0)
    safeguard_case_rows_describe_unread (self->rows, sentences);

  return sentences;
}

#define SEE_LIST "List what is due in the records to see which."

/* Each of these gives a sentence that is not for publication, or NULL. (transfer full) */

static char *
describe_danger (const SafeguardCaseRows *rows)
{
  guint n = rows->concerns != NULL ? rows->concerns->n_in_danger : 0;
  g_autofree char *records = safeguard_headline_count (n, "record reports", "records report");

  return n > 0 ? g_strdup_printf (
                     "Call 999 if nobody has: %s that a child is in immediate danger. " SEE_LIST,
                     records)
               : NULL;
}

static char *
describe_protection (const SafeguardCaseRows *rows)
{
  guint n = rows->concerns != NULL ? rows->concerns->n_to_protect : 0;
  g_autofree char *records = safeguard_headline_count (n, "record needs", "records need");

  return n > 0 ? g_strdup_printf (
                     "%s action today, because a child may be at risk of harm. " SEE_LIST, records)
               : NULL;
}

static char *
describe_other_work (const SafeguardCaseRows *rows)
{
  guint n = rows->concerns != NULL ? rows->concerns->n_other_overdue : 0;
  g_autofree char *tasks = safeguard_headline_count (n, "task", "tasks");

  return n > 0 ? g_strdup_printf ("The records have other overdue work today: %s that a caseload "
                                  "does not list. " SEE_LIST,
                                  tasks)
               : NULL;
}

static char *
describe_zeros (const SafeguardCaseRows *rows)
{
  return g_strdup (rows->lost_zeros);
}

static char *
describe_columns (const SafeguardCaseRows *rows)
{
  return safeguard_not_used_describe (rows->not_used);
}

static char *
describe_copies (const SafeguardCaseRows *rows)
{
  return rows->concerns != NULL
             ? safeguard_list_omissions_describe_spare (rows->concerns->copies, rows->n_other_files)
             : NULL;
}

static char *
describe_errors (const SafeguardCaseRows *rows)
{
  g_autofree char *errors = safeguard_case_rows_count_errors (rows);

  return rows->n_told > 0
             ? g_strdup_printf ("There %s %s.", rows->n_told == 1 ? "is" : "are", errors)
             : NULL;
}

/* Each is both a note and a notice in the summary. */
static const struct
{
  const char *topic;
  char *(*describe) (const SafeguardCaseRows *rows);
} private_notes[] = {
    {"urgent", describe_protection}, {"not-listed", describe_other_work},
    {"not-listed", describe_zeros},  {"not-used", describe_columns},
    {"not-used", describe_copies},   {"data-errors", describe_errors},
};

static void
add_measure_notes (SafeguardListing *notes, const SafeguardCaseload *self)
{
  const SafeguardTally *all = &g_array_index (self->tallies, SafeguardTally, 0);

  if (self->year.from != safeguard_case_year_find_april (&self->year))
    {
      g_autofree char *from = safeguard_day_number_to_text (self->year.from);

      safeguard_caseload_add_note (
          notes, "period", g_strdup_printf ("Measures and activity are counted from %s.", from));
    }
  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    {
      const SafeguardMeasureEntry *entry = &safeguard_measure_entries[kind];
      guint n = all->left_out[kind];

      if (n > 0 && !entry->is_reading && all->denominators[kind] > 0)
        safeguard_caseload_add_note (
            notes, "left-out",
            g_strdup_printf ("%s: this leaves out %u more that %s %s.",
                             safeguard_caseload_get_measure_name (self, kind), n,
                             n == 1 ? "is" : "are", entry->without));
    }
}

SafeguardListing *
safeguard_caseload_make_notes_table (SafeguardCaseload *self,
                                     const SafeguardCaseTableOptions *options)
{
  g_autoptr (GPtrArray) unknown = describe_unknown (self, options->threshold);
  g_autoptr (GPtrArray) scopes = safeguard_caseload_describe_scopes (self);
  g_autoptr (GPtrArray) definitions = safeguard_caseload_list_definitions (self);
  SafeguardListing *notes = safeguard_caseload_begin_notes ("notes");

  if (options->threshold == 0)
    safeguard_caseload_add_note (notes, "danger", describe_danger (self->rows));
  safeguard_caseload_add_omission_notes (notes, self->rows);
  for (guint i = 0; options->threshold == 0 && i < G_N_ELEMENTS (private_notes); i++)
    safeguard_caseload_add_note (notes, private_notes[i].topic,
                                 private_notes[i].describe (self->rows));
  for (guint i = 0; i < unknown->len; i++)
    safeguard_caseload_add_note (notes, "unknown", g_strdup (unknown->pdata[i]));
  for (guint i = 0; i < scopes->len; i++)
    safeguard_caseload_add_note (notes, "measure-status", g_strdup (scopes->pdata[i]));
  if (options->threshold == 0)
    add_measure_notes (notes, self);
  else
    safeguard_caseload_add_note (
        notes, "suppressed",
        g_strdup_printf (SAFEGUARD_CASE_SUPPRESSED, (gint64)options->threshold - 1));
  if (self->published->len > 0)
    safeguard_caseload_add_note (notes, "source",
                                 g_strdup ("Published figures: " SAFEGUARD_PUBLISHED_CREDIT "."));
  safeguard_caseload_add_note (notes, "unnamed-groups",
                               safeguard_caseload_tell_unnamed (self, options->threshold));
  safeguard_caseload_add_note (notes, "too-low",
                               g_strdup (safeguard_case_rows_describe_repeats (self->rows)));
  safeguard_caseload_add_note (notes, "latest-only",
                               g_strdup (safeguard_case_rows_describe_latest_only (self->rows)));
  safeguard_caseload_add_note (notes, "health",
                               g_strdup (safeguard_caseload_describe_health (self)));
  for (guint i = 0; i < definitions->len; i++)
    safeguard_caseload_add_note (notes, "definition", g_strdup (definitions->pdata[i]));
  safeguard_caseload_add_note (notes, "population", safeguard_caseload_tell_population (self));

  return notes;
}

/* --- the summary */

GPtrArray *
safeguard_caseload_list_unchecked (const SafeguardCaseload *self)
{
  static const char *const kinds[] = {
      [SAFEGUARD_CASE_KNOWS_COMPLETIONS] = "completed assessments",
      [SAFEGUARD_CASE_KNOWS_CONFERENCES] = "initial child protection conferences",
      [SAFEGUARD_CASE_KNOWS_PLAN_REVIEWS] = "reviews of child protection plans",
      [SAFEGUARD_CASE_KNOWS_CARE_REVIEWS] = "reviews of looked-after children",
  };
  GPtrArray *names = g_ptr_array_new ();

  for (SafeguardCaseKnows what = 0; what < G_N_ELEMENTS (kinds); what++)
    if (kinds[what] != NULL && !safeguard_case_rows_has_fields_for (self->rows, what))
      g_ptr_array_add (names, (gpointer)kinds[what]);

  return names;
}

/* This replaces a headline that would count no overdue duties. */
static void
summarise_unknown_work (SafeguardSummaryParts *parts,
                        const SafeguardCaseload *self,
                        guint due_soon,
                        const char *soon)
{
  guint n = safeguard_caseload_count_unknown_work (self);
  g_autofree char *day = safeguard_day_number_to_text (self->year.to);
  g_autofree char *duties = safeguard_headline_count (n, "duty is", "duties are");
  g_autofree char *due = due_soon > 0 ? g_strdup_printf (", and %u more %s due by %s", due_soon,
                                                         due_soon == 1 ? "is" : "are", soon)
                                      : NULL;
  const char *remedy = safeguard_caseload_needs_export_date (self)
                           ? "Give the date of the export"
                           : "Add or correct the data in the files";

  parts->headline = g_strdup_printf ("As at %s, it is not known whether %s overdue%s. %s", day,
                                     duties, due != NULL ? due : "", remedy);
  parts->brief = g_strdup_printf ("%u not known, %u due soon", n, due_soon);
  safeguard_summary_add_step (parts, remedy, "Children's social care", NULL, 0);
}

/* The same, if the files lack the @kinds of work altogether. */
static void
summarise_unchecked_work (SafeguardSummaryParts *parts,
                          const GPtrArray *kinds,
                          const char *day,
                          guint due_soon,
                          const char *soon)
{
  g_autofree char *count = safeguard_headline_count (kinds->len, "kind", "kinds");
  g_autofree char *names = safeguard_join (kinds, " and ");
  g_autofree char *remedy = g_strdup_printf ("Add the data on %s", names);
  g_autofree char *due = due_soon > 0
                             ? g_strdup_printf (". %u %s due by %s", due_soon,
                                                due_soon == 1 ? "duty is" : "duties are", soon)
                             : NULL;

  parts->headline = g_strdup_printf ("As at %s, it is not known whether any duty is overdue, "
                                     "because the files leave out %s of work%s. %s",
                                     day, count, due != NULL ? due : "", remedy);
  parts->brief = g_strdup_printf ("%s of work not checked, %u due soon", count, due_soon);
  safeguard_summary_add_step (parts, remedy, "Children's social care", NULL, 0);
  g_ptr_array_insert (parts->notices, 0,
                      g_strdup ("The work that could be checked has no overdue duty."));
}

static void
summarise_duties (SafeguardSummaryParts *parts, const SafeguardCaseload *self)
{
  SafeguardDutyCounts counts[SAFEGUARD_CASE_DUTY_N];
  guint overdue = 0, due_soon = 0;
  g_autoptr (GPtrArray) unchecked = safeguard_caseload_list_unchecked (self);
  g_autofree char *day = safeguard_day_number_to_text (self->year.to);
  g_autofree char *soon
      = safeguard_day_number_to_text (safeguard_caseload_count_duties (self, counts));

  for (guint i = 0; i < SAFEGUARD_CASE_DUTY_N; i++)
    {
      if (counts[i].overdue + counts[i].due_soon == 0)
        continue;

      g_autofree char *name = g_ascii_strdown (safeguard_case_duty_get_name (i), -1);
      g_autofree char *text = counts[i].overdue == 0 && self->rows->n_uncovered[i] > 0
                                  ? g_strdup_printf ("%u not known, %u due soon",
                                                     self->rows->n_uncovered[i], counts[i].due_soon)
                                  : g_strdup_printf ("%u overdue, %u due soon", counts[i].overdue,
                                                     counts[i].due_soon);

      safeguard_summary_add_row (parts, name, text);
      overdue += counts[i].overdue;
      due_soon += counts[i].due_soon;
    }
  if (overdue == 0 && safeguard_caseload_count_unknown_work (self) > 0)
    summarise_unknown_work (parts, self, due_soon, soon);
  else if (overdue == 0 && unchecked->len > 0)
    summarise_unchecked_work (parts, unchecked, day, due_soon, soon);
  else
    {
      parts->headline
          = g_strdup_printf ("As at %s, the files show %u overdue %s and %u due by %s", day,
                             overdue, overdue == 1 ? "duty" : "duties", due_soon, soon);
      parts->brief = g_strdup_printf ("%u overdue, %u due soon", overdue, due_soon);
    }
  parts->urgency = overdue + due_soon > 0 ? SAFEGUARD_URGENCY_BY : SAFEGUARD_URGENCY_NEXT;
  if (overdue > 0)
    safeguard_summary_add_step (parts, "Follow up each overdue duty", "Children's social care",
                                NULL, 0);
  if (due_soon > 0)
    safeguard_summary_add_step (parts, "Complete each duty that is due soon",
                                "Children's social care", "by its due date", 0);
}

static void
add_file_notices (SafeguardSummaryParts *parts, const SafeguardCaseload *self)
{
  if (self->year_is_guessed)
    {
      g_autofree char *last = safeguard_day_number_to_text (self->last_told);

      g_ptr_array_add (
          parts->notices,
          g_strdup_printf ("The files do not say which period they cover, so it was "
                           "worked out from their dates. The latest date is %s.%s",
                           last,
                           safeguard_caseload_needs_export_date (self)
                               ? " To check work that was due later, give the date of the export."
                               : ""));
    }
  for (guint i = 0; i < G_N_ELEMENTS (private_notes); i++)
    {
      char *notice = private_notes[i].describe (self->rows);

      if (notice != NULL)
        g_ptr_array_add (parts->notices, notice);
    }
}

static void
summarise_urgent_work (SafeguardSummaryParts *parts, const SafeguardCaseRows *rows)
{
  char *danger = describe_danger (rows);

  if (rows->concerns != NULL && rows->concerns->n_to_protect > 0)
    parts->urgency = SAFEGUARD_URGENCY_TODAY;
  if (danger == NULL)
    return;
  g_ptr_array_insert (parts->notices, 0, safeguard_summary_make_sentence (parts->headline));
  g_free (parts->headline);
  g_free (parts->brief);
  parts->headline = danger;
  parts->brief = g_strdup ("Call 999 now");
  parts->danger = TRUE;
  parts->urgency = SAFEGUARD_URGENCY_NOW;
}

/* This goes first, so that "0 overdue" is never read alone. */
static void
summarise_omissions (SafeguardSummaryParts *parts, const SafeguardCaseload *self)
{
  g_autofree char *omissions = safeguard_case_rows_describe_omissions (self->rows);

  if (omissions == NULL)
    return;

  g_autofree char *headline = parts->headline, *brief = parts->brief;

  parts->headline = g_strconcat (omissions, " ", headline, NULL);
  parts->brief = g_strconcat ("Incomplete: ", brief, NULL);
  parts->urgency = SAFEGUARD_URGENCY_TODAY;
}

SafeguardSummary *
safeguard_caseload_make_summary (SafeguardCaseload *self, guint threshold)
{
  SafeguardSummaryParts parts = {.notices = describe_unknown (self, threshold),
                                 .steps = g_ptr_array_new_with_free_func (g_object_unref),
                                 .basis = SAFEGUARD_BASIS_GUIDANCE};

  if (self->rows->today != 0 && self->rows->today < self->year.from)
    safeguard_summary_add_notice (&parts, "This period has not started, so duties may appear "
                                          "overdue before they are due.");
  if (threshold > 0)
    {
      parts.headline = safeguard_caseload_name_publication (self);
      parts.brief = g_strdup ("Measures and activity to publish");
      parts.urgency = SAFEGUARD_URGENCY_NEXT;
      g_ptr_array_add (
          parts.notices,
          g_strdup_printf (
              "Numbers from 1 to %u are suppressed, along with any others that would reveal them.",
              threshold - 1));
    }
  else
    {
      summarise_duties (&parts, self);
      add_file_notices (&parts, self);
      safeguard_summary_add_old_rules (&parts, self->layers, self->rows->today);
    }
  summarise_omissions (&parts, self);
  if (threshold == 0)
    summarise_urgent_work (&parts, self->rows);

  return safeguard_summary_new_take (&parts, safeguard_list_new_empty (SAFEGUARD_TYPE_QUESTION));
}
