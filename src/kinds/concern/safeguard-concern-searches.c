/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the worries that pass a test, without testing every worry again for each entry.
 *
 * A search remembers the worries that failed. It tests one again only after that worry has changed
 * or a task has been resumed. So nothing else may turn a failure into a pass. */
#include "safeguard-concern-internal.h"

#include <string.h>

#define WORD_BITS 64

/* One test, for one fact. */
struct _SafeguardWorrySearch
{
  SafeguardWorryTest test;
  guint64 *failed; /* a bit for each worry */
  guint n_words;
  guint n_retests, n_resumed; /* how many of each it has allowed for */
  SafeguardWorrySearch *next; /* for the same fact */
};

static guint64
get_bit (guint position)
{
  return G_GUINT64_CONSTANT (1) << (position % WORD_BITS);
}

static void
catch_up (SafeguardWorrySearch *self, const SafeguardConcernFile *file)
{
  const GArray *retests = file->searches.retests;
  guint n_words = file->worries->len / WORD_BITS + 1;

  if (n_words > self->n_words)
    {
      self->failed = g_renew (guint64, self->failed, n_words);
      memset (self->failed + self->n_words, 0, (n_words - self->n_words) * sizeof (guint64));
      self->n_words = n_words;
    }
  if (self->n_resumed != file->casework->n_resumed)
    memset (self->failed, 0, self->n_words * sizeof (guint64));
  self->n_resumed = file->casework->n_resumed;
  for (; self->n_retests < retests->len; self->n_retests++)
    {
      guint position = g_array_index (retests, guint, self->n_retests);

      self->failed[position / WORD_BITS] &= ~get_bit (position);
    }
}

static SafeguardWorrySearch *
get_search (SafeguardConcernFile *file, SafeguardWorryTest test, guint fact)
{
  SafeguardWorrySearches *all = &file->searches;

  if (all->by_fact == NULL)
    {
      all->by_fact = g_new0 (SafeguardWorrySearch *,
                             safeguard_vocabulary_get_n_facts (file->thresholds->vocabulary));
      all->retests = g_array_new (FALSE, FALSE, sizeof (guint));
    }

  SafeguardWorrySearch **place = &all->by_fact[fact];

  while (*place != NULL && (*place)->test != test)
    place = &(*place)->next;
  if (*place == NULL)
    {
      *place = g_new0 (SafeguardWorrySearch, 1);
      (*place)->test = test;
      (*place)->n_retests = all->retests->len;
    }
  catch_up (*place, file);
  return *place;
}

static gboolean
try_worry (SafeguardWorrySearch *self, SafeguardConcernFile *file, guint fact, guint position)
{
  const SafeguardWorry *worry = file->worries->pdata[position];
  guint64 *word = &self->failed[position / WORD_BITS];

  if ((*word & get_bit (position)) != 0)
    return FALSE;
  if (self->test (file, worry, fact))
    return TRUE;
  /* The entry that changed a worry can still change it further, or start its tasks. */
  if (worry->changed_by != file->casework->entry)
    *word |= get_bit (position);
  return FALSE;
}

/* Whether every worry has failed in the word that has @position. */
static gboolean
has_word_failed (const SafeguardWorrySearch *self, guint position)
{
  return self->failed[position / WORD_BITS] == G_MAXUINT64;
}

guint
safeguard_concern_find_next_worry (
    SafeguardConcernFile *file, SafeguardWorryTest test, guint fact, guint from, guint end)
{
  SafeguardWorrySearch *search = get_search (file, test, fact);

  for (guint i = from; i < end; i++)
    {
      guint64 untested = ~search->failed[i / WORD_BITS] >> (i % WORD_BITS);

      if (untested == 0)
        {
          i |= WORD_BITS - 1;
          continue;
        }
      i += (guint)__builtin_ctzll (untested);
      if (i >= end)
        break;
      if (safeguard_worry_is_follower (file->worries->pdata[i]))
        search->failed[i / WORD_BITS] |= get_bit (i);
      else if (try_worry (search, file, fact, i))
        return i;
    }
  return end;
}

guint
safeguard_concern_find_last_worry (SafeguardConcernFile *file, SafeguardWorryTest test, guint fact)
{
  SafeguardWorrySearch *search = get_search (file, test, fact);

  for (guint i = file->worries->len; i-- > 0;)
    if (has_word_failed (search, i))
      i -= i % WORD_BITS;
    else if (try_worry (search, file, fact, i))
      return i;
  return file->worries->len;
}

void
safeguard_concern_retest_worry (SafeguardConcernFile *file, SafeguardWorry *worry)
{
  worry->changed_by = file->casework->entry;
  if (file->searches.retests != NULL)
    g_array_append_val (file->searches.retests, worry->position);
}

void
safeguard_concern_clear_searches (SafeguardConcernFile *file)
{
  SafeguardWorrySearches *all = &file->searches;

  if (all->by_fact == NULL)
    return;
  for (guint i = safeguard_vocabulary_get_n_facts (file->thresholds->vocabulary); i-- > 0;)
    for (SafeguardWorrySearch *search = all->by_fact[i], *next; search != NULL; search = next)
      {
        next = search->next;
        g_free (search->failed);
        g_free (search);
      }
  g_clear_pointer (&all->by_fact, g_free);
  g_clear_pointer (&all->retests, g_array_unref);
}
