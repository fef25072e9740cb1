/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any bytes, as a file of rows and as a folder's state. Each record's rows are valid JSON, and a
 * state can be read after it has been written again. */
#include "fuzz.h"

#include "night/safeguard-night-internal.h"

static SafeguardAreaRecord *
get_trial (void)
{
  static SafeguardAreaRecord *trial = NULL;

  if (trial == NULL)
    {
      g_autoptr (GDateTime) now = g_date_time_new_utc (2026, 12, 26, 12, 0, 0);
      g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);
      g_autoptr (SafeguardArea) area = safeguard_area_open_full ("leeds", catalogue, now, NULL);

      trial = safeguard_area_create (area, "concern", "trial", NULL);
      g_assert_nonnull (trial);
    }

  return trial;
}

static void
check_rows (GBytes *bytes)
{
  g_autoptr (GError) error = NULL;
  SafeguardSource source;

  safeguard_source_init (&source, SAFEGUARD_DATES_NOT_KNOWN);

  gboolean is_read = safeguard_row_file_read_bytes (&source, get_trial (), "rows", bytes, &error);

  g_assert_true (is_read == (error == NULL));
  for (guint i = 0; i < source.records->len; i++)
    {
      g_autoptr (GError) failure = NULL;
      g_autofree char *text = safeguard_source_record_take_rows (source.records->pdata[i]);
      g_autoptr (SafeguardDocument) rows
          = safeguard_document_read_record ("rows", text, strlen (text), &failure);

      g_assert_false (g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_MALFORMED_TEXT));
      g_assert_true ((rows != NULL) == (failure == NULL));
    }
  safeguard_source_clear (&source);
}

static void
check_state (const char *text)
{
  g_auto (SafeguardNightState) state = {NULL};
  g_auto (SafeguardNightState) again = {NULL};

  if (!safeguard_night_state_read (&state, text))
    return;

  g_autofree char *written = safeguard_night_state_to_json (&state);

  g_free (safeguard_night_state_explain (&state, G_MAXUINT32));
  g_assert_true (safeguard_night_state_read (&again, written));
  g_assert_cmpuint (again.unstored->len, ==, state.unstored->len);
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autoptr (GBytes) bytes = g_bytes_new (data, size);
  g_autofree char *text = g_strndup ((const char *)data, size);

  check_rows (bytes);
  check_state (text != NULL ? text : "");

  return 0;
}
