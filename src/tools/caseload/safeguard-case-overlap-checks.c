/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks for records that must not overlap, using the Department for Education's rule numbers. */
#include "safeguard-case-rows-private.h"

static const SafeguardCaseRow *
row_at (const SafeguardCaseRows *self, guint i)
{
  return &g_array_index (self->rows, SafeguardCaseRow, i);
}

static void
report (SafeguardCaseRows *self, const SafeguardCaseMark *mark, SafeguardCaseWrong wrong)
{
  const SafeguardCaseSpot spot = {self->spot.file, mark->line, mark->row};

  self->current = row_at (self, mark->place)->child;
  safeguard_case_rows_report_wrong (self, &spot, SAFEGUARD_CASE_N_FIELDS,
                                    SAFEGUARD_CASE_COSTS_NOTHING, SAFEGUARD_ERROR_IMPOSSIBLE_DATE,
                                    wrong);
}

static gboolean
waits (const SafeguardCaseRow *row)
{
  return row->to == 0 && (row->says & SAFEGUARD_CASE_NOT_REQUIRED) == 0;
}

static const SafeguardCaseWrong nothing = {NULL, NULL};

/* For two assessments or enquiries. Closing a case ends those that belong to it. */
static SafeguardCaseWrong
describe_work (const SafeguardCaseRow *first, const SafeguardCaseRow *then)
{
  gboolean assessments = first->kind == SAFEGUARD_CASE_ASSESSMENT;

  if (first->episode != then->episode || (assessments && (first->to != 0 || then->to != 0)))
    return nothing;
  if (assessments)
    return (SafeguardCaseWrong){
        "8896", "a case has two assessments open at the same time. Each is checked separately"};
  if (waits (first) && waits (then))
    return (SafeguardCaseWrong){
        "8839",
        "a case has two section 47 enquiries open at the same time. Each is checked separately"};
  if (first->to != 0 || waits (first))
    return (SafeguardCaseWrong){
        NULL, "a section 47 enquiry started during another enquiry. Each is checked separately"};

  return nothing;
}

/* For two records that do not overlap. Only episodes of care can disagree. */
static SafeguardCaseWrong
describe_codes (const SafeguardCaseRow *first, const SafeguardCaseRow *then)
{
  gboolean is_false_start = safeguard_case_episode_is_false_start (first, then);

  if (!is_false_start && !safeguard_case_episode_is_false_end (first, then))
    return nothing;
  if (!safeguard_case_episodes_are_rejoined (first, then))
    return (SafeguardCaseWrong){
        NULL, "the reason why an episode of care started disagrees with the reason why the last "
              "one ended, about whether care went on. Check both episodes' codes and dates"};
  if (is_false_start)
    return (SafeguardCaseWrong){
        "431", "an episode of care starts with S on the date when the last one ended with X1. "
               "They are counted as one period of care, with a change of placement"};

  return (SafeguardCaseWrong){
      "432", "an episode of care starts with a change of placement or legal status on the date "
             "when the last one ended care. They are counted as one period of care"};
}

/* Two with the same date are one record. */
static SafeguardCaseWrong
describe (const SafeguardCaseRow *first, const SafeguardCaseRow *then)
{
  gboolean plans = first->kind == SAFEGUARD_CASE_PLAN;

  if (first->from == then->from && first->to != then->from)
    return nothing;
  if (first->to != 0 && first->to <= then->from)
    return describe_codes (first, then);
  if (first->kind == SAFEGUARD_CASE_ASSESSMENT || first->kind == SAFEGUARD_CASE_ENQUIRY)
    return describe_work (first, then);
  if (first->to == 0 && then->to == 0 && plans)
    return (SafeguardCaseWrong){"8935", "a child has two child protection plans open at the same "
                                        "time. They are counted as one plan"};
  if (plans)
    return (SafeguardCaseWrong){
        "8940",
        "a child has two child protection plans that overlap. Both are counted as recorded"};
  if (first->to == 0)
    return (SafeguardCaseWrong){"142", "an episode of care has no end date, so it is treated as "
                                       "ending when the next episode started"};

  return (SafeguardCaseWrong){
      "501", "a child has two episodes of care that overlap. Both are counted as recorded"};
}

static int
compare_marks (gconstpointer a, gconstpointer b, gpointer self)
{
  const SafeguardCaseRow *one = row_at (self, ((const SafeguardCaseMark *)a)->place);
  const SafeguardCaseRow *two = row_at (self, ((const SafeguardCaseMark *)b)->place);

  if (one->child != two->child)
    return one->child < two->child ? -1 : 1;

  return one->from < two->from ? -1 : one->from > two->from;
}

/* The marks of the file's rows of @kind, by child and date, whatever their order in the file.
 * (transfer full) */
static GArray *
sort_marks (SafeguardCaseRows *self, const SafeguardCaseFile *file, SafeguardCaseKind kind)
{
  GArray *marks = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseMark));

  for (guint i = file->first_mark; i < file->end_mark; i++)
    {
      const SafeguardCaseMark *mark = &g_array_index (self->marks, SafeguardCaseMark, i);

      if (row_at (self, mark->place)->kind == kind && row_at (self, mark->place)->from != 0)
        g_array_append_vals (marks, mark, 1);
    }
  g_array_sort_with_data (marks, compare_marks, self);

  return marks;
}

/* The @n @marks have the same child and start, so they will be merged, and any end would win. */
static void
keep_open (SafeguardCaseRows *self, const SafeguardCaseMark *marks, guint n)
{
  const SafeguardCaseMark *open = NULL;
  gboolean has_ended = FALSE;

  for (guint i = 0; open == NULL && i < n; i++)
    if (row_at (self, marks[i].place)->to == 0)
      open = &marks[i];
  for (guint i = 0; open != NULL && i < n; i++)
    {
      SafeguardCaseRow *row = safeguard_case_row_at (self->rows, marks[i].place);
      gboolean is_episode = row->kind == SAFEGUARD_CASE_CARE_EPISODE;

      /* A placement can change on its first day. */
      if (row->to == 0
          || (is_episode && row->to == row->from && (row->says & SAFEGUARD_CASE_CARE_GOES_ON) != 0))
        continue;
      has_ended = TRUE;
      /* A census keeps the rows under one referral apart. */
      if (row->episode != 0 && row->episode == row_at (self, open->place)->episode)
        continue;
      row->to = 0;
      if (is_episode)
        row->says &= (guint8) ~(SAFEGUARD_CASE_ENDS_CARE | SAFEGUARD_CASE_CARE_GOES_ON);
    }
  if (has_ended)
    report (self, open,
            (SafeguardCaseWrong){NULL, "this row is open, but another with the same start date has "
                                       "ended. The work is treated as open"});
}

static void
check_same_starts (SafeguardCaseRows *self, const GArray *marks)
{
  for (guint first = 0, end = 1; first < marks->len; first = end++)
    {
      const SafeguardCaseMark *same = &g_array_index (marks, SafeguardCaseMark, first);

      while (end < marks->len && compare_marks (same, &same[end - first], self) == 0)
        end++;
      keep_open (self, same, end - first);
    }
}

static void
check_kind (SafeguardCaseRows *self, const SafeguardCaseFile *file, SafeguardCaseKind kind)
{
  g_autoptr (GArray) marks = sort_marks (self, file, kind);

  /* An enquiry ends with a conference, and a stored record has its own history. */
  if (kind != SAFEGUARD_CASE_ENQUIRY && file->source != SAFEGUARD_CASE_SOURCE_CONCERNS)
    check_same_starts (self, marks);
  /* Any overlap between these is settled when the rows are joined. */
  if (kind == SAFEGUARD_CASE_NEED_PLAN || kind == SAFEGUARD_CASE_CARE)
    return;
  for (guint i = 1; i < marks->len; i++)
    {
      const SafeguardCaseMark *mark = &g_array_index (marks, SafeguardCaseMark, i);
      const SafeguardCaseRow *first = row_at (self, mark[-1].place),
                             *then = row_at (self, mark->place);
      SafeguardCaseWrong wrong = first->child == then->child ? describe (first, then) : nothing;

      /* In list 5, an enquiry about a child who has a plan looks open even after it has ended. */
      if (file->source == SAFEGUARD_CASE_SOURCE_LIST_5 && kind == SAFEGUARD_CASE_ENQUIRY
          && waits (first))
        continue;
      /* The reasons do not decide the dataset's periods of care, so they need not agree. */
      if (file->source == SAFEGUARD_CASE_SOURCE_SSD && first->to != 0 && first->to <= then->from)
        continue;
      if (wrong.message != NULL)
        report (self, mark, wrong);
    }
}

/* In a census, each child's rows are consecutive. */
static void
check_conference (SafeguardCaseRows *self, guint first, const SafeguardCaseMark *mark)
{
  const SafeguardCaseRow *conference = row_at (self, mark->place);

  for (guint i = mark->place; i > first && row_at (self, i - 1)->child == conference->child; i--)
    if (row_at (self, i - 1)->kind == SAFEGUARD_CASE_ENQUIRY
        && row_at (self, i - 1)->to == conference->from)
      {
        report (self, mark,
                (SafeguardCaseWrong){
                    "2884", "an initial child protection conference is recorded both in the "
                            "section 47 enquiry and separately. It is counted once"});
        return;
      }
}

void
safeguard_case_rows_check_overlaps (SafeguardCaseRows *self, const SafeguardCaseFile *file)
{
  check_kind (self, file, SAFEGUARD_CASE_ASSESSMENT);
  /* Without the conferences, every enquiry would appear to be still open. */
  if (safeguard_case_rows_has_fields_for (self, SAFEGUARD_CASE_KNOWS_CONFERENCES))
    check_kind (self, file, SAFEGUARD_CASE_ENQUIRY);
  check_kind (self, file, SAFEGUARD_CASE_NEED_PLAN);
  check_kind (self, file, SAFEGUARD_CASE_PLAN);
  check_kind (self, file, SAFEGUARD_CASE_CARE);
  check_kind (self, file, SAFEGUARD_CASE_CARE_EPISODE);
  for (guint i = file->first_mark; i < file->end_mark; i++)
    {
      const SafeguardCaseMark *mark = &g_array_index (self->marks, SafeguardCaseMark, i);

      if (row_at (self, mark->place)->kind == SAFEGUARD_CASE_MOVED_IN)
        check_conference (self, file->first_row, mark);
    }
}
