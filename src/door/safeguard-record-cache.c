/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Caches records between requests, so that a long one is not parsed again for each event. */
#include "safeguard-record-cache-private.h"
#include "safeguard-ids-private.h"

#include <string.h>

/* The record that was used last is held whatever its size. */
#define MAX_RECORDS 64
#define MAX_EVENTS 500000
/* These are counted separately, so that short records and results do not push out long ones. */
#define MAX_BRIEF 8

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

static GPtrArray *
new_list (void)
{
  return g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_held_record_free);
}

/* The record that was used last is at the end. The lock must be held. */
static GPtrArray *
peek_list (SafeguardDoor *door)
{
  GQuark quark = held_quark ();
  GPtrArray *list = g_object_get_qdata (G_OBJECT (door), quark);

  if (list == NULL)
    g_object_set_qdata_full (G_OBJECT (door), quark, list = new_list (),
                             (GDestroyNotify)g_ptr_array_unref);

  return list;
}

SafeguardHeldRecord *
safeguard_door_take_held (SafeguardDoor *door, const char *token)
{
  SafeguardHeldRecord *found = NULL;

  G_LOCK (held);
  GPtrArray *list = peek_list (door);

  for (guint i = list->len; found == NULL && i > 0; i--)
    if (strcmp (((SafeguardHeldRecord *)list->pdata[i - 1])->token, token) == 0)
      found = g_ptr_array_steal_index (list, i - 1);
  G_UNLOCK (held);

  return found;
}

void
safeguard_door_drop_held (SafeguardDoor *door, const char *id)
{
  g_autoptr (GPtrArray) dropped = new_list (); /* freed outside the lock */

  G_LOCK (held);
  GPtrArray *list = peek_list (door);

  for (guint i = list->len; i-- > 0;)
    if (g_str_equal (safeguard_area_record_get_id (((SafeguardHeldRecord *)list->pdata[i])->record),
                     id))
      g_ptr_array_add (dropped, g_ptr_array_steal_index (list, i));
  G_UNLOCK (held);
}

void
safeguard_door_hold (SafeguardDoor *door, SafeguardHeldRecord *held)
{
  g_autoptr (GPtrArray) dropped = new_list (); /* freed outside the lock */
  gsize n_events = held->n_events = safeguard_area_record_get_revision (held->record);
  guint n_alike = 1, max_alike = held->is_brief ? MAX_BRIEF : MAX_RECORDS;

  G_LOCK (held);
  GPtrArray *list = peek_list (door);

  for (guint i = list->len; i > 0; i--)
    {
      const SafeguardHeldRecord *other = list->pdata[i - 1];

      if (other->is_brief == held->is_brief
          && ((n_events += other->n_events) > MAX_EVENTS || ++n_alike > max_alike))
        g_ptr_array_add (dropped, g_ptr_array_steal_index (list, i - 1));
    }
  g_ptr_array_add (list, held);
  G_UNLOCK (held);
}
