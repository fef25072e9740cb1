/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a policy's decision rights, reports, agencies, money and audits. */
#include "safeguard-policy-show-private.h"

#include "safeguard-assurance-private.h"
#include "safeguard-funding-private.h"
#include "safeguard-list-private.h"
#include "safeguard-rights-private.h"

static const char *const none[] = {NULL};

/* An area may have no governance rules. */
static const SafeguardAssuranceRules *
rules_of (SafeguardPolicy *policy)
{
  SafeguardGovernance *governance = safeguard_policy_get_governance (policy, NULL);

  return governance != NULL ? safeguard_governance_peek_assurance (governance) : NULL;
}

/* Whether the area's own document says it, and not one that it builds on. */
static gboolean
is_own (SafeguardPolicy *policy, GListModel *citations)
{
  const char *edition = safeguard_layers_get_edition (safeguard_policy_peek_layers (policy));

  return citations != NULL && g_list_model_get_n_items (citations) > 0
         && g_strcmp0 (safeguard_citation_get_edition (safeguard_list_peek (citations, 0)), edition)
                == 0;
}

static void
write_decision (const SafeguardAssuranceRules *rules,
                const SafeguardRight *right,
                SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_right_write (rules, right, builder);
  safeguard_json_add_text (builder, "note", right->note);
  safeguard_json_add_list (builder, "citations", right->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

/* The area's own first. */
void
safeguard_policy_write_decisions (SafeguardPolicy *policy, const char *part, SafeguardJson *builder)
{
  const SafeguardAssuranceRules *rules = rules_of (policy);
  SafeguardDayNumber day = safeguard_layers_get_on (safeguard_policy_peek_layers (policy));

  safeguard_json_begin_list (builder, "decisions");
  for (guint others = 0; others < 2; others++)
    for (guint i = 0; rules != NULL && i < rules->rights->len; i++)
      {
        const SafeguardRight *right = g_ptr_array_index (rules->rights, i);

        if (right->act != NULL && safeguard_right_is_in_time (right, day)
            && is_own (policy, right->citations) == !others)
          write_decision (rules, right, builder);
      }
  safeguard_json_end_array (builder);
}

/* --- reports, audits, agencies */

static void
write_texts (SafeguardProvision *provision,
             const char *key,
             const char *name,
             SafeguardJson *builder)
{
  const char *const *texts = safeguard_provision_get_values (provision, key);

  safeguard_json_add_texts (builder, name, texts != NULL ? texts : none);
}

/* "the Executive and the police"; null where nobody is named. */
static void
write_by (const SafeguardAssuranceRules *rules,
          SafeguardProvision *provision,
          SafeguardJson *builder)
{
  const char *const *by = safeguard_provision_get_values (provision, "by");
  g_autofree char *names = by != NULL ? safeguard_assurance_rules_list_bodies (rules, by) : NULL;

  write_texts (provision, "by", "by", builder);
  safeguard_json_add_text (builder, "by_names", names);
}

/* Writes the provision's timescales, and the limit of the first. */
static void
write_limit (const SafeguardAssuranceRules *rules,
             SafeguardProvision *provision,
             SafeguardJson *builder)
{
  const char *const *clocks = safeguard_provision_get_values (provision, "clocks");
  const SafeguardTimescaleRule *clock
      = clocks != NULL && clocks[0] != NULL
            ? safeguard_timescales_find (rules->timescales, clocks[0], NULL)
            : NULL;

  write_texts (provision, "clocks", "clocks", builder);
  safeguard_json_add_text (builder, "limit", clock != NULL ? clock->limit_text : NULL);
}

/* These write the members at the start and the end of every provision. */
static void
begin_provision (SafeguardProvision *provision, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", provision->id);
  safeguard_json_add_text (builder, "name", provision->name);
}

static void
end_provision (SafeguardProvision *provision, SafeguardJson *builder)
{
  safeguard_json_add_text (builder, "note", safeguard_provision_get_value (provision, "note"));
  safeguard_json_add_text (builder, "gap", safeguard_provision_get_value (provision, "gap"));
  safeguard_json_add_list (builder, "citations", provision->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

static GPtrArray *
list_section (const SafeguardAssuranceRules *rules, const char *section)
{
  return rules != NULL ? safeguard_provisions_list (rules, section) : g_ptr_array_new ();
}

void
safeguard_policy_write_reports (SafeguardPolicy *policy, const char *part, SafeguardJson *builder)
{
  const SafeguardAssuranceRules *rules = rules_of (policy);
  g_autoptr (GPtrArray) list = list_section (rules, "reports");

  safeguard_json_begin_list (builder, "reports");
  for (guint i = 0; i < list->len; i++)
    {
      SafeguardProvision *report = g_ptr_array_index (list, i);

      begin_provision (report, builder);
      write_by (rules, report, builder);
      write_texts (report, "contents", "contents", builder);
      write_texts (report, "recipients", "recipients", builder);
      write_limit (rules, report, builder);
      end_provision (report, builder);
    }
  safeguard_json_end_array (builder);
}

void
safeguard_policy_write_audits (SafeguardPolicy *policy, const char *part, SafeguardJson *builder)
{
  const SafeguardAssuranceRules *rules = rules_of (policy);
  g_autoptr (GPtrArray) list = list_section (rules, "audits");

  safeguard_json_begin_list (builder, "audits");
  for (guint i = 0; i < list->len; i++)
    {
      SafeguardProvision *audit = g_ptr_array_index (list, i);

      begin_provision (audit, builder);
      write_by (rules, audit, builder);
      write_texts (audit, "topics", "topics", builder);
      write_limit (rules, audit, builder);
      end_provision (audit, builder);
    }
  safeguard_json_end_array (builder);
}

/* Writes the expectations of agencies and the partnership, including standards. */
void
safeguard_policy_write_expectations (SafeguardPolicy *policy,
                                     const char *part,
                                     SafeguardJson *builder)
{
  const SafeguardAssuranceRules *rules = rules_of (policy);
  g_autoptr (GPtrArray) list = list_section (rules, "expectations");

  safeguard_json_begin_list (builder, "expectations");
  for (guint i = 0; i < list->len; i++)
    {
      SafeguardProvision *expected = g_ptr_array_index (list, i);

      begin_provision (expected, builder);
      safeguard_json_add_text (builder, "set", safeguard_provision_get_value (expected, "set"));
      write_texts (expected, "of", "of", builder);
      end_provision (expected, builder);
    }
  safeguard_json_end_array (builder);
}

/* The safeguarding partners are among them, whether or not a document lists how they take part. */
void
safeguard_policy_write_agencies (SafeguardPolicy *policy, const char *part, SafeguardJson *builder)
{
  const SafeguardAssuranceRules *rules = rules_of (policy);
  g_autoptr (GPtrArray) list = list_section (rules, "agencies");
  g_autofree const char **ids = rules != NULL ? safeguard_actors_list_ids (rules->actors) : NULL;

  safeguard_json_begin_list (builder, "agencies");
  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    {
      if (!safeguard_actors_is_partner (rules->actors, ids[i])
          || safeguard_provisions_find (rules, "agencies", ids[i], NULL) != NULL)
        continue;
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", ids[i]);
      safeguard_json_add_text (builder, "name", safeguard_actors_name (rules->actors, ids[i]));
      safeguard_json_add_boolean (builder, "partner", TRUE);
      safeguard_json_add_texts (builder, "takes_part", none);
      safeguard_json_add_text (builder, "note", safeguard_actors_get_note (rules->actors, ids[i]));
      safeguard_json_add_text (builder, "gap", NULL);
      safeguard_json_add_list (builder, "citations",
                               safeguard_actors_get_citations (rules->actors, ids[i]),
                               safeguard_citation_write);
      safeguard_json_end_object (builder);
    }
  for (guint i = 0; i < list->len; i++)
    {
      SafeguardProvision *agency = g_ptr_array_index (list, i);

      begin_provision (agency, builder);
      safeguard_json_add_boolean (builder, "partner",
                                  safeguard_actors_is_partner (rules->actors, agency->id));
      write_texts (agency, "takes-part", "takes_part", builder);
      end_provision (agency, builder);
    }
  safeguard_json_end_array (builder);
}

/* --- money */

static void
write_clause (const char *id, const char *says, GListModel *citations, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", id);
  safeguard_json_add_text (builder, "says", says);
  safeguard_json_add_list (builder, "citations", citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

static void
write_ties (const GPtrArray *ties, SafeguardJson *builder)
{
  for (guint i = 0; i < ties->len; i++)
    {
      const SafeguardTie *tie = g_ptr_array_index (ties, i);

      write_clause (tie->id, tie->says, tie->citations, builder);
    }
}

/* Writes the tests for a request for money. */
static void
write_access (const SafeguardFunding *funding, SafeguardJson *builder)
{
  for (guint i = 0; i < funding->access->len; i++)
    {
      const SafeguardChecklist *checklist = g_ptr_array_index (funding->access, i);
      g_autoptr (GString) says = g_string_new (checklist->name);

      g_string_append_c (says, ':');
      for (guint j = 0; j < checklist->tests->len; j++)
        g_string_append_printf (says, " %s",
                                ((const SafeguardChecklistTest *)checklist->tests->pdata[j])->ask);
      write_clause (checklist->id, says->str, checklist->citations, builder);
    }
}

/* Writes the clauses about money, both general ones and those of the area's fund. */
static void
write_clauses (SafeguardPolicy *policy, const SafeguardFunding *funding, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) commitments
      = safeguard_particulars_list (safeguard_policy_peek_particulars (policy), "commitments");

  safeguard_json_begin_list (builder, "clauses");
  for (guint i = 0; i < commitments->len; i++)
    {
      SafeguardProvision *one = g_ptr_array_index (commitments, i);
      const char *set = safeguard_provision_get_value (one, "set");

      if (g_strcmp0 (set, "money") == 0 || g_strcmp0 (set, "funding") == 0)
        write_clause (one->id, one->name, one->citations, builder);
    }
  for (guint i = 0; funding != NULL && i < funding->clauses->len; i++)
    {
      const SafeguardFundClause *clause = g_ptr_array_index (funding->clauses, i);

      write_clause (clause->id, clause->says, clause->citations, builder);
    }
  if (funding != NULL)
    {
      write_ties (funding->bears, builder);
      write_ties (funding->purposes, builder);
      write_ties (funding->recipients, builder);
      write_access (funding, builder);
    }
  safeguard_json_end_array (builder);
}

void
safeguard_policy_write_money (SafeguardPolicy *policy, const char *part, SafeguardJson *builder)
{
  const SafeguardFunding *funding = safeguard_policy_get_funding (policy, NULL);

  safeguard_json_set_name (builder, "money");
  safeguard_json_begin_object (builder);
  write_clauses (policy, funding, builder);
  safeguard_json_begin_list (builder, "contributors");
  for (guint i = 0; funding != NULL && i < funding->contributors->len; i++)
    {
      const SafeguardContributor *one = g_ptr_array_index (funding->contributors, i);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", one->id);
      safeguard_json_add_text (builder, "name", one->name);
      safeguard_json_add_text (builder, "share", safeguard_contributor_get_share (one));
      safeguard_json_add_list (builder, "citations", one->citations, safeguard_citation_write);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  safeguard_json_begin_list (builder, "reserves");
  for (guint i = 0; funding != NULL && i < funding->reserves->len; i++)
    {
      const SafeguardReserveRule *one = g_ptr_array_index (funding->reserves, i);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", one->id);
      safeguard_json_add_text (builder, "name", one->name);
      safeguard_json_add_text (builder, "purpose", one->purpose);
      safeguard_json_add_text (builder, "draw_down", one->draw_down);
      safeguard_json_add_list (builder, "citations", one->citations, safeguard_citation_write);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  safeguard_json_end_object (builder);
}
