/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Caches records between requests, so that a long one is not parsed again for each event.
 *
 * A caller cannot say when it has finished with a record, because Node.js runs no finaliser during
 * a loop. So the latest few are held, and any other only if the caller has come back to it before.
 * That one is held for twice as long as the caller stayed away. Time is counted in requests. */
#include "safeguard-record-cache-private.h"

#include "area/safeguard-area-private.h"
#include "safeguard-ids-private.h"

/* The record that was used last is held whatever its size. */
#define MAX_RECENT 64
#define MAX_RECENT_EVENTS 500000
/* Each older record counts as 10 more events, so that short records are limited too. */
#define MAX_OLDER_EVENTS 2000000
#define RECORD_OVERHEAD 10
/* These are counted separately, so that short records and results do not push out long ones. */
#define MAX_BRIEF 8
/* A caller sends a missing record at once, so only a few are awaited together. */
#define MAX_MISSES 64

/* A record that was asked for after it had been dropped. */
typedef struct
{
  guint id_hash;
  guint64 absence;
} Miss;

typedef struct
{
  guint64 clock;
  GHashTable *by_token; /* owns the records */
  GQueue recent, brief; /* the latest is at the tail */
  GSequence *expected;  /* the others, in the order in which they will be dropped */
  gsize expected_size;  /* in events */
  Miss misses[MAX_MISSES];
  guint next_miss;
} Cache;

G_LOCK_DEFINE_STATIC (held);
SAFEGUARD_DEFINE_QUARK (held_quark, "safeguard-held-records")

void
safeguard_held_record_free (SafeguardHeldRecord *self)
{
  g_clear_object (&self->record);
  g_clear_object (&self->result);
  g_free (self->token);
  g_free (self);
}

static void
free_cache (gpointer data)
{
  Cache *self = data;

  g_sequence_free (self->expected);
  g_hash_table_unref (self->by_token);
  g_free (self);
}

/* The lock must be held. */
static Cache *
peek_cache (SafeguardDoor *door)
{
  Cache *self = g_object_get_qdata (G_OBJECT (door), held_quark ());

  if (self != NULL)
    return self;
  self = g_new0 (Cache, 1);
  self->by_token = g_hash_table_new_full (g_str_hash, g_str_equal, NULL,
                                          (GDestroyNotify)safeguard_held_record_free);
  self->expected = g_sequence_new (NULL);
  g_object_set_qdata_full (G_OBJECT (door), held_quark (), self, free_cache);

  return self;
}

static GQueue *
peek_queue (Cache *self, const SafeguardHeldRecord *held)
{
  return held->is_brief ? &self->brief : &self->recent;
}

/* (transfer full) */
static SafeguardHeldRecord *
steal (Cache *self, SafeguardHeldRecord *held)
{
  if (held->place != NULL)
    {
      g_sequence_remove (g_steal_pointer (&held->place));
      self->expected_size -= held->n_events + RECORD_OVERHEAD;
    }
  else
    g_queue_unlink (peek_queue (self, held), &held->link);
  g_hash_table_steal (self->by_token, held->token);

  return held;
}

/* --- tokens */

static guint
hash_id (const SafeguardHeldRecord *held)
{
  return g_str_hash (safeguard_area_record_get_id (held->record));
}

/* A token says when it was made and for which record, so a dropped record needs no memory. */
void
safeguard_door_ensure_token (SafeguardDoor *door, SafeguardHeldRecord *held)
{
  if (held->token != NULL)
    return;

  g_autofree char *random = safeguard_make_random_id ();

  G_LOCK (held);
  guint64 now = peek_cache (door)->clock;
  G_UNLOCK (held);

  held->token = g_strdup_printf ("%" G_GUINT64_FORMAT "-%u-%s", now, hash_id (held), random);
}

static void
note_miss (Cache *self, const char *token)
{
  char *end;
  guint64 made = g_ascii_strtoull (token, &end, 10);

  if (*end == '-' && made < self->clock)
    self->misses[self->next_miss++ % MAX_MISSES]
        = (Miss){(guint)g_ascii_strtoull (end + 1, NULL, 10), self->clock - made};
}

/* How long the caller stayed away from @held, if it has had to send it again. Otherwise 0. */
static guint64
take_miss (Cache *self, const SafeguardHeldRecord *held)
{
  guint id_hash = hash_id (held);
  guint64 absence = 0;

  for (Miss *miss = self->misses; miss < self->misses + MAX_MISSES; miss++)
    if (miss->id_hash == id_hash)
      {
        absence = MAX (absence, miss->absence);
        miss->absence = 0;
      }

  return absence;
}

/* --- holding and dropping */

SafeguardHeldRecord *
safeguard_door_take_held (SafeguardDoor *door, const char *token)
{
  G_LOCK (held);
  Cache *self = peek_cache (door);
  SafeguardHeldRecord *found = g_hash_table_lookup (self->by_token, token);

  if (found == NULL)
    note_miss (self, token);
  else
    {
      steal (self, found);
      found->longest_absence = MAX (found->longest_absence, self->clock - found->last_used);
    }
  G_UNLOCK (held);

  return found;
}

void
safeguard_door_drop_held (SafeguardDoor *door, const char *id)
{
  g_autoslist (SafeguardHeldRecord) dropped = NULL; /* freed outside the lock */
  GHashTableIter iter;
  gpointer other;

  G_LOCK (held);
  Cache *self = peek_cache (door);

  g_hash_table_iter_init (&iter, self->by_token);
  while (g_hash_table_iter_next (&iter, NULL, &other))
    if (g_str_equal (safeguard_area_record_get_id (((SafeguardHeldRecord *)other)->record), id))
      dropped = g_slist_prepend (dropped, other);
  for (const GSList *link = dropped; link != NULL; link = link->next)
    steal (self, link->data);
  G_UNLOCK (held);
}

static guint64
get_expiry (const SafeguardHeldRecord *held)
{
  return held->last_used + (held->is_brief ? 0 : 2 * held->longest_absence);
}

static int
compare_expiries (gconstpointer a, gconstpointer b, gpointer unused)
{
  return (get_expiry (a) > get_expiry (b)) - (get_expiry (a) < get_expiry (b));
}

/* Moves the oldest records out of @queue. Their results, which are much larger, go to @results. */
static void
trim (Cache *self, GQueue *queue, guint max_length, GSList **results)
{
  gsize n_events = 0;

  for (const GList *link = queue->head; link != NULL; link = link->next)
    n_events += ((const SafeguardHeldRecord *)link->data)->n_events;
  while (queue->length > max_length || (queue->length > 1 && n_events > MAX_RECENT_EVENTS))
    {
      SafeguardHeldRecord *oldest = g_queue_pop_head_link (queue)->data;

      n_events -= oldest->n_events;
      if (oldest->result != NULL)
        *results = g_slist_prepend (*results, g_steal_pointer (&oldest->result));
      oldest->place = g_sequence_insert_sorted (self->expected, oldest, compare_expiries, NULL);
      self->expected_size += oldest->n_events + RECORD_OVERHEAD;
    }
}

static void
drop_expired (Cache *self, GSList **dropped)
{
  while (!g_sequence_is_empty (self->expected))
    {
      SafeguardHeldRecord *first = g_sequence_get (g_sequence_get_begin_iter (self->expected));

      if (get_expiry (first) > self->clock)
        return;
      *dropped = g_slist_prepend (*dropped, steal (self, first));
    }
}

/* Drops those that are needed last, so a caller with too many records still finds most of them. */
static void
drop_excess (Cache *self, GSList **dropped)
{
  while (self->expected_size > MAX_OLDER_EVENTS)
    {
      GSequenceIter *last = g_sequence_iter_prev (g_sequence_get_end_iter (self->expected));

      *dropped = g_slist_prepend (*dropped, steal (self, g_sequence_get (last)));
    }
}

void
safeguard_door_hold (SafeguardDoor *door, SafeguardHeldRecord *held)
{
  /* These are freed outside the lock. */
  g_autoslist (SafeguardHeldRecord) dropped = NULL;
  g_autoslist (SafeguardResult) results = NULL;

  held->n_events = safeguard_area_record_get_revision (held->record);
  held->link.data = held;

  G_LOCK (held);
  Cache *self = peek_cache (door);
  GQueue *queue = peek_queue (self, held);
  guint64 absence = held->is_brief ? 0 : take_miss (self, held);

  held->longest_absence = MAX (held->longest_absence, absence);
  held->last_used = ++self->clock;
  g_hash_table_insert (self->by_token, held->token, held);
  g_queue_push_tail_link (queue, &held->link);
  trim (self, queue, held->is_brief ? MAX_BRIEF : MAX_RECENT, &results);
  drop_expired (self, &dropped);
  drop_excess (self, &dropped);
  G_UNLOCK (held);
}
