/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The open records that a sync left, so that a list can tell if one was removed or replaced. */
#include "safeguard-loader-private.h"

#include <glib/gstdio.h>

/* Each record has a line, with tabs between these values. */
enum
{
  SIZE,
  REVISION,
  DANGER,
  FILE_NAME,
  ID,
  FIRST_ROW,
};

static gint64
get_size (const char *path)
{
  GStatBuf about;

  return g_stat (path, &about) == 0 ? about.st_size : -1;
}

static void
append_text (GString *seal, const char *text)
{
  g_autofree char *escaped = g_strescape (text, NULL);

  g_string_append (g_string_append_c (seal, '\t'), escaped);
}

void
safeguard_night_seal_add (GString *seal,
                          const char *folder,
                          const char *path,
                          const SafeguardSealedRecord *record)
{
  gsize start = strlen (folder);

  while (start > 0 && G_IS_DIR_SEPARATOR (folder[start - 1]))
    start--;
  g_return_if_fail (strlen (path) > start);
  g_string_append_printf (seal, "%" G_GINT64_FORMAT "\t%u\t%d", get_size (path), record->revision,
                          record->has_danger);
  append_text (seal, path + start);
  append_text (seal, record->id);
  for (char **row = record->rows; *row != NULL; row++)
    append_text (seal, *row);
  g_string_append_c (seal, '\n');
}

static void
free_values (gpointer values)
{
  g_strfreev (values);
}

/* The values of each line. It is empty if there is no seal, as in a folder that 1.16 fed, and NULL
 * if the seal cannot be read. (transfer full) */
static GPtrArray *
read_lines (const char *path)
{
  g_autoptr (GPtrArray) lines = g_ptr_array_new_with_free_func (free_values);
  g_autofree char *text = NULL;

  if (!g_file_test (path, G_FILE_TEST_EXISTS))
    return g_steal_pointer (&lines);
  if (!g_file_test (path, G_FILE_TEST_IS_REGULAR) || !g_file_get_contents (path, &text, NULL, NULL))
    return NULL;
  for (char *line = text, *end; *line != '\0'; line = end + 1)
    {
      if ((end = strchr (line, '\n')) == NULL)
        return NULL;
      *end = '\0';
      g_ptr_array_add (lines, g_strsplit (line, "\t", 0));
      if (g_strv_length (lines->pdata[lines->len - 1]) < FIRST_ROW)
        return NULL;
    }

  return g_steal_pointer (&lines);
}

static guint
read_revision (char **values)
{
  return (guint)g_ascii_strtoull (values[REVISION], NULL, 10);
}

static void
free_record (gpointer data)
{
  SafeguardSealedRecord *self = data;

  g_free (self->id);
  g_strfreev (self->rows);
  g_free (self);
}

GHashTable *
safeguard_night_seal_load (const char *path)
{
  g_autoptr (GPtrArray) lines = read_lines (path);
  GHashTable *by_id = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, free_record);

  for (guint i = 0; lines != NULL && i < lines->len; i++)
    {
      char **values = lines->pdata[i];
      SafeguardSealedRecord *record = g_new (SafeguardSealedRecord, 1);

      *record = (SafeguardSealedRecord){g_strcompress (values[ID]), read_revision (values),
                                        *values[DANGER] == '1',
                                        g_new0 (char *, g_strv_length (values) - FIRST_ROW + 1)};
      for (guint j = FIRST_ROW; values[j] != NULL; j++)
        record->rows[j - FIRST_ROW] = g_strcompress (values[j]);
      g_hash_table_replace (by_id, record->id, record);
    }

  return by_id;
}

/* Returns 0 if the file cannot be read. */
static guint
load_revision (const char *path)
{
  g_autofree char *text = safeguard_night_state_load (path);
  g_autoptr (SafeguardDocument) record
      = safeguard_document_read_record ("record", text, strlen (text), NULL);
  const SafeguardNode *events
      = record != NULL ? safeguard_node_get (safeguard_document_get_root (record), "events") : NULL;

  return events != NULL ? events->n_children : 0;
}

/* Even an erasure adds to a log, so only an earlier copy has a lower revision. The size only saves
 * reading the files that have not changed. */
static gboolean
is_lost (const char *folder, char **values)
{
  g_autofree char *name = g_strcompress (values[FILE_NAME]);
  g_autofree char *path = g_build_filename (folder, name, NULL);
  gint64 size = get_size (path);

  return size < 0
         || (size != g_ascii_strtoll (values[SIZE], NULL, 10)
             && load_revision (path) < read_revision (values));
}

char *
safeguard_night_seal_check (const char *folder, const char *name, const char *state)
{
  g_autofree char *file = g_strconcat (SAFEGUARD_NIGHT_SEAL_PREFIX, name, NULL);
  g_autofree char *path = g_build_filename (folder, SAFEGUARD_NIGHT_STATE_FOLDER, file, NULL);
  g_autoptr (GPtrArray) lines = read_lines (path);
  g_auto (SafeguardNightState) self = {NULL};
  guint n = 0;

  for (guint i = 0; lines != NULL && i < lines->len; i++)
    n += is_lost (folder, lines->pdata[i]);
  if ((lines != NULL && n == 0) || !safeguard_night_state_read (&self, state)
      || self.failure != NULL)
    return g_strdup (state);
  self.failure = lines == NULL
                     ? g_strdup ("the last sync's list of open records cannot be read")
                     : g_strdup_printf ("%u open %s removed or replaced since the last sync", n,
                                        n == 1 ? "record has been" : "records have been");

  return safeguard_night_state_to_json (&self);
}
