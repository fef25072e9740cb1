/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the omitted record that a new record may be, under another id. */
#include "safeguard-night-internal.h"

#include "area/safeguard-area-private.h"

/* "C-004217" and "c4217" have the same key. (transfer full) */
static char *
make_id_key (const char *id)
{
  GString *key = g_string_new (NULL);
  gboolean is_in_number = FALSE;

  for (const char *c = id; *c != '\0'; c++)
    {
      if (*c == '0' && !is_in_number)
        continue;
      /* "1-23" is not "12-3". */
      if (g_ascii_isdigit (*c) && !is_in_number)
        g_string_append_c (key, ' ');
      is_in_number = g_ascii_isdigit (*c);
      if (g_ascii_isalnum (*c) || (guchar)*c >= 0x80)
        g_string_append_c (key, g_ascii_tolower (*c));
    }

  return g_string_free (key, FALSE);
}

/* (transfer full) */
static char *
make_row_key (const SafeguardLoggedRow *row)
{
  return g_strdup_printf ("%u %s %s", safeguard_event_get_day_number (row->version),
                          safeguard_event_get_event_type (row->version), row->id);
}

void
safeguard_night_plan_remember_omitted (SafeguardNightPlan *self,
                                       SafeguardPlannedRecord *planned,
                                       const SafeguardFeedLog *log)
{
  SAFEGUARD_FEED_LOG_FOREACH_CURRENT (row, log)
  {
    g_hash_table_insert (self->omitted_ids, make_id_key (planned->id), planned);
    g_hash_table_insert (self->omitted_rows, make_row_key (row), planned);
    return;
  }
}

/* Whether @log has a row with the type and date of each row of @old. */
static gboolean
covers (const SafeguardNight *self, const SafeguardFeedLog *log, const SafeguardPlannedRecord *old)
{
  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_load_file (self->options->area, old->path, NULL);
  g_autoptr (GHashTable) keys = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_auto (SafeguardFeedLog) old_log = {NULL};

  if (record == NULL || !safeguard_area_record_is_fed (record))
    return FALSE;
  SAFEGUARD_FEED_LOG_FOREACH_CURRENT (row, log)
  {
    g_hash_table_add (keys, safeguard_night_make_day_key (row->version, 0));
  }
  safeguard_feed_log_init (&old_log, SAFEGUARD_RECORD (record)->events);
  SAFEGUARD_FEED_LOG_FOREACH_CURRENT (row, &old_log)
  {
    g_autofree char *key = safeguard_night_make_day_key (row->version, 0);

    if (!g_hash_table_contains (keys, key))
      return FALSE;
  }

  return TRUE;
}

void
safeguard_night_plan_find_old_id (SafeguardNightPlan *self,
                                  SafeguardPlannedRecord *planned,
                                  SafeguardAreaRecord *record)
{
  g_autofree char *id_key = make_id_key (planned->id);
  SafeguardPlannedRecord *old = g_hash_table_lookup (self->omitted_ids, id_key);
  g_auto (SafeguardFeedLog) log = {NULL};

  safeguard_feed_log_init (&log, SAFEGUARD_RECORD (record)->events);
  if (old != NULL)
    {
      old->new_id = planned->id;
      old->is_respelt = planned->looks_like_old = TRUE;
      old->is_covered = covers (self->night, &log, old);
      self->night->tally.n_respelt_ids++;
      return;
    }
  SAFEGUARD_FEED_LOG_FOREACH_CURRENT (row, &log)
  {
    g_autofree char *key = make_row_key (row);

    old = g_hash_table_lookup (self->omitted_rows, key);
    if (old == NULL || old->new_id != NULL || !covers (self->night, &log, old))
      continue;
    old->new_id = planned->id;
    old->is_covered = planned->looks_like_old = TRUE;
    self->night->tally.n_moved++;
    return;
  }
}
