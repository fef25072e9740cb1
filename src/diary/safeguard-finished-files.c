/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses the files that a list can skip, because a night has marked their records as finished. */
#include "safeguard-finished-private.h"

#include "feed/safeguard-feed-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-list-private.h"

/* Reading this much of a folder's marks takes about a twentieth of the time of one record. So a
 * list of a few files does not read the marks of a whole council. */
static constexpr gsize MAX_BYTES_PER_FILE = 4096;

typedef struct
{
  char *rules;
  gint64 instant;
  gsize max_bytes;
  GHashTable *by_folder;        /* of SafeguardFinishedMarks */
  SafeguardFinishedMarks *sent; /* for the files that have no path */
  GHashTable *n_uses;           /* from an id to the number of files and warnings that have it */
} Search;

static void
clear_search (Search *self)
{
  g_free (self->rules);
  g_hash_table_unref (self->by_folder);
  safeguard_finished_marks_free (self->sent);
  g_hash_table_unref (self->n_uses);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Search, clear_search)

static void
clear_surveyed_file (gpointer data)
{
  SafeguardSurveyedFile *self = data;

  g_free (self->concern.area);
  g_free (self->concern.id);
}

/* A file that the caller has read may differ from the one on disk. */
static gboolean
is_unread (const SafeguardBeside *file)
{
  return file->path != NULL && (file->bytes == NULL || g_bytes_get_size (file->bytes) == 0);
}

gboolean
safeguard_file_has_sent_marks (const SafeguardBeside *file)
{
  return file->path == NULL && file->name != NULL
         && g_str_has_prefix (file->name, SAFEGUARD_FINISHED_PREFIX)
         && safeguard_bytes_are_finished_marks (file->bytes);
}

static SafeguardFinishedMarks *
read_sent_marks (const SafeguardBeside *files, guint n_files, const char *rules)
{
  g_autoptr (GPtrArray) texts = g_ptr_array_new ();

  for (guint i = 0; i < n_files; i++)
    if (safeguard_file_has_sent_marks (&files[i]))
      g_ptr_array_add (texts, files[i].bytes);

  return safeguard_finished_marks_read (texts, rules);
}

/* Returns NULL unless the mark of @file applies. */
static const SafeguardFinishedMark *
find_mark (const Search *self, const SafeguardBeside *file)
{
  if (file->path == NULL)
    return safeguard_finished_marks_find_text (self->sent, file->bytes, self->instant);
  if (!is_unread (file))
    return NULL;

  g_autofree char *folder = g_path_get_dirname (file->path);
  g_autofree char *name = g_path_get_basename (file->path);
  SafeguardFinishedMarks *marks = g_hash_table_lookup (self->by_folder, folder);

  if (marks == NULL)
    {
      g_autofree char *states = g_build_filename (folder, SAFEGUARD_NIGHT_STATE_FOLDER, NULL);

      marks = safeguard_finished_marks_load (states, NULL, self->rules, self->max_bytes);
      g_hash_table_insert (self->by_folder, g_steal_pointer (&folder), marks);
    }

  const SafeguardFinishedMark *mark = safeguard_finished_marks_find (marks, name);

  return mark != NULL && safeguard_finished_mark_applies (mark, file->path, self->instant) ? mark
                                                                                           : NULL;
}

/* --- ids. Records with one id are compared as copies, or are renamed in the list. */

static guint
count_uses (const Search *self, const char *id)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (self->n_uses, id));
}

/* Takes @id. */
static void
add_use (const Search *self, char *id)
{
  g_hash_table_insert (self->n_uses, id, GUINT_TO_POINTER (count_uses (self, id) + 1));
}

/* Only a record that is named after its id has a mark. (transfer full) */
static char *
get_marked_id (const SafeguardFinishedMark *mark)
{
  const char *dot = strrchr (mark->name, '.');
  char *id = g_uri_unescape_segment (mark->name, dot, NULL);

  return id != NULL ? id : g_strdup (mark->name);
}

/* Returns FALSE if @file may have an id that cannot be found without parsing it. */
static gboolean
add_ids_in_file (const Search *self, const SafeguardBeside *file, SafeguardConcernName *concern)
{
  g_autoptr (GBytes) bytes = safeguard_loader_read_file (file->path, file->bytes);
  g_autoptr (GBytes) text = safeguard_encoding_decode_bytes (file->name, bytes, NULL);
  g_autoptr (GArray) pieces = text != NULL ? safeguard_record_file_split (text) : NULL;

  if (pieces == NULL)
    return FALSE;
  /* A longer file may have been cut. */
  if (is_unread (file) && g_bytes_get_size (bytes) <= SAFEGUARD_DOCUMENT_MAX_BYTES)
    safeguard_record_pieces_name_concern (pieces, concern);
  SAFEGUARD_ARRAY_FOREACH (const SafeguardRecordPiece, piece, pieces)
    {
      SafeguardSlice id = piece->id;

      if (!piece->is_record || !piece->is_whole || id.length < 2
          || memchr (id.start, '\\', id.length) != NULL)
        return FALSE;
      add_use (self, g_strndup (id.start + 1, id.length - 2));
    }

  return TRUE;
}

/* A warning about rows that were not stored goes to the team in the child's record. */
static void
add_ids_in_warnings (const Search *self, const GArray *nights)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardFoundNight, night, nights)
    {
      g_auto (SafeguardNightState) state = {NULL};

      safeguard_night_state_read (&state, night->state);
      SAFEGUARD_ARRAY_FOREACH (const SafeguardUnstoredRows, rows, state.unstored)
        add_use (self, g_strdup (rows->record));
    }
}

/* --- the choice */

/* A list keeps the first record of each group. It also keeps the one that arrived first, because
 * that shows whether there was a list to compare with on the last working day. */
static void
choose (const Search *self, const SafeguardFinishedMark *const *marks, GArray *survey)
{
  g_autoptr (GHashTable) groups = g_hash_table_new (g_str_hash, g_str_equal);
  gint64 first_arrival = G_MAXINT64;

  for (guint i = 0; i < survey->len; i++)
    {
      g_autofree char *id = marks[i] != NULL ? get_marked_id (marks[i]) : NULL;

      if (id == NULL || count_uses (self, id) > 1)
        continue;
      g_array_index (survey, SafeguardSurveyedFile, i).is_finished
          = !g_hash_table_add (groups, (gpointer)marks[i]->group)
            && marks[i]->first_arrival >= first_arrival;
      first_arrival = MIN (first_arrival, marks[i]->first_arrival);
    }
}

GArray *
safeguard_files_find_finished (const SafeguardBeside *files,
                               guint n_files,
                               const SafeguardWalkReport *found,
                               const SafeguardLoaderOptions *options)
{
  if (found->nights == NULL || options->now.day == 0 || options->policy_day != 0)
    return NULL;

  char *rules = safeguard_finished_digest_rules (options->catalogue, options->now.day);

  if (rules == NULL)
    return NULL;

  g_auto (Search) self = {rules,
                          options->now.instant,
                          MAX_BYTES_PER_FILE * n_files,
                          g_hash_table_new_full (g_str_hash, g_str_equal, g_free,
                                                 (GDestroyNotify)safeguard_finished_marks_free),
                          read_sent_marks (files, n_files, rules),
                          g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL)};
  g_autofree const SafeguardFinishedMark **marks = g_new0 (const SafeguardFinishedMark *, n_files);

  for (guint i = 0; i < n_files; i++)
    if (!safeguard_walk_report_is_misnamed (found, files[i].name)
        && (marks[i] = find_mark (&self, &files[i])) != NULL)
      add_use (&self, get_marked_id (marks[i]));
  if (g_hash_table_size (self.n_uses) == 0)
    return NULL;

  g_autoptr (GArray) survey = g_array_new (FALSE, TRUE, sizeof (SafeguardSurveyedFile));

  g_array_set_clear_func (survey, clear_surveyed_file);
  g_array_set_size (survey, n_files);
  for (guint i = 0; i < n_files; i++)
    if (marks[i] == NULL && !safeguard_file_has_sent_marks (&files[i])
        && !add_ids_in_file (&self, &files[i],
                             &g_array_index (survey, SafeguardSurveyedFile, i).concern))
      return NULL;
  add_ids_in_warnings (&self, found->nights);
  choose (&self, marks, survey);

  return g_steal_pointer (&survey);
}
