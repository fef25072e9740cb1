/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-door-save-private.h"

#include <string.h>

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-request-private.h"

/* Opens the area that the record names. (transfer full) */
static SafeguardArea *
open_area (SafeguardDoor *door, const SafeguardSaving *saving, GError **error)
{
  g_auto (SafeguardRecordText) text = {NULL, NULL};
  g_autoptr (GDateTime) now
      = saving->now != NULL ? safeguard_parse_time (saving->now, error) : NULL;

  if ((saving->now != NULL && now == NULL)
      || !safeguard_encoding_check ("record", saving->record, strlen (saving->record), error)
      || !safeguard_record_text_open (&text, saving->record, strlen (saving->record), error))
    return NULL;

  const char *name = safeguard_node_say (safeguard_document_get_root (text.head), "area");

  if (name != NULL)
    return safeguard_area_open_full (name, safeguard_door_peek_catalogue (door), now, error);
  safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_MISSING_KEY, "area",
                                     "Give the text of a saved record.",
                                     "this is not a stored record");

  return NULL;
}

/* Loads the record, as it was in the caller's memory. (transfer full) */
static SafeguardAreaRecord *
load (SafeguardArea *area, const SafeguardSaving *saving, GError **error)
{
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_load (area, saving->record, NULL, error);

  if (record == NULL)
    return NULL;

  g_autoptr (SafeguardAreaRecord) earlier
      = saving->earlier != NULL ? safeguard_area_load_text (area, saving->earlier, NULL, error)
                                : g_object_ref (record);

  if (earlier == NULL)
    return NULL;
  if (saving->earlier_revision >= 0)
    safeguard_area_record_set_earlier (record, (guint)MIN (saving->earlier_revision, G_MAXUINT),
                                       earlier->extras);
  else
    {
      safeguard_area_record_set_earlier (record, 0, NULL);
      record->earlier.is_known = FALSE;
    }

  return g_steal_pointer (&record);
}

char *
safeguard_door_save (SafeguardDoor *self, const SafeguardSaving *saving)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardArea) area = open_area (self, saving, &error);
  g_autoptr (SafeguardAreaRecord) record = area != NULL ? load (area, saving, &error) : NULL;
  g_autoptr (SafeguardJson) answer = safeguard_json_new_line ();

  if (record != NULL && safeguard_area_record_save (record, saving->path, &error))
    {
      safeguard_json_begin_object (answer);
      safeguard_json_add_integer (answer, "revision", safeguard_area_record_get_revision (record));
      return safeguard_json_to_text (answer);
    }

  g_autofree char *advice = safeguard_error_dup_danger (error);

  safeguard_refusal_begin (answer, safeguard_door_peek_catalogue (self), error);
  if (advice != NULL)
    {
      safeguard_json_set_name (answer, "danger");
      safeguard_danger_write (&(SafeguardDanger){.is_named = TRUE, .source = (char *)"record"},
                              answer);
    }

  return safeguard_json_to_text (answer);
}

char *
safeguard_door_load (SafeguardDoor *self, const char *path, const char *request)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) salvaged = NULL;
  g_autoptr (GBytes) text = safeguard_area_file_read (path, &salvaged, &error);
  g_autofree char *name = g_filename_display_name (path);
  const SafeguardBeside file = {name, path, text != NULL ? text : salvaged};
  const SafeguardAside aside = {.beside = &file, .n_beside = file.bytes != NULL};

  if (text != NULL)
    return safeguard_door_answer_in_a_line (self, request, &aside);

  g_autoptr (SafeguardJson) answer = safeguard_json_new_line ();

  safeguard_door_write_refusal (self, safeguard_door_peek_catalogue (self), error, request,
                                strlen (request), &aside, answer);

  return safeguard_json_to_text (answer);
}
