/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A concern: add a note, check what it suggests, and print what to do. */
#include <locale.h>
#include <safeguard/safeguard.h>

#define FIELDS g_variant_new_parsed

static gboolean
run (GError **error)
{
  g_autoptr (SafeguardArea) area = NULL;
  g_autoptr (SafeguardAreaRecord) record = NULL;
  g_autoptr (SafeguardResult) result = NULL;
  const char *note;

  if (!(area = safeguard_area_open ("stockport", error))
      || !(record = safeguard_area_create (area, "concern", NULL, error))
      || !(
          note = safeguard_area_record_add (
              record, "note", FIELDS ("{'text': <%s>}", "bruise on baby, mum says he fell"), error))
      || !safeguard_area_record_add (record, "note-reviewed",
                                     FIELDS ("{'note': <%s>, 'unexplained-injury': <'confirmed'>, "
                                             "'domestic-abuse': <'rejected'>}",
                                             note),
                                     error)
      || !safeguard_area_record_add (
          record, "facts", FIELDS ("{'significant-harm': <true>, 'immediate-danger': <false>}"),
          error)
      || !(result = safeguard_area_record_evaluate (record, NULL, NULL, error)))
    return FALSE;

  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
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
