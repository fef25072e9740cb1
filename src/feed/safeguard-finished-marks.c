/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads and writes the marks of a feed's finished records, and checks that they still apply. */
#include "safeguard-feed-private.h"

#include <glib/gstdio.h>

#include "safeguard-catalogue-private.h"
#include "safeguard-file-private.h"
#include "safeguard-fund-text-private.h"

/* Written by digest_source.py. */
extern const char safeguard_source_digest[];

/* A file has the digest of its other lines, then that of the rules, and then a line for each mark.
 * Spaces separate a mark's values. */
enum
{
  NAME,
  STAMP,
  TEXT_DIGEST,
  SOURCE_DIGEST,
  GROUP,
  SINCE,
  UNTIL,
  FIRST_ARRIVAL,
  LAST_ARRIVAL,
  LIVE_FROM,
  N_ROWS,
  IS_ORDER_ASSUMED,
  N_VALUES,
};

struct _SafeguardFinishedMarks
{
  GHashTable *index; /* of the marks, by the value @key */
  guint key;
  GPtrArray *texts; /* that the marks point into */
};

/* A digest only has to show a change, and MD5 is much quicker than SHA-256. A stronger digest would
 * protect nothing, because anyone who can edit a record can edit its mark too. */
char *
safeguard_finished_make_digest (const char *text, gsize length)
{
  return g_compute_checksum_for_data (G_CHECKSUM_MD5, (const guchar *)text, length);
}

char *
safeguard_finished_digest_rules (SafeguardCatalogue *catalogue, SafeguardDayNumber day)
{
  /* With pinned packs, a result depends on two catalogues. */
  if (safeguard_catalogue_peek_newest (catalogue) != NULL)
    return NULL;

  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (catalogue);
  g_autoptr (GString) text = g_string_new (safeguard_source_digest);

  g_string_append_printf (text, " %s %" G_GINT64_FORMAT, safeguard_get_version (),
                          safeguard_editions_get_known (editions));
  for (guint i = 0; i < safeguard_editions_get_n_packs (editions); i++)
    {
      const SafeguardPack *pack = safeguard_editions_get_pack (editions, i);

      g_string_append_printf (text, " %s %d %d %d", safeguard_pack_get_digest (pack),
                              (int)safeguard_pack_get_precedence (pack),
                              day >= safeguard_pack_get_from (pack),
                              day > safeguard_last_day_of (pack));
    }

  return safeguard_finished_make_digest (text->str, text->len);
}

/* --- a record's file */

/* A program can put back a file's time of modification, but not its time of change. Windows has no
 * such time, and gives every file the number 0. (transfer full) */
static char *
make_stamp (const GStatBuf *about)
{
  const gint64 values[] = {(gint64)about->st_ino, about->st_size, about->st_mtime, about->st_ctime};

  return about->st_ino != 0 ? g_base64_encode ((const guchar *)values, sizeof values) : NULL;
}

char *
safeguard_finished_stamp_file (const char *path, const GStatBuf *earlier)
{
  GStatBuf about;

  /* A file that changed in this second could change again, and keep its stamp. */
  return g_stat (path, &about) == 0 && about.st_dev == earlier->st_dev
                 && about.st_ctime < earlier->st_ctime
             ? make_stamp (&about)
             : NULL;
}

gboolean
safeguard_finished_mark_has_stamp_of (const SafeguardFinishedMark *self, const char *path)
{
  GStatBuf about;
  g_autofree char *stamp
      = *self->stamp != '\0' && g_stat (path, &about) == 0 ? make_stamp (&about) : NULL;

  return g_strcmp0 (stamp, self->stamp) == 0;
}

static gboolean
is_in_force (const SafeguardFinishedMark *self, gint64 instant)
{
  return instant >= self->since && instant < self->until;
}

/* (transfer full) */
static char *
digest_bytes (GBytes *bytes)
{
  return safeguard_finished_make_digest (g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes));
}

gboolean
safeguard_finished_mark_applies (const SafeguardFinishedMark *self,
                                 const char *path,
                                 gint64 instant)
{
  if (!is_in_force (self, instant))
    return FALSE;
  safeguard_file_note_input (path);
  if (safeguard_finished_mark_has_stamp_of (self, path))
    return TRUE;

  g_autoptr (GBytes) text = safeguard_file_peek (path, SAFEGUARD_FUND_MAX_BYTES);
  g_autofree char *digest = text != NULL ? digest_bytes (text) : NULL;

  return g_strcmp0 (digest, self->text_digest) == 0;
}

/* --- the file of marks */

char *
safeguard_finished_mark_to_line (const SafeguardFinishedMark *self)
{
  return g_strdup_printf ("%s %s %s %s %s %" G_GINT64_FORMAT " %" G_GINT64_FORMAT
                          " %" G_GINT64_FORMAT " %" G_GINT64_FORMAT " %u %u %d\n",
                          self->name, self->stamp != NULL ? self->stamp : "", self->text_digest,
                          self->source_digest, self->group, self->since, self->until,
                          self->first_arrival, self->last_arrival, self->live_from, self->n_rows,
                          self->is_order_assumed);
}

char *
safeguard_finished_marks_make_text (const char *rules, const char *lines)
{
  g_autofree char *rest = g_strconcat (rules, "\n", lines, NULL);
  g_autofree char *digest = safeguard_finished_make_digest (rest, strlen (rest));

  return g_strconcat (digest, "\n", rest, NULL);
}

/* Ends the value at @rest where @separator is, and moves @rest past that. Returns NULL if there are
 * no more values. */
static char *
take_value (char **rest, char separator)
{
  char *value = *rest, *end = value != NULL ? strchr (value, separator) : NULL;

  *rest = end != NULL ? end + 1 : NULL;
  if (end != NULL)
    *end = '\0';

  return value;
}

static gint64
read_number (const char *text)
{
  return g_ascii_strtoll (text, NULL, 10);
}

static void
read_line (SafeguardFinishedMarks *self, char *line)
{
  char *values[N_VALUES];

  for (guint i = 0; i < N_VALUES; i++)
    if ((values[i] = take_value (&line, ' ')) == NULL)
      return;

  SafeguardFinishedMark mark = {.name = values[NAME],
                                .stamp = values[STAMP],
                                .text_digest = values[TEXT_DIGEST],
                                .source_digest = values[SOURCE_DIGEST],
                                .group = values[GROUP],
                                .since = read_number (values[SINCE]),
                                .until = read_number (values[UNTIL]),
                                .first_arrival = read_number (values[FIRST_ARRIVAL]),
                                .last_arrival = read_number (values[LAST_ARRIVAL]),
                                .live_from = (SafeguardDayNumber)read_number (values[LIVE_FROM]),
                                .n_rows = (guint)read_number (values[N_ROWS]),
                                .is_order_assumed = read_number (values[IS_ORDER_ASSUMED]) != 0};

  g_hash_table_replace (self->index, values[self->key], g_memdup2 (&mark, sizeof mark));
}

/* Takes @text. */
static void
read_text (SafeguardFinishedMarks *self, char *text, const char *rules)
{
  char *rest = text;
  const char *stated = take_value (&rest, '\n');
  g_autofree char *digest
      = rest != NULL ? safeguard_finished_make_digest (rest, strlen (rest)) : NULL;
  const char *own_rules = take_value (&rest, '\n');

  g_ptr_array_add (self->texts, text);
  if (g_strcmp0 (digest, stated) != 0 || (rules != NULL && g_strcmp0 (rules, own_rules) != 0))
    return;
  while (rest != NULL)
    read_line (self, take_value (&rest, '\n'));
}

static SafeguardFinishedMarks *
new_marks (guint key)
{
  SafeguardFinishedMarks *self = g_new (SafeguardFinishedMarks, 1);

  *self = (SafeguardFinishedMarks){g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free),
                                   key, g_ptr_array_new_with_free_func (g_free)};

  return self;
}

GPtrArray *
safeguard_finished_marks_list_files (const char *folder, const char *feed, gsize max_bytes)
{
  GPtrArray *paths = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GDir) states = g_dir_open (folder, 0, NULL);

  for (const char *name; states != NULL && (name = g_dir_read_name (states)) != NULL;)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      GStatBuf about;

      if (g_str_has_prefix (name, SAFEGUARD_FINISHED_PREFIX)
          && (feed == NULL || g_str_equal (name + strlen (SAFEGUARD_FINISHED_PREFIX), feed))
          && g_stat (path, &about) == 0 && S_ISREG (about.st_mode)
          && (guint64)about.st_size <= max_bytes)
        g_ptr_array_add (paths, g_steal_pointer (&path));
    }

  return paths;
}

SafeguardFinishedMarks *
safeguard_finished_marks_load (const char *folder,
                               const char *feed,
                               const char *rules,
                               gsize max_bytes)
{
  SafeguardFinishedMarks *self = new_marks (NAME);
  g_autoptr (GPtrArray) paths = safeguard_finished_marks_list_files (folder, feed, max_bytes);
  char *text;

  for (guint i = 0; i < paths->len; i++)
    if (g_file_get_contents (paths->pdata[i], &text, NULL, NULL))
      read_text (self, text, rules);

  return self;
}

void
safeguard_finished_marks_free (SafeguardFinishedMarks *self)
{
  g_hash_table_unref (self->index);
  g_ptr_array_unref (self->texts);
  g_free (self);
}

const SafeguardFinishedMark *
safeguard_finished_marks_find (const SafeguardFinishedMarks *self, const char *name)
{
  return g_hash_table_lookup (self->index, name);
}

/* --- marks that come with the records' texts, instead of with their paths */

gboolean
safeguard_bytes_are_finished_marks (GBytes *bytes)
{
  constexpr gsize line_length = 33; /* of a digest and its line feed */
  gsize size;
  const char *text = g_bytes_get_data (bytes, &size);

  if (size < 2 * line_length)
    return FALSE;
  for (gsize i = 0; i < 2 * line_length; i++)
    if ((i + 1) % line_length == 0 ? text[i] != '\n' : !g_ascii_isxdigit (text[i]))
      return FALSE;

  return TRUE;
}

SafeguardFinishedMarks *
safeguard_finished_marks_read (const GPtrArray *texts, const char *rules)
{
  SafeguardFinishedMarks *self = new_marks (TEXT_DIGEST);

  for (guint i = 0; i < texts->len; i++)
    read_text (
        self,
        g_strndup (g_bytes_get_data (texts->pdata[i], NULL), g_bytes_get_size (texts->pdata[i])),
        rules);

  return self;
}

const SafeguardFinishedMark *
safeguard_finished_marks_find_text (const SafeguardFinishedMarks *self,
                                    GBytes *record,
                                    gint64 instant)
{
  if (g_hash_table_size (self->index) == 0 || g_bytes_get_size (record) == 0)
    return NULL;

  g_autofree char *digest = digest_bytes (record);
  const SafeguardFinishedMark *mark = g_hash_table_lookup (self->index, digest);

  return mark != NULL && is_in_force (mark, instant) ? mark : NULL;
}
