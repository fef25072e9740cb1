/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What help or protection does this child need? Usage: thresholds [AREA] */
#include <locale.h>
#include <safeguard/safeguard.h>

static gboolean
run (const char *name, GError **error)
{
  g_autoptr (SafeguardArea) area = safeguard_area_open (name, error);
  g_autoptr (SafeguardThresholds) thresholds
      = area != NULL ? safeguard_thresholds_new (area, error) : NULL;
  g_autoptr (GDateTime) at = thresholds != NULL ? safeguard_parse_time ("2026-08-04", error) : NULL;

  if (at == NULL)
    return FALSE;

  GVariant *events = SAFEGUARD_EVENTS (
      SAFEGUARD_FIELDS ("type", "facts", "at", "2026-08-03", "significant-harm", "yes"),
      SAFEGUARD_FIELDS ("type", "referral-received", "at", "2026-08-03"));
  /* For the current position, give NULL as the time. */
  g_autoptr (SafeguardResult) result = safeguard_thresholds_ask (thresholds, events, at, error);

  if (result == NULL)
    return FALSE;

  g_autofree char *advice = safeguard_summary_to_text (safeguard_result_get_summary (result));

  g_print ("%s\n", advice);

  /* The level is often NULL, because few facts decide one. */
  SafeguardDuty *duty = safeguard_level_ruling_get_duty (safeguard_result_get_concern (result));

  g_print ("Duty: %s\n", duty != NULL ? safeguard_duty_get_id (duty) : "not decided");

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
