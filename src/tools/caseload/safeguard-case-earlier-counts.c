/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out each row's number of earlier referrals or plans, for a child with several rows. */
#include "safeguard-case-gaps-private.h"

/* Ofsted's numbers of earlier referrals and plans belong to the child's latest one, and do not
 * include it. If a child's rows have different numbers, each already belongs to its own row. If
 * that is true of most children with several rows, it is true of the whole file. */

/* By child, and then by date. */
static int
compare_rows (gconstpointer a, gconstpointer b)
{
  const SafeguardCaseRow *one = *(SafeguardCaseRow *const *)a, *two = *(SafeguardCaseRow *const *)b;

  if (one->child != two->child)
    return one->child < two->child ? -1 : 1;

  return one->from < two->from ? -1 : one->from > two->from;
}

static gboolean
have_one_number (SafeguardCaseRow *const *rows, guint n)
{
  for (guint i = 1; i < n; i++)
    if (rows[i]->earlier != rows[0]->earlier)
      return FALSE;

  return TRUE;
}

/* @rows are sorted by child, and @n_rows has each child's number of them. */
static gboolean
numbers_each_row (const GPtrArray *rows, const guint *n_rows)
{
  guint n_same = 0, n_different = 0;

  for (guint i = 0; i < rows->len;)
    {
      SafeguardCaseRow **first = (SafeguardCaseRow **)&rows->pdata[i];
      guint n = n_rows[first[0]->child];

      if (have_one_number (first, n))
        n_same++;
      else
        n_different++;
      i += n;
    }

  return n_different > n_same;
}

/* Referrals that the number includes but the list does not are older than the list. So they were
 * also in the 12 months before each of the listed ones. Returns TRUE if the first row may be a
 * re-referral that the number cannot show. */
static gboolean
share_out (SafeguardCaseRow **rows, guint n)
{
  const SafeguardCaseRow *latest = rows[n - 1];
  guint number = latest->earlier;

  if (!have_one_number (rows, n))
    return FALSE;
  for (guint i = n - 1; i > 0; i--)
    {
      SafeguardCaseRow *row = rows[i - 1];

      if (row->kind == SAFEGUARD_CASE_REFERRAL
          && safeguard_case_add_months (row->from, 12) < latest->from)
        number = 0;
      else if (number > 0 && row->from != rows[i]->from)
        number--;
      row->earlier = (guint16)number;
    }

  return number == 0 && rows[0]->from != latest->from;
}

static gboolean
has_number (const SafeguardCaseRow *row, SafeguardCaseKind kind)
{
  return row->kind == kind && (row->says & SAFEGUARD_CASE_COUNTED) != 0;
}

/* Returns the children's first rows whose own number is not known. (transfer container) */
static GPtrArray *
share_out_kind (SafeguardCaseRows *self, const SafeguardCaseFile *file, SafeguardCaseKind kind)
{
  SafeguardCaseRow *all = (SafeguardCaseRow *)(void *)self->rows->data;
  g_autofree guint *n_rows = g_new0 (guint, (gsize)self->ids->len + 1);
  g_autoptr (GPtrArray) repeated = g_ptr_array_new ();
  GPtrArray *unsure = g_ptr_array_new ();

  for (guint i = file->first_row; i < file->end_row; i++)
    n_rows[all[i].child] += has_number (&all[i], kind) ? 1 : 0;
  for (guint i = file->first_row; i < file->end_row; i++)
    if (has_number (&all[i], kind) && n_rows[all[i].child] > 1)
      g_ptr_array_add (repeated, &all[i]);
  g_ptr_array_sort (repeated, compare_rows);
  if (numbers_each_row (repeated, n_rows))
    return unsure;
  for (guint i = 0; i < repeated->len;)
    {
      SafeguardCaseRow **rows = (SafeguardCaseRow **)&repeated->pdata[i];
      guint n = n_rows[rows[0]->child];

      if (share_out (rows, n))
        g_ptr_array_add (unsure, rows[0]);
      i += n;
    }

  return unsure;
}

void
safeguard_case_rows_share_out_counts (SafeguardCaseRows *self, SafeguardCaseFile *file)
{
  if (file->is_return)
    return;
  if ((file->fields & SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_EARLIER_PLANS)) != 0)
    g_ptr_array_unref (share_out_kind (self, file, SAFEGUARD_CASE_PLAN));
  if ((file->fields & SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_EARLIER_REFERRALS)) == 0)
    return;

  g_autoptr (GPtrArray) unsure = share_out_kind (self, file, SAFEGUARD_CASE_REFERRAL);

  for (guint i = 0; i < unsure->len; i++)
    ((SafeguardCaseRow *)unsure->pdata[i])->says |= SAFEGUARD_CASE_MAY_BE_REPEAT;
}
