/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether a file may be written. */
#include "safeguard-output-system-private.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "safeguard-drive-private.h"
#include "safeguard-error-private.h"
#include "safeguard-file-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-seal-private.h"
#include "safeguard-shown-private.h"

/* The same as the limit in Linux. */
#define MAX_LINKS 40
#define MAX_NAME_LENGTH 255

typedef struct
{
  gboolean exists;
  gboolean is_stream; /* a pipe, a device or an open descriptor */
  GStatBuf state;
} Target;

gboolean
safeguard_output_fail (const char *path, const char *problem, const char *remedy, GError **error)
{
  g_autofree char *name = g_filename_display_name (path);
  g_autofree char *message = g_strconcat ("nothing was written: ", problem, NULL);
  SafeguardPlace place = {name, 0, 0, NULL};
  g_autoptr (SafeguardIssue) issue
      = remedy != NULL
            ? safeguard_issue_new_advised (SAFEGUARD_ERROR_FILE_UNWRITABLE, &place, message, remedy)
            : safeguard_issue_new (SAFEGUARD_ERROR_FILE_UNWRITABLE, SAFEGUARD_ISSUE_SEVERITY_ERROR,
                                   &place, NULL, message);

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

gboolean
safeguard_output_fail_draft (const char *path, const char *draft, GError **error)
{
  g_autofree char *name = g_filename_display_basename (draft);
  g_autofree char *shown = safeguard_shown_name (name);
  g_autofree char *remedy = g_strdup_printf (
      "Try again. If that fails, ask its owner to delete the hidden file %s.", shown);

  return safeguard_output_fail (path, "an earlier draft of the file cannot be removed", remedy,
                                error);
}

gboolean
safeguard_output_fail_unsaved (const SafeguardOutput *output,
                               const char *problem,
                               const char *kept,
                               const char *draft,
                               GError **error)
{
  g_autofree char *name = g_filename_display_name (output->path);
  g_autofree char *copy = g_filename_display_name (kept != NULL ? kept : draft);
  g_autofree char *remedy = g_strconcat (
      kept != NULL ? "" : "Copy the draft now, because the next save deletes it. ",
      "Close any program that has the old file open. Only if the old file is then missing, rename "
      "the new version to take its place. Otherwise compare the two.",
      NULL);

  if (output->may_have_deleted != NULL)
    *output->may_have_deleted = TRUE;
  safeguard_error_set_with_remedy (
      error, SAFEGUARD_ERROR_FILE_UNWRITABLE, &(SafeguardPlace){.source = name}, remedy,
      "the drive did not replace the old file (%s), and may have deleted it. The new version %s %s",
      problem, kept != NULL ? "is kept as" : "should be in the hidden draft", copy);

  return FALSE;
}

/* A name that would be too long is replaced with its digest. */
static char *
name_after (const char *target, const char *prefix, const char *suffix)
{
  g_autofree char *folder = g_path_get_dirname (target), *name = g_path_get_basename (target);
#ifdef G_OS_WIN32
  gsize length = (gsize)g_utf8_strlen (name, -1);
#else
  gsize length = strlen (name);
#endif
  g_autofree char *stem = strlen (prefix) + length + strlen (suffix) <= MAX_NAME_LENGTH
                              ? g_strdup (name)
                              : g_compute_checksum_for_string (G_CHECKSUM_SHA256, name, -1);
  g_autofree char *whole = g_strconcat (prefix, stem, suffix, NULL);

  return g_build_filename (folder, whole, NULL);
}

char *
safeguard_path_beside (const char *target, const char *suffix)
{
  return name_after (target, ".", suffix);
}

char *
safeguard_path_for_unsaved (const char *target, guint number)
{
  g_autofree char *numbered = g_strdup_printf (".%u" SAFEGUARD_UNSAVED_SUFFIX, number);

  return name_after (target, "", number > 1 ? numbered : SAFEGUARD_UNSAVED_SUFFIX);
}

char *
safeguard_path_follow_links (const char *path)
{
  char *target = g_strdup (path);

  for (guint i = 0; i < MAX_LINKS; i++)
    {
      g_autofree char *link = g_file_read_link (target, NULL);

      if (link == NULL || link[0] == '\0')
        break;

      g_autofree char *folder = g_path_get_dirname (target);

      g_free (target);
      target = g_path_is_absolute (link) ? g_strdup (link) : g_build_filename (folder, link, NULL);
    }

  return target;
}

static gboolean
have_same_name (const char *one, const char *other)
{
  g_autofree char *first = safeguard_path_follow_links (one),
                  *second = safeguard_path_follow_links (other);
  g_autofree char *a = g_canonicalize_filename (first, NULL);
  g_autofree char *b = g_canonicalize_filename (second, NULL);

#ifdef G_OS_WIN32
  g_autofree char *folded_a = g_utf8_casefold (a, -1), *folded_b = g_utf8_casefold (b, -1);

  return strcmp (folded_a, folded_b) == 0;
#else
  return strcmp (a, b) == 0;
#endif
}

gboolean
safeguard_path_is_same_file (const char *one, const char *other)
{
  GStatBuf a, b;
  gboolean has_one = g_stat (one, &a) == 0, has_other = g_stat (other, &b) == 0;

  if (has_one != has_other)
    return FALSE;
  /* Windows gives no usable inode numbers. */
#ifndef G_OS_WIN32
  if (has_one)
    return a.st_ino == b.st_ino && a.st_dev == b.st_dev;
#endif

  return have_same_name (one, other);
}

/* Returns the descriptor that @path names, or -1. The shell may have redirected it to a file, and
 * replacing that file would lose everything else that the program prints. */
static int
find_descriptor (const char *path)
{
  static const char *const folders[] = {"/dev/fd/", "/proc/self/fd/"};
  guint64 number;

  if (strcmp (path, "/dev/stdout") == 0)
    return STDOUT_FILENO;
  if (strcmp (path, "/dev/stderr") == 0)
    return STDERR_FILENO;
  for (guint i = 0; i < G_N_ELEMENTS (folders); i++)
    if (g_str_has_prefix (path, folders[i])
        && g_ascii_string_to_unsigned (path + strlen (folders[i]), 10, 0, G_MAXINT, &number, NULL))
      return (int)number;

  return -1;
}

static gboolean
is_input (const SafeguardOutput *self)
{
  for (guint i = 0; self->inputs != NULL && self->inputs[i] != NULL; i++)
    if (safeguard_path_is_same_file (self->path, self->inputs[i]))
      return TRUE;

  return FALSE;
}

/* A page or a workbook has the same format whoever it is for. */
static SafeguardSeal
get_format (SafeguardSeal seal)
{
  return seal == SAFEGUARD_SEAL_PUBLIC_HTML  ? SAFEGUARD_SEAL_HTML
         : seal == SAFEGUARD_SEAL_PUBLIC_ZIP ? SAFEGUARD_SEAL_ZIP
                                             : seal;
}

/* A picture does not replace a page, because the name was probably mistyped. */
static gboolean
is_unchanged_output (const SafeguardOutput *self, GBytes *old)
{
  SafeguardSeal format = get_format (safeguard_seal_verify (old));

  return (format != SAFEGUARD_SEAL_NONE
          && format == get_format (safeguard_seal_verify (self->content)))
         || g_bytes_equal (old, self->content)
         || (self->recognise != NULL && self->recognise (old, self->data));
}

/* An existing file is read to see whether it is our own output, which is never longer than this. */
#define MAX_OLD_BYTES (1024 * 1024 * 1024)

static gboolean
is_public_output (const char *path)
{
  g_autoptr (GBytes) old = safeguard_file_peek (path, MAX_OLD_BYTES);
  SafeguardSeal seal = old != NULL ? safeguard_seal_verify (old) : SAFEGUARD_SEAL_NONE;

  return seal != get_format (seal);
}

/* Returns why the existing file has to be kept, or NULL. */
static const char *
find_reason_to_keep (const SafeguardOutput *self, const Target *target)
{
  if (g_access (self->path, W_OK) != 0)
    return "the file is read-only";
  if (target->state.st_size == 0)
    return NULL;

  g_autoptr (GBytes) old = safeguard_file_peek (self->path, MAX_OLD_BYTES);

  if (old == NULL)
    return "the file already exists and cannot be read";

  if (is_unchanged_output (self, old))
    return NULL;

  return safeguard_seal_verify (old) != SAFEGUARD_SEAL_NONE
             ? "the file already contains another kind of output"
             : "the file already exists, and may have been edited or saved by another program";
}

static gboolean
check_folder (const SafeguardOutput *self, GError **error)
{
  g_autofree char *target = safeguard_path_follow_links (self->path);
  g_autofree char *folder = g_path_get_dirname (target);

  if (!g_file_test (folder, G_FILE_TEST_IS_DIR))
    return safeguard_output_fail (self->path, "the folder does not exist",
                                  "Create the folder, or choose another location.", error);

  return g_access (folder, W_OK) == 0
         || safeguard_output_fail (
             self->path, "you do not have permission to create files in the folder", NULL, error);
}

/* To rename over an open file on an SMB share, Linux first deletes or moves that file. Another
 * writer can then lose its entry, or the whole record. Windows does not keep the old file open. */
static gboolean
check_drive (const SafeguardOutput *self, GError **error)
{
#ifndef G_OS_WIN32
  if (safeguard_drive_identify (self->path) == SAFEGUARD_DRIVE_SMB)
    return safeguard_output_fail (
        self->path, "this computer cannot safely change a file on an SMB share",
        "Move the file to a local disk, and try again. For records that a team shares, use a "
        "database.",
        error);
#endif

  return TRUE;
}

static gboolean
check (const SafeguardOutput *self, Target *target, GError **error)
{
  if (self->path[0] == '\0')
    return safeguard_output_fail ("''", "the file name is empty", "Give a file name.", error);
  target->exists = g_stat (self->path, &target->state) == 0;
  if (!target->exists && errno != ENOENT)
    return safeguard_output_fail (self->path, g_strerror (errno), NULL, error);
  if (target->exists && self->must_be_new)
    return safeguard_output_fail (self->path, "it already exists", self->remedy, error);

  guint mode = target->exists ? target->state.st_mode : 0;

  if (S_ISREG (mode) && is_input (self))
    return safeguard_output_fail (self->path, "this file is also an input",
                                  "Choose another file name.", error);
  target->is_stream = S_ISFIFO (mode) || S_ISCHR (mode) || find_descriptor (self->path) >= 0;
  if (target->is_stream)
    return TRUE;
  if (target->exists && !S_ISREG (mode))
    return safeguard_output_fail (self->path, "this is not an ordinary file",
                                  "Give the name of a file.", error);
  if (!check_folder (self, error))
    return FALSE;
  if (target->exists && self->is_held && !check_drive (self, error))
    return FALSE;

  const char *reason = target->exists && !self->force ? find_reason_to_keep (self, target) : NULL;

  return reason == NULL
         || safeguard_output_fail (
             self->path, reason, self->remedy != NULL ? self->remedy : "Choose another file name.",
             error);
}

gboolean
safeguard_output_check (const SafeguardOutput *self, GError **error)
{
  Target target = {0};

  return check (self, &target, error);
}

gboolean
safeguard_output_write (const SafeguardOutput *self, GError **error)
{
  Target target = {0};

  if (!check (self, &target, error))
    return FALSE;
  if (target.is_stream)
    return safeguard_output_send (self, find_descriptor (self->path), error);

  g_autofree char *real = safeguard_path_follow_links (self->path);

  /* Everyone could read the old file because it was for the public. The new one is not. */
  if (self->is_private && target.exists && is_public_output (real))
    target.state.st_mode &= ~(guint)0077;

  return safeguard_output_replace (self, real, target.exists ? &target.state : NULL, error);
}
