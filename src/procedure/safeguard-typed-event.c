/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads and checks the fields that a pack gives an event. */
#include "safeguard-typed-event-private.h"

#include "safeguard-keys-private.h"
#include "safeguard-procedure-inside-private.h"

#define MAX_FIELDS 100
#define TYPE(name) (1u << SAFEGUARD_TYPED_##name)

/* In the order of SafeguardTypedType. */
static const char *const type_ids[]
    = {"text", "count", "number", "money", "date", "choice", "choices", "yes-or-no", NULL};

static const char *const use_ids[] = {
#define USE(name, id, types) id,
#include "safeguard-year-uses.def"
    NULL};

static const guint use_types[] = {
#define USE(name, id, types) types,
#include "safeguard-year-uses.def"
};

static void
reject (const SafeguardNode *node, SafeguardIssueLog *log, const char *id, const char *problem)
{
  safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL, "the field '%.60s' %s", id,
                           problem);
}

static void
check_id (const SafeguardNode *node, SafeguardIssueLog *log)
{
  static const char *const reserved[] = {"action",   "at", "by",       "correction-reason",
                                         "corrects", "id", "recorded", "recorded-by",
                                         "time",     "to", "type",     NULL};
  const char *id = node->key;

  if (!g_ascii_islower (id[0]) || id[strspn (id, "abcdefghijklmnopqrstuvwxyz0123456789-")] != '\0')
    reject (node, log, id, "needs an id in lower case, with hyphens between its words");
  else if (g_strv_contains (reserved, id) || g_str_has_prefix (id, "x-"))
    reject (node, log, id, "needs another id, because events already use this one");
}

/* Returns NULL unless @node is a map of strings. */
static const SafeguardNode *
read_map (const SafeguardNode *node, SafeguardIssueLog *log)
{
  if (!safeguard_node_is_map (node, log))
    return NULL;
  SAFEGUARD_NODE_FOREACH (value, node)
    if (safeguard_node_as_text (value, log) == NULL)
      return NULL;

  return node;
}

static void
read_choices (SafeguardTypedField *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  gboolean is_choice
      = self->type == SAFEGUARD_TYPED_CHOICE || self->type == SAFEGUARD_TYPED_CHOICES;

  self->choices = read_map (safeguard_node_get (node, "choices"), log);
  self->completes = read_map (safeguard_node_get (node, "completes"), log);
  if (is_choice != (self->choices != NULL && self->choices->first != NULL))
    reject (node, log, self->id,
            is_choice ? "needs 'choices', with an id and a name for each"
                      : "has 'choices', so its type must be 'choice' or 'choices'");
  if (self->completes != NULL)
    SAFEGUARD_NODE_FOREACH (duty, self->completes)
      if (self->type != SAFEGUARD_TYPED_CHOICE
          || safeguard_node_get (self->choices, duty->key) == NULL)
        reject (duty, log, self->id,
                "must be a single choice that includes each key of 'completes'");
}

static void
read_range (SafeguardTypedField *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  const SafeguardNode *min = safeguard_node_get (node, "least");
  const SafeguardNode *max = safeguard_node_get (node, "most");

  self->min = self->type == SAFEGUARD_TYPED_COUNT ? 0 : -SAFEGUARD_TYPED_MAX_NUMBER;
  self->max = SAFEGUARD_TYPED_MAX_NUMBER;
  safeguard_node_as_integer (min, self->min, self->max, log, &self->min);
  safeguard_node_as_integer (max, self->min, self->max, log, &self->max);
  if ((min != NULL || max != NULL)
      && !(1u << self->type & (TYPE (COUNT) | TYPE (NUMBER) | TYPE (MONEY))))
    reject (node, log, self->id, "is not a number, so it cannot have 'least' or 'most'");
}

static void
read_field (SafeguardTypedField *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  check_id (node, log);
  if (!safeguard_node_check_keys (node, safeguard_pack_field_keys, log))
    return;

  int type = safeguard_node_as_choice (safeguard_node_require (node, "type", log), type_ids, log);
  int use = safeguard_node_as_choice (safeguard_node_get (node, "in-year"), use_ids, log);

  if (type < 0)
    return;
  self->id = node->key;
  self->name = safeguard_node_require_text (node, "name", log);
  self->help = safeguard_node_as_text (safeguard_node_get (node, "help"), log);
  self->type = (SafeguardTypedType)type;
  self->use = (SafeguardYearUse)(use + 1);
  safeguard_node_as_boolean (safeguard_node_get (node, "required"), log, &self->is_required);
  safeguard_node_as_boolean (safeguard_node_get (node, "topic"), log, &self->is_topic);
  read_choices (self, node, log);
  read_range (self, node, log);
  self->due_for = safeguard_node_as_id (safeguard_node_get (node, "due-for"), log);
  if (self->due_for != NULL && self->type != SAFEGUARD_TYPED_DATE)
    reject (node, log, self->id, "has 'due-for', so its type must be 'date'");
  if (use >= 0 && !(use_types[use] & 1u << type))
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "the field '%.60s' has the type '%s', so 'in-year' cannot be '%s'",
                             self->id, type_ids[type], use_ids[use]);
}

SafeguardTypedEvent *
safeguard_typed_event_read (const char *id,
                            const char *name,
                            const SafeguardNode *node,
                            SafeguardIssueLog *log)
{
  guint n_errors = safeguard_issue_log_get_n_errors (log);
  const SafeguardNode *fields = safeguard_node_require (node, "fields", log);

  if (!safeguard_node_is_map (fields, log))
    return NULL;
  if (fields->n_children > MAX_FIELDS)
    {
      safeguard_node_complain (fields, log, SAFEGUARD_ERROR_TOO_LARGE, NULL,
                               "an event can have at most %d fields", MAX_FIELDS);
      return NULL;
    }

  g_autofree SafeguardTypedEvent *self = g_malloc0 (
      sizeof (SafeguardTypedEvent) + fields->n_children * sizeof (SafeguardTypedField));
  const char *title = safeguard_node_as_text (safeguard_node_get (node, "table"), log);
  const SafeguardNode *section = safeguard_node_get (node, "report-section");

  self->id = id;
  self->name = name;
  self->node = node;
  self->title = title != NULL ? title : name;
  self->counts_children = TRUE;
  safeguard_node_as_boolean (safeguard_node_get (node, "counts-children"), log,
                             &self->counts_children);
  if (safeguard_node_as_choice (section, safeguard_pack_report_section_keys, log) >= 0)
    self->section = section->text;
  SAFEGUARD_NODE_FOREACH (field, fields)
    read_field (&self->fields[self->n_fields++], field, log);

  return safeguard_issue_log_get_n_errors (log) == n_errors ? g_steal_pointer (&self) : NULL;
}

GPtrArray *
safeguard_typed_events_read_partnership (const SafeguardLayers *layers, SafeguardIssueLog *log)
{
  g_autoptr (GArray) rules = safeguard_layers_collect (layers, "governance.events", log);
  GPtrArray *events = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < rules->len; i++)
    {
      const SafeguardRule *rule = &g_array_index (rules, SafeguardRule, i);
      const char *name = safeguard_node_require_text (rule->node, "name", log);
      SafeguardTypedEvent *event
          = name != NULL ? safeguard_typed_event_read (rule->id, name, rule->node, log) : NULL;

      safeguard_node_check_keys (rule->node, safeguard_pack_partnership_event_keys, log);
      g_object_unref (safeguard_pack_read_citations (rule->pack, rule->node, log));
      if (event != NULL)
        g_ptr_array_add (events, event);
    }

  return events;
}

const GPtrArray *
safeguard_procedure_peek_typed_events (const SafeguardProcedure *self)
{
  return self->typed_events;
}

const SafeguardTypedEvent *
safeguard_typed_events_find (const GPtrArray *events, const char *id)
{
  for (guint i = 0; i < events->len; i++)
    if (g_str_equal (((const SafeguardTypedEvent *)events->pdata[i])->id, id))
      return events->pdata[i];

  return NULL;
}
