/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Immediate actions after a child dies or is harmed, before the decision on notifying. They come
 * from `reviews.at-once` in the packs. */
#include "safeguard-incident-review-private.h"

#include <string.h>

#include "safeguard-incident-subjects-private.h"
#include "safeguard-json-private.h"
#include "safeguard-keys-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-question-private.h"
#include "safeguard-table-used-private.h"
#include "safeguard-whom-to-ring-private.h"

void
safeguard_incident_act_free (SafeguardIncidentAct *self)
{
  g_free (self->id);
  g_free (self->done_event);
  g_clear_pointer (&self->when, safeguard_table_free);
  g_clear_pointer (&self->unless, safeguard_table_free);
  g_free (self->even_if);
  g_free (self->asks);
  g_free (self->act);
  g_free (self->by);
  g_free (self->notifies);
  g_clear_object (&self->citations);
  g_free (self);
}

/* A user's older copy of another pack may lack a fact that a bundled pack lists, so that fact is
 * left out. (transfer container) (nullable) */
static const char **
read_facts (SafeguardVocabulary *vocabulary, const SafeguardNode *node, SafeguardIssueLog *log)
{
  const char **ids = safeguard_node_as_texts (node, log);

  for (guint i = 0, n = 0; ids != NULL && ids[i] != NULL; i++)
    {
      const char *id = g_steal_pointer (&ids[i]);
      int fact = safeguard_vocabulary_find (vocabulary, id);

      if (fact != SAFEGUARD_NO_FACT
          && safeguard_vocabulary_get_fact (vocabulary, (guint)fact)->type == SAFEGUARD_FACT_FLAG)
        ids[n++] = id;
      else if (!safeguard_node_was_checked (node, log))
        safeguard_node_complain (node, log, SAFEGUARD_ERROR_UNKNOWN_FACT, NULL,
                                 "'%.60s' is not a fact that can be present or absent", id);
    }

  return ids;
}

static gboolean
has_any (const SafeguardFacts *facts, const char **ids)
{
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (facts);

  for (; ids != NULL && *ids != NULL; ids++)
    if (safeguard_facts_get_flag (facts, (guint)safeguard_vocabulary_find (vocabulary, *ids))
        == SAFEGUARD_TRUTH_PRESENT)
      return TRUE;

  return FALSE;
}

/* FALSE for an empty list. */
static gboolean
has_all (const SafeguardFacts *facts, const char **ids)
{
  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    if (!has_any (facts, (const char *[]){ids[i], NULL}))
      return FALSE;

  return ids != NULL && ids[0] != NULL;
}

static SafeguardIncidentAct *
compile_act (const SafeguardRule *rule,
             const SafeguardAdultRule *adults,
             SafeguardVocabulary *vocabulary,
             SafeguardIssueLog *log)
{
  SafeguardIncidentAct *self = g_new0 (SafeguardIncidentAct, 1);
  const SafeguardNode *node = rule->node;

  safeguard_node_refuse_keys (node, safeguard_pack_incident_act_keys, log);
  self->id = g_strdup (rule->id);
  self->done_event = g_strconcat (SAFEGUARD_DONE_PREFIX, rule->id, NULL);
  self->when = safeguard_table_compile_condition (vocabulary,
                                                  safeguard_node_require (node, "when", log), log);
  self->unless
      = safeguard_table_compile_condition (vocabulary, safeguard_node_get (node, "unless"), log);
  self->even_if = read_facts (vocabulary, safeguard_node_get (node, "even-if"), log);
  self->adults = adults;
  self->asks = read_facts (vocabulary, safeguard_node_get (node, "asks"), log);
  safeguard_node_as_boolean (safeguard_node_get (node, "routine"), log, &self->is_routine);
  self->act = g_strdup (safeguard_node_require_text (node, "do", log));
  self->by = g_strdup (safeguard_node_require_text (node, "by", log));
  self->notifies = g_strdup (safeguard_node_as_text (safeguard_node_get (node, "notifies"), log));
  self->anywhere = safeguard_step_read_anywhere (node, log);
  self->citations = safeguard_pack_read_citations (rule->pack, node, log);

  return self;
}

GPtrArray *
safeguard_incident_acts_compile (SafeguardLayers *layers,
                                 const SafeguardAdultRule *adults,
                                 SafeguardVocabulary *vocabulary,
                                 SafeguardIssueLog *log)
{
  GPtrArray *acts = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_incident_act_free);
  g_autoptr (GArray) rules = safeguard_layers_collect (layers, "reviews.at-once", log);

  for (guint i = 0; i < rules->len; i++)
    g_ptr_array_add (
        acts, compile_act (&g_array_index (rules, SafeguardRule, i), adults, vocabulary, log));

  return acts;
}

static gboolean
is_certain (const SafeguardDecisionTable *table, const SafeguardFacts *facts)
{
  return table != NULL && safeguard_table_is_met (table, facts);
}

SafeguardAdultRule *
safeguard_adult_rule_compile (SafeguardLayers *layers,
                              SafeguardVocabulary *vocabulary,
                              SafeguardIssueLog *log)
{
  SafeguardPack *pack = NULL;
  const SafeguardNode *node = safeguard_layers_get (layers, "reviews.adults", &pack);

  if (node == NULL || !safeguard_node_refuse_keys (node, safeguard_pack_adults_keys, log))
    return NULL;

  SafeguardAdultRule *self = g_new0 (SafeguardAdultRule, 1);
  g_autofree const char **ids
      = safeguard_node_as_texts (safeguard_node_require (node, "excludes", log), log);

  safeguard_node_as_integer (safeguard_node_require (node, "from-age", log), 18, 25, log,
                             &self->from_age);
  self->only_with_risk = safeguard_node_as_texts (safeguard_node_get (node, "only-with-risk"), log);
  self->risks = read_facts (vocabulary, safeguard_node_get (node, "risks"), log);
  self->unless_all = read_facts (vocabulary, safeguard_node_get (node, "unless-all"), log);
  self->excludes = g_strdupv ((char **)ids);
  self->says = safeguard_node_require_text (node, "says", log);
  self->ask = safeguard_node_require_text (node, "ask", log);
  self->citations = safeguard_pack_read_citations (pack, node, log);

  return self;
}

void
safeguard_adult_rule_free (SafeguardAdultRule *self)
{
  g_free (self->only_with_risk);
  g_free (self->risks);
  g_free (self->unless_all);
  g_strfreev (self->excludes);
  g_clear_object (&self->citations);
  g_free (self);
}

/* A person whose age is not known is treated as a child. */
static gboolean
is_adult (const SafeguardAdultRule *self, const SafeguardFacts *facts)
{
  gint64 age;

  return safeguard_facts_get_number (facts, "age", &age) && age >= self->from_age;
}

gboolean
safeguard_adult_rule_excludes (const SafeguardAdultRule *self,
                               const char *id,
                               const SafeguardFacts *facts)
{
  if (self == NULL || !is_adult (self, facts))
    return FALSE;
  /* For example, the harm may have happened in childhood. */
  if (has_all (facts, self->unless_all))
    return FALSE;
  if (id == NULL || g_strv_contains ((const char *const *)self->excludes, id))
    return TRUE;

  gboolean needs_risk_to_children
      = self->only_with_risk != NULL && g_strv_contains (self->only_with_risk, id);

  return needs_risk_to_children && !has_any (facts, self->risks);
}

/* The action applies if `when` is known to be true. Its exception must be known to be true too, and
 * `even_if` overrides it. Some actions do not apply to an adult. */
gboolean
safeguard_incident_act_holds (const SafeguardIncidentAct *self, const SafeguardFacts *facts)
{
  return is_certain (self->when, facts)
         && (!is_certain (self->unless, facts) || has_any (facts, self->even_if))
         && !safeguard_adult_rule_excludes (self->adults, self->id, facts);
}

gboolean
safeguard_incident_ruling_needs_act (SafeguardIncidentRuling *self, const SafeguardIncidentAct *act)
{
  if (!safeguard_incident_ruling_calls_for (self, act))
    return FALSE;
  for (guint i = 0; i < safeguard_record_get_n_events (self->chronology); i++)
    {
      const char *type
          = safeguard_event_get_event_type (safeguard_record_peek_event (self->chronology, i));

      if (strcmp (type, act->done_event) == 0)
        return FALSE;
    }

  return TRUE;
}

const SafeguardIncidentAct *
safeguard_incident_ruling_find_notifier (SafeguardIncidentRuling *self)
{
  for (guint i = 0; i < self->reviews->acts->len; i++)
    {
      const SafeguardIncidentAct *act = g_ptr_array_index (self->reviews->acts, i);

      if (act->notifies != NULL && safeguard_incident_ruling_calls_for (self, act))
        return act;
    }

  return NULL;
}

void
safeguard_incident_ruling_add_acts (SafeguardIncidentRuling *self, gboolean routine, GPtrArray *out)
{
  for (guint i = 0; i < self->reviews->acts->len; i++)
    {
      const SafeguardIncidentAct *act = g_ptr_array_index (self->reviews->acts, i);

      if (act->is_routine == routine && safeguard_incident_ruling_needs_act (self, act))
        g_ptr_array_add (out,
                         safeguard_finding_new (routine ? "incident-routine" : "incident-at-once",
                                                act->citations, NULL, "row", act->id, "do",
                                                act->act, "by", act->by, (char *)NULL));
    }
}

void
safeguard_incident_ruling_ask_of_danger (SafeguardIncidentRuling *self, GPtrArray *out)
{
  static const char *const to[] = {"immediate-danger", NULL};
  int danger = safeguard_vocabulary_find (self->reviews->vocabulary, to[0]);

  if (danger == SAFEGUARD_NO_FACT || safeguard_facts_is_known (self->facts, (guint)danger))
    return;
  for (guint i = 0; i < self->reviews->acts->len; i++)
    if (!((SafeguardIncidentAct *)self->reviews->acts->pdata[i])->is_routine
        && safeguard_incident_act_holds (g_ptr_array_index (self->reviews->acts, i), self->facts))
      {
        g_ptr_array_add (out,
                         safeguard_question_new (to[0], safeguard_phrase ("other-child-in-danger"),
                                                 NULL, to, FALSE));
        return;
      }
}

/* Asks about @fact if a "yes" would change whether @act applies. */
static void
ask_if_decisive (const SafeguardIncidentAct *act,
                 const SafeguardFacts *facts,
                 guint fact,
                 GPtrArray *out)
{
  const SafeguardFactDeclaration *declared
      = safeguard_vocabulary_get_fact (safeguard_facts_get_vocabulary (facts), fact);

  if (declared->type != SAFEGUARD_FACT_FLAG || safeguard_facts_is_known (facts, fact))
    return;

  g_autoptr (SafeguardFacts) supposed = safeguard_facts_copy (facts);

  if (!safeguard_facts_set_flag (supposed, fact, TRUE, NULL)
      || safeguard_incident_act_holds (act, supposed) == safeguard_incident_act_holds (act, facts))
    return;

  g_autoptr (SafeguardQuestion) question = safeguard_question_new (
      declared->id, declared->ask, NULL, (const char *[]){act->id, NULL}, FALSE);

  if (!safeguard_question_is_among (out, question))
    g_ptr_array_add (out, g_steal_pointer (&question));
}

void
safeguard_incident_ruling_ask_for_acts (SafeguardIncidentRuling *self, GPtrArray *out)
{
  for (guint i = 0; i < self->reviews->acts->len; i++)
    {
      const SafeguardIncidentAct *act = self->reviews->acts->pdata[i];

      if (act->asks == NULL)
        continue;
      /* An exception is asked about only if `asks` has questions that can override it. */
      if (safeguard_incident_act_holds (act, self->facts))
        for (guint fact = safeguard_table_find_used (act->unless, 0); fact != G_MAXUINT;
             fact = safeguard_table_find_used (act->unless, fact + 1))
          ask_if_decisive (act, self->facts, fact, out);
      else
        for (const char **id = act->asks; *id != NULL; id++)
          ask_if_decisive (act, self->facts,
                           (guint)safeguard_vocabulary_find (self->reviews->vocabulary, *id), out);
    }
}

void
safeguard_incident_ruling_write_acts (SafeguardIncidentRuling *self, SafeguardJson *builder)
{
  g_autoptr (SafeguardWhomToRing) ring = safeguard_whom_to_ring (
      self->reviews->layers, safeguard_timescales_peek_calendar (self->reviews->timescales),
      &SAFEGUARD_RULING (self)->at);

  safeguard_json_begin_list (builder, "at_once");
  for (guint i = 0; i < self->reviews->acts->len; i++)
    {
      const SafeguardIncidentAct *act = g_ptr_array_index (self->reviews->acts, i);

      if (act->is_routine || !safeguard_incident_ruling_needs_act (self, act))
        continue;
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "row", act->id);
      safeguard_json_add_text (builder, "do", act->act);
      safeguard_json_add_text (builder, "by", act->by);
      safeguard_json_add_list (builder, "citations", act->citations, safeguard_citation_write);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  safeguard_whom_to_ring_write (ring, "ring", builder);
}
