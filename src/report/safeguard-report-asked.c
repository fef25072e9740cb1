/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What law, guidance and an area's arrangements ask of the report: its contents, and its day. */
#include "safeguard-report-making-private.h"

#include <string.h>

#include "safeguard-assurance-private.h"
#include "safeguard-list-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-timescales-private.h"

/* Packs name contents in their own words. The first of these that a name holds tells its section.
 */
static const struct
{
  const char *word, *section;
} places[] = {
    {"progress", "priorities"},   {"priorit", "priorities"}, {"recommendation", "recommendations"},
    {"feedback", "feedback"},     {"audit", "audits"},       {"training", "training"},
    {"review", "reviews"},        {"impact", "effect"},      {"difference", "effect"},
    {"effective", "effect"},      {"scrutin", "scrutineer"}, {"what-was-done", "priorities"},
    {"undertaken", "priorities"},
};

/* What has no place is a section of its own, for somebody to write. */
static SafeguardReportSection *
find_place (SafeguardYearlyReport *report, const char *content)
{
  for (guint i = 0; i < G_N_ELEMENTS (places); i++)
    if (strstr (content, places[i].word) != NULL)
      return safeguard_report_find_section (report, places[i].section);
  if (safeguard_report_find_section (report, content) == NULL)
    {
      char *title = g_strdelimit (g_string_chunk_insert (report->texts, content), "-", ' ');

      title[0] = g_ascii_toupper (title[0]);
      safeguard_report_add_written (report, g_string_chunk_insert (report->texts, content), title,
                                    SAFEGUARD_REPORT_OFFICE);
    }

  return safeguard_report_find_section (report, content);
}

/* Where a newer edition of the document is in force and was not read, both. */
static const char *
name_document (SafeguardYearlyReport *report,
               const SafeguardLayers *layers,
               SafeguardCitation *citation)
{
  const char *document = safeguard_citation_get_document (citation), *because;

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (layers, i);
      const char *newer
          = safeguard_node_say (safeguard_node_get (safeguard_pack_find (pack, "sources"),
                                                    safeguard_citation_get_source (citation)),
                                "title");

      if (newer != NULL && strcmp (newer, document) != 0
          && g_strcmp0 (safeguard_pack_get_carries_over (pack, &because),
                        safeguard_citation_get_edition (citation))
                 == 0)
        return safeguard_report_print (report, "%s (assumed to have the same requirements as %s)",
                                       newer, document);
    }

  return document;
}

static void
ask_for (SafeguardYearlyReport *report,
         const SafeguardLayers *layers,
         SafeguardReportSection *section,
         SafeguardProvision *provision)
{
  GListModel *citations = safeguard_provision_get_citations (provision);

  for (guint i = 0; i < g_list_model_get_n_items (citations); i++)
    {
      const char *document = name_document (report, layers, safeguard_list_peek (citations, i));

      if (section->asked_by == NULL)
        section->asked_by = safeguard_report_print (report, "%s", document);
      else if (strstr (section->asked_by, document) == NULL)
        section->asked_by = safeguard_report_print (report, "%s; %s", section->asked_by, document);
    }
}

/* The first day after the year on which one of its duties falls, unless that day is assumed. */
static void
find_due (SafeguardYearlyReport *report, const GArray *owed, const SafeguardTimescaleRule *clock)
{
  for (guint i = 0; clock != NULL && i < owed->len; i++)
    {
      const SafeguardYearOwed *one = &g_array_index (owed, SafeguardYearOwed, i);

      if (g_strcmp0 (one->what, clock->name) == 0 && (report->due == 0 || one->due < report->due))
        report->due = one->due;
    }
}

void
safeguard_report_add_asked (const SafeguardReportMaking *self)
{
  static const char *const ids[] = {"yearly-report", "annual-report"};
  SafeguardYearAsked after = self->asked;
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) policy = safeguard_year_get_policy (&after, ++after.on, &error);
  SafeguardGovernance *governance
      = policy != NULL ? safeguard_policy_get_governance (policy, &error) : NULL;

  if (governance == NULL)
    {
      g_ptr_array_add (self->report->notes,
                       (char *)safeguard_report_print (
                           self->report,
                           "The requirements for this report could not be checked: %s.",
                           safeguard_year_say_why (error)));
      return;
    }

  const SafeguardAssuranceRules *rules = safeguard_governance_peek_assurance (governance);
  g_autoptr (GArray) owed = g_array_new (FALSE, FALSE, sizeof (SafeguardYearOwed));

  safeguard_year_owe_duties (&after, owed);
  for (guint i = 0; rules != NULL && i < G_N_ELEMENTS (ids); i++)
    {
      SafeguardProvision *provision = safeguard_provisions_find (rules, "reports", ids[i], NULL);

      if (provision == NULL)
        continue;

      const char *const *contents = safeguard_provision_get_values (provision, "contents");
      const char *clock = safeguard_provision_get_value (provision, "clocks");

      for (; contents != NULL && *contents != NULL; contents++)
        ask_for (self->report, safeguard_policy_peek_layers (policy),
                 find_place (self->report, *contents), provision);
      if (clock != NULL)
        find_due (self->report, owed, safeguard_timescales_find (rules->timescales, clock, NULL));
    }
}
