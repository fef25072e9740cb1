/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Goes through the accounts in order of date, so that the order in which receipts were entered
 * makes no difference. */
#include "safeguard-book-private.h"
#include "safeguard-organisation-private.h"

typedef SafeguardAccountChange Change;

static void
list_renamed (SafeguardBook *self, const SafeguardBook *source)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < source->changes->len; i++)
    {
      const SafeguardFundAct *act = g_array_index (source->changes, SafeguardAccountChange, i).act;

      if (act->from != NULL && g_hash_table_add (seen, act->from->key))
        g_ptr_array_add (self->renamed, safeguard_fund_act_ref ((SafeguardFundAct *)act));
    }
}

/* The book's years, with nothing in them. (transfer full) */
static GArray *
copy_empty (const SafeguardBook *book)
{
  GArray *accounts = g_array_copy (book->accounts);

  SAFEGUARD_ARRAY_FOREACH (SafeguardPromise, row, accounts)
    *row = (SafeguardPromise){row->contributor, row->year, row->pays_for, .years = row->years,
                              .order = row->order};

  return accounts;
}

static int
compare_dates (gconstpointer a, gconstpointer b)
{
  SafeguardDayNumber one = (*(const Change *const *)a)->act->moment.day;
  SafeguardDayNumber other = (*(const Change *const *)b)->act->moment.day;

  return (one > other) - (one < other);
}

/* Reversals come last on their date, so money that is cancelled and posted again is not late. */
static int
compare_changes (gconstpointer a, gconstpointer b)
{
  const Change *one = *(const Change *const *)a, *other = *(const Change *const *)b;
  int order = compare_dates (a, b);

  return order != 0 ? order
                    : (one->act->type == SAFEGUARD_FUND_INCOME_REVERSED)
                          - (other->act->type == SAFEGUARD_FUND_INCOME_REVERSED);
}

/* Pointers into @changes, in order of date. (transfer container) */
static GPtrArray *
sort_by_date (const GArray *changes, gboolean only_payments)
{
  GPtrArray *sorted = g_ptr_array_new ();

  for (guint i = 0; i < changes->len; i++)
    if (!only_payments || g_array_index (changes, Change, i).side == SAFEGUARD_ACCOUNT_PAID)
      g_ptr_array_add (sorted, &g_array_index (changes, Change, i));
  g_ptr_array_sort (sorted, compare_changes);

  return sorted;
}

/* --- waivers */

/* Returns the book's changes, in which a waiver with no amount forgives what was unpaid on its
 * date. It marks any that forgave too much in @marked, which may be NULL. (transfer full) */
static GArray *
resolve_waivers (const SafeguardBook *book, GArray *marked)
{
  GArray *changes = g_array_copy (book->changes);
  g_autoptr (GArray) accounts = copy_empty (book);
  g_autoptr (GPtrArray) payments = NULL;
  guint n_paid = 0;

  for (guint i = 0; i < changes->len; i++)
    {
      Change *change = &g_array_index (changes, Change, i);

      if (change->side == SAFEGUARD_ACCOUNT_PAID)
        continue;
      if (change->side == SAFEGUARD_ACCOUNT_FORGIVEN && change->act == change->original)
        {
          payments = payments != NULL ? payments : sort_by_date (changes, TRUE);
          while (n_paid < payments->len && compare_dates (&payments->pdata[n_paid], &change) <= 0)
            safeguard_accounts_apply (accounts, payments->pdata[n_paid++], 1);

          gint64 unpaid
              = safeguard_accounts_find (accounts, change->contributor, change->year)->unpaid;
          gboolean is_too_much = change->forgives_all
                                     ? unpaid == 0
                                     : safeguard_book_get_amount (book, change->act) > unpaid;

          if (change->forgives_all)
            change->pence = unpaid;
          if (is_too_much && marked != NULL)
            safeguard_accounts_find (marked, change->contributor, change->year)->is_overforgiven
                = TRUE;
        }
      safeguard_accounts_apply (accounts, change, 1);
    }

  return changes;
}

/* --- payments */

/* Applies @payment, and notes it on each promise that it pays. @unpaid has the amounts before. */
static void
apply_payment (GArray *accounts, const Change *payment, gint64 *unpaid)
{
  safeguard_accounts_apply (accounts, payment, 1);
  for (guint i = 0; i < accounts->len; i++)
    {
      SafeguardPromise *row = &g_array_index (accounts, SafeguardPromise, i);
      gboolean is_later = row->last_payment == NULL
                          || row->last_payment->moment.day <= payment->original->moment.day;

      if (row->unpaid + row->given_up < unpaid[i] && is_later)
        row->last_payment = payment->original;
      unpaid[i] = row->unpaid + row->given_up;
    }
}

/* A promise can be typed up after its payment, so the promises are all known from the start. */
static void
apply_all (GArray *accounts, const GArray *changes)
{
  g_autoptr (GPtrArray) payments = sort_by_date (changes, TRUE);
  g_autofree gint64 *unpaid = g_new0 (gint64, accounts->len);

  SAFEGUARD_ARRAY_FOREACH (const Change, change, changes)
    {
      SafeguardPromise *row = safeguard_accounts_find (accounts, change->contributor, change->year);

      if (change->side != SAFEGUARD_ACCOUNT_PAID)
        safeguard_accounts_apply (accounts, change, 1);
      if (change->side == SAFEGUARD_ACCOUNT_FORGIVEN && change->pence > 0)
        row->given_up_last = MAX (row->given_up_last, change->original->moment.day);
    }
  for (guint i = 0; i < accounts->len; i++)
    unpaid[i] = g_array_index (accounts, SafeguardPromise, i).pledged;
  for (guint i = 0; i < payments->len; i++)
    apply_payment (accounts, payments->pdata[i], unpaid);
}

/* --- due dates */

static int
compare_instalments (gconstpointer a, gconstpointer b)
{
  SafeguardDayNumber one = ((const SafeguardInstalment *)a)->day;
  SafeguardDayNumber other = ((const SafeguardInstalment *)b)->day;

  return (one > other) - (one < other);
}

/* From the newest `due` back, each dates its amount or all that is left. (transfer full) */
static GArray *
divide_promise (const SafeguardBook *source, const SafeguardPromise *promise)
{
  GArray *parts = g_array_new (FALSE, FALSE, sizeof (SafeguardInstalment));
  gint64 left = promise->pledged;

  for (guint i = source->dues->len; left > 0 && i-- > 0;)
    {
      const SafeguardFundAct *due = source->dues->pdata[i];

      if (due->contributor != promise->contributor
          || safeguard_fund_act_get_year (due) != promise->year)
        continue;

      gint64 pence = safeguard_book_get_amount (source, due);
      SafeguardInstalment part = {due->moment.day, pence > 0 ? MIN (pence, left) : left};

      g_array_append_val (parts, part);
      left -= part.pence;
    }
  g_array_sort (parts, compare_instalments);
  if (left > 0)
    g_array_append_vals (parts, &(SafeguardInstalment){0, left}, 1);

  return parts;
}

/* What was forgiven or paid meets the earliest date first. */
static void
meet_dates (SafeguardPromise *promise, GArray *parts, SafeguardDayNumber day)
{
  gint64 forgiven = promise->given_up, paid = promise->received;

  SAFEGUARD_ARRAY_FOREACH (SafeguardInstalment, part, parts)
    {
      gint64 excused = MIN (forgiven, part->pence), met = MIN (paid, part->pence - excused);
      gboolean is_dated = part->day != 0;

      promise->fallen_due += is_dated && part->day <= day ? part->pence : 0;
      forgiven -= excused;
      paid -= met;
      part->pence -= excused;
      part->unpaid = part->pence - met;
      promise->overdue += is_dated && part->day < day ? part->unpaid : 0;
      if (promise->payable == 0 && (is_dated || part->unpaid > 0))
        promise->due = part->day;
      if (part->day == promise->due)
        promise->payable += part->unpaid;
    }
  if (promise->overdue > 0)
    promise->payable = promise->overdue;
}

void
safeguard_book_close_accounts (SafeguardBook *self,
                               const SafeguardBook *source,
                               SafeguardDayNumber day)
{
  gboolean has_promises = FALSE;

  list_renamed (self, source);
  for (guint i = 0; i < source->accounts->len; i++)
    has_promises |= g_array_index (source->accounts, SafeguardPromise, i).pledged > 0;
  if (!has_promises)
    return;

  GArray *accounts = copy_empty (source);
  g_autoptr (GArray) changes = resolve_waivers (source, accounts);

  apply_all (accounts, changes);
  SAFEGUARD_ARRAY_FOREACH (SafeguardPromise, promise, accounts)
    {
      g_autoptr (GArray) parts = divide_promise (source, promise);

      meet_dates (promise, parts, day);
      promise->first_instalment = self->instalments->len;
      promise->n_instalments = parts->len;
      g_array_append_vals (self->instalments, parts->data, parts->len);
      if (promise->last_payment != NULL && self != source)
        g_ptr_array_add (self->acts,
                         safeguard_fund_act_ref ((SafeguardFundAct *)promise->last_payment));
    }
  g_array_unref (self->accounts);
  self->accounts = accounts;
}

const SafeguardInstalment *
safeguard_book_get_instalment (const SafeguardBook *self,
                               const SafeguardPromise *promise,
                               guint position)
{
  return &g_array_index (self->instalments, SafeguardInstalment,
                         promise->first_instalment + position);
}

/* --- the export */

static int
compare_memoranda (gconstpointer a, gconstpointer b)
{
  guint32 one = ((const SafeguardMemorandum *)a)->n_entries;
  guint32 other = ((const SafeguardMemorandum *)b)->n_entries;

  return (one > other) - (one < other);
}

GArray *
safeguard_book_list_memoranda (const SafeguardBook *self)
{
  GArray *memoranda = g_array_new (FALSE, FALSE, sizeof (SafeguardMemorandum));
  g_autoptr (GArray) accounts = copy_empty (self);
  g_autoptr (GArray) changes = resolve_waivers (self, NULL);
  g_autoptr (GPtrArray) sorted = sort_by_date (changes, FALSE);
  g_autofree gint64 *posted = g_new0 (gint64, self->funding->contributors->len + 1);

  for (guint i = 0; i < sorted->len; i++)
    {
      const Change *change = sorted->pdata[i];
      const int affected[]
          = {change->contributor,
             safeguard_accounts_find (accounts, change->contributor, change->year)->pays_for};

      safeguard_accounts_apply (accounts, change, 1);
      posted[change->contributor] += change->posted;
      for (guint j = 0; j < G_N_ELEMENTS (affected) && affected[j] >= 0; j++)
        {
          gint64 unpaid = safeguard_accounts_get_unpaid (accounts, affected[j]);
          SafeguardMemorandum memorandum
              = {change->act, change->n_entries, affected[j], unpaid - posted[affected[j]]};

          if (memorandum.pence != 0)
            g_array_append_val (memoranda, memorandum);
          posted[affected[j]] = unpaid;
        }
    }
  g_array_sort (memoranda, compare_memoranda);

  return memoranda;
}
