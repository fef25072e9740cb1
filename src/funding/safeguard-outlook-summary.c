/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The summary of the budget figures. Its rows are the messages of the findings. */
#include "safeguard-outlook-private.h"

#include "safeguard-division-private.h"
#include "safeguard-summary-rows-private.h"

#define MAX_IN_ROW 6

char *
safeguard_outlook_say (const SafeguardOutlook *self, SafeguardOutlookTopic topic, guint max)
{
  const GPtrArray *findings = self->findings[topic];

  if (findings->len == 0)
    return NULL;

  GString *text = g_string_new (NULL);

  for (guint i = 0; i < MIN (findings->len, max); i++)
    g_string_append_printf (text, "%s%s", i > 0 ? " " : "",
                            safeguard_finding_get_message (findings->pdata[i]));
  if (findings->len > max)
    g_string_append_printf (text, " The findings have %u more.", findings->len - max);

  return g_string_free (text, FALSE);
}

/* "The council £123,600, health £61,800." and then how they were worked out. (transfer full) */
static char *
describe_shares (const SafeguardOutlook *self)
{
  g_autofree char *method = safeguard_outlook_say (self, SAFEGUARD_OUTLOOK_SHARES, MAX_IN_ROW);
  g_autoptr (GString) text = g_string_new (NULL);
  const gint64 *shares = self->proposal.after;

  for (guint i = 0; shares != NULL && i < self->funding->contributors->len; i++)
    {
      g_autofree char *amount = safeguard_pence_to_text (shares[i]);

      if (shares[i] > 0)
        g_string_append_printf (text, "%s%s %s", text->len > 0 ? ", " : "",
                                safeguard_funding_get_contributor (self->funding, i)->name, amount);
    }
  if (text->len == 0)
    return g_steal_pointer (&method);
  g_string_append_printf (text, ". %s", method);

  return safeguard_summary_make_sentence (text->str);
}

static void
set_rule (const SafeguardOutlook *self, SafeguardSummaryParts *parts)
{
  GListModel *shares = safeguard_funding_cite (self->funding, "shares");
  GListModel *pool = safeguard_funding_cite (self->funding, "pool");
  gboolean uses_shares
      = self->proposal.after != NULL
        && safeguard_funding_peek_division (self->funding, self->proposal.year)->rules->len > 0;

  safeguard_summary_set_rule (parts, self->funding->layers, uses_shares ? shares : pool,
                              uses_shares    ? "the partners have agreed their shares"
                              : pool != NULL ? "the partners pool their contributions"
                                             : NULL,
                              NULL);
  safeguard_summary_add_to_rule (parts, "The amounts are from your records.");
}

/* Such a row has no answer, so only programs get it. */
static gboolean
lacks_forecast (const SafeguardOutlook *self)
{
  const GPtrArray *findings = self->findings[SAFEGUARD_OUTLOOK_FORECAST];

  return findings->len == 1
         && g_str_equal (safeguard_finding_get_code (findings->pdata[0]), "forecast-not-possible");
}

void
safeguard_outlook_summarise (const SafeguardOutlook *self,
                             gboolean as_headline,
                             SafeguardSummaryParts *parts)
{
  static const struct
  {
    SafeguardOutlookTopic topic;
    const char *name;
  } rows[] = {
      {SAFEGUARD_OUTLOOK_PROPOSAL, "budget"},   {SAFEGUARD_OUTLOOK_SHARES, "shares"},
      {SAFEGUARD_OUTLOOK_CUTS, "cuts"},         {SAFEGUARD_OUTLOOK_RESERVE, "reserve"},
      {SAFEGUARD_OUTLOOK_FORECAST, "forecast"}, {SAFEGUARD_OUTLOOK_EXCEEDED, "check"},
      {SAFEGUARD_OUTLOOK_METHOD, "method"},
  };
  SafeguardOutlookTopic lead
      = self->proposal.year != 0 ? SAFEGUARD_OUTLOOK_PROPOSAL : SAFEGUARD_OUTLOOK_FORECAST;

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autofree char *text = rows[i].topic == SAFEGUARD_OUTLOOK_SHARES
                                  ? describe_shares (self)
                                  : safeguard_outlook_say (self, rows[i].topic, MAX_IN_ROW);

      if (as_headline && rows[i].topic == lead)
        parts->headline = text != NULL ? g_steal_pointer (&text)
                                       : g_strdup_printf ("%s has ended, and nothing is proposed "
                                                          "for next year.",
                                                          self->statement->year_text);
      else if (rows[i].topic == SAFEGUARD_OUTLOOK_FORECAST && lacks_forecast (self))
        safeguard_summary_add_row (parts, SAFEGUARD_HIDDEN_ROW ("forecast"), text);
      else if (text != NULL)
        safeguard_summary_add_row (parts, rows[i].name, text);
    }
  if (as_headline)
    set_rule (self, parts);
}
