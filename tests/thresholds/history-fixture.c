/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history-fixture.h"

#include "../london-zone.h"

#include <string.h>

static SafeguardArea *
open_area (const char *council, const char *time)
{
  static SafeguardCatalogue *catalogue;
  g_autoptr (GError) error = NULL;
  g_autofree char *text = g_strconcat ("2026-", time, ":00", NULL);
  g_autoptr (GDateTime) now = g_date_time_new_from_iso8601 (text, london_zone ());

  g_assert_nonnull (now);
  if (catalogue == NULL)
    catalogue = safeguard_catalogue_new (NULL, NULL);

  SafeguardArea *area = safeguard_area_open_full (council, catalogue, now, &error);

  g_assert_no_error (error);

  return area;
}

static SafeguardAreaRecord *
copy_at (SafeguardAreaRecord *record, const char *time)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardArea) area
      = open_area (safeguard_area_get_id (safeguard_area_record_get_area (record)), time);
  g_autofree char *stored = safeguard_area_record_to_json (record);
  SafeguardAreaRecord *copy = safeguard_area_load (area, stored, NULL, &error);

  g_assert_no_error (error);

  return copy;
}

static GVariant *
read_fields (char **words)
{
  GVariantDict fields = G_VARIANT_DICT_INIT (NULL);

  for (; *words != NULL; words++)
    {
      g_auto (GStrv) pair = g_strsplit (*words, "=", 2);
      g_autofree char *value
          = g_strconcat (strcmp (pair[0], "at") == 0 ? "2026-" : "", pair[1], NULL);

      g_variant_dict_insert (&fields, pair[0], "s", g_strdelimit (value, "_", ' '));
    }

  return g_variant_dict_end (&fields);
}

static void
enter (SafeguardAreaRecord *record, char **words)
{
  g_autoptr (GError) error = NULL;

  if (strcmp (words[0], "correct") == 0)
    safeguard_area_record_correct (record, words[1], "Mistake", read_fields (words + 2), &error);
  else if (strcmp (words[0], "retract") == 0)
    safeguard_area_record_retract (record, words[1], "Mistake", NULL, &error);
  else
    safeguard_area_record_add (record, words[0], read_fields (words + 1), &error);
  g_assert_no_error (error);
}

static SafeguardAreaRecord *
run (SafeguardAreaRecord *start, const char *script)
{
  g_autoptr (SafeguardAreaRecord) record = g_object_ref (start);
  g_auto (GStrv) lines = g_strsplit (script, ";", -1);

  for (char **line = lines; *line != NULL && *g_strstrip (*line) != '\0'; line++)
    {
      g_auto (GStrv) words = g_strsplit (*line, " ", -1);
      gboolean has_time = g_ascii_isdigit (**words);
      g_autoptr (SafeguardAreaRecord) next = copy_at (record, has_time ? words[0] : HISTORY_NOW);

      enter (next, has_time ? words + 1 : words);
      g_set_object (&record, next);
    }

  return copy_at (record, HISTORY_NOW);
}

SafeguardAreaRecord *
history_make (const char *council, const char *kind, const char *script)
{
  g_autoptr (SafeguardArea) area = open_area (council, HISTORY_NOW);
  g_autoptr (SafeguardAreaRecord) empty = safeguard_area_create (area, kind, "r-1", NULL);

  return run (empty, script);
}

SafeguardResult *
history_evaluate (SafeguardAreaRecord *record, const char *script)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardAreaRecord) copy = run (record, script);
  SafeguardResult *result = safeguard_area_record_evaluate (copy, NULL, NULL, &error);

  g_assert_no_error (error);

  return result;
}
