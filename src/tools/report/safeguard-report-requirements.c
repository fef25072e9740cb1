/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The contents and due date that law, guidance and local arrangements set for the report. */
#include "safeguard-report-sections-private.h"

#include <string.h>

#include "safeguard-assurance-private.h"
#include "safeguard-list-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-step-wording-private.h"
#include "safeguard-timescales-private.h"

#define DEFAULTS "/org/safeguard/defaults/report-contents.yaml"

static const char *
copy_value (SafeguardYearlyReport *report, SafeguardProvision *topic, const char *key)
{
  const char *value = topic != NULL ? safeguard_provision_get_value (topic, key) : NULL;

  return value != NULL && *value != '\0' ? g_string_chunk_insert (report->texts, value) : NULL;
}

/* Adds a written section if the report has none for the topic @id. @topic may be NULL. */
static SafeguardReportSection *
find_section (SafeguardYearlyReport *report, const char *id, SafeguardProvision *topic)
{
  static SafeguardDocument *defaults;
  const char *section = copy_value (report, topic, "section");

  SAFEGUARD_NODE_FOREACH (pattern, safeguard_step_defaults_load (DEFAULTS, &defaults))
    if (topic == NULL && section == NULL && g_pattern_match_simple (pattern->key, id))
      section = pattern->text;
  if (section == NULL)
    section = g_string_chunk_insert (report->texts, id);
  if (safeguard_report_find_section (report, section) == NULL)
    {
      char *title = g_string_chunk_insert (report->texts, topic != NULL ? topic->name : id);

      if (topic == NULL)
        g_strdelimit (title, "-", ' ');
      title[0] = g_ascii_toupper (title[0]);
      safeguard_report_add_written (
          report, section, title,
          safeguard_year_name (copy_value (report, topic, "who"), SAFEGUARD_REPORT_OFFICE));
    }

  return safeguard_report_find_section (report, section);
}

/* A compulsory section names only the documents that make it compulsory. */
static void
ask_for (SafeguardYearlyReport *report,
         SafeguardReportSection *section,
         GListModel *citations,
         gboolean is_required)
{
  if (section->is_required && !is_required)
    return;
  if (is_required && !section->is_required)
    section->asked_by = NULL;
  section->is_required = is_required;
  for (guint i = 0; i < g_list_model_get_n_items (citations); i++)
    {
      const char *document = safeguard_citation_get_document (safeguard_list_peek (citations, i));

      if (section->asked_by == NULL)
        section->asked_by = safeguard_report_print (report, "%s", document);
      else if (strstr (section->asked_by, document) == NULL)
        section->asked_by = safeguard_report_print (report, "%s; %s", section->asked_by, document);
    }
}

static void
add_topic (SafeguardYearlyReport *report,
           const SafeguardAssuranceRules *rules,
           SafeguardProvision *listed_in,
           const char *id)
{
  SafeguardProvision *topic = safeguard_provisions_find (rules, "report-contents", id, NULL);
  SafeguardReportSection *section = find_section (report, id, topic);

  ask_for (report, section, (topic != NULL ? topic : listed_in)->citations,
           topic == NULL || safeguard_report_topic_is_required (topic));
  if (topic != NULL && !g_ptr_array_find (section->topics, topic, NULL))
    g_ptr_array_add (section->topics, g_object_ref (topic));
}

gboolean
safeguard_report_topic_is_required (SafeguardProvision *topic)
{
  return g_strcmp0 (safeguard_provision_get_value (topic, "force"), "should") != 0;
}

static gboolean
is_switched_off (const SafeguardLayers *layers, const char *id)
{
  g_autoptr (GArray) rules = safeguard_layers_list_switched_off (layers);

  for (guint i = 0; i < rules->len; i++)
    if (g_strcmp0 (g_array_index (rules, SafeguardSwitchedOff, i).section, "report-contents") == 0
        && g_strcmp0 (g_array_index (rules, SafeguardSwitchedOff, i).id, id) == 0)
      return TRUE;

  return FALSE;
}

static void
add_notes (SafeguardYearlyReport *report,
           const SafeguardLayers *layers,
           SafeguardProvision *provision)
{
  const char *says = copy_value (report, provision, "says");
  SafeguardPack *newer = NULL;

  if (says != NULL)
    g_ptr_array_add (report->notes, (char *)says);
  for (guint i = 0; newer == NULL && i < g_list_model_get_n_items (provision->citations); i++)
    newer = safeguard_layers_find_unchecked (layers, safeguard_list_peek (provision->citations, i));
  if (newer == NULL)
    return;

  g_autofree char *from = safeguard_day_number_to_iso (safeguard_pack_get_from (newer));

  g_ptr_array_add (
      report->notes,
      (char *)safeguard_report_print (
          report, "These requirements have not been checked against the %.4s guidance.", from));
}

/* The first date after the year on which one of its duties falls. @clock may be NULL. */
static void
find_due (SafeguardYearlyReport *report,
          const SafeguardYearAsked *after,
          const SafeguardTimescaleRule *clock)
{
  SafeguardDayNumber due = clock != NULL ? safeguard_year_find_duty_date (after, clock->id) : 0;

  if (due != 0 && (report->due == 0 || due < report->due))
    report->due = due;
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

  for (guint i = 0; rules != NULL && i < G_N_ELEMENTS (ids); i++)
    {
      SafeguardProvision *provision = safeguard_provisions_find (rules, "reports", ids[i], NULL);

      if (provision == NULL)
        continue;

      const char *const *contents = safeguard_provision_get_values (provision, "contents");
      const char *clock = safeguard_provision_get_value (provision, "clocks");

      for (; contents != NULL && *contents != NULL; contents++)
        if (!is_switched_off (safeguard_policy_peek_layers (policy), *contents))
          add_topic (self->report, rules, provision, *contents);
      add_notes (self->report, safeguard_policy_peek_layers (policy), provision);
      if (clock != NULL)
        find_due (self->report, &after, safeguard_timescales_find (rules->timescales, clock, NULL));
    }
}
