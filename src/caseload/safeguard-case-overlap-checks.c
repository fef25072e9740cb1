/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-rows-private.h"

/* What a child cannot have twice at once, by the numbers that the Department for Education gives
 * to these faults. */

static const SafeguardCaseRow *
row_at (const SafeguardCaseRows *self, guint i)
{
  return &g_array_index (self->rows, SafeguardCaseRow, i);
}

static void
tell (SafeguardCaseRows *self, const SafeguardCaseMark *mark, const char *message)
{
  const SafeguardCaseSpot spot = {self->spot.file, mark->line, mark->row};

  safeguard_case_rows_tell (self, &spot, SAFEGUARD_CASE_N_FIELDS, SAFEGUARD_CASE_COSTS_NOTHING,
                            SAFEGUARD_ERROR_IMPOSSIBLE_DATE, message);
}

/* NULL if one ends before the other begins. Those of the same day are the same one. */
static const char *
describe (const SafeguardCaseRow *one, const SafeguardCaseRow *two)
{
  const SafeguardCaseRow *first = one->from <= two->from ? one : two;
  const SafeguardCaseRow *then = first == one ? two : one;
  gboolean plans = first->kind == SAFEGUARD_CASE_PLAN;

  if (first->from == then->from || (first->to != 0 && first->to <= then->from))
    return NULL;
  if (first->to == 0 && then->to == 0 && plans)
    return "8935: a child has two child protection plans open at once, and they count as one";
  if (plans)
    return "8940: two child protection plans of a child overlap, and count as they stand";

  return first->to == 0
             ? "142: an episode of care has no end though another began later, and ends with that"
             : "501: two episodes of care of a child overlap, and count as they stand";
}

/* By child: the place of the latest that was looked at, from 1. */
static void
check_kind (SafeguardCaseRows *self, SafeguardCaseKind kind, guint *last)
{
  for (guint i = 0; i < self->marks->len; i++)
    {
      const SafeguardCaseMark *mark = &g_array_index (self->marks, SafeguardCaseMark, i);
      const SafeguardCaseRow *row = row_at (self, mark->place);
      const char *said = NULL;

      if (row->kind != kind || row->from == 0)
        continue;
      if (last[row->child] != 0 && row_at (self, last[row->child] - 1)->kind == kind)
        said = describe (row_at (self, last[row->child] - 1), row);
      if (said != NULL)
        tell (self, mark, said);
      last[row->child] = mark->place + 1;
    }
}

/* In a census the rows of a child stand together. */
static void
check_conference (SafeguardCaseRows *self, guint first, const SafeguardCaseMark *mark)
{
  const SafeguardCaseRow *conference = row_at (self, mark->place);

  for (guint i = mark->place; i > first && row_at (self, i - 1)->child == conference->child; i--)
    if (row_at (self, i - 1)->kind == SAFEGUARD_CASE_ENQUIRY
        && row_at (self, i - 1)->to == conference->from)
      {
        tell (self, mark,
              "2884: an initial conference is recorded twice, in the section 47 enquiry and beside "
              "it, and counts once");
        return;
      }
}

void
safeguard_case_rows_check_overlaps (SafeguardCaseRows *self, guint first)
{
  g_autofree guint *last = g_new0 (guint, (gsize)self->ids->len + 1);

  check_kind (self, SAFEGUARD_CASE_PLAN, last);
  check_kind (self, SAFEGUARD_CASE_CARE_EPISODE, last);
  for (guint i = 0; i < self->marks->len; i++)
    {
      const SafeguardCaseMark *mark = &g_array_index (self->marks, SafeguardCaseMark, i);

      if (row_at (self, mark->place)->kind == SAFEGUARD_CASE_MOVED_IN)
        check_conference (self, first, mark);
    }
  g_array_set_size (self->marks, 0);
}
