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
  GVariantDict fields;

  if (!(area = safeguard_area_open ("stockport", error))
      || !(record = safeguard_area_create (area, SAFEGUARD_KIND_CONCERN, NULL, error)))
    return FALSE;

  g_variant_dict_init (&fields, NULL);
  g_variant_dict_insert_value (&fields, "text",
                               g_variant_new_string ("bruise on baby, mum says he fell"));
  note = safeguard_area_record_add (record, SAFEGUARD_CONCERN_EVENT_NOTE,
                                    g_variant_dict_end (&fields), error);
  if (note == NULL)
    return FALSE;

  g_variant_dict_init (&fields, NULL);
  g_variant_dict_insert_value (&fields, "note", g_variant_new_string (note));
  g_variant_dict_insert_value (&fields, "unexplained-injury", g_variant_new_string ("confirmed"));
  g_variant_dict_insert_value (&fields, "domestic-abuse", g_variant_new_string ("rejected"));
  if (!safeguard_area_record_add (record, SAFEGUARD_CONCERN_EVENT_NOTE_REVIEWED,
                                  g_variant_dict_end (&fields), error))
    return FALSE;

  g_variant_dict_init (&fields, NULL);
  g_variant_dict_insert_value (&fields, "significant-harm", g_variant_new_boolean (TRUE));
  g_variant_dict_insert_value (&fields, "immediate-danger", g_variant_new_boolean (FALSE));
  if (!safeguard_area_record_add (record, SAFEGUARD_CONCERN_EVENT_FACTS,
                                  g_variant_dict_end (&fields), error))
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
