/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the patterns to look for in a child's record. */
#include "safeguard-patterns-private.h"

#include <string.h>

#include "safeguard-keys-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-topics-private.h"

#define SECTION "thresholds.patterns"
#define MAX_COUNT 240

static void
free_pattern (gpointer data)
{
  SafeguardHistoryPattern *self = data;

  g_array_unref (self->terms);
  g_free (self->after);
  g_free (self->or_topics);
  g_clear_pointer (&self->when, safeguard_table_free);
  g_clear_object (&self->citations);
  g_free (self);
}

static SafeguardGrade
read_grade (const SafeguardNode *node, SafeguardGrade otherwise, SafeguardIssueLog *log)
{
  return node != NULL
             ? (SafeguardGrade)(safeguard_node_as_choice (node, safeguard_grade_ids, log) + 1)
             : otherwise;
}

static void
read_terms (SafeguardHistoryPattern *self,
            SafeguardVocabulary *vocabulary,
            const SafeguardNode *of,
            SafeguardIssueLog *log)
{
  guint group = 0;

  if (!safeguard_node_is_list (of, log))
    return;
  if (of->n_children < (self->counts_groups ? self->at_least : 1))
    safeguard_node_complain (of, log, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL,
                             "the list is too short for the pattern ever to be found");
  for (const SafeguardNode *node = of->first; node != NULL; node = node->next, group++)
    {
      g_autofree const char **texts = safeguard_node_as_texts (node, log);

      for (guint i = 0; texts != NULL && texts[i] != NULL; i++)
        {
          SafeguardCountTerm term
              = {texts[i], safeguard_vocabulary_find (vocabulary, texts[i]), group};

          if (term.fact != SAFEGUARD_NO_FACT
              && safeguard_vocabulary_get_fact (vocabulary, (guint)term.fact)->type
                     != SAFEGUARD_FACT_FLAG)
            safeguard_node_complain (
                node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                "'%.60s' cannot be counted, because it is not a yes-or-no question", term.text);
          else
            g_array_append_val (self->terms, term);
        }
    }
}

static void
read_pattern (SafeguardThresholds *thresholds,
              const SafeguardRule *rule,
              gboolean is_model,
              SafeguardIssueLog *log)
{
  const SafeguardNode *node = rule->node, *count;

  if (!safeguard_node_refuse_keys (node, safeguard_pack_history_pattern_keys, log)
      || (count = safeguard_node_require (node, "count", log)) == NULL
      || !safeguard_node_refuse_keys (count, safeguard_pack_event_count_keys, log))
    return;

  guint errors = safeguard_issue_log_get_n_errors (log);
  SafeguardHistoryPattern *self = g_new0 (SafeguardHistoryPattern, 1);

  self->id = rule->id;
  self->node = node;
  self->is_model = is_model;
  self->name = safeguard_node_require_text (node, "name", log);
  self->citations = safeguard_node_get (node, "cite") != NULL
                        ? safeguard_pack_read_citations (rule->pack, node, log)
                        : safeguard_pack_cite_itself (
                              rule->pack, safeguard_pack_get_id (rule->pack), "Patterns");
  self->terms = g_array_new (FALSE, FALSE, sizeof (SafeguardCountTerm));
  self->after = safeguard_node_as_texts (safeguard_node_get (count, "after"), log);
  self->or_topics = safeguard_node_as_texts (safeguard_node_get (node, "or-topics"), log);
  self->from = read_grade (safeguard_node_get (count, "from"), SAFEGUARD_GRADE_EARLY_HELP, log);
  self->grade = read_grade (safeguard_node_get (node, "response"), SAFEGUARD_GRADE_NONE, log);
  safeguard_node_as_boolean (safeguard_node_get (node, "review"), log, &self->needs_review);
  safeguard_node_as_boolean (safeguard_node_get (count, "different"), log, &self->counts_groups);
  safeguard_node_as_integer (safeguard_node_require (count, "at-least", log), 1, MAX_COUNT, log,
                             &self->at_least);
  safeguard_node_as_integer (safeguard_node_get (count, "months"), 1, MAX_COUNT, log,
                             &self->months);
  read_terms (self, thresholds->vocabulary, safeguard_node_require (count, "of", log), log);
  if (safeguard_node_get (node, "when") != NULL)
    self->when = safeguard_table_compile_when (thresholds->vocabulary, node, log);
  if (safeguard_node_get (node, "response") == NULL && !self->needs_review)
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_MISSING_KEY, NULL,
                             "a pattern needs 'response' or 'review: true'");
  if (safeguard_issue_log_get_n_errors (log) == errors)
    g_ptr_array_add (thresholds->patterns, self);
  else
    free_pattern (self);
}

void
safeguard_patterns_compile (SafeguardThresholds *thresholds, SafeguardIssueLog *log)
{
  static SafeguardPack *cache;
  g_autoptr (GArray) rules = safeguard_layers_collect (thresholds->layers, SECTION, log);

  thresholds->patterns = g_ptr_array_new_with_free_func (free_pattern);
  for (guint i = 0; i < rules->len; i++)
    read_pattern (thresholds, &g_array_index (rules, SafeguardRule, i), FALSE, log);
  if (safeguard_layers_get (thresholds->layers, SECTION, NULL) != NULL)
    return;

  SafeguardPack *unit = safeguard_model_unit_load ("model-patterns.yaml", &cache);

  SAFEGUARD_NODE_FOREACH (node, safeguard_pack_find (unit, SECTION))
    {
      /* Older rules may lack a fact that a pattern needs. That pattern is then left out. */
      g_autoptr (SafeguardIssueLog) unread = safeguard_issue_log_new (FALSE);

      read_pattern (thresholds, &(SafeguardRule){.id = node->key, .node = node, .pack = unit}, TRUE,
                    unread);
    }
}

static gboolean
is_known (SafeguardThresholds *thresholds, const char *const *steps, const char *name)
{
  static const char *const types[] = {"facts", "judgement", "note", "observed", NULL};

  if (strchr (name, '/') == NULL)
    return g_strv_contains (types, name) || g_strv_contains (steps, name)
           || safeguard_timescales_check_event (thresholds->timescales, name, NULL, NULL);

  g_autoptr (GPtrArray) topics = safeguard_topics_list (thresholds);

  for (guint i = 0; i < topics->len; i++)
    {
      const char *id = ((SafeguardIndicatorTopic *)topics->pdata[i])->id;

      if (g_str_has_prefix (name, id) && strcmp (name + strlen (id), "/*") == 0)
        return TRUE;
    }

  return safeguard_topics_find_row (thresholds, name) != NULL;
}

gboolean
safeguard_patterns_check_names (SafeguardThresholds *thresholds,
                                const char *const *steps,
                                SafeguardIssueLog *log)
{
  guint errors = safeguard_issue_log_get_n_errors (log);

  for (guint i = 0; i < thresholds->patterns->len; i++)
    {
      const SafeguardHistoryPattern *self = thresholds->patterns->pdata[i];

      if (self->is_model)
        break;

      g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);

      for (guint j = 0; j < self->terms->len; j++)
        if (g_array_index (self->terms, SafeguardCountTerm, j).fact == SAFEGUARD_NO_FACT)
          g_ptr_array_add (names,
                           g_strdup (g_array_index (self->terms, SafeguardCountTerm, j).text));
      for (const char **type = self->after; type != NULL && *type != NULL; type++)
        g_ptr_array_add (names, g_strdup (*type));
      for (const char **topic = self->or_topics; topic != NULL && *topic != NULL; topic++)
        g_ptr_array_add (names, g_strconcat (*topic, "/*", NULL));
      for (guint j = 0; j < names->len; j++)
        if (!is_known (thresholds, steps, names->pdata[j]))
          safeguard_node_complain (self->node, log, SAFEGUARD_ERROR_WRONG_VALUE,
                                   safeguard_nearest (names->pdata[j], steps),
                                   "there is no event, fact or indicator '%.60s'",
                                   (char *)names->pdata[j]);
    }

  return safeguard_issue_log_get_n_errors (log) == errors;
}

/* Only patterns with a response of @least or more count. */
static gboolean
may_match (SafeguardThresholds *thresholds, const SafeguardFacts *facts, SafeguardGrade least)
{
  for (guint i = 0; i < thresholds->patterns->len; i++)
    {
      const SafeguardHistoryPattern *self = thresholds->patterns->pdata[i];
      gint64 n = 0;

      for (guint j = 0; self->after == NULL && self->grade >= least && j < self->terms->len; j++)
        {
          const SafeguardCountTerm *term = &g_array_index (self->terms, SafeguardCountTerm, j);

          n += term->fact != SAFEGUARD_NO_FACT
               && (safeguard_facts_get_flag (facts, (guint)term->fact) == SAFEGUARD_TRUTH_PRESENT
                   || strcmp (term->text, "signs-of-harm") == 0);
        }
      if (n >= self->at_least && (self->when == NULL || safeguard_table_is_met (self->when, facts)))
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_patterns_may_match (SafeguardThresholds *thresholds, const SafeguardFacts *facts)
{
  return may_match (thresholds, facts, SAFEGUARD_GRADE_NONE);
}

gboolean
safeguard_patterns_may_suggest_level (SafeguardThresholds *thresholds, const SafeguardFacts *facts)
{
  return may_match (thresholds, facts, SAFEGUARD_GRADE_UNIVERSAL);
}
