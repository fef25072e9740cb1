/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Data errors that can be found only after all the files are read. */
#include "safeguard-case-rows-private.h"
#include "safeguard-list-private.h"

#include <string.h>

/* Flags for what the files have about a child. */
enum
{
  HAS_START = 1 << 0, /* from which an assessment can be counted */
  HAS_SHORT_BREAKS = 1 << 1,
  HAS_OTHER_CARE = 1 << 2,
  WAS_SEEN = 1 << 3, /* its id has been looked at */
};

static const SafeguardCaseRow *
row_of (const SafeguardCaseRows *self, const SafeguardCaseMark *mark)
{
  return &g_array_index (self->rows, SafeguardCaseRow, mark->place);
}

static void
report (SafeguardCaseRows *self,
        const SafeguardCaseFile *file,
        const SafeguardCaseMark *mark,
        SafeguardCaseCost cost,
        SafeguardError code,
        const char *rule,
        const char *message)
{
  const SafeguardCaseSpot spot = {file->name, mark->line, mark->row};

  self->current = row_of (self, mark)->child;
  safeguard_case_rows_report_wrong (self, &spot, SAFEGUARD_CASE_N_FIELDS, cost, code,
                                    (SafeguardCaseWrong){rule, message});
}

/* By child. (transfer full) */
static guint8 *
survey (const SafeguardCaseRows *self)
{
  guint8 *has = g_new0 (guint8, (gsize)self->ids->len + 1);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardCaseRow, row, self->rows)
    {
      if (row->kind == SAFEGUARD_CASE_REFERRAL
          || (row->kind == SAFEGUARD_CASE_ASSESSMENT && row->from != 0))
        has[row->child] |= HAS_START;
      else if (row->kind == SAFEGUARD_CASE_CARE_EPISODE)
        has[row->child]
            |= (row->says & SAFEGUARD_CASE_SHORT_BREAKS) != 0 ? HAS_SHORT_BREAKS : HAS_OTHER_CARE;
    }

  return has;
}

/* A spreadsheet removes leading zeros from an id that it treats as a number. */
static gboolean
has_twin_without_zeros (const SafeguardCaseRows *self, guint32 child)
{
  const char *id = g_ptr_array_index (self->ids, child);

  return id[0] == '0' && id[strspn (id, "0123456789")] == '\0'
         && g_hash_table_contains (self->places, id + strspn (id, "0"));
}

static void
check_row (SafeguardCaseRows *self,
           const SafeguardCaseFile *file,
           const SafeguardCaseMark *mark,
           guint8 *has)
{
  const SafeguardCaseRow *row = row_of (self, mark);

  if ((*has & WAS_SEEN) == 0 && has_twin_without_zeros (self, row->child))
    report (self, file, mark, SAFEGUARD_CASE_COSTS_NOTHING, SAFEGUARD_ERROR_DUPLICATE_ID, NULL,
            "two IDs differ only in their leading zeros, so they are counted as two children. Save "
            "the ID column as text");
  *has |= WAS_SEEN;
  if (row->kind == SAFEGUARD_CASE_ASSESSMENT && row->from == 0 && (*has & HAS_START) == 0)
    report (self, file, mark, SAFEGUARD_CASE_COSTS_VALUE, SAFEGUARD_ERROR_MISSING_KEY, NULL,
            "a completed assessment has no start date and no referral, so it cannot be checked");
  if (row->kind == SAFEGUARD_CASE_CARE_REVIEW && file->is_return
      && (*has & (HAS_SHORT_BREAKS | HAS_OTHER_CARE)) == HAS_SHORT_BREAKS)
    report (self, file, mark, SAFEGUARD_CASE_COSTS_NOTHING, SAFEGUARD_ERROR_WRONG_VALUE, "399",
            "the return includes a review for a child who has short breaks only. It is counted as "
            "recorded");
}

/* A list may include a conference or review that has not been held yet. */
static gboolean
is_later (const SafeguardCaseRow *row, SafeguardDayNumber until)
{
  gboolean is_review
      = row->kind == SAFEGUARD_CASE_PLAN_REVIEW || row->kind == SAFEGUARD_CASE_CARE_REVIEW;

  if (row->kind == SAFEGUARD_CASE_MOVED_IN
      || (is_review && (row->says & SAFEGUARD_CASE_LATEST) == 0))
    return FALSE;

  return row->from > until || (row->to > until && row->kind != SAFEGUARD_CASE_ENQUIRY);
}

/* Reports only a table's first later date, because an autumn list that is given with a census has
 * many. */
static void
check_later (SafeguardCaseRows *self, const SafeguardCaseFile *file, SafeguardDayNumber until)
{
  const SafeguardCaseMark *first = NULL;
  guint n = 0, last = 0;

  for (guint i = file->first_mark; i < file->end_mark; i++)
    {
      const SafeguardCaseMark *mark = &g_array_index (self->marks, SafeguardCaseMark, i);

      if (mark->row == 0 || mark->row == last || !is_later (row_of (self, mark), until))
        continue;
      first = first != NULL ? first : mark;
      last = mark->row;
      n++;
    }
  if (first == NULL)
    return;

  g_autofree char *day = safeguard_day_number_to_text (until);
  g_autofree char *rows = n == 1 ? g_strdup ("a row has a date")
                                 : g_strdup_printf ("this row and %u more have dates", n - 1);
  g_autofree char *message = g_strdup_printf ("%s after the reporting date, %s. Correct any typing "
                                              "errors, or choose a period that ends later",
                                              rows, day);

  report (self, file, first, SAFEGUARD_CASE_COSTS_VALUE, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, NULL,
          message);
}

static int
compare_broken (gconstpointer a, gconstpointer b)
{
  const SafeguardCaseBroken *one = *(SafeguardCaseBroken *const *)a,
                            *two = *(SafeguardCaseBroken *const *)b;
  guint n = g_hash_table_size (one->children), other = g_hash_table_size (two->children);

  return n != other ? (n > other ? -1 : 1) : strcmp (one->message, two->message);
}

void
safeguard_case_rows_check_whole (SafeguardCaseRows *self, SafeguardDayNumber until)
{
  g_autofree guint8 *has = survey (self);

  for (guint i = 0; i < self->files->len; i++)
    {
      const SafeguardCaseFile *file = g_ptr_array_index (self->files, i);

      for (guint j = file->first_mark; j < file->end_mark; j++)
        {
          const SafeguardCaseMark *mark = &g_array_index (self->marks, SafeguardCaseMark, j);

          check_row (self, file, mark, &has[row_of (self, mark)->child]);
        }
      if (until != 0)
        check_later (self, file, until);
    }
  g_ptr_array_sort (self->broken, compare_broken);
}
