/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Feeds any text to a record. The first line is a stored record, or the kind of a new one, and each
 * later line is an extract of rows. A sync changes nothing if it fails or is repeated, and leaves a
 * record that loads. An erased row stays erased. */
#include "fuzz.h"

#include <safeguard/safeguard.h>

#define MAX_EXTRACTS 4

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
check_stored (SafeguardAreaRecord *record)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *saved = safeguard_area_record_to_json (record);
  g_autoptr (SafeguardAreaRecord) loaded = safeguard_area_load (get_area (), saved, NULL, &error);

  g_assert_no_error (error);

  g_autofree char *again = safeguard_area_record_to_json (loaded);
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (loaded, NULL, NULL, NULL);

  g_assert_cmpstr (again, ==, saved);
  if (result == NULL)
    return;
  g_free (safeguard_ruling_to_json (SAFEGUARD_RULING (result)));
  g_assert_nonnull (safeguard_result_get_next_steps (result));
  g_assert_nonnull (safeguard_result_get_checklist (result));
}

/* Returns whether the rows were taken. */
static gboolean
try_sync (SafeguardAreaRecord *record, const char *rows, gboolean may_change)
{
  g_autoptr (GError) error = NULL;
  guint revision = safeguard_area_record_get_revision (record);
  g_autoptr (SafeguardTable) table = safeguard_area_record_sync (record, rows, NULL, &error);

  g_assert_true ((table == NULL) == (error != NULL));
  if (table == NULL || !may_change)
    g_assert_cmpuint (safeguard_area_record_get_revision (record), ==, revision);

  return table != NULL;
}

static gboolean
has_event (SafeguardAreaRecord *record, const char *id)
{
  g_autoptr (GListModel) events = safeguard_area_record_dup_current_events (record);

  for (guint i = 0; i < g_list_model_get_n_items (events); i++)
    {
      g_autoptr (SafeguardEvent) event = g_list_model_get_item (events, i);

      if (g_str_equal (safeguard_event_get_id (event), id))
        return TRUE;
    }

  return FALSE;
}

static void
try_erasure (SafeguardAreaRecord *record, const char *rows)
{
  g_autoptr (GListModel) events = safeguard_area_record_dup_current_events (record);
  g_autoptr (SafeguardEvent) first = g_list_model_get_item (events, 0);

  if (first == NULL
      || !safeguard_area_record_erase (record, safeguard_event_get_id (first), "Asked", NULL, NULL))
    return;
  try_sync (record, rows, TRUE);
  g_assert_false (has_event (record, safeguard_event_get_id (first)));
  check_stored (record);
}

static void
feed (SafeguardAreaRecord *record, char **extracts)
{
  const char *last = "[]";

  for (char **rows = extracts; *rows != NULL; rows++)
    if (try_sync (record, *rows, TRUE))
      try_sync (record, last = *rows, FALSE);
  check_stored (record);
  try_erasure (record, last);
}

static SafeguardAreaRecord *
open_record (const char *line)
{
  SafeguardAreaRecord *stored = safeguard_area_load (get_area (), line, NULL, NULL);

  if (stored == NULL)
    return safeguard_area_create (get_area (), line, "r-1", NULL);
  check_stored (stored);

  return stored;
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autofree char *text = g_strndup (size > 0 ? (const char *)data : "", size);
  g_auto (GStrv) lines = g_strsplit (text, "\n", 1 + MAX_EXTRACTS);
  g_autoptr (SafeguardAreaRecord) record = lines[0] != NULL ? open_record (lines[0]) : NULL;

  if (record != NULL)
    feed (record, lines + 1);

  return 0;
}
