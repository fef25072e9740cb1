/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-ratings-private.h"

static guint
hash_rating (gconstpointer data)
{
  const SafeguardRating *rating = data;

  return g_direct_hash (rating->provision) * 1000003
         ^ (rating->by != NULL ? g_str_hash (rating->by) : 0);
}

static gboolean
equal_ratings (gconstpointer a, gconstpointer b)
{
  const SafeguardRating *first = a, *second = b;

  return first->provision == second->provision && g_strcmp0 (first->by, second->by) == 0;
}

static void
free_rating (gpointer data)
{
  SafeguardRating *rating = data;

  g_clear_object (&rating->event);
  g_free (rating);
}

SafeguardRatings *
safeguard_ratings_new (void)
{
  SafeguardRatings *self = g_new0 (SafeguardRatings, 1);

  self->index = g_hash_table_new_full (hash_rating, equal_ratings, free_rating, NULL);
  self->texts = g_string_chunk_new (256);

  return self;
}

void
safeguard_ratings_free (SafeguardRatings *self)
{
  g_hash_table_unref (self->index);
  g_string_chunk_free (self->texts);
  g_free (self);
}

const SafeguardRating *
safeguard_ratings_find (const SafeguardRatings *self, SafeguardProvision *provision, const char *by)
{
  const SafeguardRating key = {.provision = provision, .by = by};

  return g_hash_table_lookup (self->index, &key);
}

/* Finds or adds the rating, and makes it the latest. */
static SafeguardRating *
touch (SafeguardRatings *self, SafeguardProvision *provision, const char *by)
{
  SafeguardRating *rating = (SafeguardRating *)safeguard_ratings_find (self, provision, by);

  if (rating != NULL)
    g_queue_unlink (&self->all, &rating->link);
  else
    {
      rating = g_new0 (SafeguardRating, 1);
      rating->provision = provision;
      rating->by = by != NULL ? g_string_chunk_insert_const (self->texts, by) : NULL;
      rating->link.data = rating;
      g_hash_table_add (self->index, rating);
    }
  g_queue_push_tail_link (&self->all, &rating->link);

  return rating;
}

void
safeguard_ratings_set (SafeguardRatings *self,
                       SafeguardProvision *provision,
                       const char *by,
                       const char *rating,
                       SafeguardEvent *event)
{
  SafeguardRating *entry = touch (self, provision, by);

  if (entry->moderated != NULL && g_strcmp0 (rating, entry->rating) != 0)
    entry->is_revised = !g_str_equal (rating, entry->moderated);
  entry->rating = g_string_chunk_insert_const (self->texts, rating);
  g_set_object (&entry->event, event);
}

void
safeguard_ratings_moderate (SafeguardRatings *self,
                            SafeguardProvision *provision,
                            const char *by,
                            const char *rating)
{
  SafeguardRating *entry = touch (self, provision, by);

  entry->moderated = g_string_chunk_insert_const (self->texts, rating);
  entry->is_revised = FALSE;
}

gboolean
safeguard_rating_is_moderated (const SafeguardRating *self)
{
  return self->moderated != NULL && !self->is_revised;
}
