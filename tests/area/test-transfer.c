/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Moving a record to another council. */
#include <safeguard/safeguard.h>

/* The overlay gives Rutland 10 working days for an assessment. */
static SafeguardArea *
open_area (const char *name, gboolean has_overlay)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDateTime) now = safeguard_parse_time ("2026-12-22T12:00", NULL);
  const char *path = g_test_get_filename (G_TEST_DIST, "..", "walk", "moving.yaml", NULL);
  g_autoptr (SafeguardCatalogue) catalogue
      = safeguard_catalogue_new ((const char *[]){has_overlay ? path : NULL, NULL}, &error);

  g_assert_no_error (error);

  return safeguard_area_open_full (name, catalogue, now, NULL);
}

static void
test_overlay (void)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardArea) rutland = open_area ("rutland", TRUE);
  g_autoptr (SafeguardArea) kent = open_area ("kent", TRUE);
  g_autoptr (SafeguardArea) plain_kent = open_area ("kent", FALSE);
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (rutland, "concern", "c-1", NULL);

  g_assert_nonnull (safeguard_area_record_add (
      record, "referral-received", g_variant_new_parsed ("{'at': <'2026-12-01'>}"), NULL));
  g_assert_null (safeguard_area_transfer (plain_kent, record, NULL, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_MISSING_LAYER);

  g_autoptr (SafeguardAreaRecord) moved = safeguard_area_transfer (kent, record, NULL, NULL);

  g_assert_cmpuint (safeguard_area_record_get_revision (record), ==, 1);
  g_assert_cmpuint (safeguard_area_record_get_revision (moved), ==, 2);
  g_clear_object (&record);
  g_clear_object (&rutland);

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (moved, NULL, NULL, NULL);
  GListModel *due = safeguard_result_get_due (result);
  g_autoptr (SafeguardClock) last = g_list_model_get_item (due, g_list_model_get_n_items (due) - 1);

  g_assert_cmpstr (safeguard_clock_get_id (last), ==, "assessment");
  g_assert_cmpstr (safeguard_clock_get_due_text (last), ==, "2026-12-15");
}

static void
test_other_kinds (void)
{
  static const char *const kinds[]
      = {"incident", "dispute", "meeting", "fund", "audit", "risk", "partnership", "process"};
  g_autoptr (SafeguardArea) rutland = open_area ("rutland", FALSE);
  g_autoptr (SafeguardArea) kent = open_area ("kent", FALSE);

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (rutland, kinds[i], "1", NULL);

      g_assert_null (safeguard_area_transfer (kent, record, NULL, &error));
      g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_KIND);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/transfer/overlay", test_overlay);
  g_test_add_func ("/transfer/other-kinds", test_other_kinds);

  return g_test_run ();
}
