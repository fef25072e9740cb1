/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* An event that a subject handle rejects still reports the danger in its fields. */
#include <safeguard/safeguard.h>

static void
test_fields (void)
{
  static const struct
  {
    const char *type, *fields;
    gboolean is_danger;
  } rows[] = {
      {"facts", "{\"age\": 4, \"immediate-danger\": true}", TRUE},
      {"facts", "{\"immediate-danger\": false, \"neglect\": true}", FALSE},
      {"facts", "{\"immediate-danger\": \"unknown\", \"overdose\": null}", FALSE},
      {"note", "{\"text\": \"He is unresponsive and not breathing\"}", TRUE},
      {"note", "{\"text\": \"We talked about school\"}", FALSE},
      {"note", NULL, FALSE},
  };
  g_autoptr (SafeguardArea) area = safeguard_area_open ("leeds", NULL);
  g_autoptr (SafeguardPolicy) policy = safeguard_area_find_policy (area, NULL, NULL);
  g_autoptr (SafeguardConcern) concern
      = safeguard_concern_new (safeguard_policy_get_thresholds (policy, NULL));

  for (gsize i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardEvent) event = safeguard_event_new_full (
          rows[i].type, "2026-09-07", NULL, NULL, NULL, rows[i].fields, NULL);

      g_assert_false (safeguard_record_append (SAFEGUARD_RECORD (concern), event, &error));
      g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_EVENT);

      g_autofree char *advice = safeguard_error_dup_danger (error);

      g_assert_cmpint (advice != NULL, ==, rows[i].is_danger);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/handle-errors/fields", test_fields);

  return g_test_run ();
}
