/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Counts the rows that a night's plan would lose. */
#include "safeguard-night-internal.h"

#include "casework/safeguard-casework-private.h"

/* Older rows leave many exports every night, as the years that they cover move on. */
static constexpr guint RECENT_DAYS = 396;

gboolean
safeguard_night_is_recent (const SafeguardNight *self, SafeguardEvent *event)
{
  return safeguard_event_get_day_number (event) + RECENT_DAYS >= self->now.day;
}

/* Returns NULL unless @event is recent. */
static SafeguardTypeTally *
find_tally (SafeguardNight *self, SafeguardEvent *event)
{
  if (!safeguard_night_is_recent (self, event))
    return NULL;

  const char *type = safeguard_event_get_event_type (event);
  SafeguardTypeTally *tally = g_hash_table_lookup (self->tally.types, type);

  if (tally == NULL)
    g_hash_table_insert (self->tally.types, g_strdup (type),
                         tally = g_new0 (SafeguardTypeTally, 1));

  return tally;
}

void
safeguard_night_count_stored (SafeguardNight *self,
                              SafeguardPlannedRecord *planned,
                              const SafeguardFeedLog *log)
{
  SAFEGUARD_FEED_LOG_FOREACH_CURRENT (row, log)
  {
    SafeguardTypeTally *tally = find_tally (self, row->version);

    planned->n_rows++;
    if (tally != NULL && tally->last_having != planned)
      {
        tally->last_having = planned;
        tally->n_having++;
      }
  }
}

void
safeguard_night_count_skipped (SafeguardNight *self)
{
  for (guint i = 0; i < self->records->len; i++)
    {
      SafeguardPlannedRecord *planned = self->records->pdata[i];
      g_autoptr (GBytes) text = NULL;
      /* A record that has gone since is not counted, which can only hold the night. */
      g_autoptr (SafeguardAreaRecord) record
          = planned->is_skipped ? safeguard_night_open_record (self, planned, &text, NULL) : NULL;
      g_auto (SafeguardFeedLog) log = {NULL};

      if (record == NULL || !safeguard_area_record_is_fed (record))
        continue;
      safeguard_feed_log_init (&log, SAFEGUARD_RECORD (record)->events);
      planned->n_rows = 0;
      safeguard_night_count_stored (self, planned, &log);
    }
}

char *
safeguard_night_make_day_key (SafeguardEvent *event, int days_later)
{
  return g_strdup_printf ("%d %s", (int)safeguard_event_get_day_number (event) + days_later,
                          safeguard_event_get_event_type (event));
}

/* The dates and types of the rows that are new tonight. (transfer full) */
static GHashTable *
list_added (SafeguardAreaRecord *record, const SafeguardFeedLog *before)
{
  GHashTable *added = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_auto (SafeguardFeedLog) after = {NULL};

  safeguard_feed_log_init (&after, SAFEGUARD_RECORD (record)->events);
  SAFEGUARD_FEED_LOG_FOREACH_CURRENT (row, &after)
  {
    if (!g_hash_table_contains (before->by_id, row->id))
      g_hash_table_add (added, safeguard_night_make_day_key (row->version, 0));
  }

  return added;
}

static gboolean
is_entered_again (SafeguardEvent *lost, GHashTable *added)
{
  int most = (int)safeguard_feed_get_news_days ();

  for (int days = -most; days <= most; days++)
    {
      g_autofree char *key = safeguard_night_make_day_key (lost, days);

      if (g_hash_table_contains (added, key))
        return TRUE;
    }

  return FALSE;
}

static void
count_losing (SafeguardNight *self, const SafeguardPlannedRecord *planned, SafeguardEvent *lost)
{
  SafeguardTypeTally *tally = find_tally (self, lost);

  if (tally == NULL || tally->last_losing == planned)
    return;
  tally->last_losing = planned;
  tally->n_losing++;
}

static gboolean
has_ambiguous_date (const SafeguardNight *self, const char *id)
{
  const SafeguardSourceRecord *rows = g_hash_table_lookup (self->source.by_id, id);

  return rows != NULL && rows->has_ambiguous_date;
}

gboolean
safeguard_night_is_settled (const SafeguardNight *self, const char *id, const char *row)
{
  const SafeguardSourceRecord *given = g_hash_table_lookup (self->source.by_id, id);

  return given != NULL && given->settled != NULL
         && g_ptr_array_find_with_equal_func (given->settled, row, g_str_equal, NULL);
}

void
safeguard_night_plan_count_losses (const SafeguardNightPlan *self,
                                   const SafeguardPlannedRecord *planned,
                                   SafeguardAreaRecord *record,
                                   const SafeguardFeedLog *before,
                                   SafeguardTable *table)
{
  SafeguardNightTally *tally = &self->night->tally;
  gboolean counts_missing = !safeguard_night_accepts (self->night, planned->id)
                            && (!planned->is_omitted || self->night->source.is_mapped)
                            && !g_hash_table_contains (self->known_gaps, planned->id);
  g_autoptr (GHashTable) added = NULL;
  gboolean is_amended = FALSE;

  for (guint i = 0; i < safeguard_table_get_n_rows (table); i++)
    {
      if (safeguard_sync_table_has_outcome (table, i, "left"))
        continue;

      const SafeguardLoggedRow *old = g_hash_table_lookup (
          before->by_id, safeguard_sync_table_get (table, i, SAFEGUARD_SYNC_COLUMN_ROW));
      gboolean is_rejected = safeguard_sync_table_has_outcome (table, i, "rejected");

      if (old == NULL || !old->is_current)
        {
          tally->n_rejected_new_rows += is_rejected;
          safeguard_merges_add_gain (
              self->merges, planned, record,
              safeguard_sync_table_get (table, i, SAFEGUARD_SYNC_COLUMN_ROW));
        }
      else if (safeguard_sync_table_has_outcome (table, i, "changed")
               || g_strcmp0 (safeguard_sync_table_get (table, i, SAFEGUARD_SYNC_COLUMN_WHY),
                             "blanked")
                      == 0)
        is_amended = TRUE;
      else if (is_rejected && safeguard_event_peek_feed_mark (old->version)->rejected == NULL)
        {
          is_amended = TRUE;
          tally->n_spoiled_rows++;
          count_losing (self->night, planned, old->version);
        }
      else if (!is_rejected && counts_missing
               && !safeguard_night_is_settled (self->night, planned->id, old->id))
        {
          tally->n_lost_rows++;
          if (added == NULL)
            added = list_added (record, before);
          if (!is_entered_again (old->version, added))
            count_losing (self->night, planned, old->version);
        }
    }
  tally->n_redated += is_amended && has_ambiguous_date (self->night, planned->id);
}
