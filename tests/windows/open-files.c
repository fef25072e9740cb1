/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Saves a record while another thread has its file or its draft open, as a virus scanner does. */
#include <glib/gstdio.h>
#include <safeguard/safeguard-plain.h>
#include <safeguard/safeguard.h>
#include <windows.h>

#define NAME "c-1.json"
#define DRAFT ".c-1.json.draft"

static SafeguardArea *leeds;

typedef struct
{
  HANDLE file;      /* keeps the save waiting until the draft has been opened */
  HANDLE finished;  /* an event */
  DWORD hold_draft; /* in milliseconds, unless the save finishes first */
} Scanner;

/* Without FILE_SHARE_DELETE, so the file cannot be renamed, replaced or deleted. */
static HANDLE
open_file (const char *name)
{
  return CreateFileA (name, GENERIC_READ, FILE_SHARE_READ | FILE_SHARE_WRITE, NULL, OPEN_EXISTING,
                      0, NULL);
}

static gpointer
scan (gpointer data)
{
  const Scanner *self = data;
  HANDLE draft;

  while ((draft = open_file (DRAFT)) == INVALID_HANDLE_VALUE)
    g_assert_cmpuint (WaitForSingleObject (self->finished, 1), ==, WAIT_TIMEOUT);
  CloseHandle (self->file);
  WaitForSingleObject (self->finished, self->hold_draft);
  CloseHandle (draft);

  return NULL;
}

static gboolean
save (SafeguardAreaRecord *record, GError **error)
{
  return safeguard_area_record_save (record, NAME, error);
}

static gboolean
write_output (SafeguardAreaRecord *record, GError **error)
{
  g_autofree char *text = safeguard_area_record_to_json (record);

  return safeguard_plain_write_file (NAME, text, (int64_t)strlen (text), NULL,
                                     SAFEGUARD_PLAIN_WRITE_FORCE);
}

static gboolean
write_during_scan (gboolean (*writer) (SafeguardAreaRecord *, GError **),
                   SafeguardAreaRecord *record,
                   DWORD hold_draft,
                   GError **error)
{
  Scanner scanner = {open_file (NAME), CreateEventA (NULL, TRUE, FALSE, NULL), hold_draft};
  GThread *thread = g_thread_new ("scanner", scan, &scanner);
  gboolean is_written = writer (record, error);

  SetEvent (scanner.finished);
  g_thread_join (thread);
  CloseHandle (scanner.finished);

  return is_written;
}

/* Saves an empty record, and then adds danger to it. */
static SafeguardAreaRecord *
start (void)
{
  SafeguardAreaRecord *record = safeguard_area_create (leeds, "concern", "c-1", NULL);

  g_unlink (NAME);
  g_assert_true (save (record, NULL));
  g_assert_nonnull (safeguard_area_record_add (record, "facts",
                                               SAFEGUARD_FIELDS ("immediate-danger", "yes"), NULL));

  return record;
}

static void
assert_revision (guint revision)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_load_file (leeds, NAME, &error);

  g_assert_no_error (error);
  g_assert_cmpuint (safeguard_area_record_get_revision (record), ==, revision);
  g_assert_false (GetFileAttributesA (NAME) & FILE_ATTRIBUTE_HIDDEN);
}

static void
assert_unwritable (const GError *error)
{
  g_autofree char *advice = safeguard_error_dup_danger (error);

  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_FILE_UNWRITABLE);
  g_assert_nonnull (advice);
}

static void
test_brief_scan (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ();

  g_assert_true (write_during_scan (save, record, 300, NULL));
  assert_revision (1);
  g_assert_false (g_file_test (DRAFT, G_FILE_TEST_EXISTS));
}

static void
test_long_scan (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ();
  g_autoptr (GError) error = NULL;

  g_assert_false (write_during_scan (save, record, INFINITE, &error));
  assert_unwritable (error);
  assert_revision (0);
  g_assert_true (GetFileAttributesA (DRAFT) & FILE_ATTRIBUTE_HIDDEN);
  g_assert_true (save (record, NULL));
  assert_revision (1);
  g_assert_false (g_file_test (DRAFT, G_FILE_TEST_EXISTS));
}

static void
test_other_output (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ();

  g_assert_true (write_during_scan (write_output, record, 300, NULL));
  assert_revision (1);
  g_object_unref (start ());
  g_assert_false (write_during_scan (write_output, record, INFINITE, NULL));
  assert_revision (0);
}

static void
test_stalled_writer (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ();
  g_autoptr (GError) error = NULL;
  HANDLE lock = CreateFileA ("." NAME ".lock", GENERIC_WRITE, 0, NULL, OPEN_ALWAYS,
                             FILE_FLAG_DELETE_ON_CLOSE, NULL);

  g_assert_false (save (record, &error));
  assert_unwritable (error);
  CloseHandle (lock);
  assert_revision (0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  leeds = safeguard_area_open ("leeds", NULL);
  g_test_add_func ("/open-files/brief-scan", test_brief_scan);
  g_test_add_func ("/open-files/long-scan", test_long_scan);
  g_test_add_func ("/open-files/other-output", test_other_output);
  g_test_add_func ("/open-files/stalled-writer", test_stalled_writer);

  return g_test_run ();
}
