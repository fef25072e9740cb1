/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Must the incident be notified, and by when? Usage: reviews [AREA] */
#include <locale.h>
#include <safeguard/safeguard.h>

static gboolean
run (const char *name, GError **error)
{
  g_autoptr (SafeguardArea) area = safeguard_area_open (name, error);
  g_autoptr (SafeguardReviews) reviews = area != NULL ? safeguard_reviews_new (area, error) : NULL;
  g_autoptr (GDateTime) at = reviews != NULL ? safeguard_parse_time ("2026-08-04", error) : NULL;

  if (at == NULL)
    return FALSE;

  GVariant *events = SAFEGUARD_EVENTS (
      SAFEGUARD_FIELDS ("type", "authority-aware", "at", "2026-08-03"),
      SAFEGUARD_FIELDS ("type", "facts", "at", "2026-08-03", "child-died", "yes", "in-area", "yes",
                        "abuse-or-neglect-known-or-suspected", "yes"));
  /* For the current position, give NULL as the time. */
  g_autoptr (SafeguardResult) result = safeguard_reviews_ask (reviews, events, at, error);

  if (result == NULL)
    return FALSE;

  g_autofree char *advice = safeguard_summary_to_text (safeguard_result_get_summary (result));

  g_print ("%s\n", advice);

  /* This is NULL if no notification is owed. It has no date until the council is aware. */
  SafeguardClock *notification = safeguard_result_get_notification (result);
  const char *due = notification != NULL ? safeguard_clock_get_due_text (notification) : NULL;

  if (notification != NULL)
    g_print ("Notify by: %s\n", due != NULL ? due : "no date yet");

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
