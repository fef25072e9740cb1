/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A school disagrees with children's social care. Who acts next? Usage: escalation [AREA] */
#include <locale.h>
#include <safeguard/safeguard.h>

static gboolean
run (const char *name, GError **error)
{
  g_autoptr (SafeguardArea) area = safeguard_area_open (name, error);
  g_autoptr (SafeguardEscalation) escalation
      = area != NULL ? safeguard_escalation_new (area, error) : NULL;
  g_autoptr (GDateTime) at = escalation != NULL ? safeguard_parse_time ("2026-08-04", error) : NULL;

  if (at == NULL)
    return FALSE;

  GVariant *events
      = SAFEGUARD_EVENTS (SAFEGUARD_FIELDS ("type", "raised", "at", "2026-08-03", "by", "school",
                                            "parties", "school", "parties", "local-authority"),
                          SAFEGUARD_FIELDS ("type", "escalated", "at", "2026-08-04"));
  /* For the current position, give NULL as the time. */
  g_autoptr (SafeguardResult) result = safeguard_escalation_ask (escalation, events, at, error);

  if (result == NULL)
    return FALSE;

  g_autofree char *advice = safeguard_summary_to_text (safeguard_result_get_summary (result));

  g_print ("%s\n", advice);

  /* The dispute is NULL if there are no events, and it has no stage once it has ended. */
  SafeguardDisputeRuling *dispute = safeguard_result_get_dispute (result);
  const char *stage
      = dispute != NULL
            ? safeguard_proceeding_ruling_get_stage (SAFEGUARD_PROCEEDING_RULING (dispute))
            : NULL;

  g_print ("Stage: %s\n", stage != NULL ? stage : "none");

  return TRUE;
}

int
main (int argc, char **argv)
{
  g_autoptr (GError) error = NULL;

  setlocale (LC_CTYPE, "");
  if (run (argc > 1 ? argv[1] : "kent", &error))
    return 0;
  /* If an event reports danger, the message first says to call 999. */
  g_printerr ("%s\n", error->message);

  return 1;
}
