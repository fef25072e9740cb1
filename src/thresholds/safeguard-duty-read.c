/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads one duty from the packs, with its steps, timescales and alternative wordings. */
#include "safeguard-duty-read-private.h"

#include "safeguard-duty-step-private.h"
#include "safeguard-keys-private.h"

struct _SafeguardDutyReader
{
  SafeguardVocabulary *vocabulary;
  SafeguardTimescales *timescales;
  SafeguardIssueLog *log;
  GArray *steps;       /* of SafeguardRule: steps that duties share */
  GHashTable *sayings; /* id -> what the family is told */
};

SafeguardDutyReader *
safeguard_duty_reader_new (SafeguardLayers *layers,
                           SafeguardVocabulary *vocabulary,
                           SafeguardTimescales *timescales,
                           SafeguardIssueLog *log)
{
  SafeguardDutyReader *self = g_new0 (SafeguardDutyReader, 1);

  self->vocabulary = vocabulary;
  self->timescales = timescales;
  self->log = log;
  self->steps = safeguard_layers_collect (layers, "thresholds.steps", log);
  self->sayings = safeguard_layers_collect_texts (layers, "thresholds.families", log);

  return self;
}

void
safeguard_duty_reader_free (SafeguardDutyReader *self)
{
  g_array_unref (self->steps);
  g_hash_table_unref (self->sayings);
  g_free (self);
}

/* Falls back to lower layers, so an area can reword part of a duty without repeating the rest. */
static const SafeguardNode *
find_in_layers (const SafeguardRule *rule, const char *key, SafeguardPack **pack)
{
  for (; rule != NULL; rule = rule->below)
    {
      const SafeguardNode *node = safeguard_node_get (rule->node, key);

      if (node == NULL)
        continue;
      if (pack != NULL)
        *pack = rule->pack;
      return node;
    }

  return NULL;
}

static const char *
text_of (const SafeguardDutyReader *self, const SafeguardRule *rule, const char *key)
{
  return safeguard_node_as_text (find_in_layers (rule, key, NULL), self->log);
}

/* A sentence, or the id of one that several duties have in common. */
static const char *
family_of (const SafeguardDutyReader *self, const SafeguardRule *rule)
{
  const char *said = text_of (self, rule, "family");
  const char *common = said != NULL ? g_hash_table_lookup (self->sayings, said) : NULL;

  return common != NULL ? common : said;
}

static SafeguardDutyTexts
read_texts (const SafeguardDutyReader *self, const SafeguardRule *rule)
{
  return (SafeguardDutyTexts){
      .headline = text_of (self, rule, "headline"),
      .brief = text_of (self, rule, "short"),
      .act = text_of (self, rule, "do"),
      .who = text_of (self, rule, "who"),
      .by = text_of (self, rule, "by"),
      .agreement = text_of (self, rule, "agreement"),
      .family = family_of (self, rule),
      .why = text_of (self, rule, "why"),
      .tell_family
      = safeguard_tell_family_read (find_in_layers (rule, "tell-family", NULL), self->log),
      .service = safeguard_emergency_service_read (find_in_layers (rule, "emergency-service", NULL),
                                                   self->log),
  };
}

static SafeguardUrgency
read_urgency (const SafeguardDutyReader *self, const SafeguardRule *rule)
{
  static const char *const names[] = {"next", "by", "today", "now", NULL};
  const SafeguardNode *node = find_in_layers (rule, "urgency", NULL);
  int choice = node != NULL ? safeguard_node_as_choice (node, names, self->log) : -1;

  return (SafeguardUrgency)(choice + 1);
}

/* Lists the timescales that any layer names. They run only if an edition of the guidance is in
 * force. */
static char **
read_clocks (const SafeguardDutyReader *self, const SafeguardRule *rule)
{
  g_autoptr (GPtrArray) held = g_ptr_array_new ();

  for (; rule != NULL; rule = rule->below)
    {
      g_autofree const char **ids
          = safeguard_node_as_texts (safeguard_node_get (rule->node, "clocks"), self->log);

      for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
        if (g_strv_contains (safeguard_timescales_get_ids (self->timescales), ids[i])
            && !g_ptr_array_find_with_equal_func (held, ids[i], g_str_equal, NULL))
          g_ptr_array_add (held, (gpointer)ids[i]);
    }
  g_ptr_array_add (held, NULL);

  return g_strdupv ((char **)held->pdata);
}

/* (transfer full), or NULL. */
static GPtrArray *
read_steps (const SafeguardDutyReader *self, const SafeguardRule *rule)
{
  SafeguardPack *pack = NULL;
  const SafeguardNode *list = find_in_layers (rule, "steps", &pack);

  if (list == NULL || !safeguard_node_is_list (list, self->log))
    return NULL;

  GPtrArray *steps = g_ptr_array_new_with_free_func (safeguard_duty_step_unref);
  SAFEGUARD_NODE_FOREACH (child, list)
    {
      SafeguardDutyStep *step = safeguard_duty_step_read (pack, child, self->steps, self->log);

      if (step == NULL)
        continue;
      /* Packs from before 1.4 do not mark the professionals' step for early help. */
      if (step->has_default_id && step->not_for == SAFEGUARD_AUDIENCE_PUBLIC
          && g_strcmp0 (rule->id, SAFEGUARD_DUTY_EARLY_HELP) == 0)
        step->in_office_hours = TRUE;
      g_ptr_array_add (steps, step);
    }

  return steps;
}

/* Returns a copy of @duty with the wording in @node. */
static SafeguardDuty *
read_wording (const SafeguardDutyReader *self,
              const SafeguardRule *rule,
              const SafeguardNode *node,
              SafeguardDuty *duty)
{
  /* Wording from a lower layer cites that layer's sources. */
  while (rule->below != NULL && rule->node->document != node->document)
    rule = rule->below;

  const SafeguardRule told
      = {.id = rule->id, .node = node, .pack = rule->pack, .layer = rule->layer, .below = NULL};
  const SafeguardDutyTexts texts = read_texts (self, &told);
  g_autoptr (GPtrArray) steps = read_steps (self, &told);

  safeguard_node_check_keys (node, safeguard_pack_duty_told_keys, self->log);

  return safeguard_duty_new_reworded (duty, read_urgency (self, &told), &texts, steps);
}

/* The wording for children's social care is at least as urgent as the wording for others. */
static SafeguardDuty *
read_case (const SafeguardDutyReader *self,
           const SafeguardRule *rule,
           const SafeguardNode *node,
           SafeguardDuty *duty)
{
  static const SafeguardDutyTexts same = {NULL};
  SafeguardDuty *told = read_wording (self, rule, node, duty);
  const SafeguardNode *own = safeguard_node_get (node, "once-referred");
  SafeguardDuty *referred = safeguard_duty_peek_variant (duty, SAFEGUARD_DUTY_VARIANT_REFERRED);
  SafeguardUrgency urgency = safeguard_duty_peek_urgency (told);

  if (own != NULL && safeguard_node_is_map (own, self->log))
    safeguard_duty_take_variant (
        told, SAFEGUARD_DUTY_VARIANT_REFERRED,
        read_wording (self, rule, own, referred != NULL ? referred : told));
  else if (referred != NULL && urgency > safeguard_duty_peek_urgency (referred))
    safeguard_duty_take_variant (told, SAFEGUARD_DUTY_VARIANT_REFERRED,
                                 safeguard_duty_new_reworded (referred, urgency, &same, NULL));

  return told;
}

static void
read_cases (const SafeguardDutyReader *self, const SafeguardRule *rule, SafeguardDuty *duty)
{
  const SafeguardNode *list = find_in_layers (rule, "in-case", NULL);

  if (list == NULL || !safeguard_node_is_list (list, self->log))
    return;
  SAFEGUARD_NODE_FOREACH (child, list)
    {
      SafeguardDecisionTable *table
          = safeguard_table_compile_when (self->vocabulary, child, self->log);

      if (table != NULL)
        safeguard_duty_take_case (duty, table, read_case (self, rule, child, duty));
    }
}

SafeguardDuty *
safeguard_duty_read (SafeguardDutyReader *self, const SafeguardRule *rule)
{
  SafeguardPack *pack = NULL;
  const SafeguardNode *name = find_in_layers (rule, "name", NULL);
  const SafeguardNode *cited = find_in_layers (rule, "cite", &pack);
  const SafeguardNode *referred = find_in_layers (rule, "once-referred", NULL);
  const SafeguardDutyTexts texts = read_texts (self, rule);
  g_autoptr (GPtrArray) steps = read_steps (self, rule);
  gboolean stays = FALSE;

  safeguard_node_check_keys (rule->node, safeguard_pack_duty_keys, self->log);
  if (name == NULL)
    name = safeguard_node_require (rule->node, "name", self->log);
  safeguard_node_as_boolean (find_in_layers (rule, "stays", NULL), self->log, &stays);

  SafeguardDuty *duty = safeguard_duty_new (rule->id, safeguard_node_as_text (name, self->log),
                                            read_urgency (self, rule), &texts, steps);

  safeguard_duty_take_clocks (duty, read_clocks (self, rule));
  safeguard_duty_take_citations (
      duty, cited != NULL ? safeguard_pack_read_citations (pack, cited->parent, self->log)
                          : safeguard_pack_read_citations (rule->pack, rule->node, self->log));
  safeguard_duty_set_stays (duty, stays);
  if (referred != NULL && safeguard_node_is_map (referred, self->log))
    safeguard_duty_take_variant (duty, SAFEGUARD_DUTY_VARIANT_REFERRED,
                                 read_wording (self, rule, referred, duty));
  read_cases (self, rule, duty);

  return duty;
}
