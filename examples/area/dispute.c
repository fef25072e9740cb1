/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* An escalation: print its stage and the steps that can be recorded next. */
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
  g_autofree char *last_week = days_ago (7);

  if (!(area = safeguard_area_open ("leeds", error))
      || !(record = safeguard_area_create (area, SAFEGUARD_KIND_DISPUTE, NULL, error)))
    return FALSE;

  /* A name that is repeated gives a list. */
  if (!safeguard_area_record_add (record, SAFEGUARD_DISPUTE_EVENT_RAISED,
                                  SAFEGUARD_FIELDS ("at", last_week, "by", "school", "parties",
                                                    "school", "parties", "local-authority"),
                                  error))
    return FALSE;

  if (!safeguard_area_record_add (record, SAFEGUARD_DISPUTE_EVENT_ESCALATED,
                                  SAFEGUARD_FIELDS ("by", "school"), error))
    return FALSE;

  if (!(result = safeguard_area_record_evaluate (record, NULL, NULL, error)))
    return FALSE;

  SafeguardSummary *summary = safeguard_result_get_summary (result);
  g_autofree char *text = safeguard_summary_to_text (summary);
  SafeguardDisputeRuling *dispute = safeguard_result_get_dispute (result);
  GListModel *steps = safeguard_result_get_next_steps (result);

  g_print ("%s\n%s\n",
           safeguard_proceeding_ruling_get_stage (SAFEGUARD_PROCEEDING_RULING (dispute)), text);
  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      g_autoptr (SafeguardNextStep) step = (SafeguardNextStep *)g_list_model_get_item (steps, i);

      g_print ("%s\n", safeguard_next_step_get_name (step));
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
