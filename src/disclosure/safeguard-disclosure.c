/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Collects counts and the sums between them, and chooses a method to suppress small numbers. */

/* A hidden count is safe if it could have another value: that is, if the hidden counts can change
 * together so that every sum still holds. Zeros are published, so no hidden count can go below 1.
 * The shape of the sums decides how such a change is found.
 *
 * There are usually several safe choices of counts to hide. Someone who has two different choices
 * for the same data can combine them. So a new version must hide every count that the last one hid,
 * and even the order in which ties are broken matters. */
#include "safeguard-disclosure-model-private.h"

SafeguardDisclosure *
safeguard_disclosure_new (guint threshold)
{
  SafeguardDisclosure *self = g_new0 (SafeguardDisclosure, 1);

  self->threshold = threshold;
  self->counts = g_new0 (Count, 1);
  self->n_counts = self->counts_capacity = 1;
  self->sums = g_array_new (FALSE, FALSE, sizeof (Sum));

  return self;
}

void
safeguard_disclosure_free (SafeguardDisclosure *self)
{
  g_free (self->counts);
  g_free (self->terms);
  g_array_unref (self->sums);
  g_free (self);
}

guint
safeguard_disclosure_add_count (SafeguardDisclosure *self, gint64 value, SafeguardRank rank)
{
  gboolean is_small = value > 0 && value < self->threshold;
  const Count count = {.value = value,
                       .series = 0,
                       .rank = (guint8)rank,
                       .is_secret = (guint8)is_small,
                       .is_hidden = (guint8)is_small};

  if (value == 0 && rank != SAFEGUARD_RANK_UNPUBLISHED)
    return 0;
  if (self->n_counts == self->counts_capacity)
    {
      self->counts_capacity *= 2;
      self->counts = g_renew (Count, self->counts, self->counts_capacity);
    }
  self->counts[self->n_counts] = count;

  return self->n_counts++;
}

void
safeguard_disclosure_set_rank (SafeguardDisclosure *self, guint id, SafeguardRank rank)
{
  get_count (self, id)->rank = (guint8)rank;
}

void
safeguard_disclosure_set_series (SafeguardDisclosure *self, guint id, guint series)
{
  get_count (self, id)->series = series;
  self->n_series = MAX (self->n_series, series);
}

void
safeguard_disclosure_hide (SafeguardDisclosure *self, guint id)
{
  if (id != 0)
    get_count (self, id)->is_secret = get_count (self, id)->is_hidden = TRUE;
}

gint64
safeguard_disclosure_add_term (SafeguardDisclosure *self, guint id, int sign)
{
  if (self->n_terms == self->terms_capacity)
    {
      self->terms_capacity = 2 * self->terms_capacity + 1;
      self->terms = g_renew (Term, self->terms, self->terms_capacity);
    }
  if (id != 0)
    self->terms[self->n_terms++] = (Term){id, sign};
  self->current.remainder += sign * get_count (self, id)->value;

  return self->current.remainder;
}

void
safeguard_disclosure_end_sum (SafeguardDisclosure *self)
{
  self->current.end = self->n_terms;
  if (self->current.end > self->current.first)
    g_array_append_val (self->sums, self->current);
  self->current = (Sum){self->n_terms, 0, 0};
}

void
safeguard_disclosure_cancel_sum (SafeguardDisclosure *self)
{
  self->n_terms = self->current.first;
  self->current.remainder = 0;
}

void
safeguard_disclosure_end_difference (SafeguardDisclosure *self)
{
  if (ABS (self->current.remainder) < self->threshold)
    safeguard_disclosure_end_sum (self);
  else
    safeguard_disclosure_cancel_sum (self);
}

void
safeguard_disclosure_set_sum_finder (SafeguardDisclosure *self,
                                     SafeguardSumFinder finder,
                                     gpointer user_data)
{
  self->finder = finder;
  self->finder_data = user_data;
}

void
safeguard_disclosure_suppress (SafeguardDisclosure *self)
{
  g_assert (self->n_series == 0 || self->finder == NULL);

  if (self->n_series > 0)
    safeguard_disclosure_protect_series (self);
  else if (self->finder != NULL || !safeguard_disclosure_protect_by_cycles (self))
    safeguard_disclosure_protect_by_search (self);
}

gboolean
safeguard_disclosure_is_hidden (const SafeguardDisclosure *self, guint id)
{
  return get_count (self, id)->is_hidden;
}
