/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads files through descriptors. O_CLOEXEC needs more than standard C. */
#define _GNU_SOURCE
#include "safeguard-file-whole-private.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "safeguard-drive-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-file-private.h"
#include "safeguard-file-wait-private.h"
#include "safeguard-issue-remedy-private.h"

#ifdef G_OS_WIN32
#define OPEN_FLAGS (O_RDONLY | O_BINARY | O_NOINHERIT)
#else
#define OPEN_FLAGS (O_RDONLY | O_CLOEXEC)
#endif

/* How much of a file that is too large is searched for danger. The end has room for the longest
 * note. */
#define START_BYTES (48 * 1024)
#define END_BYTES (200 * 1024)
/* A list searches this much of the end for danger in notes. */
#define LIST_END_BYTES (256 * 1024)
/* The first guess at the size of a pipe. */
#define PIPE_BYTES (64 * 1024)
#define MAX_READ_BYTES (1024 * 1024 * 1024)
/* A reader waits less than a writer, because a list may have many files to read. */
#define READ_WAIT_SECONDS 2

/* Leaves @number in errno. */
static GBytes *
fail (const char *path, int number, GError **error)
{
  g_autoptr (GError) cause
      = g_error_new_literal (G_IO_ERROR, (int)g_io_error_from_errno (number), g_strerror (number));

  safeguard_file_fail (path, cause, error);
  g_clear_error (&cause);
  errno = number;

  return NULL;
}

int
safeguard_descriptor_open (const char *path, GError **error)
{
  int file = g_open (path, OPEN_FLAGS, 0);

#ifdef G_OS_WIN32
  /* Windows rejects a reader while a save is moving the file into place. */
  for (int pause = 1000; file < 0 && errno == EACCES && pause < 100000; pause *= 2)
    {
      g_usleep ((gulong)pause);
      file = g_open (path, OPEN_FLAGS, 0);
    }
#endif

  int cause = errno;

  if (file < 0)
    fail (path, g_file_test (path, G_FILE_TEST_IS_DIR) ? EISDIR : cause, error);

  return file;
}

/* Returns -1 unless it is a regular file. */
static gint64
get_size (int file)
{
  struct stat about;

  return fstat (file, &about) == 0 && S_ISREG (about.st_mode) ? (gint64)about.st_size : -1;
}

/* On an SMB share, reading fails with EACCES while another writer has the lock. */
static gssize
read_some (const char *path, int file, char *buffer, gsize size)
{
  SafeguardFileWait wait = {.path = path};
  gssize n;

  do
    n = read (file, buffer, (guint)MIN (size, MAX_READ_BYTES));
  while (
      n < 0
      && (errno == EINTR || (errno == EACCES && safeguard_file_wait (&wait, READ_WAIT_SECONDS))));

  return n;
}

GBytes *
safeguard_descriptor_read (const char *path, int file, gsize most, GError **error)
{
  gint64 size = get_size (file);
  /* With a byte to spare, the end of the file is found without more room. */
  gsize room = (gsize)MIN ((guint64)(size > 0 ? size + 1 : PIPE_BYTES), most), length = 0;
  g_autofree char *data = g_try_malloc (room + 1);
  gssize n = 0;

  if (data == NULL)
    return fail (path, ENOMEM, error);
  while (length < most && (n = read_some (path, file, data + length, room - length)) > 0)
    {
      length += (gsize)n;
      if (length < room || room == most)
        continue;
      room += MIN (room, most - room);

      char *larger = g_try_realloc (data, room + 1);

      if (larger == NULL)
        return fail (path, ENOMEM, error);
      data = larger;
    }
  if (n < 0)
    return fail (path, errno, error);
  if (room > length + 1)
    data = g_realloc (data, length + 1);
  data[length] = '\0';

  return g_bytes_new_take (g_steal_pointer (&data), length);
}

static char *
salvage (GBytes *bytes)
{
  return safeguard_encoding_salvage (g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes));
}

/* Returns "" if that part of the file cannot be read. (transfer full) */
static char *
salvage_part (const char *path, int file, gint64 from, gsize size)
{
  g_autoptr (GBytes) part = lseek (file, (off_t)MAX (from, 0), SEEK_SET) >= 0
                                ? safeguard_descriptor_read (path, file, size, NULL)
                                : NULL;

  return part != NULL ? salvage (part) : g_strdup ("");
}

/* @read is NULL, or as much of a pipe as was read. */
static GBytes *
read_ends (const char *path, int file, GBytes *read)
{
  gsize size = read != NULL ? g_bytes_get_size (read) : 0, n_last = MIN (size, END_BYTES);
  g_autoptr (GBytes) first
      = read != NULL ? g_bytes_new_from_bytes (read, 0, MIN (size, START_BYTES)) : NULL;
  g_autoptr (GBytes) last
      = read != NULL ? g_bytes_new_from_bytes (read, size - n_last, n_last) : NULL;
  g_autofree char *start
      = read != NULL ? salvage (first) : salvage_part (path, file, 0, START_BYTES);
  g_autofree char *end = read != NULL
                             ? salvage (last)
                             : salvage_part (path, file, get_size (file) - END_BYTES, END_BYTES);
  /* Half a sentence could mean something else. */
  const char *entry = strchr (end, '{');
  char *both = g_strconcat (start, "\n", entry != NULL ? entry : end, NULL);

  return g_bytes_new_take (both, strlen (both));
}

gboolean
safeguard_file_is_larger (const char *path, gsize most)
{
  GStatBuf about;

  return g_stat (path, &about) == 0 && S_ISREG (about.st_mode) && (guint64)about.st_size > most;
}

GBytes *
safeguard_file_peek_ends (const char *path, gsize size)
{
  int file = safeguard_descriptor_open (path, NULL);

  if (file < 0)
    return NULL;

  g_autoptr (GBytes) start
      = safeguard_descriptor_read (path, file, size - LIST_END_BYTES - 1, NULL);
  g_autoptr (GBytes) end = lseek (file, -LIST_END_BYTES, SEEK_END) >= 0
                               ? safeguard_descriptor_read (path, file, LIST_END_BYTES, NULL)
                               : NULL;

  close (file);
  if (start == NULL || end == NULL)
    return NULL;

  GString *both = g_string_sized_new (size);

  g_string_append_len (both, g_bytes_get_data (start, NULL), (gssize)g_bytes_get_size (start));
  g_string_append_c (both, '\n');
  g_string_append_len (both, g_bytes_get_data (end, NULL), (gssize)g_bytes_get_size (end));

  return g_string_free_to_bytes (both);
}

GBytes *
safeguard_descriptor_read_whole (
    const char *path, int file, gsize most, GBytes **ends, GError **error)
{
  g_autoptr (GBytes) bytes = NULL;

  if (get_size (file) <= (gint64)most)
    {
      bytes = safeguard_descriptor_read (path, file, most + 1, error);
      if (bytes == NULL || g_bytes_get_size (bytes) <= most)
        return g_steal_pointer (&bytes);
    }
  if (ends != NULL)
    *ends = read_ends (path, file, bytes);
  safeguard_error_set_with_remedy (
      error, SAFEGUARD_ERROR_TOO_LARGE, &(SafeguardPlace){path},
      "Check that this is the right file, and that it has only one record.",
      "the file is larger than the limit of %" G_GSIZE_FORMAT " MiB%s", most >> 20,
      ends != NULL ? ". Only its start and its end were checked for danger" : "");

  return NULL;
}

/* If the file is unreadable, errno says why. */
static GBytes *
open_and_read (const char *path, gsize most, GBytes **ends, GError **error)
{
  int file = safeguard_descriptor_open (path, error);

  if (file < 0)
    return NULL;

  GBytes *bytes = safeguard_descriptor_read_whole (path, file, most, ends, error);
  int cause = errno;

  close (file);
  errno = cause;

  return bytes;
}

GBytes *
safeguard_file_read_whole (const char *path, gsize most, GBytes **ends, GError **error)
{
  safeguard_file_note_input (path);
#ifdef G_OS_WIN32
  return open_and_read (path, most, ends, error);
#else
  SafeguardFileWait wait = {.path = path};
  GError *failure = NULL;
  gboolean may_be_saving;

  safeguard_drive_refresh (path);
  do
    {
      g_clear_error (&failure);

      GBytes *bytes = open_and_read (path, most, ends, &failure);

      if (bytes != NULL)
        return bytes;
      may_be_saving = failure->code == SAFEGUARD_ERROR_FILE_UNREADABLE
                      && safeguard_drive_may_be_saving (path, errno);
    }
  while (may_be_saving && safeguard_file_wait (&wait, READ_WAIT_SECONDS));
  g_propagate_error (error, failure);

  return NULL;
#endif
}
