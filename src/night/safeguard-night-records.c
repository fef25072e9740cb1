/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds and opens the feed's records, and reads what new records take from them. */
#include "safeguard-night-internal.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-private.h"
#include "safeguard-error-parts-private.h"

/* An id must not lead out of the folder, or make a hidden file. (transfer full) */
static char *
make_path (const SafeguardNight *self, const char *id)
{
  g_autofree char *escaped = g_uri_escape_string (id, NULL, FALSE);
  g_autofree char *name = *escaped == '.' ? g_strconcat ("%2E", escaped + 1, ".json", NULL)
                                          : g_strconcat (escaped, ".json", NULL);

  return g_build_filename (self->options->folder, name, NULL);
}

static gboolean
is_of_feed (const SafeguardNight *self, SafeguardAreaRecord *record)
{
  return record != NULL && g_str_equal (record->kind->name, self->options->kind)
         && g_str_equal (safeguard_area_get_id (record->area),
                         safeguard_area_get_id (self->options->area));
}

/* Takes @path. */
static SafeguardPlannedRecord *
add_record (SafeguardNight *self, const char *id, char *path)
{
  SafeguardPlannedRecord *record = g_new (SafeguardPlannedRecord, 1);

  *record = (SafeguardPlannedRecord){g_strdup (id), path};
  g_ptr_array_add (self->records, record);
  g_hash_table_insert (self->by_id, record->id, record);

  return record;
}

typedef struct
{
  SafeguardNight *night;
  GHashTable *usual; /* the paths of the export's records */
} Search;

/* A record may have been renamed or moved to a subfolder. Any other file is not the feed's. */
static void
identify_file (const char *path, gpointer data)
{
  const Search *search = data;
  SafeguardNight *self = search->night;

  if (g_hash_table_contains (search->usual, path))
    return;

  g_autoptr (SafeguardAreaRecord) stored
      = safeguard_area_load_file (self->options->area, path, NULL);

  if (!is_of_feed (self, stored))
    return;

  SafeguardPlannedRecord *record = g_hash_table_lookup (self->by_id, stored->id);

  if (record == NULL && safeguard_area_record_is_fed (stored))
    add_record (self, stored->id, g_strdup (path))->is_omitted = TRUE;
  else if (record != NULL && record->is_new)
    {
      g_free (record->path);
      record->path = g_strdup (path);
      record->is_new = FALSE;
      record->is_moved = TRUE;
    }
}

void
safeguard_night_find_records (SafeguardNight *self)
{
  g_autoptr (GHashTable) usual = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < self->source.records->len; i++)
    {
      const char *id = ((const SafeguardSourceRecord *)self->source.records->pdata[i])->id;
      SafeguardPlannedRecord *record = add_record (self, id, make_path (self, id));

      record->is_new = !g_file_test (record->path, G_FILE_TEST_EXISTS);
      if (!record->is_new)
        g_hash_table_add (usual, record->path);
    }
  if (g_file_test (self->options->folder, G_FILE_TEST_IS_DIR))
    safeguard_folder_visit_record_files (self->options->folder, identify_file,
                                         &(Search){self, usual});
}

/* Returns 0 unless the file has one of the feed's records, with that date. */
static SafeguardDayNumber
load_live_day (const SafeguardNight *self, const char *path)
{
  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_load_file (self->options->area, path, NULL);
  g_auto (SafeguardFeedLog) log = {NULL};

  if (is_of_feed (self, record) && safeguard_area_record_is_fed (record))
    safeguard_feed_log_init (&log, SAFEGUARD_RECORD (record)->events);

  return log.live_from;
}

char *
safeguard_night_find_live_from (const SafeguardNight *self)
{
  for (guint i = 0; i < self->records->len; i++)
    {
      const SafeguardPlannedRecord *planned = self->records->pdata[i];
      SafeguardDayNumber day = planned->is_new ? 0 : load_live_day (self, planned->path);

      if (day != 0)
        return safeguard_day_number_to_iso (day);
    }

  return NULL;
}

typedef struct
{
  const SafeguardNight *night;
  SafeguardDayNumber day;
} LiveDay;

static void
search_for_live_day (const char *path, gpointer data)
{
  LiveDay *found = data;

  if (found->day == 0)
    found->day = load_live_day (found->night, path);
}

SafeguardDayNumber
safeguard_night_find_live_day (const SafeguardNight *self)
{
  const SafeguardFolderSync *options = self->options;
  SafeguardMoment given;
  LiveDay found = {self};

  /* safeguard_night_check_options() reports a date that cannot be read. */
  if (options->live_from != NULL
      && safeguard_row_read_time ("live-from", options->live_from, &given, NULL))
    return given.day;
  if (g_file_test (options->folder, G_FILE_TEST_IS_DIR))
    safeguard_folder_visit_record_files (options->folder, search_for_live_day, &found);

  return found.day != 0 ? found.day : self->now.day;
}

gboolean
safeguard_night_is_folder_fed (const SafeguardNight *self)
{
  g_autofree char *state = safeguard_night_make_state_path (self, "");
  gboolean has_state = g_file_test (state, G_FILE_TEST_EXISTS);
  g_autofree char *live_from = has_state ? NULL : safeguard_night_find_live_from (self);

  return has_state || live_from != NULL;
}

void
safeguard_night_inherit_gaps (SafeguardNight *self)
{
  for (guint i = 0; i < self->records->len; i++)
    {
      const SafeguardPlannedRecord *planned = self->records->pdata[i];
      g_autoptr (SafeguardAreaRecord) record
          = planned->is_new ? NULL
                            : safeguard_area_load_file (self->options->area, planned->path, NULL);

      if (!is_of_feed (self, record) || !safeguard_area_record_is_fed (record))
        continue;

      const SafeguardFeedMark *gaps
          = safeguard_feed_log_find_gaps (SAFEGUARD_RECORD (record)->events);

      self->not_held = gaps != NULL ? g_strdup (gaps->not_held) : NULL;
      self->held = gaps != NULL ? g_strdup (gaps->held) : NULL;
      return;
    }
}

SafeguardAreaRecord *
safeguard_night_open_record (const SafeguardNight *self,
                             const SafeguardPlannedRecord *planned,
                             GBytes **text,
                             GError **error)
{
  SafeguardArea *area = self->options->area;

  if (planned->is_new)
    return safeguard_area_create (area, self->options->kind, planned->id, error);

  g_autoptr (GBytes) salvaged = NULL;

  *text = safeguard_area_file_read (planned->path, &salvaged, NULL);

  g_autoptr (SafeguardAreaRecord) record
      = *text != NULL && g_bytes_get_size (*text) > 0
            ? safeguard_area_load_text (area, g_bytes_get_data (*text, NULL), NULL, NULL)
            : NULL;

  /* Loading it again gives the error, with the name of the file and any danger. */
  if (record == NULL && (record = safeguard_area_load_file (area, planned->path, error)) == NULL)
    return NULL;
  if (*text != NULL && is_of_feed (self, record) && g_str_equal (record->id, planned->id))
    return g_steal_pointer (&record);
  safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_DUPLICATE_ID, NULL,
                                     "Give each area and kind of record its own folder.",
                                     "a different record has the file with this name");

  return NULL;
}
