/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <json-glib/json-glib.h>
#include <safeguard/safeguard-plain.h>
#include <safeguard/safeguard.h>
#include <string.h>

/* A partnership's year is answered alike by its object and by the plain function. */

#define ACTIONS                                                                                    \
  "Ref,Action,Owner,Raised,Due,Finished\nA01,Write the plan,Police,01/09/2025,31/10/2025,\n"
#define ASKED "{\"safeguard-request\": 1, \"verb\": \"year\", \"on\": \"2025-12-31\"}"

static char *
ask_door (int (*watch) (int64_t read, int64_t all, void *user))
{
  const int64_t size = (int64_t)strlen (ACTIONS);
  int64_t door = safeguard_plain_open (NULL);
  char *answer = safeguard_plain_answer_files (door, ASKED, ACTIONS, &size, 1, watch, NULL);

  safeguard_plain_close (door);

  return answer;
}

static gpointer
ask_year (gpointer year)
{
  g_autoptr (GDate) day = g_date_new_dmy (31, G_DATE_DECEMBER, 2025);

  return safeguard_year_answer (year, day, "leeds", NULL, NULL, NULL);
}

static SafeguardYear *
read_year (void)
{
  g_autoptr (GBytes) bytes = g_bytes_new_static (ACTIONS, strlen (ACTIONS));
  GBytes *const files[] = {bytes, NULL};

  return safeguard_year_read_bytes (files, NULL, NULL, NULL);
}

static void
test_alike (void)
{
  g_autoptr (SafeguardYear) year = read_year ();
  g_autoptr (GDate) day = g_date_new_dmy (31, G_DATE_DECEMBER, 2025);
  g_autofree char *own = safeguard_year_answer (year, day, NULL, NULL, NULL, NULL);
  g_autofree char *plain = ask_door (NULL);
  g_autoptr (JsonNode) one = json_from_string (own, NULL);
  g_autoptr (JsonNode) other = json_from_string (plain, NULL);
  JsonObject *answer = json_node_get_object (other);

  g_assert_cmpint (
      json_object_get_int_member (json_object_get_object_member (answer, "actions"), "late"), ==,
      1);
  json_object_remove_member (answer, "choices");
  json_object_remove_member (answer, "library_version");
  json_object_remove_member (answer, "packs_version");
  g_assert_true (json_node_equal (one, other));
}

static int
stop (int64_t read, int64_t all, void *user)
{
  return 1;
}

static void
test_stopped (void)
{
  g_autofree char *answer = ask_door (stop);

  g_assert_nonnull (strstr (answer, "\"stopped\""));
}

static void
test_threads (void)
{
  g_autoptr (SafeguardYear) year = read_year ();
  GThread *thread = g_thread_new (NULL, ask_year, year);
  g_autofree char *here = ask_year (year);
  g_autofree char *there = g_thread_join (thread);

  g_assert_nonnull (here);
  g_assert_cmpstr (here, ==, there);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/door/year/alike", test_alike);
  g_test_add_func ("/door/year/stopped", test_stopped);
  g_test_add_func ("/door/year/threads", test_threads);

  return g_test_run ();
}
