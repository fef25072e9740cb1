/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any text, as a stored record and as an older file of each kind. What loads can be evaluated or
 * gives an error, and saves as a text that loads and saves unchanged. */
#include "fuzz.h"

#include <safeguard/safeguard.h>

static SafeguardArea *
get_area (void)
{
  static SafeguardArea *area = NULL;

  if (area == NULL)
    {
      g_autoptr (GDateTime) now = g_date_time_new_utc (2026, 12, 26, 12, 0, 0);
      g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);

      area = safeguard_area_open_full ("leeds", catalogue, now, NULL);
      g_assert_nonnull (area);
    }

  return area;
}

static void
try_text (const char *text, const char *kind)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_load (get_area (), text, kind, &error);

  if (record == NULL)
    {
      g_assert_true (error != NULL && error->domain == SAFEGUARD_ERROR);
      return;
    }

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, &error);

  g_assert_true ((result == NULL) == (error != NULL));
  g_clear_error (&error);
  if (result != NULL)
    {
      g_free (safeguard_ruling_to_json (SAFEGUARD_RULING (result)));
      g_assert_nonnull (safeguard_result_get_tables (result));
    }

  g_autofree char *saved = safeguard_area_record_to_json (record);
  g_autoptr (SafeguardAreaRecord) loaded = safeguard_area_load (get_area (), saved, NULL, &error);

  g_assert_no_error (error);

  g_autofree char *again = safeguard_area_record_to_json (loaded);

  g_assert_cmpstr (again, ==, saved);
}

static void
try_brief (const char *text)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_create (get_area (), "concern", "r-1", NULL);
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, NULL);
  g_autoptr (GListModel) changes = safeguard_result_changes_since_json (result, text, &error);

  g_assert_true ((changes == NULL) == (error != NULL));
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  static const char *const kinds[] = {"concern", "incident", "dispute",     "meeting", "fund",
                                      "audit",   "risk",     "partnership", "process"};
  g_autofree char *text = g_strndup (size > 0 ? (const char *)data : "", size);

  try_brief (text);
  try_text (text, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    try_text (text, kinds[i]);

  return 0;
}
