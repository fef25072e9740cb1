/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Marks the records that are finished, and skips those whose marks still apply. */
#include "safeguard-night-internal.h"

#include "links/safeguard-links-private.h"
#include "safeguard-finished-private.h"

/* A mark lasts for at least this long, and at most twice as long. So every record is evaluated from
 * time to time, and only a few of them on any one night. */
static constexpr guint MIN_MARK_DAYS = 28;

void
safeguard_night_load_marks (SafeguardNight *self)
{
  const SafeguardFolderSync *options = self->options;

  if (safeguard_kind_find (options->kind, NULL) != &safeguard_kind_concern)
    return;
  self->rules = safeguard_finished_digest_rules (safeguard_area_peek_catalogue (options->area),
                                                 self->now.day);
  if (self->rules == NULL)
    return;

  g_autofree char *state = safeguard_night_make_state_path (self, "");
  g_autofree char *folder = g_path_get_dirname (state), *feed = g_path_get_basename (state);

  self->marks = safeguard_finished_marks_load (folder, feed, self->rules, G_MAXSIZE);
  self->has_state_file = g_stat (state, &self->state_file) == 0;
}

/* A mark is for a record that the export has, and that nothing else about the night names. */
static gboolean
may_have_mark (const SafeguardNightPlan *self, const SafeguardPlannedRecord *planned)
{
  const SafeguardNight *night = self->night;
  const SafeguardSourceRecord *given = g_hash_table_lookup (night->source.by_id, planned->id);

  return night->marks != NULL && given != NULL && given->problems == NULL && !planned->is_moved
         && !safeguard_night_accepts (night, planned->id)
         && !g_hash_table_contains (self->awaited, planned->id);
}

/* Of everything that the sync of the record is given, apart from `live-from`. (transfer full) */
static char *
digest_source (const SafeguardNight *self, const SafeguardPlannedRecord *planned, const char *rows)
{
  const SafeguardSourceRecord *given = g_hash_table_lookup (self->source.by_id, planned->id);
  const char *const texts[]
      = {given->team, given->worker, given->shown_id, given->also_with, given->may_be_due};
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();

  safeguard_json_begin_array (json);
  safeguard_json_put_boolean (json, self->source.is_mapped);
  safeguard_json_begin_object (json);
  safeguard_night_write_given_gaps (self, json);
  safeguard_json_add_integer (json, "last-seen", given->last_seen);
  safeguard_json_add_integer (json, "team-from", given->team_from);
  safeguard_json_end_object (json);
  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    safeguard_json_put_text (json, texts[i]);
  safeguard_json_put_text (json, given->other_readings != NULL ? given->other_readings->str : NULL);
  for (guint i = 0; given->settled != NULL && i < given->settled->len; i++)
    safeguard_json_put_text (json, given->settled->pdata[i]);
  safeguard_json_end_array (json);

  g_autofree char *rest = safeguard_json_to_text (json);
  g_autofree char *text = g_strconcat (rest, rows, NULL);

  return safeguard_finished_make_digest (text, strlen (text));
}

/* Any other date changes the record, or is an error. */
static gboolean
keeps_live_from (const SafeguardNight *self, SafeguardDayNumber stored)
{
  SafeguardMoment given;

  return self->options->live_from == NULL
         || (safeguard_row_read_time ("live-from", self->options->live_from, &given, NULL)
             && given.day == stored);
}

char *
safeguard_night_stamp_record (const SafeguardNight *self, const SafeguardPlannedRecord *planned)
{
  return self->has_state_file && !planned->is_new
             ? safeguard_finished_stamp_file (planned->path, &self->state_file)
             : NULL;
}

gboolean
safeguard_night_plan_skip (const SafeguardNightPlan *self,
                           SafeguardPlannedRecord *planned,
                           const char *rows,
                           const char *stamp)
{
  const SafeguardNight *night = self->night;

  if (planned->is_new || !may_have_mark (self, planned))
    return FALSE;

  g_autofree char *name = g_path_get_basename (planned->path);
  const SafeguardFinishedMark *found = safeguard_finished_marks_find (night->marks, name);
  g_autofree char *source = found != NULL ? digest_source (night, planned, rows) : NULL;

  if (found == NULL || !g_str_equal (source, found->source_digest)
      || !keeps_live_from (night, found->live_from)
      || g_hash_table_contains (night->sealed, planned->id)
      || safeguard_night_is_since_last_export (night, found->last_arrival)
      || !safeguard_finished_mark_applies (found, planned->path, night->now.instant))
    return FALSE;

  SafeguardFinishedMark mark = *found;

  mark.stamp = stamp;
  planned->mark = safeguard_finished_mark_to_line (&mark);
  planned->is_skipped = TRUE;
  planned->n_rows = mark.n_rows;
  planned->is_order_assumed = mark.is_order_assumed;

  return TRUE;
}

/* Adds what the night needs to know about the rows in place of reading them. Returns FALSE if a
 * night with the same rows would have more to do or to report. */
static gboolean
read_log (SafeguardFinishedMark *mark, const GPtrArray *events)
{
  g_auto (SafeguardFeedLog) log = {NULL};

  safeguard_feed_log_init (&log, events);
  for (const SafeguardLoggedRow *row = log.rows->next; row != log.rows; row = row->next)
    if (row->version == NULL || row->erasures != NULL)
      return FALSE;
  SAFEGUARD_FEED_LOG_FOREACH_CURRENT (row, &log)
  {
    const SafeguardFeedMark *own = safeguard_event_peek_feed_mark (row->version);

    if (own->rejected != NULL || own->is_missing)
      return FALSE;
    mark->n_rows++;
    mark->is_order_assumed |= own->is_order_assumed;
  }
  mark->live_from = log.live_from;
  mark->first_arrival = safeguard_event_peek_recorded (events->pdata[0]);
  mark->last_arrival = safeguard_event_peek_recorded (events->pdata[events->len - 1]);

  return mark->n_rows > 0;
}

static gint64
find_last_lapse (const SafeguardNight *self, const char *id)
{
  return safeguard_day_number_to_instant (self->now.day + MIN_MARK_DAYS
                                          + g_str_hash (id) % MIN_MARK_DAYS);
}

void
safeguard_night_plan_mark (const SafeguardNightPlan *self,
                           SafeguardPlannedRecord *planned,
                           const SafeguardSyncedRecord *synced)
{
  const SafeguardNight *night = self->night;
  SafeguardFinishedMark mark = {.stamp = synced->stamp, .since = night->now.instant};

  /* A record that changes tonight can be marked on the next night. */
  if (night->options->is_dry_run || planned->is_open || planned->lacks_rows || planned->is_remade
      || planned->is_new != (planned->text != NULL) || !may_have_mark (self, planned)
      || (mark.until = safeguard_result_find_finished_until (synced->result)) <= mark.since
      || !read_log (&mark, SAFEGUARD_RECORD (synced->record)->events)
      || mark.n_rows != synced->n_distinct_rows)
    return;

  g_autoptr (GBytes) text = planned->is_new ? safeguard_planned_record_make_content (planned)
                                            : g_bytes_ref (synced->text);

  /* Such a word changes how a list reads the other kinds of record. */
  if (safeguard_bytes_may_have_links (text))
    return;

  g_autofree char *name = g_path_get_basename (planned->path);
  g_autofree char *text_digest
      = safeguard_finished_make_digest (g_bytes_get_data (text, NULL), g_bytes_get_size (text));
  g_autofree char *source_digest = digest_source (night, planned, synced->rows);
  g_autofree char *shared = safeguard_finished_describe_group (synced->record, synced->result);
  g_autofree char *group = safeguard_finished_make_digest (shared, strlen (shared));

  mark.name = name;
  mark.text_digest = text_digest;
  mark.source_digest = source_digest;
  mark.group = group;
  mark.until = MIN (mark.until, find_last_lapse (night, planned->id));
  planned->mark = safeguard_finished_mark_to_line (&mark);
}
