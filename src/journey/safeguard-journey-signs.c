/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-journey-private.h"

#include <string.h>

#include "safeguard-facts-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-table-private.h"

/* The response to signs of harm in a journey. The packs' `thresholds` section says which signs are
 * enough alone, and which bring their own duties. */

static void
add_ids (GHashTable *set, const SafeguardNode *node)
{
  g_autofree const char **ids = safeguard_node_as_texts (node, NULL);

  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    g_hash_table_add (set, (gpointer)ids[i]);
}

GHashTable *
safeguard_journeys_find_standing (const SafeguardLayers *layers)
{
  GHashTable *standing = g_hash_table_new (g_str_hash, g_str_equal);

  g_hash_table_add (standing, (gpointer) "immediate-danger");
  /* A layer can add to the list, but cannot remove anything. */
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardNode *harm
          = safeguard_pack_find (safeguard_layers_get_pack (layers, i), "thresholds.harm");
      const SafeguardNode *kinds = safeguard_node_get (harm, "kinds");

      add_ids (standing, safeguard_node_get (harm, "stand"));
      /* A broad sign is enough until its serious kinds are ruled out, and no journey event can do
       * that. */
      if (kinds != NULL)
        SAFEGUARD_NODE_FOREACH (wide, kinds)
          g_hash_table_add (standing, (gpointer)wide->key);
    }

  return standing;
}

const SafeguardNode *
safeguard_duty_rule_say (const SafeguardRule *duty, const char *key)
{
  const SafeguardNode *said = NULL;

  for (; duty != NULL && said == NULL; duty = duty->below)
    said = safeguard_node_get (duty->node, key);

  return said;
}

const SafeguardRule *
safeguard_journeys_find_duty (const SafeguardJourneys *self, const char *id)
{
  for (guint i = 0; i < self->duties->len; i++)
    if (strcmp (g_array_index (self->duties, SafeguardRule, i).id, id) == 0)
      return &g_array_index (self->duties, SafeguardRule, i);

  return NULL;
}

const SafeguardRule *
safeguard_journeys_find_duty_of_sign (const SafeguardJourneys *self, const char *sign)
{
  for (guint i = 0; i < self->duties->len; i++)
    {
      const SafeguardRule *duty = &g_array_index (self->duties, SafeguardRule, i);
      const SafeguardNode *when = safeguard_duty_rule_say (duty, "when");

      if (when != NULL && when->kind == SAFEGUARD_NODE_SCALAR && g_strcmp0 (when->text, sign) == 0)
        return duty;
    }

  return NULL;
}

gboolean
safeguard_duty_rule_is_urgent (const SafeguardRule *duty)
{
  return g_strcmp0 (safeguard_node_as_text (safeguard_duty_rule_say (duty, "urgency"), NULL), "now")
         == 0;
}

static const SafeguardHarmSign *
sign_at (const SafeguardJourneyRuling *self, guint i)
{
  return &g_array_index (self->way->signs, SafeguardHarmSign, i);
}

const SafeguardRule *
safeguard_journey_ruling_find_urgent (const SafeguardJourneyRuling *self)
{
  g_autoptr (GPtrArray) urgent = safeguard_journey_ruling_list_duties (self, TRUE);

  return urgent->len > 0 ? g_ptr_array_index (urgent, 0) : NULL;
}

const SafeguardHarmSign *
safeguard_journey_ruling_find_standing (const SafeguardJourneyRuling *self)
{
  for (guint i = 0; i < self->way->signs->len; i++)
    {
      const char *id = sign_at (self, i)->id;
      const SafeguardRule *duty = safeguard_journeys_find_duty_of_sign (self->journeys, id);

      if (g_hash_table_contains (self->journeys->standing, id)
          || (duty != NULL && safeguard_duty_rule_is_urgent (duty)))
        return sign_at (self, i);
    }

  return self->harm.stands && self->way->signs->len > 0 ? sign_at (self, 0) : NULL;
}

gboolean
safeguard_journey_ruling_is_open (const SafeguardJourneyRuling *self)
{
  for (guint i = 0; i < self->way->strands->len; i++)
    {
      const SafeguardStrand *strand = safeguard_pathway_get_strand (self->way, i);

      if (strand->to == 0 && !strand->dropped && strand->kind != SAFEGUARD_STRAND_EARLY_HELP)
        return TRUE;
    }

  return FALSE;
}

/* --- turning events into facts */

struct _SafeguardSignRules
{
  SafeguardVocabulary *vocabulary;
  SafeguardSignAdvice *advice;
  GHashTable *conditions; /* from a duty's case node to its SafeguardDecisionTable */
};

void
safeguard_sign_rules_free (SafeguardSignRules *self)
{
  g_hash_table_unref (self->conditions);
  g_clear_pointer (&self->advice, safeguard_sign_advice_free);
  g_clear_pointer (&self->vocabulary, safeguard_vocabulary_unref);
  g_free (self);
}

static SafeguardSignRules *
compile_sign_rules (const SafeguardJourneys *journeys)
{
  /* Any errors were reported when the policy was compiled. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  SafeguardSignRules *self = g_new0 (SafeguardSignRules, 1);

  self->vocabulary = safeguard_vocabulary_compile (journeys->layers, log);
  self->advice = safeguard_sign_advice_compile (journeys->layers, self->vocabulary, log);
  self->conditions = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify)safeguard_table_free);
  for (guint i = 0; i < journeys->duties->len; i++)
    {
      const SafeguardNode *cases = safeguard_duty_rule_say (
          &g_array_index (journeys->duties, SafeguardRule, i), "in-case");
      g_autoptr (SafeguardIssueLog) of_duty = safeguard_issue_log_new (FALSE);

      if (cases == NULL)
        continue;
      SAFEGUARD_NODE_FOREACH (told, cases)
        {
          SafeguardDecisionTable *when
              = safeguard_table_compile_when (self->vocabulary, told, of_duty);

          if (when != NULL)
            g_hash_table_insert (self->conditions, (gpointer)told, when);
        }
    }

  return self;
}

/* Compiled on first use, because most journeys have no sign of harm. */
static const SafeguardSignRules *
peek_sign_rules (SafeguardJourneys *journeys)
{
  if (g_once_init_enter (&journeys->signs))
    g_once_init_leave (&journeys->signs, compile_sign_rules (journeys));

  return journeys->signs;
}

SafeguardVocabulary *
safeguard_journeys_peek_vocabulary (SafeguardJourneys *self)
{
  return peek_sign_rules (self)->vocabulary;
}

static void
set_known (SafeguardFacts *facts, const GArray *signs)
{
  for (guint i = 0; i < signs->len; i++)
    {
      int fact = safeguard_vocabulary_find (safeguard_facts_get_vocabulary (facts),
                                            g_array_index (signs, SafeguardHarmSign, i).id);

      /* The fact stays unknown if an area has redefined it as a number or a choice. */
      if (fact != SAFEGUARD_NO_FACT)
        safeguard_facts_set_flag (facts, (guint)fact, TRUE, NULL);
    }
}

/* Also sets facts for events after the last sign, such as a missing child's return. */
static void
set_events (SafeguardFacts *facts, const SafeguardPathway *way)
{
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (facts);

  for (guint i = way->events->len; i > 0; i--)
    {
      const SafeguardPathwayEvent *event
          = &g_array_index (way->events, SafeguardPathwayEvent, i - 1);
      int fact = safeguard_vocabulary_find (vocabulary, event->type);

      if (event->step == SAFEGUARD_STEP_SIGN_OF_HARM)
        return;
      if (fact != SAFEGUARD_NO_FACT)
        safeguard_facts_set_flag (facts, (guint)fact, TRUE, NULL);
    }
}

/* A suggested fact may have advice of its own, though it has no event of its own. The events alone
 * say whether there is still danger. */
static void
set_suggested (SafeguardFacts *facts, const SafeguardNotes *notes, gboolean assumes)
{
  for (guint i = 0; i < notes->suggestions->len; i++)
    {
      const SafeguardSuggestion *one = g_ptr_array_index (notes->suggestions, i);
      int fact = safeguard_vocabulary_find (safeguard_facts_get_vocabulary (facts), one->fact);

      if (one->leads_to != SAFEGUARD_LEADS_TO_DANGER
          && (one->state == SAFEGUARD_SUGGESTION_STATE_CONFIRMED
              || (assumes && safeguard_suggestion_is_assumed (one))))
        safeguard_facts_set_flag (facts, (guint)fact, TRUE, NULL);
    }
}

/* (transfer full) */
static SafeguardFacts *
list_known (const SafeguardJourneyRuling *self)
{
  SafeguardFacts *facts = safeguard_facts_new (peek_sign_rules (self->journeys)->vocabulary);

  set_known (facts, self->way->dangers);
  set_known (facts, self->way->signs);
  set_events (facts, self->way);
  if (self->harm.unanswered != NULL)
    set_suggested (facts, self->harm.unanswered, self->harm.assumes);
  safeguard_facts_close (facts);

  return facts;
}

static int
urgency_of (const SafeguardNode *told)
{
  static const char *const names[] = {"next", "by", "today", "now", NULL};
  const SafeguardNode *urgency = safeguard_node_get (told, "urgency");

  return urgency != NULL ? safeguard_node_as_choice (urgency, names, NULL) : -1;
}

/* Picks the most urgent case that fits. The first wins a tie. */
const SafeguardNode *
safeguard_journey_ruling_find_case (const SafeguardJourneyRuling *self, const SafeguardRule *duty)
{
  const SafeguardNode *cases = safeguard_duty_rule_say (duty, "in-case");
  const SafeguardNode *found = NULL;

  if (cases == NULL)
    return NULL;

  g_autoptr (SafeguardFacts) facts = list_known (self);

  SAFEGUARD_NODE_FOREACH (told, cases)
    {
      const SafeguardDecisionTable *when
          = g_hash_table_lookup (peek_sign_rules (self->journeys)->conditions, told);

      if (when != NULL && (found == NULL || urgency_of (told) > urgency_of (found))
          && safeguard_table_is_met (when, facts))
        found = told;
    }

  return found;
}

void
safeguard_journey_ruling_advise (const SafeguardJourneyRuling *self,
                                 const char *contact,
                                 const char *told,
                                 SafeguardSummaryParts *out)
{
  if (self->way->signs->len == 0)
    return;

  g_autoptr (SafeguardFacts) facts = list_known (self);

  safeguard_sign_advice_give (peek_sign_rules (self->journeys)->advice, facts, NULL, NULL, contact,
                              told, TRUE, out);
}

/* --- duties and advice */

GPtrArray *
safeguard_journey_ruling_list_duties (const SafeguardJourneyRuling *self, gboolean urgent)
{
  GPtrArray *duties = g_ptr_array_new ();

  for (guint i = 0; i < self->way->signs->len; i++)
    {
      const SafeguardRule *duty
          = safeguard_journeys_find_duty_of_sign (self->journeys, sign_at (self, i)->id);

      if (duty != NULL && safeguard_duty_rule_is_urgent (duty) == urgent
          && !g_ptr_array_find (duties, duty, NULL))
        g_ptr_array_add (duties, (gpointer)duty);
    }

  return duties;
}

void
safeguard_journey_ruling_add_duties (const SafeguardJourneyRuling *self,
                                     gboolean urgent,
                                     GPtrArray *out)
{
  g_autoptr (GPtrArray) duties = safeguard_journey_ruling_list_duties (self, urgent);

  for (guint i = 0; i < duties->len; i++)
    {
      const SafeguardRule *duty = g_ptr_array_index (duties, i);
      g_autoptr (GListModel) citations = safeguard_journeys_cite (duty);

      g_ptr_array_add (
          out,
          safeguard_finding_new (
              "duty-owed", citations, NULL, "name",
              safeguard_node_as_text (safeguard_duty_rule_say (duty, "name"), NULL), "act",
              safeguard_node_as_text (safeguard_duty_rule_say (duty, "do"), NULL), "who",
              safeguard_node_as_text (safeguard_duty_rule_say (duty, "who"), NULL), (char *)NULL));
    }
}

GListModel *
safeguard_journeys_cite (const SafeguardRule *duty)
{
  /* Any errors were reported when the policy was compiled. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);

  while (duty->below != NULL && safeguard_node_get (duty->node, "cite") == NULL)
    duty = duty->below;

  return safeguard_pack_read_citations (duty->pack, duty->node, log);
}

void
safeguard_journey_ruling_add_standing (const SafeguardJourneyRuling *self, GPtrArray *out)
{
  const SafeguardHarmSign *sign = safeguard_journey_ruling_find_standing (self);
  g_autofree char *when = sign != NULL ? safeguard_moment_to_text (&sign->at) : NULL;
  g_autofree char *signs = sign != NULL ? g_strdup_printf ("%s, %s", sign->name, when) : NULL;

  if (sign != NULL)
    g_ptr_array_add (out, safeguard_finding_new (safeguard_journey_ruling_is_open (self)
                                                     ? "strategy-discussion-owed"
                                                     : "sign-stands",
                                                 NULL, NULL, "signs", signs, (char *)NULL));
}
