/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the national casework rules that packs drop, and their timescales that reopen cases. */
#include "safeguard-overlay-risks-private.h"

#include "casework/safeguard-casework-private.h"
#include "safeguard-national-rules-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-overlay-check-private.h"
#include "safeguard-timescale-events-private.h"

#define OR_GIVE_REASON " If you meant it, give this name and your reason under 'casework.reasons'."
#define USE_ADD "Use 'add' to keep the national rules." OR_GIVE_REASON
#define LEAVE_OUT "Leave out this key to keep the national rule." OR_GIVE_REASON

static void
free_risk (gpointer risk)
{
  SafeguardOverlayRisk *self = risk;

  g_free (self->name);
  g_free (self->effect);
  g_free (self);
}

static gboolean
is_reason (const char *text)
{
  return text != NULL && *text != '\0' && safeguard_word_to_answer (text) < 0;
}

/* Takes @name and @effect. Only the pack that makes a change can give its reason. */
static SafeguardOverlayRisk *
add_risk (GPtrArray *risks, const SafeguardNode *node, char *name, char *effect, const char *remedy)
{
  SafeguardOverlayRisk *self = g_new (SafeguardOverlayRisk, 1);

  *self = (SafeguardOverlayRisk){.name = name,
                                 .effect = effect,
                                 .remedy = remedy,
                                 .reason = safeguard_overlay_find_reason (node, name),
                                 .node = node};
  g_ptr_array_add (risks, self);

  return self;
}

/* @key may be NULL. (transfer full) */
static char *
name_key (const SafeguardCaseworkRule *rule, const char *key)
{
  return g_strjoin (".", ((const SafeguardNode *)rule->nodes->pdata[0])->parent->key, rule->id, key,
                    NULL);
}

/* --- dropped rules */

/* Whether a new value of @key can leave out work, and not only reword or add to it. */
static gboolean
can_drop (const char *key)
{
  static const char *const harmless[]
      = {"name",  "ask",  "says",   "do",       "done",      "short",     "headline",
         "why",   "who",  "by",     "cite",     "if-warned", "if-unused", "history",
         "table", "also", "fields", "suggests", "act",       "called",    NULL};

  return !g_strv_contains (harmless, key);
}

/* One value stands for a list of one. */
static gboolean
has_item (const SafeguardNode *list, const SafeguardNode *item)
{
  if (list->kind != SAFEGUARD_NODE_LIST)
    return safeguard_node_equal (list, item);
  SAFEGUARD_NODE_FOREACH (child, list)
    if (safeguard_node_equal (child, item))
      return TRUE;

  return FALSE;
}

/* Advice with no condition is always shown. */
static gboolean
has_advice (const SafeguardNode *all, const SafeguardNode *usual)
{
  const SafeguardNode *own = safeguard_node_get (all, usual->key),
                      *when = safeguard_node_get (own, "when");

  return own != NULL
         && (safeguard_node_get (usual, "urgency") == NULL
             || safeguard_node_equal (safeguard_node_get (own, "urgency"),
                                      safeguard_node_get (usual, "urgency")))
         && (when == NULL || safeguard_node_equal (when, safeguard_node_get (usual, "when")));
}

static void
append_dropped (GString *names, const SafeguardNode *item, const char *id)
{
  g_string_append (names, names->len > 0 ? ", '" : "'");
  if (id != NULL)
    g_string_append (names, id);
  else
    safeguard_casework_write_value (names, item);
  g_string_append_c (names, '\'');
}

/* @key is NULL for a rule that is only a condition. */
static void
compare_values (GPtrArray *risks,
                const SafeguardCaseworkRule *rule,
                const char *key,
                const SafeguardNode *usual,
                const SafeguardNode *own)
{
  const SafeguardNode *base = safeguard_casework_rule_get_base (rule, key);
  gboolean is_advice = g_strcmp0 (key, "advice") == 0;
  gboolean is_list
      = usual->kind == SAFEGUARD_NODE_LIST && safeguard_node_get (usual->first, "then") == NULL;
  g_autoptr (GString) names = g_string_new (NULL);

  if (is_advice || is_list)
    {
      SAFEGUARD_NODE_FOREACH (item, usual)
        if (is_advice ? !has_advice (own, item) : !has_item (own, item))
          append_dropped (names, item, item->key);
    }
  else if (!has_item (own, usual) && !safeguard_node_equal (own, usual))
    append_dropped (names, usual, NULL);
  if (names->len > 0)
    add_risk (risks, base != usual ? base : own, name_key (rule, key),
              g_strconcat ("drops the national ", names->str, NULL),
              base != usual && (is_advice || is_list) ? USE_ADD : LEAVE_OUT);
}

static void
check_rule (GPtrArray *risks, const SafeguardCaseworkRule *rule)
{
  const SafeguardNode *usual = rule->nodes->pdata[0];

  if (usual->kind != SAFEGUARD_NODE_MAP)
    compare_values (risks, rule, NULL, usual, rule->nodes->pdata[rule->nodes->len - 1]);
  else
    SAFEGUARD_NODE_FOREACH (value, usual)
      if (can_drop (value->key))
        compare_values (risks, rule, value->key, value,
                        safeguard_casework_rule_get (rule, value->key));
}

static void
add_switched_off (GPtrArray *risks, const SafeguardCaseworkRule *rule)
{
  const SafeguardNode *off = safeguard_casework_rule_get (rule, "off");
  SafeguardOverlayRisk *risk
      = add_risk (risks, off, name_key (rule, NULL), g_strdup ("is switched off"),
                  "Give your reason as the value of 'off'.");

  if (is_reason (off->text))
    risk->reason = off->text;
}

/* The national rule leaves out @key, so it uses @event. */
static void
check_default_event (GPtrArray *risks,
                     const SafeguardCaseworkRule *rule,
                     const char *key,
                     const char *event)
{
  const SafeguardNode *base = safeguard_casework_rule_get_base (rule, key);

  if (base != NULL && event != NULL
      && !has_item (safeguard_casework_rule_get (rule, key),
                    &(SafeguardNode){.kind = SAFEGUARD_NODE_SCALAR, .text = event}))
    add_risk (risks, base, name_key (rule, key), g_strdup_printf ("drops the national '%s'", event),
              USE_ADD);
}

/* NULL if @step has none. */
static const SafeguardTimescaleRule *
get_national_timescale (const SafeguardCaseworkStep *step)
{
  const SafeguardTimescaleRule *timescale = step->timescale;

  while (timescale != NULL && !safeguard_pack_is_national (timescale->pack))
    timescale = timescale->overridden;

  return timescale;
}

static void
check_defaults (GPtrArray *risks, const SafeguardCaseworkStep *step)
{
  const SafeguardTimescaleRule *national = get_national_timescale (step);
  const SafeguardNode *usual = step->rule.is_local ? NULL : step->rule.nodes->pdata[0];

  if (national != NULL && safeguard_node_get (usual, "starts") == NULL)
    for (char **event = national->start.events; *event != NULL; event++)
      check_default_event (risks, &step->rule, "starts", *event);
  if (national == NULL && safeguard_node_get (usual, "done-by") == NULL)
    check_default_event (risks, &step->rule, "done-by", safeguard_node_say (usual, "act"));
}

/* --- added exceptions and endings */

static gboolean
is_used_by_timescale (const SafeguardCaseworkRules *rules, const char *event)
{
  g_autoptr (GPtrArray) events = g_ptr_array_new ();

  for (guint i = 0; i < safeguard_casework_rules_list_timescales (rules)->len; i++)
    safeguard_timescale_rule_add_events (safeguard_casework_rules_list_timescales (rules)->pdata[i],
                                         events);

  return g_ptr_array_find_with_equal_func (events, event, g_str_equal, NULL);
}

/* The keys under which a further condition takes work away. */
static const struct
{
  SafeguardCaseworkPart part;
  const char *key, *effect;
} limiting_keys[] = {
    {SAFEGUARD_CASEWORK_STEPS, "unless", "drops the national rule"},
    {SAFEGUARD_CASEWORK_STEPS, "quiet", "drops the national rule"},
    {SAFEGUARD_CASEWORK_STEPS, "ended-by", "ends the national task"},
    {SAFEGUARD_CASEWORK_STEPS, "done-by", "completes the national task"},
    {SAFEGUARD_CASEWORK_STEPS, "replaced-by", "treats the national task as replaced"},
    {SAFEGUARD_CASEWORK_STAGES, "unless", "drops the national rule"},
    {SAFEGUARD_CASEWORK_STAGES, "quiet", "drops the national rule"},
    {SAFEGUARD_CASEWORK_STAGES, "closes", "closes the national stage"},
    {SAFEGUARD_CASEWORK_EVENTS, "blocked-by", "blocks the national event"},
    {SAFEGUARD_CASEWORK_EVENTS, "waits-past", "changes the order of the national event"},
};

/* Whether @item only repeats an event that completes the national @step by default. */
static gboolean
completes_by_default (const SafeguardCaseworkStep *step, const SafeguardNode *item)
{
  const SafeguardTimescaleRule *national = get_national_timescale (step);

  if (item->kind != SAFEGUARD_NODE_SCALAR)
    return FALSE;

  return (national != NULL && g_strv_contains ((const char *const *)national->met_by, item->text))
         || (!step->rule.is_local
             && g_strcmp0 (safeguard_node_say (step->rule.nodes->pdata[0], "act"), item->text)
                    == 0);
}

static void
check_added_conditions (GPtrArray *risks,
                        const SafeguardCaseworkRule *rule,
                        const char *key,
                        const char *effect)
{
  const SafeguardNode *own = safeguard_casework_rule_get (rule, key);

  if (own == NULL)
    return;

  const SafeguardNode *usual
      = rule->is_local ? NULL : safeguard_node_get (rule->nodes->pdata[0], key);
  gboolean is_list = own->kind == SAFEGUARD_NODE_LIST;

  for (const SafeguardNode *item = is_list ? own->first : own; item != NULL;
       item = is_list ? item->next : NULL)
    {
      if (usual != NULL ? has_item (usual, item)
                        : g_str_equal (key, "done-by")
                              && completes_by_default ((const SafeguardCaseworkStep *)rule, item))
        continue;

      GString *text = g_string_new (effect);

      safeguard_casework_write_value (g_string_append (text, " when '"), item);
      add_risk (risks, item, name_key (rule, key),
                g_string_free (g_string_append (text, "' holds"), FALSE), LEAVE_OUT);
    }
}

/* --- timescales */

gboolean
safeguard_casework_rules_has_case_event (const SafeguardCaseworkRules *rules, const char *type)
{
  const SafeguardCaseworkEvent *event
      = safeguard_casework_rules_find (rules, SAFEGUARD_CASEWORK_EVENTS, type);
  const GPtrArray *stages = safeguard_casework_rules_list (rules, SAFEGUARD_CASEWORK_STAGES);

  if (event == NULL)
    return FALSE;
  for (guint i = 0; i < stages->len; i++)
    {
      const SafeguardCaseworkStage *stage = stages->pdata[i];

      if (safeguard_when_needs_word (stage->opens, event->word)
          || safeguard_when_needs_word (stage->closes, event->word))
        return TRUE;
    }

  return event->rule.is_local || event->rule.when != NULL || event->waits_for != NULL
         || event->fields != NULL || safeguard_casework_rule_get (event, "reports") != NULL;
}

static void
check_timescale (GPtrArray *risks,
                 const SafeguardCaseworkRules *rules,
                 const SafeguardCaseworkStep *step)
{
  const SafeguardTimescaleRule *timescale = step->timescale;

  if (timescale == NULL || !safeguard_pack_is_overlay (timescale->pack)
      || safeguard_pack_is_published (timescale->pack)
      || timescale->kind != SAFEGUARD_TIMESCALE_KIND_DUTY || get_national_timescale (step) != NULL
      || step->stage != NULL || step->ended_by != NULL || step->quiet != NULL)
    return;

  char **event = timescale->start.events;

  while (*event != NULL && !safeguard_casework_rules_has_case_event (rules, *event))
    event++;
  if (*event != NULL)
    add_risk (
        risks, timescale->node, g_strconcat ("timescales.", timescale->id, NULL),
        g_strdup ("does not end with the case, so it reopens any closed case that has not met it"),
        "Under 'casework.steps', give a step with the same id 'in' or 'ended-by: "
        "[episode-ends]'." OR_GIVE_REASON);
}

/* --- all of them */

GPtrArray *
safeguard_overlay_risks_list (SafeguardThresholds *thresholds)
{
  const SafeguardCaseworkRules *rules = safeguard_thresholds_peek_casework (thresholds);
  GPtrArray *risks = g_ptr_array_new_with_free_func (free_risk);

  for (guint part = SAFEGUARD_CASEWORK_EVENTS; part < SAFEGUARD_CASEWORK_N_PARTS; part++)
    for (guint i = 0; i < safeguard_casework_rules_list (rules, part)->len; i++)
      {
        const SafeguardCaseworkRule *rule = safeguard_casework_rules_list (rules, part)->pdata[i];
        const SafeguardCaseworkStep *step
            = part == SAFEGUARD_CASEWORK_STEPS
                  ? safeguard_casework_rules_list (rules, part)->pdata[i]
                  : NULL;
        gboolean is_national
            = !rule->is_local || (step != NULL && get_national_timescale (step) != NULL);

        if (rule->is_off && is_national)
          add_switched_off (risks, rule);
        if (rule->is_off)
          continue;
        if (!rule->is_local && rule->nodes->len > 1)
          check_rule (risks, rule);
        for (guint k = 0; k < G_N_ELEMENTS (limiting_keys); k++)
          if (limiting_keys[k].part == part
              && (is_national
                  || (part == SAFEGUARD_CASEWORK_EVENTS && is_used_by_timescale (rules, rule->id))))
            check_added_conditions (risks, rule, limiting_keys[k].key, limiting_keys[k].effect);
        if (step != NULL && rule->nodes->len > 0)
          check_defaults (risks, step);
        if (step != NULL)
          check_timescale (risks, rules, step);
      }

  return risks;
}

/* An addition under a misspelt id makes a new rule. Other kinds of rule are then incomplete, which
 * is an error. */
static void
check_additions (const SafeguardCaseworkRules *rules, SafeguardIssueLog *log)
{
  static const SafeguardCaseworkPart parts[]
      = {SAFEGUARD_CASEWORK_EVENTS, SAFEGUARD_CASEWORK_STATES, SAFEGUARD_CASEWORK_KINDS,
         SAFEGUARD_CASEWORK_TERMS, SAFEGUARD_CASEWORK_ADVICE};
  static const SafeguardComplaint complaint
      = {.code = SAFEGUARD_ERROR_WRONG_VALUE,
         .remedy = "Check the id. For a new rule, leave out 'add'.",
         .is_warning = TRUE};

  for (guint part = 0; part < G_N_ELEMENTS (parts); part++)
    for (guint i = 0; i < safeguard_casework_rules_list (rules, parts[part])->len; i++)
      {
        const SafeguardCaseworkRule *rule
            = safeguard_casework_rules_list (rules, parts[part])->pdata[i];

        if (!rule->is_local)
          continue;

        const SafeguardNode *node = rule->nodes->pdata[0];
        gboolean adds = safeguard_casework_is_addition (node);

        SAFEGUARD_NODE_FOREACH (value, node)
          adds |= value->key != NULL && safeguard_casework_is_addition (value);
        if (adds && !is_used_by_timescale (rules, rule->id))
          safeguard_node_complain_full (node, log, &complaint, "there is no '%.60s' to add to",
                                        rule->id);
      }
}

void
safeguard_overlay_risks_check (SafeguardThresholds *thresholds, SafeguardIssueLog *log)
{
  gboolean may_have_risks = FALSE;

  for (guint i = 0; i < safeguard_layers_get_n_packs (thresholds->layers); i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (thresholds->layers, i);
      const SafeguardNode *casework = safeguard_pack_find (pack, "casework");
      const SafeguardNode *reasons = safeguard_node_get (casework, "reasons");

      may_have_risks
          |= casework != NULL
             || (safeguard_pack_is_overlay (pack) && !safeguard_pack_is_published (pack));
      if (safeguard_node_is_map (reasons, log))
        SAFEGUARD_NODE_FOREACH (reason, reasons)
          safeguard_node_as_text (reason, log);
    }
  /* This saves compiling the default rules for each pack that is checked. */
  if (!may_have_risks)
    return;

  g_autoptr (GPtrArray) risks = safeguard_overlay_risks_list (thresholds);

  for (guint i = 0; i < risks->len; i++)
    {
      const SafeguardOverlayRisk *risk = risks->pdata[i];
      SafeguardComplaint complaint
          = {.code = SAFEGUARD_ERROR_WRONG_VALUE, .remedy = risk->remedy, .is_warning = TRUE};

      if (risk->reason == NULL)
        safeguard_node_complain_full (risk->node, log, &complaint, "'%s' %s", risk->name,
                                      risk->effect);
    }
  check_additions (safeguard_thresholds_peek_casework (thresholds), log);
}
