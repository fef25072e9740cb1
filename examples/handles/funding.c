/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* How much is left in the pooled fund? Usage: funding [AREA] */
#include <locale.h>
#include <safeguard/safeguard.h>

static gboolean
run (const char *name, GError **error)
{
  g_autoptr (SafeguardArea) area = safeguard_area_open (name, error);
  g_autoptr (SafeguardFunding) funding = area != NULL ? safeguard_funding_new (area, error) : NULL;
  g_autoptr (GDateTime) at = funding != NULL ? safeguard_parse_time ("2026-08-04", error) : NULL;

  if (at == NULL)
    return FALSE;

  GVariant *events = SAFEGUARD_EVENTS (SAFEGUARD_FIELDS ("type", "received", "at", "2026-08-03",
                                                         "from", "police", "pounds", "13800"),
                                       SAFEGUARD_FIELDS ("type", "spent", "at", "2026-08-04",
                                                         "heading", "training", "pounds", "3800"));
  /* For the current position, give NULL as the time. */
  g_autoptr (SafeguardResult) result = safeguard_funding_ask (funding, events, at, error);

  if (result == NULL)
    return FALSE;

  g_autofree char *advice = safeguard_summary_to_text (safeguard_result_get_summary (result));

  g_print ("%s\n", advice);

  SafeguardFundRuling *fund = safeguard_result_get_fund (result);

  if (fund != NULL && safeguard_fund_ruling_has_balance (fund))
    g_print ("Balance: %" G_GINT64_FORMAT " pence\n", safeguard_fund_ruling_get_balance (fund));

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
