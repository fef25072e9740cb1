/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* An incident and its review: correct a date, save and load the record, and print what is due. */
#include <locale.h>
#include <safeguard/safeguard.h>

static char *
days_ago (int days)
{
  g_autoptr (GDateTime) now = g_date_time_new_now_local ();
  g_autoptr (GDateTime) then = g_date_time_add_days (now, -days);

  return g_date_time_format (then, "%F");
}

static gboolean
run (GError **error)
{
  g_autoptr (SafeguardArea) area = NULL;
  g_autoptr (SafeguardAreaRecord) record = NULL;
  g_autoptr (SafeguardResult) result = NULL;
  g_autofree char *mistyped = days_ago (30);
  g_autofree char *yesterday = days_ago (1);
  const char *aware;

  if (!(area = safeguard_area_open ("leeds", error))
      || !(record = safeguard_area_create (area, SAFEGUARD_KIND_INCIDENT, "r-1", error)))
    return FALSE;

  aware = safeguard_area_record_add (record, SAFEGUARD_INCIDENT_EVENT_AUTHORITY_AWARE,
                                     SAFEGUARD_FIELDS ("at", mistyped, "by", "local-authority"),
                                     error);
  if (aware == NULL)
    return FALSE;

  if (!safeguard_area_record_add (record, SAFEGUARD_INCIDENT_EVENT_FACTS,
                                  SAFEGUARD_FIELDS ("child-seriously-harmed", "yes", "in-area",
                                                    "yes", "abuse-or-neglect-known-or-suspected",
                                                    "yes"),
                                  error))
    return FALSE;

  if (!safeguard_area_record_correct (record, aware, "Wrong date entered",
                                      SAFEGUARD_FIELDS ("at", yesterday), error))
    return FALSE;

  g_autofree char *stored = safeguard_area_record_to_json (record);
  g_autoptr (SafeguardAreaRecord) loaded = safeguard_area_load (area, stored, NULL, error);

  if (loaded == NULL || !(result = safeguard_area_record_evaluate (loaded, NULL, NULL, error)))
    return FALSE;

  GListModel *due = safeguard_result_get_due (result);

  for (guint i = 0; i < g_list_model_get_n_items (due); i++)
    {
      g_autoptr (SafeguardClock) clock = (SafeguardClock *)g_list_model_get_item (due, i);
      const char *date = safeguard_clock_get_due_text (clock);

      g_print ("%s %s %s\n", safeguard_clock_get_name (clock), date != NULL ? date : "undated",
               safeguard_clock_is_overdue (clock) ? "true" : "false");
    }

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
