/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads and checks the fields that a pack gives an event. */
#include "safeguard-typed-event-private.h"

#include "safeguard-keys-private.h"
#include "safeguard-pack-fields-private.h"
#include "safeguard-procedure-inside-private.h"
#include "safeguard-record-names-private.h"

#define MAX_FIELDS 100
#define MAX_IN_A_ROW 100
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
  static const char *const reserved[] = {"action",
                                         "at",
                                         "by",
                                         "correction-reason",
                                         "corrects",
                                         "id",
                                         "recorded",
                                         "recorded-by",
                                         "time",
                                         "to",
                                         "type",
                                         SAFEGUARD_FIELD_PACK_FIELDS,
                                         SAFEGUARD_FIELD_TEXT_READ,
                                         NULL};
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
  SAFEGUARD_NODE_FOREACH (duty, self->completes)
    if (self->type != SAFEGUARD_TYPED_CHOICE
        || safeguard_node_get (self->choices, duty->key) == NULL)
      reject (duty, log, self->id, "must be a single choice that includes each key of 'completes'");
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
check_answers (const SafeguardTypedField *self,
               const SafeguardNode *answers,
               SafeguardIssueLog *log)
{
  static const char *const yes_or_no[] = {"yes", "no", NULL};

  if (!safeguard_node_is_list (answers, log))
    return;
  SAFEGUARD_NODE_FOREACH (answer, answers)
    if (self->type == SAFEGUARD_TYPED_YES_OR_NO)
      safeguard_node_as_choice (answer, yes_or_no, log);
    else if (safeguard_node_as_text (answer, log) != NULL
             && safeguard_node_get (self->choices, answer->text) == NULL)
      reject (answer, log, self->id, "must be a choice that includes this answer");
}

static void
read_follow_up (SafeguardTypedField *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  static const char *const keys[] = {"values", "in-a-row", "rises", "do", "urgency", NULL};
  static const char *const urgencies[] = {"next", "today", NULL};
  SafeguardFollowUp *task = &self->follow_up;

  if (node == NULL || !safeguard_node_check_keys (node, keys, log))
    return;
  task->to_do = safeguard_node_require_text (node, "do", log);
  task->values = safeguard_node_get (node, "values");
  task->in_a_row = 1;
  task->is_for_today
      = safeguard_node_as_choice (safeguard_node_get (node, "urgency"), urgencies, log) == 1;
  safeguard_node_as_integer (safeguard_node_get (node, "in-a-row"), 1, MAX_IN_A_ROW, log,
                             &task->in_a_row);
  safeguard_node_as_boolean (safeguard_node_get (node, "rises"), log, &task->rises);
  check_answers (self, task->values, log);
  if (task->rises ? self->type != SAFEGUARD_TYPED_CHOICE : task->values == NULL)
    reject (node, log, self->id, "needs 'values' in its follow-up, or 'rises' for a single choice");
}

static void
read_once_for_each (SafeguardTypedField *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  static const char *const keys[] = {"in", "do", NULL};

  if (node == NULL || !safeguard_node_check_keys (node, keys, log))
    return;
  self->each_in = safeguard_node_as_id (safeguard_node_require (node, "in", log), log);
  self->each_to_do = safeguard_node_require_text (node, "do", log);
  if (self->type != SAFEGUARD_TYPED_TEXT)
    reject (node, log, self->id, "has 'once-for-each', so its type must be 'text'");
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
  read_follow_up (self, safeguard_node_get (node, "follow-up"), log);
  read_once_for_each (self, safeguard_node_get (node, "once-for-each"), log);
  self->closes_as = safeguard_node_get (node, "closes-as");
  check_answers (self, self->closes_as, log);
  if (self->closes_as != NULL && self->type == SAFEGUARD_TYPED_CHOICES)
    reject (node, log, self->id, "has 'closes-as', so it must be a single choice");
  self->due_for = safeguard_node_as_id (safeguard_node_get (node, "due-for"), log);
  if (self->due_for != NULL && self->type != SAFEGUARD_TYPED_DATE)
    reject (node, log, self->id, "has 'due-for', so its type must be 'date'");
  if (self->type == SAFEGUARD_TYPED_MONEY && g_str_equal (self->id, "pence"))
    reject (node, log, self->id, "cannot have the type 'money', which is in pounds");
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
    {
      /* The count must include the field before it is used, because of counted_by. */
      guint i = self->n_fields++;

      read_field (&self->fields[i], field, log);
    }

  return safeguard_issue_log_get_n_errors (log) == n_errors ? g_steal_pointer (&self) : NULL;
}

void
safeguard_typed_event_forbid (const SafeguardTypedEvent *self,
                              const char *const *keys,
                              SafeguardIssueLog *log)
{
  SAFEGUARD_NODE_FOREACH (field, safeguard_node_get (self->node, "fields"))
    SAFEGUARD_NODE_FOREACH (value, field)
      if (g_strv_contains (keys, value->key))
        safeguard_node_complain (value, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                                 "the field '%.60s' cannot have '%s' in this type of event",
                                 field->key, value->key);
}

/* Reads which record has the fields, and in which event. */
static void
read_owner (SafeguardTypedEvent *self, SafeguardIssueLog *log)
{
  static const char *const kinds[]
      = {"partnership", "meeting", "fund", "audit", "risk", "dispute", "process", NULL};
  static const char *const reserved[] = {"erased", "imported", "retracted", "step-done", NULL};
  /* A pack from before version 1.6 may have its own events with these ids. */
  static const char *const replaceable[]
      = {"recommendation-answered", "recommendation-received", NULL};
  const SafeguardNode *kind = safeguard_node_get (self->node, "kind");
  int position = kind != NULL ? safeguard_node_as_choice (kind, kinds, log) : 0;

  if (position < 0)
    return;

  g_auto (GStrv) events = safeguard_record_names_list_events (kinds[position]);
  g_auto (GStrv) tables = safeguard_record_names_list_tables (kinds[position]);
  const SafeguardNode *event = position > 0 ? safeguard_node_require (self->node, "adds-to", log)
                                            : safeguard_node_get (self->node, "adds-to");

  /* Only the policy knows the suggested processes, so it checks the names of their acts. */
  if (g_str_equal (kinds[position], "process")
          ? safeguard_node_as_id (event, log) != NULL
          : safeguard_node_as_choice (event, (const char *const *)events, log) >= 0)
    {
      self->kind = kinds[position];
      self->adds_to = event->text;
    }
  if (g_strv_contains ((const char *const *)tables, self->id))
    safeguard_node_complain (
        self->node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
        "'%s' needs another id, because the record already has a table with this one", self->id);
  else if (event == NULL && g_strv_contains ((const char *const *)events, self->id)
           && !g_strv_contains (replaceable, self->id))
    safeguard_node_complain (self->node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "'%s' is a built-in event. To give it fields, name it in 'adds-to'",
                             self->id);
  else if (g_strv_contains (reserved, self->id))
    safeguard_node_complain (self->node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "'%s' needs another id, because libsafeguard uses this one", self->id);
  safeguard_typed_event_forbid (self,
                                (const char *const[]){"due-for", "follow-up", "closes-as",
                                                      "once-for-each",
                                                      event != NULL ? "completes" : NULL, NULL},
                                log);
}

static gboolean
has_register_key (const SafeguardTypedEvent *self)
{
  return self != NULL && self->adds_to == NULL && self->n_fields > 0
         && self->fields[0].type == SAFEGUARD_TYPED_TEXT;
}

/* Another event whose table or register has @id, or NULL. */
static const SafeguardTypedEvent *
find_table_owner (const SafeguardTypedEvent *self, const GPtrArray *events, const char *id)
{
  for (guint i = 0; i < events->len; i++)
    {
      const SafeguardTypedEvent *other = events->pdata[i];

      if (other != self
          && (g_str_equal (other->id, id)
              || g_strcmp0 (safeguard_node_say (other->node, "register"), id) == 0))
        return other;
    }

  return NULL;
}

/* The register may be the model's, so a clash is reported at the other event. */
static void
check_register (const SafeguardTypedEvent *self, const GPtrArray *events, SafeguardIssueLog *log)
{
  const char *id = safeguard_node_as_id (safeguard_node_get (self->node, "register"), log);
  const char *ending = safeguard_node_as_id (safeguard_node_get (self->node, "ended-by"), log);
  const SafeguardTypedEvent *other
      = ending != NULL ? safeguard_typed_events_find (events, ending) : NULL;

  if (ending != NULL)
    safeguard_node_require (self->node, "register", log);
  if (id == NULL)
    return;

  g_auto (GStrv) tables = safeguard_record_names_list_tables ("partnership");
  const SafeguardTypedEvent *owner = find_table_owner (self, events, id);

  if (owner != NULL)
    safeguard_node_complain (
        owner->node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
        "'%.60s' needs another id, because the register of '%.60s' has this one", id, self->id);
  else if (g_strv_contains ((const char *const *)tables, id) || g_str_equal (self->id, id))
    safeguard_node_complain (
        self->node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
        "the register '%.60s' needs another id, because a table already has this one", id);
  else if (!has_register_key (self))
    safeguard_node_complain (self->node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "the register '%.60s' needs a new event whose first field is text",
                             id);
  else if (ending != NULL
           && (other == self || !has_register_key (other)
               || !g_str_equal (other->fields[0].id, self->fields[0].id)))
    safeguard_node_complain (other != NULL ? other->node : self->node, log,
                             SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "'%.60s' takes someone off the register '%.60s', so it must be "
                             "another event whose first field is '%.60s'",
                             ending, id, self->fields[0].id);
}

/* Two tables can share an added field, but its event has only one form. */
static void
check_shared_fields (const GPtrArray *events, SafeguardIssueLog *log)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < events->len; i++)
    {
      const SafeguardTypedEvent *event = events->pdata[i];

      for (guint j = 0; event->adds_to != NULL && j < event->n_fields; j++)
        {
          const SafeguardTypedField *field = &event->fields[j];
          char *key = g_strjoin ("/", event->kind, event->adds_to, field->id, NULL);
          const SafeguardTypedField *other = g_hash_table_lookup (seen, key);

          if (other != NULL && other->type != field->type)
            reject (event->node, log, field->id,
                    "is already added to this event with another type");
          g_hash_table_insert (seen, key, (gpointer)field);
        }
    }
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
      if (event == NULL)
        continue;
      read_owner (event, log);
      g_ptr_array_add (events, event);
    }
  for (guint i = 0; i < events->len; i++)
    check_register (events->pdata[i], events, log);
  check_shared_fields (events, log);

  return events;
}

const GPtrArray *
safeguard_procedure_peek_typed_events (const SafeguardProcedure *self)
{
  return self->typed_events;
}

const SafeguardTypedEvent *
safeguard_procedure_peek_opening (const SafeguardProcedure *self)
{
  for (guint i = 0; i < self->acts->len; i++)
    {
      const SafeguardActRule *act = self->acts->pdata[i];

      if (g_str_equal (act->id, "opened")
          || (act->also != NULL && g_strv_contains ((const char *const *)act->also, "opened")))
        return safeguard_typed_events_find (self->typed_events, act->id);
    }

  return NULL;
}

void
safeguard_procedures_check_openings (const GPtrArray *procedures, SafeguardIssueLog *log)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < procedures->len; i++)
    {
      const SafeguardTypedEvent *opening = safeguard_procedure_peek_opening (procedures->pdata[i]);

      if (opening == NULL)
        continue;
      SAFEGUARD_NODE_FOREACH (field, safeguard_node_get (opening->node, "fields"))
        {
          const SafeguardNode *other = g_hash_table_lookup (seen, field->key);

          if (other != NULL && !safeguard_node_equal (field, other))
            reject (field, log, field->key,
                    "also opens another process, so it must be the same there or have another id");
          g_hash_table_insert (seen, (gpointer)field->key, (gpointer)field);
        }
    }
}

/* Whether one of @events, other than @except, has a text field with @id. */
static gboolean
has_text_field (const GPtrArray *events, const SafeguardTypedEvent *except, const char *id)
{
  for (guint i = 0; i < events->len; i++)
    {
      const SafeguardTypedEvent *event = events->pdata[i];

      for (guint j = 0; event != except && j < event->n_fields; j++)
        if (event->fields[j].type == SAFEGUARD_TYPED_TEXT && g_str_equal (event->fields[j].id, id))
          return TRUE;
    }

  return FALSE;
}

void
safeguard_procedure_check_lists (const SafeguardProcedure *self, SafeguardIssueLog *log)
{
  for (guint i = 0; i < self->typed_events->len; i++)
    {
      const SafeguardTypedEvent *event = self->typed_events->pdata[i];

      for (guint j = 0; j < event->n_fields; j++)
        if (event->fields[j].each_in != NULL
            && (!has_text_field (self->typed_events, event, event->fields[j].each_in)
                || !safeguard_procedure_get_act (
                        self, (guint)safeguard_procedure_find_act (self, event->id, NULL))
                        ->repeats))
          reject (event->node, log, event->fields[j].id,
                  "has 'once-for-each', so its act must repeat and 'in' must name another act's "
                  "text field");
    }
}

const SafeguardTypedEvent *
safeguard_typed_events_find (const GPtrArray *events, const char *id)
{
  for (guint i = 0; i < events->len; i++)
    if (g_str_equal (((const SafeguardTypedEvent *)events->pdata[i])->id, id))
      return events->pdata[i];

  return NULL;
}

const char *
safeguard_typed_field_find_answer (const SafeguardTypedField *self,
                                   const SafeguardNode *answers,
                                   SafeguardEvent *event)
{
  const SafeguardNode *several = safeguard_event_peek_field (event, self->id);
  const char *given = safeguard_event_peek_particular (event, self->id);

  if (given != NULL && self->type == SAFEGUARD_TYPED_YES_OR_NO)
    given = g_str_equal (given, "true") ? "yes" : g_str_equal (given, "false") ? "no" : given;
  SAFEGUARD_NODE_FOREACH (answer, answers)
    {
      if (g_strcmp0 (answer->text, given) == 0)
        return answer->text;
      SAFEGUARD_NODE_FOREACH (one, self->type == SAFEGUARD_TYPED_CHOICES ? several : NULL)
        if (g_strcmp0 (answer->text, one->text) == 0)
          return answer->text;
    }

  return NULL;
}
