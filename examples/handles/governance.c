/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Was the meeting quorate? Usage: governance [AREA] */
#include <locale.h>
#include <safeguard/safeguard.h>

static gboolean
run (const char *name, GError **error)
{
  g_autoptr (SafeguardArea) area = safeguard_area_open (name, error);
  g_autoptr (SafeguardGovernance) governance
      = area != NULL ? safeguard_governance_new (area, error) : NULL;
  g_autoptr (GDateTime) at = governance != NULL ? safeguard_parse_time ("2026-08-04", error) : NULL;

  if (at == NULL)
    return FALSE;

  GVariant *events = SAFEGUARD_EVENTS (
      SAFEGUARD_FIELDS ("type", "opened", "at", "2026-08-03", "body", "executive"),
      SAFEGUARD_FIELDS ("type", "attended", "person", "p1", "agency", "police"));
  /* For the current position, give NULL as the time. */
  g_autoptr (SafeguardResult) result
      = safeguard_governance_ask (governance, "meeting", events, at, error);

  if (result == NULL)
    return FALSE;

  g_autofree char *advice = safeguard_summary_to_text (safeguard_result_get_summary (result));

  g_print ("%s\n", advice);

  /* The meeting is NULL until there is an `opened` event. The answer can also be undecided. */
  SafeguardMeetingRuling *meeting = safeguard_result_get_meeting (result);

  if (meeting != NULL)
    g_print ("Quorate: %s\n",
             safeguard_enum_get_id (SAFEGUARD_TYPE_QUORATE,
                                    safeguard_meeting_ruling_get_quorate (meeting)));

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
