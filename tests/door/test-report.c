/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>
#include <safeguard/safeguard-plain.h>
#include <string.h>

/* The yearly report through the plain function. */

#define ACTIONS                                                                                    \
  "Ref,Action,Priority,Owner,Raised,Due,Finished\nA01,Write the "                                  \
  "plan,Neglect,Police,01/09/2025,31/10/2025,\n"
#define ASKED(more) "{\"safeguard-request\": 1, \"verb\": \"report\"" more "}"
#define ON ", \"on\": \"2026-04-14\""

static void
assert_answer (const char *request, int n_files, const char *part, gboolean has_it)
{
  const int64_t size = (int64_t)strlen (ACTIONS);
  int64_t door = safeguard_plain_open (NULL);
  g_autofree char *answer
      = safeguard_plain_answer_files (door, request, ACTIONS, &size, n_files, NULL, NULL);

  safeguard_plain_close (door);
  if ((strstr (answer, part) != NULL) != has_it)
    g_error ("%s: %s", part, answer);
}

static void
test_answered (void)
{
  assert_answer (ASKED (ON), 1, "\"actions_by_priority\"", TRUE);
  assert_answer (ASKED (ON), 1, "<!DOCTYPE", FALSE);
  assert_answer (ASKED (ON ", \"html\": true"), 1, "<!DOCTYPE", TRUE);
  assert_answer (ASKED (ON ", \"csv\": true"), 1, ",0,1,0,0,1,1,0,0\\n", TRUE);
}

static void
test_refused (void)
{
  assert_answer (ASKED (""), 1, "\"error\"", TRUE);
  assert_answer (ASKED (ON), 0, "no file", TRUE);
  assert_answer (ASKED (ON ", \"year\": \"soon\""), 1, "\"error\"", TRUE);
  assert_answer (ASKED (ON ", \"owner\": \"Police\""), 1, "\"error\"", TRUE);
  assert_answer (ASKED (ON ", \"returns\": [\"a.csv\"]"), 1, "name 1 is not listed", TRUE);
  assert_answer (ASKED (ON ", \"files\": [\"a.csv\"], \"returns\": [\"a.csv\", \"a.csv\"]"), 1,
                 "name 2 is not listed", TRUE);
  assert_answer (ASKED (ON ", \"files\": [\"a\", \"b\", \"c\"], \"returns\": [\"c\"]"), 1,
                 "names (3)", TRUE);
  assert_answer (ASKED (ON ", \"files\": [\"a.XML\"]"), 1, "no records were found", TRUE);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/door/report/answered", test_answered);
  g_test_add_func ("/door/report/refused", test_refused);

  return g_test_run ();
}
