/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Caches the reading of a note, so that one request does not read it twice. */
#include "safeguard-readings-private.h"

#define KEY "safeguard-note-readings"

static void
free_reading (gpointer reading)
{
  g_ptr_array_unref (((SafeguardNoteReading *)reading)->taken);
  g_free (reading);
}

static GHashTable *
ensure_table (GObject *owner)
{
  if (g_object_get_data (owner, KEY) == NULL)
    g_object_set_data_full (owner, KEY,
                            g_hash_table_new_full (g_str_hash, g_str_equal, g_free, free_reading),
                            (GDestroyNotify)g_hash_table_unref);

  return g_object_get_data (owner, KEY);
}

static SafeguardNoteReading
read_now (const char *text)
{
  SafeguardNoteReading reading;

  reading.taken
      = safeguard_words_read_as (text, SAFEGUARD_READ_NOTE, &reading.traits, &reading.news);

  return reading;
}

SafeguardNoteReading
safeguard_readings_read (gpointer owner, const char *text)
{
  if (owner == NULL)
    return read_now (text);

  GHashTable *table = ensure_table (owner);
  g_autofree char *key = g_strstrip (g_strdup (text));
  SafeguardNoteReading *reading = g_hash_table_lookup (table, key);

  if (reading == NULL)
    {
      reading = g_new (SafeguardNoteReading, 1);
      *reading = read_now (key);
      g_hash_table_insert (table, g_steal_pointer (&key), reading);
    }
  g_ptr_array_ref (reading->taken);

  return *reading;
}

void
safeguard_readings_share (gpointer owner, gpointer other)
{
  g_object_set_data_full (other, KEY, g_hash_table_ref (ensure_table (owner)),
                          (GDestroyNotify)g_hash_table_unref);
}
