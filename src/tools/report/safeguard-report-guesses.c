/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tells the business unit which answers and corrections the withheld figures need. */
#include "safeguard-report-sections-private.h"

#include "safeguard-hint-private.h"
#include "safeguard-office-private.h"

#define HINT_QUESTIONS SAFEGUARD_HINT ("answer-questions", "about your files")
#define MAX_NOTES 3

/* The sections that are made from each kind of table. */
static const struct
{
  const char *kind;
  const char *sections[3];
} uses[] = {
    {"actions", {"priorities", "recommendations"}},
    {"incidents", {"reviews"}},
    {"audits", {"audits"}},
    {"training", {"training"}},
    {"bookings", {"training"}},
    {"figures", {"activity"}},
    {"meetings", {"meetings", "attendance"}},
    {"attendance", {"attendance", "meetings"}},
    {"decisions", {"meetings"}},
    {"risks", {"oversight"}},
    {"groups", {"oversight"}},
    {"policies", {"oversight"}},
    {"disputes", {"oversight"}},
    {"fund", {"money"}},
    {"agencies", {"money"}},
    {"feedback", {"feedback"}},
};

gboolean
safeguard_report_lacks_rows (const SafeguardYearlyReport *self, const char *table)
{
  static const char *const lists[][2] = {
      {"decision_rows", "decisions"}, {"risk_rows", "risks"},         {"audit_rows", "audits"},
      {"training", "training"},       {"training_later", "training"}, {"dispute_rows", "disputes"},
      {"feedback_rows", "feedback"}};

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    if (g_str_equal (lists[i][0], table))
      return safeguard_report_count_rows (self, table, NULL) == 0
             && safeguard_year_records_withholds (self->records, lists[i][1], NULL);

  return FALSE;
}

static gboolean
has_guess (const SafeguardYearRecords *records, const char *kind)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearQuestion, question, records->questions)
    if (question->is_about_values && g_str_equal (question->kind, kind))
      return TRUE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearColumn, column, records->columns)
    if (column->certainty == SAFEGUARD_YEAR_GUESSED && !column->is_harmless
        && g_str_equal (column->kind, kind))
      return TRUE;

  return FALSE;
}

/* What the figures from tables of @kind are waiting for, or NULL. */
static const char *
name_missing (SafeguardYearlyReport *self, const SafeguardYearRecords *records, const char *kind)
{
  const char *meaning = safeguard_office_find_kind (kind)->meaning;

  if (has_guess (records, kind))
    return safeguard_report_print (self, "answers to the questions about %s", meaning);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearColumn, column, records->columns)
    if (column->error.says != NULL && g_str_equal (column->kind, kind))
      return safeguard_report_print (self, "corrections to the data errors in %s", meaning);

  return NULL;
}

void
safeguard_report_note_error (SafeguardYearlyReport *self, const SafeguardYearRemark *error)
{
  g_autofree char *place = safeguard_cell_place_to_text (&error->at);

  if (self->n_withholding_errors++ < MAX_NOTES)
    g_ptr_array_add (
        self->notes,
        (char *)safeguard_report_print (
            self, "Figures in doubt are left out until you correct %s: %s.", place, error->says));
}

/* A stored record's error is in each of its columns, and is noted once. */
static void
note_errors (SafeguardYearlyReport *self, const SafeguardYearRecords *records)
{
  const char *last_record = NULL;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearColumn, column, records->columns)
    {
      if (column->error.says == NULL || column->at.file == last_record)
        continue;
      safeguard_report_note_error (self, &column->error);
      last_record = column->error.at.row == 0 ? column->at.file : NULL;
    }
}

static void
mark_sections (SafeguardYearlyReport *self, const SafeguardYearRecords *records)
{
  for (guint i = 0; i < G_N_ELEMENTS (uses); i++)
    for (guint k = 0; uses[i].sections[k] != NULL; k++)
      {
        SafeguardReportSection *section = safeguard_report_find_section (self, uses[i].sections[k]);
        const char *missing = name_missing (self, records, uses[i].kind);

        if (section == NULL || missing == NULL)
          continue;
        section->missing = missing;
        section->owed_by = SAFEGUARD_REPORT_OFFICE;
        g_clear_pointer (&section->owing, g_ptr_array_unref);
      }
}

/* A guess that changes no result has no question, but the report would show this column. */
static void
note_unasked (SafeguardYearlyReport *self, const SafeguardYearRecords *records)
{
  for (guint i = 0, n = 0; i < records->columns->len && n < MAX_NOTES; i++)
    {
      const SafeguardYearColumn *column = &g_array_index (records->columns, SafeguardYearColumn, i);

      if (!column->is_harmless || column->line == NULL || !g_str_equal (column->kind, "actions")
          || !(g_str_equal (column->field, "priority") || g_str_equal (column->field, "source")))
        continue;

      g_autofree char *place = safeguard_cell_place_to_text (&column->at);
      const char *note = safeguard_report_print (
          self,
          "The column at %s is not used. If it is %s, add this line to " SAFEGUARD_HINT (
              "saved-answers", "your saved answers") ": %s",
          place, column->meaning, column->line);

      g_ptr_array_add (self->notes, (char *)note);
      n++;
    }
}

SafeguardYearRecords *
safeguard_report_get_full_records (const SafeguardYearlyReport *self)
{
  return self->records->with_guesses != NULL ? self->records->with_guesses : self->records;
}

SafeguardListing *
safeguard_report_list_questions (const SafeguardYearlyReport *self)
{
  static const SafeguardListingColumn columns[]
      = {{"place", "Where"}, {"asks", "Question"}, {NULL}};
  SafeguardListing *listing
      = safeguard_listing_new ("questions", "Questions about the files", columns);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearQuestion, question,
                           safeguard_report_get_full_records (self)->questions)
    {
      if (question->is_about_total)
        continue;

      g_autofree char *place = safeguard_cell_place_to_text (&question->at);

      safeguard_listing_put_text (listing, place);
      safeguard_listing_put_text (listing, question->asks);
    }

  return listing;
}

void
safeguard_report_add_guesses (SafeguardYearlyReport *self)
{
  const SafeguardYearRecords *records = safeguard_report_get_full_records (self);
  const SafeguardYearQuestion *first = NULL;
  guint n = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearQuestion, question, records->questions)
    if (!question->is_about_total && n++ == 0)
      first = question;
  mark_sections (self, records);
  if (first != NULL)
    {
      g_autofree char *place = safeguard_cell_place_to_text (&first->at);

      g_ptr_array_add (
          self->notes,
          (char *)safeguard_report_print (
              self,
              "Figures in doubt are left out of the report. Answer %u %s " HINT_QUESTIONS
              ". %s about %s: %s",
              n, n == 1 ? "question" : "questions", n == 1 ? "It is" : "The first is", place,
              first->asks));
    }
  note_errors (self, records);
  note_unasked (self, records);
}
