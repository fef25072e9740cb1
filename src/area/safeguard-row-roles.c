/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds what a row does in a day's work, from its kind of record and defaults/row-order.yaml. */
#include "safeguard-area-internal.h"

#include "casework/safeguard-casework-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-ids-private.h"
#include "safeguard-policy-casework-private.h"

/* --- the lines of the usual order */

static const struct
{
  const char *name;
  SafeguardRowRole role;
} roles[] = {{"start", SAFEGUARD_ROLE_START},    {"identity", SAFEGUARD_ROLE_IDENTITY},
             {"report", SAFEGUARD_ROLE_REPORT},  {"opening", SAFEGUARD_ROLE_OPENING},
             {"answer", SAFEGUARD_ROLE_ANSWER},  {"other", SAFEGUARD_ROLE_ANSWER},
             {"closure", SAFEGUARD_ROLE_CLOSURE}};

/* The role and the place of the line that lists @id, which may be NULL. Otherwise those of the line
 * with the role @otherwise. */
static SafeguardRowType
find_line (const char *id, const char *otherwise)
{
  SafeguardRowType found = {NULL};
  const char *name = otherwise;
  guint place = 0;

  SAFEGUARD_NODE_FOREACH (line, safeguard_row_rules_get ("usual-order"))
    {
      gboolean lists
          = id != NULL && safeguard_node_list_has (safeguard_node_get (line, "types"), id);
      const char *role = safeguard_node_say (line, "role");

      if (lists)
        name = role;
      if (safeguard_id_equal (role, name))
        found.place = place;
      if (lists)
        break;
      place++;
    }
  for (guint i = 0; i < G_N_ELEMENTS (roles); i++)
    if (safeguard_id_equal (roles[i].name, name))
      found.role = roles[i].role;

  return found;
}

/* --- an area's own events in a child's case */

/* Its line is the last of those for the events that it counts as, and for a stage that it closes.
 */
static void
place_own_event (const SafeguardAreaRecord *record, const char *id, SafeguardRowType *type)
{
  const char *ending
      = safeguard_node_say (safeguard_row_rules_get ("own-endings-go-with"), record->kind->name);
  g_autoptr (SafeguardPolicy) policy
      = ending != NULL ? safeguard_area_get_policy (record->area,
                                                    safeguard_area_get_now (record->area).day, NULL)
                       : NULL;
  SafeguardThresholds *thresholds
      = policy != NULL ? safeguard_policy_get_thresholds (policy, NULL) : NULL;
  const SafeguardCaseworkRules *rules
      = thresholds != NULL ? safeguard_thresholds_peek_casework (thresholds) : NULL;
  const SafeguardCaseworkEvent *own
      = rules != NULL ? safeguard_casework_rules_find (rules, SAFEGUARD_CASEWORK_EVENTS, id) : NULL;

  if (own == NULL || !own->rule.is_local || type->place != find_line (NULL, "other").place)
    return;

  const GPtrArray *stages = safeguard_casework_rules_list (rules, SAFEGUARD_CASEWORK_STAGES);
  const GPtrArray *events = safeguard_casework_rules_list_implied_events (rules);

  for (guint i = 0; i < stages->len; i++)
    if (safeguard_when_needs_word (((SafeguardCaseworkStage *)stages->pdata[i])->closes, own->word))
      *type = find_line (ending, "other");
  for (guint i = 0; i < events->len; i++)
    {
      const SafeguardCaseworkRule *implied = events->pdata[i];
      SafeguardRowType line = safeguard_when_needs_word (implied->when, own->word)
                                  ? find_line (implied->id, "other")
                                  : *type;

      if (line.place > type->place)
        *type = line;
    }
}

/* --- types */

static void
free_type (gpointer data)
{
  g_autofree SafeguardRowType *self = data;

  g_free (self->id);
  g_clear_pointer (&self->fields, safeguard_fields_unref);
}

void
safeguard_row_types_init (SafeguardRowTypes *self, const SafeguardAreaRecord *record)
{
  self->blank = safeguard_area_record_new (record->area, record->kind, record->id);
  self->by_name = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, free_type);
}

void
safeguard_row_types_clear (SafeguardRowTypes *self)
{
  g_clear_object (&self->blank);
  g_clear_pointer (&self->by_name, g_hash_table_unref);
}

const SafeguardRowType *
safeguard_row_types_find (const SafeguardRowTypes *self, const char *name)
{
  SafeguardRowType *type = g_hash_table_lookup (self->by_name, name);

  if (type != NULL)
    return type;

  SafeguardFields *fields = safeguard_area_record_get_fields (self->blank, name, NULL);
  char *id = safeguard_name_to_id (fields == NULL            ? name
                                   : fields->same_as != NULL ? fields->same_as
                                                             : fields->type);

  type = g_new (SafeguardRowType, 1);
  *type = find_line (id, fields != NULL && fields->sign != NULL ? "report" : "other");
  if (fields != NULL)
    place_own_event (self->blank, id, type);
  type->id = id;
  type->fields = fields;
  g_hash_table_insert (self->by_name, g_strdup (name), type);

  return type;
}

/* --- rows */

/* Whether the field says what happened, and not when, or who entered it. */
static gboolean
is_content (const char *field)
{
  static const char *const general[] = {
      "id", "type", "at", "recorded", "sequence", SAFEGUARD_FIELD_TIME, SAFEGUARD_FIELD_RECORDED_BY,
      NULL};

  return !safeguard_ids_contain (general, field) && !g_str_has_prefix (field, "x-");
}

gboolean
safeguard_row_is_identity (const SafeguardKind *kind, const char *type, const SafeguardNode *fields)
{
  const SafeguardNode *identity
      = g_str_equal (type, SAFEGUARD_EVENT_FACTS)
            ? safeguard_node_get (safeguard_row_rules_get ("identity"), kind->name)
            : NULL;

  if (identity == NULL)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (value, fields)
    {
      g_autofree char *name = safeguard_name_to_id (value->key);

      if (is_content (name) && !safeguard_node_list_has (identity, name))
        return FALSE;
    }

  return TRUE;
}

/* The order of the fields makes no difference, and nor do the ids of the rows that they name. */
static guint
hash_values (const SafeguardNode *node, const SafeguardNode *naming_fields)
{
  guint hash = node->kind == SAFEGUARD_NODE_SCALAR ? g_str_hash (node->text) : 0;

  SAFEGUARD_NODE_FOREACH (value, node)
    if (value->key == NULL)
      hash += hash_values (value, naming_fields);
    else if (!is_content (value->key))
      continue;
    else if (safeguard_node_list_has (naming_fields, value->key))
      hash += g_str_hash (value->key);
    else
      hash += g_str_hash (value->key) * (2 * hash_values (value, naming_fields) + 1);

  return hash;
}

/* A row that gives only some of another's fields is more likely to update it, so it comes later. */
static guint64
rank_content (const SafeguardNode *node)
{
  guint32 n_lacking = G_MAXUINT32;

  SAFEGUARD_NODE_FOREACH (value, node)
    n_lacking -= is_content (value->key) ? 1 : 0;

  return (guint64)n_lacking << 32 | hash_values (node, safeguard_row_rules_get ("naming-fields"));
}

void
safeguard_row_set_role (SafeguardRow *self, const SafeguardRowTypes *types, const char *type)
{
  SafeguardRowType found = *safeguard_row_types_find (types, type);

  g_free (self->type);
  self->type = g_strdup (found.id);
  if (safeguard_row_is_identity (types->blank->kind, self->type, self->node))
    found = find_line (NULL, "identity");
  self->role = found.role;
  self->place = found.place;
  self->content = rank_content (self->node);
}
