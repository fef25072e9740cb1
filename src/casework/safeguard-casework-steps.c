/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compiles a step of the casework rules, together with its timescale. */
#include "safeguard-casework-internal.h"
#include "safeguard-concern-steps-private.h"
#include "safeguard-pack-private.h"
#include "safeguard-step-wording-private.h"

#include "safeguard-keys-private.h"

GListModel *
safeguard_casework_rules_cite (SafeguardCaseworkRules *self,
                               const SafeguardNode *node,
                               SafeguardIssueLog *log)
{
  SafeguardPack *pack = self->pack;

  if (safeguard_node_get (node, "cite") == NULL)
    return NULL;
  for (guint i = 0; node->document != self->defaults->document
                    && i < safeguard_layers_get_n_packs (self->layers);
       i++)
    if (safeguard_pack_find (safeguard_layers_get_pack (self->layers, i), "id")->document
        == node->document)
      pack = safeguard_layers_get_pack (self->layers, i);

  GListModel *citations = safeguard_pack_read_citations (pack, node, log);

  g_ptr_array_add (self->objects, citations);
  return citations;
}

static gboolean
is_wait_key (const char *key)
{
  return g_str_equal (key, "limit") || g_str_equal (key, "suggests")
         || g_str_equal (key, "drifts-after");
}

/* Returns NULL unless @text is a length of time. */
static const SafeguardLimit *
read_wait (SafeguardCaseworkRules *rules, const char *text)
{
  SafeguardLimit *wait = safeguard_casework_rules_allocate (rules, sizeof (SafeguardLimit));

  return safeguard_limit_parse (text, wait) ? wait : NULL;
}

static void
check_value (const SafeguardCaseworkRules *rules,
             const char *key,
             const SafeguardNode *value,
             SafeguardIssueLog *log)
{
  static const char *const urgencies[] = {"next", "today", "now", NULL};
  SafeguardLimit limit;

  if (g_str_equal (key, "urgency"))
    safeguard_node_as_choice (value, urgencies, log);
  else if (is_wait_key (key))
    safeguard_timescale_rule_read_limit (value, &limit, log);
  else if (g_str_equal (key, "act")
           && safeguard_casework_rules_find (rules, SAFEGUARD_CASEWORK_EVENTS, value->text) == NULL)
    safeguard_node_complain (value, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "there is no '%.60s' under 'events'", value->text);
}

static SafeguardWhenValue *
read_values (SafeguardCaseworkRules *rules,
             const SafeguardCaseworkStep *step,
             const char *key,
             SafeguardIssueLog *log)
{
  static const char *const keys[] = {"when", "then", NULL};
  const SafeguardNode *node = safeguard_casework_rule_get (step, key);
  gboolean is_list = node != NULL && node->kind == SAFEGUARD_NODE_LIST;
  SafeguardWhenValue *first = NULL, **last = &first;

  for (const SafeguardNode *one = is_list ? node->first : node; one != NULL;
       one = is_list ? one->next : NULL)
    {
      const SafeguardNode *value = !is_list ? one
                                   : safeguard_node_refuse_keys (one, keys, log)
                                       ? safeguard_node_require (one, "then", log)
                                       : NULL;

      if (safeguard_node_as_text (value, log) == NULL)
        continue;
      check_value (rules, key, value, log);
      *last = safeguard_casework_rules_allocate (rules, sizeof (SafeguardWhenValue));
      **last = (SafeguardWhenValue){
          safeguard_when_read (rules, safeguard_node_get (one, "when"), log), value->text,
          is_wait_key (key) ? read_wait (rules, value->text) : NULL};
      last = &(*last)->next;
    }
  return first;
}

static SafeguardUrgency
read_advice_urgency (const SafeguardNode *advice, SafeguardIssueLog *log)
{
  static const char *const urgencies[] = {"next", "today", NULL};
  const SafeguardNode *node = safeguard_node_get (advice, "urgency");

  if (node == NULL)
    return SAFEGUARD_URGENCY_UNKNOWN;

  return safeguard_node_as_choice (node, urgencies, log) == 1 ? SAFEGUARD_URGENCY_TODAY
                                                              : SAFEGUARD_URGENCY_NEXT;
}

static void
read_advice (SafeguardCaseworkRules *rules, SafeguardCaseworkStep *step, SafeguardIssueLog *log)
{
  const SafeguardNode *nodes = safeguard_casework_rule_get (step, "advice");
  SafeguardCaseworkAdvice **last = &step->advice;

  if (nodes == NULL || !safeguard_node_is_map (nodes, log))
    return;
  SAFEGUARD_NODE_FOREACH (node, nodes)
    if (safeguard_node_refuse_keys (node, safeguard_pack_casework_advice_keys, log)
        && safeguard_node_require_text (node, "do", log) != NULL)
      {
        *last = safeguard_casework_rules_allocate (rules, sizeof (SafeguardCaseworkAdvice));
        **last = (SafeguardCaseworkAdvice){
            node, safeguard_when_read (rules, safeguard_node_get (node, "when"), log),
            safeguard_casework_rules_cite (rules, node, log), read_advice_urgency (node, log)};
        last = &(*last)->next;
      }
}

static void
add_events (SafeguardCaseworkRules *rules, SafeguardWhen **when, char **events)
{
  for (; events != NULL && *events != NULL; events++)
    safeguard_when_add_word (rules, when, NULL, *events);
}

/* A timescale's own events always count, whatever else its step says. */
static void
use_timescale (SafeguardCaseworkRules *rules, SafeguardCaseworkStep *step)
{
  const SafeguardTimescaleRule *own = step->timescale,
                               *national = own->national != NULL ? own->national : own;

  add_events (rules, &step->timescale_starts, own->start.events);
  add_events (rules, &step->timescale_starts, national->start.events);
  add_events (rules, &step->done_by, own->met_by);
  add_events (rules, &step->done_by, national->met_by);
  add_events (rules, &step->ended_by, national->falls_away);
  if (safeguard_casework_rule_get_base (step, "starts") == NULL)
    {
      add_events (rules, &step->starts, national->start.events);
      if (own->start.due_of != NULL)
        safeguard_when_add_word (rules, &step->starts, "started", own->start.due_of);
    }
  for (char **event = own->start.events; *event != NULL; event++)
    if (own != national ? !g_strv_contains ((const char *const *)national->start.events, *event)
                        : safeguard_casework_rule_get (step, "suggests") != NULL)
      safeguard_when_add_word (rules, &step->local_starts, NULL, *event);
  if (own->repeats.kind != SAFEGUARD_REPEATS_NEVER)
    safeguard_when_add_word (rules, &step->starts, "done", step->rule.id);
}

/* A pack can also end steps under `record-steps`. */
static void
use_record_steps (SafeguardCaseworkRules *rules, SafeguardCaseworkStep *step)
{
  const SafeguardNode *usual
      = safeguard_node_get (safeguard_step_defaults_peek ("concern"), step->item);

  if (usual == NULL)
    return;

  g_auto (GStrv) replaced = safeguard_concern_step_list (rules->layers, step->item, "replaces");
  g_auto (GStrv) ended_by = safeguard_concern_step_list (rules->layers, step->item, "ended-by");

  for (char **id = replaced; *id != NULL; id++)
    g_hash_table_add (rules->stopped, g_strdup (*id));
  if (safeguard_concern_step_get (rules->layers, step->item, "ended-by")
      != safeguard_node_say (usual, "ended-by"))
    add_events (rules, &step->ended_by, ended_by);
}

/* @names may be NULL. */
static gboolean
are_states (const SafeguardCaseworkRules *rules, const SafeguardNode *names)
{
  SAFEGUARD_NODE_FOREACH (name, names)
    if (safeguard_casework_rules_resolve (rules, SAFEGUARD_CASEWORK_STATES, name) == NULL)
      return FALSE;
  return TRUE;
}

static void
check_step (const SafeguardCaseworkRules *rules,
            const SafeguardCaseworkStep *step,
            SafeguardIssueLog *log)
{
  const GPtrArray *nodes = step->rule.nodes;
  const SafeguardNode *node = nodes->len > 0 ? nodes->pdata[nodes->len - 1] : NULL;
  const char *date_from = safeguard_casework_rule_get_text (step, "date-from"), *problem = NULL;

  if (node == NULL || node->document == rules->defaults->document)
    return;

  gboolean is_new = ((const SafeguardNode *)nodes->pdata[0])->document != rules->defaults->document;

  if (!step->takes_tick && step->done_by == NULL && step->ended_by == NULL && step->stage == NULL)
    problem = "nothing can end this task. Give it 'done-by', 'ended-by' or 'in'";
  else if (is_new && step->starts == NULL && step->for_report == NULL)
    problem = "nothing starts this task. Give it 'starts' or 'for'";
  else if (is_new && step->starts != NULL && step->text == NULL && step->timescale == NULL)
    problem = "this task has no instruction. Give it 'do'";
  else if (safeguard_casework_rule_get (step, "in") != NULL && step->stage == NULL)
    problem = "the value of 'in' is not one of the stages";
  else if (date_from != NULL
           && safeguard_casework_rules_find (rules, SAFEGUARD_CASEWORK_FIELDS, date_from) == NULL)
    problem = "the value of 'date-from' is not one of the fields";
  else if (!are_states (rules, step->counts_from))
    problem = "a value of 'counts-from' is not one of the states";
  else if (safeguard_node_get (node, "limit") != NULL
           && (is_new
               || !safeguard_node_equal (safeguard_node_get (node, "limit"),
                                         safeguard_node_get (nodes->pdata[0], "limit"))))
    problem = "to set a due date, add a timescale with the same id as this step";
  if (problem != NULL)
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL, "%s", problem);
}

/* By default, `step-done` completes a step only if no other event does. */
static gboolean
takes_tick (const SafeguardCaseworkStep *step)
{
  if (safeguard_casework_rule_get (step, "tick") != NULL)
    return safeguard_casework_rule_is_set (step, "tick");

  gboolean has_timescale_event = step->timescale != NULL && step->timescale->met_by[0] != NULL;

  return step->act == NULL && !has_timescale_event;
}

void
safeguard_casework_step_compile (SafeguardCaseworkRules *rules,
                                 SafeguardCaseworkStep *step,
                                 SafeguardIssueLog *log)
{
  static const char *const owners[] = {"keeper", "social-care", NULL};
  const SafeguardNode *whose = safeguard_casework_rule_get (step, "whose");
  const SafeguardNode *chased = safeguard_casework_rule_get (step, "chased");
  const char *item = safeguard_casework_rule_get_text (step, "item");

  step->item = item != NULL ? item : step->rule.id;
  step->stage = safeguard_casework_rules_find (rules, SAFEGUARD_CASEWORK_STAGES,
                                               safeguard_casework_rule_get_text (step, "in"));
  step->starts = safeguard_when_read (rules, safeguard_casework_rule_get (step, "starts"), log);
  step->for_report = safeguard_when_read (rules, safeguard_casework_rule_get (step, "for"), log);
  step->unless = safeguard_when_read (rules, safeguard_casework_rule_get (step, "unless"), log);
  step->done_by = safeguard_when_read (rules, safeguard_casework_rule_get (step, "done-by"), log);
  step->ended_by = safeguard_when_read (rules, safeguard_casework_rule_get (step, "ended-by"), log);
  step->quiet = safeguard_when_read (rules, safeguard_casework_rule_get (step, "quiet"), log);
  step->unsure = safeguard_when_read (rules, safeguard_casework_rule_get (step, "unsure"), log);
  step->revised_by
      = safeguard_when_read (rules, safeguard_casework_rule_get (step, "revised-by"), log);
  step->stays_overdue
      = safeguard_when_read (rules, safeguard_casework_rule_get (step, "stays-overdue"), log);
  step->included = safeguard_when_read (rules, safeguard_casework_rule_get (step, "included"), log);
  step->replaced_by
      = safeguard_when_read (rules, safeguard_casework_rule_get (step, "replaced-by"), log);
  step->keepers_if
      = safeguard_when_read (rules, safeguard_casework_rule_get (step, "keepers-if"), log);
  step->who = read_values (rules, step, "who", log);
  step->text = read_values (rules, step, "do", log);
  step->act = read_values (rules, step, "act", log);
  step->urgency = read_values (rules, step, "urgency", log);
  step->limit = read_values (rules, step, "limit", log);
  step->suggests = read_values (rules, step, "suggests", log);
  step->drifts_after = read_values (rules, step, "drifts-after", log);
  step->counts_from = safeguard_casework_rule_get (step, "counts-from");
  step->is_response = safeguard_casework_rule_is_set (step, "response");
  step->is_once = safeguard_casework_rule_is_set (step, "once");
  step->is_single = safeguard_casework_rule_is_set (step, "single");
  step->is_for_each_report = safeguard_casework_rule_is_set (step, "each-report");
  step->is_implied = safeguard_casework_rule_is_set (step, "implied");
  step->is_chased = safeguard_casework_rule_is_set (step, "chased");
  if (chased != NULL && chased->kind != SAFEGUARD_NODE_SCALAR)
    step->chased_if = safeguard_when_read (rules, chased, log);
  step->answers_reports = safeguard_casework_rule_is_set (step, "answers");
  step->has_own_reports = safeguard_casework_rule_is_set (step, "own-reports");
  step->asks_after_import = safeguard_casework_rule_is_set (step, "asks-after-import");
  step->warns = safeguard_casework_rule_is_set (step, "warns");
  step->is_social_cares = whose != NULL ? safeguard_node_as_choice (whose, owners, log) == 1
                                        : step->timescale != NULL;
  step->takes_tick = takes_tick (step);
  if (safeguard_casework_rule_get_base (step, "done-by") == NULL)
    for (const SafeguardWhenValue *act = step->act; act != NULL; act = act->next)
      safeguard_when_add_word (rules, &step->done_by, NULL, act->text);
  read_advice (rules, step, log);
  if (step->timescale != NULL)
    use_timescale (rules, step);
  use_record_steps (rules, step);
  check_step (rules, step, log);

  /* A step that only adds to a timescale goes when the timescale does. */
  if (step->timescale == NULL && step->text == NULL
      && safeguard_concern_step_get (rules->layers, step->item, "name") == NULL)
    step->starts = NULL;
}
