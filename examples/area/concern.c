/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A concern: add a note, check what it suggests, and print what to do. */
#include <locale.h>
#include <safeguard/safeguard.h>

static gboolean
run (GError **error)
{
  g_autoptr (SafeguardArea) area = NULL;
  g_autoptr (SafeguardAreaRecord) record = NULL;
  g_autoptr (SafeguardResult) result = NULL;
  const char *note;

  if (!(area = safeguard_area_open ("stockport", error))
      || !(record = safeguard_area_create (area, SAFEGUARD_KIND_CONCERN, NULL, error)))
    return FALSE;

  note = safeguard_area_record_add (record, SAFEGUARD_CONCERN_EVENT_NOTE,
                                    SAFEGUARD_FIELDS ("text", "bruise on baby, mum says he fell"),
                                    error);
  if (note == NULL)
    return FALSE;

  if (!safeguard_area_record_add (record, SAFEGUARD_CONCERN_EVENT_NOTE_REVIEWED,
                                  SAFEGUARD_FIELDS ("note", note, "unexplained-injury", "confirmed",
                                                    "domestic-abuse", "rejected"),
                                  error))
    return FALSE;

  if (!safeguard_area_record_add (
          record, SAFEGUARD_CONCERN_EVENT_FACTS,
          SAFEGUARD_FIELDS ("significant-harm", "yes", "immediate-danger", "no"), error))
    return FALSE;

  if (!(result = safeguard_area_record_evaluate (record, NULL, NULL, error)))
    return FALSE;

  SafeguardSummary *summary = safeguard_result_get_summary (result);
  g_autofree char *text = safeguard_summary_to_text (summary);
  SafeguardLevel *level = safeguard_level_ruling_get_level (safeguard_result_get_concern (result));

  g_print ("%s\n%s\n%s", safeguard_result_is_provisional (result) ? "true" : "false",
           level != NULL ? safeguard_level_get_name (level) : "Not known yet", text);

  return TRUE;
}

int
main (void)
{
  g_autoptr (GError) error = NULL;

  setlocale (LC_CTYPE, "");
  if (run (&error))
    return 0;
  g_printerr ("%s\n", error->message);

  return 1;
}
