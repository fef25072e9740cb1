/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <safeguard/safeguard-plain.h>

#include <stdio.h>
#include <string.h>

/* What a program sees that has no GLib: the main job, and all that may be given wrongly. */

static int n_wrong;

static void
expect (const char *what, const char *text, const char *part)
{
  if (text != NULL && part != NULL && strstr (text, part) != NULL)
    return;
  if (text == NULL && part == NULL)
    return;
  fprintf (stderr, "%s: found %s, expected %s\n", what, text != NULL ? text : "NULL",
           part != NULL ? part : "NULL");
  n_wrong++;
}

static void
expect_answer (int64_t door, const char *request, const char *part)
{
  char *answer = safeguard_plain_answer (door, request);

  expect (request != NULL ? request : "a request that is NULL", answer, part);
  safeguard_plain_free (answer);
}

int
main (void)
{
  static const char *const concern
      = "{\"safeguard-request\": 1, \"verb\": \"assess\", \"policy\": \"stockport\", "
        "\"on\": \"2019-10-01\", \"input\": {\"present\": [\"significant-harm\"]}}";
  int64_t door = safeguard_plain_open (NULL), other = safeguard_plain_open ("\n \n");

  expect ("after opening", safeguard_plain_last_error (), NULL);
  expect_answer (door, concern, "\"number\" : 4");
  expect_answer (other, "{}", "\"missing-key\"");
  expect_answer (door, "\xff", "\"not-utf8\"");
  expect ("after answers", safeguard_plain_last_error (), NULL);

  static const char list[] = "Child ID,Date of referral\nA-1,2023-05-02\n";
  const int64_t size = sizeof list - 1;
  char *caseload = safeguard_plain_caseload (
      door, "{\"safeguard-request\": 1, \"verb\": \"caseload\"}", list, &size, 1, NULL, NULL);

  expect ("a list of one child", caseload, "\"children\" : 1");
  safeguard_plain_free (caseload);

  expect_answer (door, NULL, NULL);
  expect ("a request that is NULL", safeguard_plain_last_error (), "the request is NULL");
  safeguard_plain_close (door);
  safeguard_plain_close (door);
  safeguard_plain_close (-1);
  expect_answer (door, concern, NULL);
  expect ("a closed door", safeguard_plain_last_error (), "no door is open with this handle");
  expect_answer (other, concern, "\"number\" : 4");
  safeguard_plain_free (NULL);

  n_wrong += safeguard_plain_write_file ("/dev/null", "a", 1, NULL, 0) != 1;
  n_wrong += safeguard_plain_write_file (NULL, "a", 1, NULL, 0) != 0;
  n_wrong += safeguard_plain_write_file ("/dev/null", NULL, 1, NULL, 0) != 0;
  n_wrong += safeguard_plain_write_file ("/dev/null", "a", -1, NULL, 0) != 0;
  n_wrong += safeguard_plain_write_file ("/dev/null", "a", 1, NULL, 4) != 0;
  expect ("an unknown flag", safeguard_plain_last_error (), "wrong-value");
  n_wrong += safeguard_plain_write_file (".", "a", 1, NULL, SAFEGUARD_PLAIN_WRITE_FORCE) != 0;
  expect ("writing to a folder", safeguard_plain_last_error (), "file-unwritable");

  char *pound = safeguard_plain_decode_text ("Amount (\xa3)", 10, "fund.csv");

  expect ("a file in Windows-1252", pound, "Amount (£)");
  safeguard_plain_free (pound);
  n_wrong += safeguard_plain_decode_text (NULL, 1, NULL) != NULL;
  n_wrong += safeguard_plain_decode_text ("a", -1, NULL) != NULL;
  n_wrong += safeguard_plain_decode_text ("Amount\0 paid", 12, "fund.csv") != NULL;
  expect ("a file with a NUL", safeguard_plain_last_error (), "contains-nul");

  n_wrong += safeguard_plain_find_files ("caseload", NULL, NULL, 0) != NULL;
  n_wrong += safeguard_plain_find_files (NULL, NULL, NULL, 0) != NULL;
  n_wrong += safeguard_plain_find_files ("year", NULL, NULL, -1) != NULL;
  n_wrong += safeguard_plain_find_files ("year", NULL, NULL, 1) != NULL;
  expect ("finding files without paths", safeguard_plain_last_error (), "wrong-value");

  /* As the command finds them: see XDG_DATA_HOME of this test. */
  expect_answer (other, "{\"safeguard-request\": 1, \"verb\": \"policy-list\"}",
                 "\"plainford-2026\"");
  expect_answer (other, "{}", safeguard_plain_version ());

  if (safeguard_plain_open ("/nowhere/pack.yaml") != 0 || door == other)
    n_wrong++;
  expect ("a pack that is not there", safeguard_plain_last_error (), "/nowhere/pack.yaml");
  safeguard_plain_close (other);

  return n_wrong;
}
