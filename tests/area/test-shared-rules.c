/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Areas with only the bundled packs share their rules, and still notice other packs. */
#include <glib/gstdio.h>
#include <safeguard/safeguard-plain.h>
#include <safeguard/safeguard.h>

#ifdef G_OS_UNIX
#include <sys/wait.h>
#include <unistd.h>
#endif

#define N_THREADS 4
#define PIN_VARIABLE "SAFEGUARD_PACKS_VERSION"
#define OLD_PACKS "2026.12.26"
#define TOWN_PACK                                                                                  \
  "safeguard-pack: 1\nid: %s-2019\narea: %s\ntitle: Our town\nbuilds-on: [england]\n"              \
  "in-force: {from: 2019-01-01}\nsources: {doc: {title: Our arrangements}}\n"

static SafeguardArea *
open_area (const char *name, SafeguardCatalogue *catalogue)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDateTime) now = safeguard_parse_time ("2026-12-21T10:00", NULL);
  SafeguardArea *area = safeguard_area_open_full (name, catalogue, now, &error);

  g_assert_no_error (error);
  return area;
}

/* The area keeps today's policy alive. */
static SafeguardPolicy *
peek_policy (SafeguardArea *area)
{
  g_autoptr (SafeguardPolicy) policy = safeguard_area_find_policy (area, NULL, NULL);

  g_assert_nonnull (policy);
  return policy;
}

static char *
evaluate_referral (SafeguardArea *area)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", "c-1", NULL);

  safeguard_area_record_add (record, "neglect", NULL, &error);
  g_assert_no_error (error);
  safeguard_area_record_add (record, "referral-received", NULL, &error);
  g_assert_no_error (error);

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, &error);

  g_assert_no_error (error);
  return safeguard_ruling_to_json (SAFEGUARD_RULING (result));
}

/* The answer from a catalogue that no other area has used. */
static char *
evaluate_alone (const char *name)
{
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);
  g_autoptr (SafeguardArea) area = open_area (name, catalogue);

  return evaluate_referral (area);
}

static void
test_shared_until_closed (void)
{
  g_autoptr (SafeguardArea) first = open_area ("leeds", NULL);
  g_autoptr (SafeguardArea) second = open_area ("leeds", NULL);
  SafeguardPolicy *policy = peek_policy (first);
  int64_t door = safeguard_plain_open (NULL);

  g_assert_true (peek_policy (second) == policy);
  g_object_add_weak_pointer (G_OBJECT (policy), (gpointer *)&policy);
  g_clear_object (&first);
  g_clear_object (&second);
  g_assert_nonnull (policy);
  safeguard_plain_close (door);
  g_assert_null (policy);
}

static void
install_town (const char *path, const char *town)
{
  g_autofree char *text = g_strdup_printf (TOWN_PACK, town, town);

  g_assert_true (g_file_set_contents (path, text, -1, NULL));
}

static gboolean
can_open (const char *name)
{
  g_autoptr (SafeguardArea) area = safeguard_area_open (name, NULL);

  return area != NULL;
}

static void
test_installed_later (void)
{
  g_autoptr (SafeguardArea) before = open_area ("leeds", NULL);
  g_autofree char *parent = g_build_filename (g_get_user_data_dir (), "safeguard", NULL);
  g_autofree char *folder = g_build_filename (parent, "packs", NULL);
  g_autofree char *path = g_build_filename (folder, "town.yaml", NULL);

  g_assert_false (can_open ("borchester"));
  g_assert_cmpint (g_mkdir_with_parents (folder, 0700), ==, 0);
  install_town (path, "borchester");

  g_autoptr (SafeguardArea) town = open_area ("borchester", NULL);

  install_town (path, "felpersham");
  g_assert_true (can_open ("felpersham"));
  g_assert_false (can_open ("borchester"));
  g_assert_cmpint (g_remove (path), ==, 0);
  g_assert_cmpint (g_rmdir (folder), ==, 0);
  g_assert_cmpint (g_rmdir (parent), ==, 0);
  g_assert_false (can_open ("felpersham"));

  g_autoptr (SafeguardArea) after = open_area ("leeds", NULL);

  g_assert_true (peek_policy (after) == peek_policy (before));
}

static void
test_pinned_later (void)
{
  g_autoptr (SafeguardArea) before = open_area ("leeds", NULL);
  g_autoptr (SafeguardCatalogue) old = safeguard_catalogue_new_pinned (OLD_PACKS, NULL, NULL, NULL);
  g_autoptr (SafeguardArea) expected = open_area ("leeds", old);

  g_setenv (PIN_VARIABLE, OLD_PACKS, TRUE);

  g_autoptr (SafeguardArea) pinned = open_area ("leeds", NULL);

  g_unsetenv (PIN_VARIABLE);

  g_autoptr (SafeguardArea) after = open_area ("leeds", NULL);
  g_autofree char *pinned_answer = evaluate_referral (pinned);
  g_autofree char *old_answer = evaluate_referral (expected);
  g_autofree char *new_answer = evaluate_referral (after);

  g_assert_cmpstr (pinned_answer, ==, old_answer);
  g_assert_cmpstr (pinned_answer, !=, new_answer);
  g_assert_true (peek_policy (after) == peek_policy (before));
}

/* Each area is closed at once, so one thread can free the catalogue while another asks for it. */
static gpointer
open_and_evaluate (gpointer name)
{
  char *answer = NULL;

  for (guint i = 0; i < 3; i++)
    {
      g_autoptr (SafeguardArea) area = open_area (name, NULL);

      g_free (answer);
      answer = evaluate_referral (area);
    }
  return answer;
}

/* Kent and Essex have the same compiled rules, but each must get its own name. */
static void
test_threads (void)
{
  static const char *const names[N_THREADS] = {"kent", "essex", "leeds", "kent"};
  GThread *threads[N_THREADS];

  for (guint i = 0; i < N_THREADS; i++)
    threads[i] = g_thread_new (names[i], open_and_evaluate, (gpointer)names[i]);
  for (guint i = 0; i < N_THREADS; i++)
    {
      g_autofree char *answer = g_thread_join (threads[i]);
      g_autofree char *expected = evaluate_alone (names[i]);

      g_assert_cmpstr (answer, ==, expected);
    }
}

#ifdef G_OS_UNIX
static void
check_child (SafeguardArea *inherited, const char *expected)
{
  g_autoptr (SafeguardArea) same = open_area ("leeds", NULL);
  g_autoptr (SafeguardArea) other = open_area ("kent", NULL);
  g_autofree char *answer = evaluate_referral (other);

  g_assert_true (peek_policy (same) == peek_policy (inherited));
  g_assert_cmpstr (answer, ==, expected);
}

static void
test_forked_child (void)
{
  g_autoptr (SafeguardArea) inherited = open_area ("leeds", NULL);
  g_autofree char *expected = evaluate_alone ("kent");
  pid_t child = fork ();
  int status;

  g_assert_cmpint (child, >=, 0);
  if (child == 0)
    {
      check_child (inherited, expected);
      _exit (0);
    }
  g_assert_cmpint (waitpid (child, &status, 0), ==, child);
  g_assert_cmpint (status, ==, 0);
}
#endif

int
main (int argc, char **argv)
{
  g_autofree char *home = g_dir_make_tmp ("safeguard-XXXXXX", NULL);

  /* GLib's own isolation of folders leaks their names. */
  g_setenv ("XDG_DATA_HOME", home, TRUE);
  g_setenv ("XDG_DATA_DIRS", "/nonexistent", TRUE);
  g_unsetenv (PIN_VARIABLE);
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/shared-rules/until-closed", test_shared_until_closed);
  g_test_add_func ("/shared-rules/installed-later", test_installed_later);
  g_test_add_func ("/shared-rules/pinned-later", test_pinned_later);
#ifdef G_OS_UNIX
  g_test_add_func ("/shared-rules/forked-child", test_forked_child);
#endif
  g_test_add_func ("/shared-rules/threads", test_threads);

  int status = g_test_run ();

  g_rmdir (home);
  return status;
}
