/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Merges the rows about a child that appear in more than one of a council's returns. */
#include "safeguard-case-returns-private.h"

static guint
return_of (const SafeguardCaseRow *row)
{
  return row->episode >> SAFEGUARD_CASE_RETURN_SHIFT;
}

static guint
referral_of (const SafeguardCaseRow *row)
{
  return row->episode & SAFEGUARD_CASE_MAX_REFERRALS;
}

static int
compare (guint a, guint b)
{
  return a < b ? -1 : a > b;
}

/* Referrals come first, by date. */
static int
compare_returns (gconstpointer a, gconstpointer b)
{
  const SafeguardCaseRow *one = a, *two = b;
  int by_kind = compare (one->kind, two->kind), by_day = compare (one->from, two->from);

  return by_kind != 0 ? by_kind : by_day != 0 ? by_day : compare (one->episode, two->episode);
}

static int
compare_referrals (gconstpointer a, gconstpointer b)
{
  const SafeguardCaseRow *one = a, *two = b;
  int by_kind = compare (one->kind, two->kind), by_day = compare (one->from, two->from);
  int by_referral = compare (referral_of (one), referral_of (two));

  return by_kind != 0       ? by_kind
         : by_day != 0      ? by_day
         : by_referral != 0 ? by_referral
                            : compare (return_of (one), return_of (two));
}

void
safeguard_case_row_merge (SafeguardCaseRow *row, const SafeguardCaseRow *other)
{
  guint8 latest = row->says & other->says & SAFEGUARD_CASE_LATEST;

  row->says = (guint8)(((row->says | other->says) & ~SAFEGUARD_CASE_LATEST) | latest);
  row->to = MAX (row->to, other->to);
  row->placement = MAX (row->placement, other->placement);
  row->earlier = MAX (row->earlier, other->earlier);
}

/* State for merging rows that are sorted with their matches. The second match in one return merges
 * only with the second in another. */
typedef struct
{
  GArray *rows;
  guint n;     /* rows kept */
  guint first; /* index of the first matching row */
  guint place; /* index among the matches in its return */
  guint of;    /* the current return */
} Joining;

/* Keeps or merges @row, and returns the resulting row. */
static SafeguardCaseRow *
join (Joining *self, const SafeguardCaseRow *row, gboolean is_alike)
{
  if (!is_alike)
    self->first = self->n;
  self->place = is_alike && self->of == return_of (row) ? self->place + 1 : 0;
  self->of = return_of (row);

  SafeguardCaseRow *found = safeguard_case_row_at (self->rows, self->first + self->place);

  if (self->first + self->place < self->n)
    safeguard_case_row_merge (found, row);
  else
    {
      *found = *row;
      self->n++;
    }

  return found;
}

/* Maps a referral's number in a return to its new number. */
typedef struct
{
  GHashTable *found;
  guint last;
} Numbers;

static guint16
number_of (Numbers *self, guint16 episode)
{
  guint number = GPOINTER_TO_UINT (g_hash_table_lookup (self->found, GUINT_TO_POINTER (episode)));

  if (number == 0 && episode != 0)
    {
      number = self->last = MIN (self->last + 1, SAFEGUARD_CASE_MAX_REFERRALS);
      g_hash_table_insert (self->found, GUINT_TO_POINTER (episode), GUINT_TO_POINTER (number));
    }

  return (guint16)number;
}

/* The same referral has one number in all returns. */
static void
join_referrals (GArray *rows)
{
  g_autoptr (GHashTable) found = g_hash_table_new (NULL, NULL);
  Numbers numbers = {found, 0};
  Joining joining = {.rows = rows, .n = 0, .first = 0, .place = 0, .of = 0};
  SafeguardDayNumber day = 0;

  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow row = *safeguard_case_row_at (rows, i);

      if (row.kind == SAFEGUARD_CASE_REFERRAL && row.episode != 0)
        {
          guint16 first = join (&joining, &row, joining.n > 0 && row.from == day)->episode;

          day = row.from;
          g_hash_table_insert (found, GUINT_TO_POINTER (row.episode),
                               GUINT_TO_POINTER (number_of (&numbers, first)));
          continue;
        }

      guint16 number = number_of (&numbers, row.episode);

      row.episode = (guint16)((return_of (&row) << SAFEGUARD_CASE_RETURN_SHIFT) | number);
      *safeguard_case_row_at (rows, joining.n++) = row;
    }
  for (guint i = 0;
       i < joining.n && safeguard_case_row_at (rows, i)->kind == SAFEGUARD_CASE_REFERRAL; i++)
    safeguard_case_row_at (rows, i)->episode
        = number_of (&numbers, safeguard_case_row_at (rows, i)->episode);
  g_array_set_size (rows, joining.n);
}

static void
join_others (GArray *rows)
{
  Joining joining = {.rows = rows, .n = 0, .first = 0, .place = 0, .of = 0};
  SafeguardCaseRow before = {0};

  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow row = *safeguard_case_row_at (rows, i);
      gboolean is_alike = joining.n > 0 && row.episode != 0 && row.kind == before.kind
                          && row.from == before.from && referral_of (&row) == referral_of (&before)
                          && row.kind != SAFEGUARD_CASE_REFERRAL;

      join (&joining, &row, is_alike);
      before = row;
    }
  for (guint i = 0; i < joining.n; i++)
    safeguard_case_row_at (rows, i)->episode
        = (guint16)referral_of (safeguard_case_row_at (rows, i));
  g_array_set_size (rows, joining.n);
}

void
safeguard_case_join_returns (GArray *rows)
{
  guint returns = 0;

  for (guint i = 0; i < rows->len; i++)
    returns |= return_of (safeguard_case_row_at (rows, i));
  if (returns == 0)
    return;
  g_array_sort (rows, compare_returns);
  join_referrals (rows);
  g_array_sort (rows, compare_referrals);
  join_others (rows);
}
