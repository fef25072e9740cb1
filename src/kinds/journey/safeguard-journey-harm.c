/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives a journey its findings about danger, and about reports of harm that nobody has answered. */
#include "safeguard-journey-view-internal.h"

#include "area/safeguard-area-record-private.h"
#include "safeguard-phrase-private.h"

static gboolean
counts (const SafeguardWorry *worry, gboolean only_confirmed)
{
  return !only_confirmed || safeguard_worry_is (worry, SAFEGUARD_REPORT_CONFIRMED);
}

SafeguardJourneyHarm
safeguard_journey_find_harm (const SafeguardConcernFile *file, gboolean only_confirmed)
{
  SafeguardJourneyHarm harm = {NULL};

  for (guint i = 0; i < file->worries->len; i++)
    {
      const SafeguardWorry *worry = file->worries->pdata[i];
      const SafeguardCaseReport *report = &worry->report;
      gboolean is_danger = safeguard_worry_is (worry, SAFEGUARD_REPORT_EMERGENCY);
      gboolean is_sign
          = report->n_responses > 0 && report->meaning.severity >= SAFEGUARD_SEVERITY_POSSIBLE_HARM;

      if (!counts (worry, only_confirmed) || !(is_danger || is_sign))
        continue;
      harm.last = report->entry->at.day;
      if (harm.first == 0)
        harm.first = harm.last;
      if (is_danger && harm.danger == NULL)
        harm.danger = worry;
      /* Danger becomes a sign of harm once it has ended, because its cause is still unexplained. */
      if (!is_sign
          || (is_danger && safeguard_case_entry_get_step (report->entry) == SAFEGUARD_STEP_DANGER))
        continue;
      if (harm.sign == NULL)
        harm.sign = worry;
      if (harm.standing == NULL && report->meaning.severity >= SAFEGUARD_SEVERITY_SUSPECTED_HARM)
        harm.standing = worry;
    }

  return harm;
}

/* --- duties that a sign brings, whatever is decided about harm */

static const SafeguardNode *
get_key (const SafeguardRule *duty, const char *key)
{
  const SafeguardNode *said = NULL;

  for (; duty != NULL && said == NULL; duty = duty->below)
    said = safeguard_node_get (duty->node, key);

  return said;
}

static const SafeguardRule *
find_duty (const SafeguardJourneys *self, const char *sign)
{
  for (guint i = 0; i < self->duties->len; i++)
    {
      const SafeguardRule *duty = &g_array_index (self->duties, SafeguardRule, i);
      const SafeguardNode *when = get_key (duty, "when");

      if (when != NULL && when->kind == SAFEGUARD_NODE_SCALAR && g_strcmp0 (when->text, sign) == 0)
        return duty;
    }

  return NULL;
}

static GListModel *
cite (const SafeguardRule *duty)
{
  /* Any errors were reported when the policy was compiled. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);

  while (duty->below != NULL && safeguard_node_get (duty->node, "cite") == NULL)
    duty = duty->below;

  return safeguard_pack_read_citations (duty->pack, duty->node, log);
}

static const char *
get_text (const SafeguardRule *duty, const char *key)
{
  return safeguard_node_as_text (get_key (duty, key), NULL);
}

static void
add_duties (const SafeguardJourneyRuling *self,
            const SafeguardConcernFile *file,
            gboolean is_urgent,
            GPtrArray *out)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < file->worries->len; i++)
    {
      const SafeguardCaseReport *report = file->worries->pdata[i];

      for (guint j = 0; report->n_responses > 0 && report->signs != NULL && j < report->signs->len;
           j++)
        {
          const SafeguardCaseSign *sign = &g_array_index (report->signs, SafeguardCaseSign, j);
          const SafeguardRule *duty = sign->severity >= SAFEGUARD_SEVERITY_POSSIBLE_HARM
                                              && !g_str_equal (sign->id, SAFEGUARD_FACT_DANGER)
                                              && !g_str_equal (sign->id, SAFEGUARD_FACT_ANY_SIGN)
                                              && g_hash_table_add (seen, (gpointer)sign->id)
                                          ? find_duty (self->journeys, sign->id)
                                          : NULL;

          if (duty == NULL || (g_strcmp0 (get_text (duty, "urgency"), "now") == 0) != is_urgent)
            continue;

          g_autoptr (GListModel) citations = cite (duty);

          g_ptr_array_add (out, safeguard_finding_new ("duty-owed", citations, NULL, "name",
                                                       get_text (duty, "name"), "act",
                                                       get_text (duty, "do"), "who",
                                                       get_text (duty, "who"), (char *)NULL));
        }
    }
}

/* --- the findings */

static void
add_sign (const char *code, const char *name, const SafeguardMoment *at, GPtrArray *out)
{
  g_autofree char *when = safeguard_moment_to_text (at);
  g_autofree char *signs = g_strdup_printf ("%s, %s", name, when);

  g_ptr_array_add (out, safeguard_finding_new (code, NULL, NULL, "signs", signs, (char *)NULL));
  if (g_str_equal (code, "harm-comes-first"))
    g_ptr_array_add (out, safeguard_finding_new ("sign-not-answered", NULL, NULL, "sign", name,
                                                 "when", when, (char *)NULL));
}

static void
add_report (const char *code,
            const SafeguardConcernFile *file,
            const SafeguardWorry *worry,
            GPtrArray *out)
{
  const char *name = safeguard_step_name_event (worry->report.entry->type);
  g_autofree char *described = name == NULL ? safeguard_worry_describe (file, worry) : NULL;

  add_sign (code, name != NULL ? name : described, &worry->report.entry->at, out);
}

static void
add_findings (const SafeguardJourneyRuling *self,
              const SafeguardConcernFile *file,
              SafeguardJourneyHarm harm,
              SafeguardEvent *later,
              GPtrArray *out)
{
  const SafeguardCaseEntry *away = self->strands->away;

  if (harm.danger != NULL)
    g_ptr_array_add (out,
                     safeguard_finding_new (SAFEGUARD_FACT_DANGER, NULL, NULL, "route",
                                            safeguard_phrase ("ring-emergency"), (char *)NULL));
  add_duties (self, file, TRUE, out);
  if (harm.standing != NULL)
    add_report (safeguard_casework_is (file->casework, SAFEGUARD_TERM_HELD)
                    ? "strategy-discussion-owed"
                    : "sign-stands",
                file, harm.standing, out);
  if (harm.sign != NULL)
    add_report ("harm-comes-first", file, harm.sign, out);
  else if (later != NULL)
    add_sign ("harm-comes-first",
              safeguard_step_name_event (safeguard_event_get_event_type (later)),
              safeguard_event_peek_moment (later), out);
  add_duties (self, file, FALSE, out);
  /* The duty falls on the area where the child lives or is found. */
  if (away != NULL
      && (harm.last >= away->at.day
          || safeguard_casework_find_open (file->casework, "tell-other-council") != NULL))
    g_ptr_array_add (out, safeguard_finding_new ("harm-in-another-area", NULL, NULL, (char *)NULL));
}

void
safeguard_journey_ruling_add_harm (SafeguardJourneyRuling *self,
                                   const SafeguardConcernFile *file,
                                   SafeguardEvent *later)
{
  g_autoptr (GPtrArray) confirmed = g_ptr_array_new_with_free_func (g_object_unref);

  add_findings (self, file, safeguard_journey_find_harm (file, FALSE), later, self->findings);
  add_findings (self, file, safeguard_journey_find_harm (file, TRUE), later, confirmed);
  safeguard_findings_mark_unconfirmed (self->findings, confirmed);
}
