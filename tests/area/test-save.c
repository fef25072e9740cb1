/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Saving a record never loses an entry or restores erased text. */
#define _GNU_SOURCE
#include <errno.h>
#include <glib/gstdio.h>
#include <safeguard/safeguard-plain.h>
#include <safeguard/safeguard.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#define FILE_NAME "c-1.json"
#define DANGER "The baby is not breathing"

/* Its clock is fixed, so two writers' entries can have the same id and the same time. */
static SafeguardArea *leeds;

static void
add_note (SafeguardAreaRecord *record, const char *text)
{
  g_assert_nonnull (
      safeguard_area_record_add (record, "note", SAFEGUARD_FIELDS ("text", text), NULL));
}

static void
erase (SafeguardAreaRecord *record, const char *id, GVariant *fields)
{
  g_assert_true (safeguard_area_record_erase (record, id, "Wrong child", fields, NULL));
}

static char *
read_file (void)
{
  char *text = NULL;

  g_assert_true (g_file_get_contents (FILE_NAME, &text, NULL, NULL));

  return text;
}

static SafeguardAreaRecord *
load (void)
{
  g_autoptr (GError) error = NULL;
  SafeguardAreaRecord *record = safeguard_area_load_file (leeds, FILE_NAME, &error);

  g_assert_no_error (error);

  return record;
}

static void
save (SafeguardAreaRecord *record)
{
  g_autoptr (GError) error = NULL;
  gboolean is_saved = safeguard_area_record_save (record, FILE_NAME, &error);
  g_autofree char *json = safeguard_area_record_to_json (record), *text = read_file ();

  g_assert_no_error (error);
  g_assert_true (is_saved);
  g_assert_cmpstr (g_strchomp (text), ==, json);
}

static void
assert_conflict (SafeguardAreaRecord *record)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *before = read_file ();

  g_assert_false (safeguard_area_record_save (record, FILE_NAME, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_SAVE_CONFLICT);
  g_assert_nonnull (strstr (error->message, "oad the record again"));

  g_autofree char *after = read_file ();

  g_assert_cmpstr (after, ==, before);
}

/* Starts a new file with one note. */
static SafeguardAreaRecord *
start (void)
{
  SafeguardAreaRecord *record = safeguard_area_create (leeds, "concern", "c-1", NULL);

  g_unlink (FILE_NAME);
  add_note (record, "Zed was late for school.");
  save (record);

  return record;
}

static GStatBuf
get_state (void)
{
  GStatBuf state;

  g_assert_cmpint (g_stat (FILE_NAME, &state), ==, 0);

  return state;
}

static void
test_permissions_and_links (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ();
  /* Only root can give a file to any group. */
  gid_t group = getuid () == 0 ? 42 : getgid ();

  g_assert_cmpint (get_state ().st_mode & 0777, ==, 0600);
  g_assert_cmpint (g_chmod (FILE_NAME, 0640), ==, 0);
  g_assert_cmpint (chown (FILE_NAME, (uid_t)-1, group), ==, 0);
  g_assert_cmpint (symlink (FILE_NAME, "link.json"), ==, 0);
  add_note (record, "Phoned the school office.");
  g_assert_true (safeguard_area_record_save (record, "link.json", NULL));

  g_autoptr (SafeguardAreaRecord) loaded = load ();

  g_assert_cmpuint (safeguard_area_record_get_revision (loaded), ==, 2);
  g_assert_cmpint (get_state ().st_mode & 0777, ==, 0640);
  g_assert_cmpuint (get_state ().st_gid, ==, group);
  g_assert_true (g_file_test ("link.json", G_FILE_TEST_IS_SYMLINK));
  g_unlink ("link.json");
}

static void
test_other_writer (void)
{
  g_autoptr (SafeguardAreaRecord) mine = start ();
  g_autoptr (SafeguardAreaRecord) theirs = load ();

  add_note (theirs, "Their note.");
  save (theirs);
  save (theirs);
  /* This copy is shorter than the file, then as long, and then longer. */
  for (int i = 0; i < 3; i++)
    {
      assert_conflict (mine);
      add_note (mine, "My note.");
    }
  /* Erasing my own e2 must not erase theirs. */
  erase (mine, "e2", NULL);
  assert_conflict (mine);
}

/* What another writer puts in the file just before the next lock is taken, or NULL. */
static const char *written_first;

/* Takes the place of the C library's function. */
__attribute__ ((visibility ("default"))) int
flock (int file, int operation)
{
  if (written_first != NULL)
    g_assert_true (g_file_set_contents (FILE_NAME, g_steal_pointer (&written_first), -1, NULL));

  return (int)syscall (SYS_flock, file, operation);
}

#ifdef RENAME_NOREPLACE
/* What another writer puts in the file at the last moment, or NULL. */
static const char *written_last;
/* Whether to imitate NFS, which rejects the flags. */
static gboolean has_no_flags;

/* Takes the place of the C library's function. */
__attribute__ ((visibility ("default"))) int
renameat2 (int from_folder, const char *from, int to_folder, const char *to, unsigned int flags)
{
  g_assert_false (g_file_test (to, G_FILE_TEST_EXISTS));
  if (written_last != NULL)
    g_assert_true (g_file_set_contents (to, g_steal_pointer (&written_last), -1, NULL));
  errno = EINVAL;

  return has_no_flags ? -1 : (int)syscall (SYS_renameat2, from_folder, from, to_folder, to, flags);
}

static void
test_a_file_appears_during_a_first_save (void)
{
  for (has_no_flags = FALSE; has_no_flags <= TRUE; has_no_flags++)
    {
      g_autoptr (SafeguardAreaRecord) record = start ();
      g_autoptr (GError) error = NULL;

      g_unlink (FILE_NAME);
      written_last = "Their file.";
      g_assert_false (safeguard_area_record_save (record, FILE_NAME, &error));
      g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_SAVE_CONFLICT);

      g_autofree char *after = read_file ();

      g_assert_cmpstr (after, ==, "Their file.");
    }
  has_no_flags = FALSE;
}
#endif

static void
test_two_writers_create_a_file (void)
{
  g_autoptr (SafeguardAreaRecord) theirs = start ();
  g_autoptr (SafeguardAreaRecord) mine = safeguard_area_create (leeds, "concern", "c-1", NULL);
  g_autofree char *saved = read_file ();

  g_unlink (FILE_NAME);
  written_first = saved;
  g_assert_false (safeguard_area_record_save (mine, FILE_NAME, NULL));

  g_autofree char *after = read_file ();

  g_assert_cmpstr (after, ==, saved);
}

static void
test_erasure_in_a_new_record (void)
{
  g_autoptr (SafeguardAreaRecord) theirs = start ();
  g_autoptr (SafeguardAreaRecord) mine = safeguard_area_create (leeds, "concern", "c-1", NULL);

  add_note (mine, "My note.");
  erase (mine, "e1", NULL);
  assert_conflict (mine);
}

static void
assert_copy_remains (SafeguardAreaRecord *record, const char *name, gboolean has_danger)
{
  g_autoptr (GError) error = NULL;

  g_assert_false (safeguard_area_record_save (record, FILE_NAME, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_COPIES_REMAIN);
  g_assert_nonnull (strstr (error->message, name));

  g_autofree char *json = safeguard_area_record_to_json (record), *text = read_file ();
  g_autofree char *danger = safeguard_error_dup_danger (error);

  g_assert_cmpstr (g_strchomp (text), ==, json);
  g_assert_cmpint (danger != NULL, ==, has_danger);
}

static void
test_erasure_reports_unsaved_files (void)
{
  static const char *const copies[] = {FILE_NAME ".unsaved", FILE_NAME ".2.unsaved"};
  static const char other_record[] = "c-11.json.unsaved";

  g_assert_true (g_file_set_contents (other_record, "Zed", -1, NULL));
  for (gsize i = 0; i < G_N_ELEMENTS (copies); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = start ();

      add_note (record, "Zed was late again.");
      erase (record, "e2", NULL);
      save (record);
      g_assert_true (g_file_set_contents (copies[i], "Zed", -1, NULL));
      add_note (record, "A save with no new erasure succeeds.");
      save (record);
      erase (record, "e1", NULL);
      /* The copy is all that a failed save may have left. */
      if (i == 1)
        g_unlink (FILE_NAME);
      assert_copy_remains (record, copies[i], FALSE);
      add_note (record, "So does the next save.");
      save (record);
      g_assert_cmpint (g_unlink (copies[i]), ==, 0);
    }
  g_assert_cmpint (g_unlink (other_record), ==, 0);
}

static void
test_erasure_reports_hard_links (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ();

  g_assert_cmpint (link (FILE_NAME, "linked.json"), ==, 0);
  erase (record, "e1", NULL);
  g_assert_nonnull (safeguard_area_record_add (record, "facts",
                                               SAFEGUARD_FIELDS ("immediate-danger", "yes"), NULL));
  assert_copy_remains (record, "linked.json", TRUE);
  save (record);
  g_assert_cmpint (g_unlink ("linked.json"), ==, 0);
}

static void
test_erasures (void)
{
  static const char *const ways[][2] = {{"only", NULL}, {"only", "by"}, {"only-replaced", "yes"}};

  for (gsize i = 0; i < G_N_ELEMENTS (ways); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = start ();

      /* The same kind of erasure can be needed again, after another correction. */
      for (int round = 0; round < (ways[i][1] != NULL ? 2 : 1); round++)
        {
          g_assert_true (safeguard_area_record_correct (record, "e1", "Typo",
                                                        SAFEGUARD_FIELDS ("by", "Quill"), NULL));
          g_assert_true (safeguard_area_record_correct (
              record, "e1", "Typo", SAFEGUARD_FIELDS ("by", i == 2 ? "school" : "Quill Ash"),
              NULL));
          save (record);

          g_autoptr (SafeguardAreaRecord) stale = load ();

          erase (record, "e1", safeguard_fields_new (ways[i], 2));
          save (record);

          g_autofree char *text = read_file ();

          g_assert_null (strstr (text, "Quill"));
          for (int n = 0; n < 3; n++)
            {
              assert_conflict (stale);
              add_note (stale, "A later note.");
            }
        }
    }
}

static void
test_erasing_an_entry_with_no_time_of_recording (void)
{
  g_assert_true (g_file_set_contents (
      FILE_NAME,
      "{\"safeguard-record\": 1, \"kind\": \"concern\", \"id\": \"c-1\", \"area\": \"Leeds\",\n"
      " \"events\": [{\"type\": \"note\", \"at\": \"2026-12-01\", \"text\": \"Zed was late.\"}]}",
      -1, NULL));

  g_autoptr (SafeguardAreaRecord) record = load ();

  erase (record, "e1", NULL);
  save (record);
}

static void
test_erasure_and_another_writers_correction (void)
{
  g_autoptr (SafeguardAreaRecord) mine = start ();
  g_autoptr (SafeguardAreaRecord) theirs = load ();

  g_assert_true (safeguard_area_record_correct (
      theirs, "e1", "New report", SAFEGUARD_FIELDS ("text", "He has a bruise."), NULL));
  save (theirs);
  erase (mine, "e1", NULL);
  assert_conflict (mine);
}

static void
test_extras (void)
{
  const char *values[] = {"1", "{\"team\": 2.0}", NULL};
  g_autoptr (SafeguardAreaRecord) theirs = start ();

  /* It is added, changed and removed. */
  for (gsize i = 0; i < G_N_ELEMENTS (values); i++)
    {
      g_autoptr (SafeguardAreaRecord) mine = load ();

      g_assert_true (safeguard_area_record_set_extra (theirs, "x-team", values[i], NULL));
      save (theirs);
      add_note (mine, "My note.");
      assert_conflict (mine);
    }
  add_note (theirs, "Their note.");
  save (theirs);
}

static void
test_other_contents (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ();
  g_autofree char *json = safeguard_area_record_to_json (record);
  g_autofree char *lines = g_strconcat (json, "\n", json, "\n", NULL);
  g_autofree char *list = g_strconcat ("[", json, "]", NULL);
  g_autofree char *cut = g_strndup (json, strlen (json) - 9);
#define EMPTY(kind, id, area)                                                                      \
  "{\"safeguard-record\":1,\"kind\":\"" kind "\",\"id\":\"" id "\",\"area\":\"" area               \
  "\",\"events\":[]}"
  const char *contents[] = {lines,
                            list,
                            cut,
                            "Dear parent,\n",
                            "{\"error\": {}}",
                            EMPTY ("concern", "c-2", "leeds"),
                            EMPTY ("incident", "c-1", "leeds"),
                            EMPTY ("concern", "c-1", "kent")};

  for (gsize i = 0; i < G_N_ELEMENTS (contents); i++)
    {
      g_assert_true (g_file_set_contents (FILE_NAME, contents[i], -1, NULL));
      assert_conflict (record);
    }
  g_assert_true (g_file_set_contents (FILE_NAME, EMPTY ("concern", "c-1", "leeds"), -1, NULL));
  save (record);
  g_assert_true (g_file_set_contents (FILE_NAME, "", -1, NULL));
  save (record);
}

static void
test_encodings (void)
{
  const char *encodings[] = {"UTF-16", "WINDOWS-1252"};

  for (gsize i = 0; i < G_N_ELEMENTS (encodings); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = start ();

      add_note (record, "He wasn’t at the café.");

      gsize size;
      g_autofree char *json = safeguard_area_record_to_json (record);
      g_autofree char *bytes = g_convert (json, -1, encodings[i], "UTF-8", NULL, &size, NULL);

      g_assert_true (g_file_set_contents (FILE_NAME, bytes, (gssize)size, NULL));

      g_autoptr (SafeguardAreaRecord) loaded = load ();

      save (loaded);
      save (record);
    }
}

/* Takes @error. */
static void
assert_danger (GError *error, SafeguardError code, gboolean is_danger)
{
  g_autofree char *advice = safeguard_error_dup_danger (error);

  g_assert_error (error, SAFEGUARD_ERROR, (int)code);
  g_assert_cmpint (advice != NULL && strstr (advice, "999") != NULL, ==, is_danger);
  g_error_free (error);
}

static void
test_danger_in_errors (void)
{
  g_autoptr (SafeguardAreaRecord) mine = start ();
  g_autoptr (SafeguardAreaRecord) theirs = load ();
  const struct
  {
    const char *path;
    SafeguardError code;
  } failures[] = {{FILE_NAME, SAFEGUARD_ERROR_SAVE_CONFLICT},
                  {"missing/c-1.json", SAFEGUARD_ERROR_FILE_UNWRITABLE},
                  {".", SAFEGUARD_ERROR_FILE_UNWRITABLE},
                  {"", SAFEGUARD_ERROR_FILE_UNWRITABLE}};
  GError *error = NULL;

  add_note (theirs, "Their note.");
  save (theirs);
  for (int is_danger = FALSE; is_danger <= TRUE; is_danger++)
    {
      add_note (mine, is_danger ? DANGER : "My note.");
      for (gsize i = 0; i < G_N_ELEMENTS (failures); i++)
        {
          g_assert_false (safeguard_area_record_save (mine, failures[i].path, NULL));
          g_assert_false (safeguard_area_record_save (mine, failures[i].path, &error));
          assert_danger (g_steal_pointer (&error), failures[i].code, is_danger);
        }
    }

  g_autofree char *json = safeguard_area_record_to_json (mine);

  g_assert_true (g_file_set_contents (FILE_NAME, json, (gssize)strlen (json) - 2, NULL));
  g_assert_null (safeguard_area_load_file (leeds, FILE_NAME, &error));
  g_assert_nonnull (strstr (error->message, FILE_NAME));
  assert_danger (g_steal_pointer (&error), SAFEGUARD_ERROR_MALFORMED_TEXT, TRUE);
  g_assert_true (g_file_set_contents (FILE_NAME, json, (gssize)strlen (json) + 1, NULL));
  g_assert_null (safeguard_area_load_file (leeds, FILE_NAME, &error));
  assert_danger (g_steal_pointer (&error), SAFEGUARD_ERROR_CONTAINS_NUL, TRUE);
  g_assert_null (safeguard_area_load_file (leeds, "missing.json", &error));
  assert_danger (g_steal_pointer (&error), SAFEGUARD_ERROR_FILE_UNREADABLE, FALSE);
}

static void
test_danger_in_other_records (void)
{
  const char *kinds[] = {"incident", "dispute", "meeting", "fund"};
  g_autoptr (SafeguardAreaRecord) ended = start ();
  GError *error = NULL;

  for (gsize i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (leeds, kinds[i], NULL, NULL);

      for (int is_danger = FALSE; is_danger <= TRUE; is_danger++)
        {
          add_note (record, is_danger ? DANGER : "Phoned the school office.");
          g_assert_false (safeguard_area_record_save (record, FILE_NAME, &error));
          assert_danger (g_steal_pointer (&error), SAFEGUARD_ERROR_SAVE_CONFLICT, is_danger);
        }
    }
  add_note (ended, DANGER);
  g_assert_true (safeguard_area_record_retract (ended, "e2", "Wrong child", NULL, NULL));
  g_assert_false (safeguard_area_record_save (ended, ".", &error));
  assert_danger (error, SAFEGUARD_ERROR_FILE_UNWRITABLE, FALSE);
}

/* A limit on the size of files makes write() stop part of the way, as a full disk does. */
static void
test_full_disk (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ();
  g_autofree char *before = read_file ();
  GError *old_error = NULL, *new_error = NULL;
  struct rlimit limit;

  add_note (record, DANGER);
  signal (SIGXFSZ, SIG_IGN);
  g_assert_cmpint (getrlimit (RLIMIT_FSIZE, &limit), ==, 0);
  g_assert_cmpint (setrlimit (RLIMIT_FSIZE, &(struct rlimit){100, limit.rlim_max}), ==, 0);
  safeguard_area_record_save (record, FILE_NAME, &old_error);
  safeguard_area_record_save (record, "new.json", &new_error);
  g_assert_cmpint (setrlimit (RLIMIT_FSIZE, &limit), ==, 0);
  assert_danger (old_error, SAFEGUARD_ERROR_FILE_UNWRITABLE, TRUE);
  assert_danger (new_error, SAFEGUARD_ERROR_FILE_UNWRITABLE, TRUE);

  g_autofree char *after = read_file ();

  g_assert_cmpstr (after, ==, before);
  g_assert_false (g_file_test ("new.json", G_FILE_TEST_EXISTS));
  save (record);
}

static gpointer
add_and_save (gpointer record)
{
  for (int i = 0; i < 5; i++)
    {
      add_note (record, "Phoned the school office.");
      g_assert_true (safeguard_area_record_save (record, FILE_NAME, NULL));
    }

  return NULL;
}

static void
test_threads_share_a_record (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ();
  GThread *other = g_thread_new ("other", add_and_save, record);

  add_and_save (record);
  g_thread_join (other);

  g_autoptr (SafeguardAreaRecord) loaded = load ();

  g_assert_cmpuint (safeguard_area_record_get_revision (loaded), ==, 11);
}

static void
test_plain_misuse (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ();
  g_autofree char *json = safeguard_area_record_to_json (record);
  int64_t door = safeguard_plain_open (NULL);
  const char *wrong[][3]
      = {{"{}", NULL, NULL}, {"[", NULL, NULL}, {json, "{}", NULL}, {json, NULL, "soon"}};

  g_assert_null (safeguard_plain_load_record (0, FILE_NAME, "{}"));
  g_assert_null (safeguard_plain_load_record (door, NULL, "{}"));
  g_assert_null (safeguard_plain_load_record (door, FILE_NAME, NULL));
  g_assert_null (safeguard_plain_sync (0, FILE_NAME, "{}"));
  g_assert_null (safeguard_plain_sync (door, NULL, "{}"));
  g_assert_null (safeguard_plain_sync (door, FILE_NAME, NULL));
  g_assert_null (safeguard_plain_sync (door, FILE_NAME, "{}"));
  g_assert_null (safeguard_plain_save_record (0, FILE_NAME, json, NULL, 1, NULL));
  g_assert_null (safeguard_plain_save_record (door, NULL, json, NULL, 1, NULL));
  g_assert_null (safeguard_plain_save_record (door, FILE_NAME, NULL, NULL, 1, NULL));
  for (gsize i = 0; i < G_N_ELEMENTS (wrong); i++)
    {
      g_autofree char *answer
          = safeguard_plain_save_record (door, FILE_NAME, wrong[i][0], wrong[i][1], 1, wrong[i][2]);

      g_assert_true (g_str_has_prefix (answer, "{\"error\":"));
    }

  g_autofree char *answer = safeguard_plain_save_record (door, FILE_NAME, json, NULL, 1, NULL);

  g_assert_cmpstr (g_strchomp (answer), ==, "{\"revision\":1}");
  safeguard_plain_close (door);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (GDateTime) now = g_date_time_new_utc (2026, 12, 21, 12, 0, 0);
  g_autofree char *folder = g_dir_make_tmp ("safeguard-XXXXXX", NULL);

  leeds = safeguard_area_open_full ("leeds", NULL, now, NULL);
  g_assert_cmpint (g_chdir (folder), ==, 0);
  g_test_add_func ("/save/permissions-and-links", test_permissions_and_links);
  g_test_add_func ("/save/other-writer", test_other_writer);
  g_test_add_func ("/save/two-writers-create", test_two_writers_create_a_file);
#ifdef RENAME_NOREPLACE
  g_test_add_func ("/save/file-appears", test_a_file_appears_during_a_first_save);
#endif
  g_test_add_func ("/save/erasure-in-new-record", test_erasure_in_a_new_record);
  g_test_add_func ("/save/erasure-and-unsaved-files", test_erasure_reports_unsaved_files);
  g_test_add_func ("/save/erasure-and-hard-links", test_erasure_reports_hard_links);
  g_test_add_func ("/save/erasures", test_erasures);
  g_test_add_func ("/save/erasures-with-no-time", test_erasing_an_entry_with_no_time_of_recording);
  g_test_add_func ("/save/erasure-and-correction", test_erasure_and_another_writers_correction);
  g_test_add_func ("/save/extras", test_extras);
  g_test_add_func ("/save/other-contents", test_other_contents);
  g_test_add_func ("/save/encodings", test_encodings);
  g_test_add_func ("/save/danger", test_danger_in_errors);
  g_test_add_func ("/save/danger-in-other-records", test_danger_in_other_records);
  g_test_add_func ("/save/full-disk", test_full_disk);
  g_test_add_func ("/save/threads", test_threads_share_a_record);
  g_test_add_func ("/save/plain-misuse", test_plain_misuse);

  int status = g_test_run ();

  g_object_unref (leeds);
  g_unlink (FILE_NAME);
  /* No draft or lock is left behind. */
  g_assert_cmpint (g_rmdir (folder), ==, 0);

  return status;
}
