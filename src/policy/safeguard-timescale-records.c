/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-timescale-records-private.h"

#include "safeguard-duties-ruling-private.h"
#include "safeguard-overlay-check-private.h"
#include "safeguard-overlay-risks-private.h"
#include "safeguard-procedure-private.h"
#include "safeguard-record-names-private.h"
#include "safeguard-rule-paths-private.h"
#include "safeguard-stage-event-private.h"

#define ADD_STAGE                                                                                  \
  "Add the stage of the review or process that it belongs to, such as 'stage: rapid-review'."

typedef SafeguardTimescaleRecords Records;

Records
safeguard_timescale_records_make (SafeguardPolicy *policy)
{
  return (Records){policy, safeguard_policy_peek_layers (policy),
                   safeguard_policy_list_procedures (policy),
                   safeguard_policy_list_duties (policy)};
}

void
safeguard_timescale_records_clear (Records *self)
{
  g_clear_pointer (&self->procedures, g_ptr_array_unref);
  g_clear_pointer (&self->duties, g_ptr_array_unref);
}

const SafeguardProcedure *
safeguard_timescale_records_find_procedure (const Records *self, const char *id)
{
  for (guint i = 0; i < self->procedures->len; i++)
    for (guint j = 0; j < safeguard_procedure_get_n_stages (self->procedures->pdata[i]); j++)
      {
        const GArray *clocks
            = safeguard_procedure_get_stage (self->procedures->pdata[i], j)->clocks;

        for (guint k = 0; k < clocks->len; k++)
          if (g_str_equal (g_array_index (clocks, const char *, k), id))
            return self->procedures->pdata[i];
      }

  return NULL;
}

static gboolean
is_in_a_stage (const Records *self, const char *id)
{
  return safeguard_timescale_records_find_procedure (self, id) != NULL;
}

static gboolean
names_timescale (const SafeguardNode *node, const char *id, gboolean is_clock)
{
  static const char *const keys[] = {"clock", "clocks", "meets", NULL};

  if (node->kind == SAFEGUARD_NODE_SCALAR)
    return is_clock && g_str_equal (node->text, id);
  SAFEGUARD_NODE_FOREACH (child, node)
    if (names_timescale (child, id,
                         child->key != NULL ? g_strv_contains (keys, child->key) : is_clock))
      return TRUE;

  return FALSE;
}

/* Whether a level, a group, the fund or a step of a case has the timescale @id. */
static gboolean
is_named (const Records *self, const char *id)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (self->layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (self->layers, i);

      if (safeguard_node_get (safeguard_pack_find (pack, "casework.steps"), id) != NULL
          || names_timescale (safeguard_pack_get_root (pack), id, FALSE))
        return TRUE;
    }

  return FALSE;
}

static gboolean
is_process_event (const Records *self, const char *event)
{
  for (guint i = 0; i < self->procedures->len; i++)
    if (safeguard_procedure_find_act (self->procedures->pdata[i], event, NULL) != SAFEGUARD_NO_ACT)
      return TRUE;

  return safeguard_stage_event_parse (event).stage != NULL;
}

static gboolean
is_event_of (const char *kind, const char *event)
{
  g_auto (GStrv) events = safeguard_record_names_list_events (kind);

  return g_strv_contains ((const char *const *)events, event);
}

/* Whether the business unit records @event, in something other than a process. */
static gboolean
is_office_event (const Records *self, const char *event)
{
  static const char *const kinds[] = {"meeting", "fund", "audit", "risk", "partnership"};
  g_autofree char *path = g_strconcat ("governance.events.", event, NULL);

  if (safeguard_layers_get (self->layers, path, NULL) != NULL
      || safeguard_event_type_belongs_elsewhere (event))
    return TRUE;
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (is_event_of (kinds[i], event))
      return !is_event_of ("concern", event);

  return FALSE;
}

static gboolean
is_case_event (const Records *self, const char *event)
{
  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (self->policy, NULL);

  return thresholds != NULL
         && safeguard_casework_rules_has_case_event (
             safeguard_thresholds_peek_casework (thresholds), event);
}

/* Why @rule cannot start in a child's case, as a remedy; or NULL if it can. Any event of no other
 * record can be added to a case. */
static const char *
check_start (const Records *self, const SafeguardTimescaleRule *rule)
{
  const char *why = NULL;

  if (rule->start.kind == SAFEGUARD_START_NOT_STATED)
    return "Give the event that it 'starts' from.";
  if (rule->start.kind == SAFEGUARD_START_DUE_OF)
    return is_in_a_stage (self, rule->start.due_of) ? ADD_STAGE : NULL;
  for (char **event = rule->start.events; *event != NULL; event++)
    if (is_process_event (self, *event) && !is_case_event (self, *event))
      why = ADD_STAGE;
    else if (is_office_event (self, *event) && !is_case_event (self, *event))
      why = "This event cannot start a timescale. Give the date in the record instead, or start "
            "from the event that meets one of the partnership's regular duties.";
    else
      return NULL;

  return why;
}

const char *
safeguard_timescale_records_find_remedy (const Records *self, const SafeguardTimescaleRule *rule)
{
  if (rule->kind != SAFEGUARD_TIMESCALE_KIND_DUTY || rule->national != NULL
      || is_in_a_stage (self, rule->id) || g_ptr_array_find (self->duties, rule, NULL)
      || is_named (self, rule->id))
    return NULL;

  return check_start (self, rule);
}

/* Whether one of the criteria for notifying an incident starts the timescale @id. */
static gboolean
is_for_notifying (const Records *self, const char *id)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (self->layers); i++)
    {
      const SafeguardNode *criteria
          = safeguard_pack_find (safeguard_layers_get_pack (self->layers, i), "reviews.criteria");

      if (criteria != NULL && names_timescale (criteria, id, FALSE))
        return TRUE;
    }

  return FALSE;
}

static const char *
find_kind_of_procedure (const Records *self, const SafeguardProcedure *procedure)
{
  const SafeguardReviews *reviews = safeguard_policy_get_reviews (self->policy, NULL);
  const SafeguardEscalation *escalation = safeguard_policy_get_escalation (self->policy, NULL);

  if (reviews != NULL && reviews->procedure == procedure)
    return "incident";
  for (guint i = 0; escalation != NULL && i < escalation->ladders->len; i++)
    if (((SafeguardLadder *)escalation->ladders->pdata[i])->procedure == procedure)
      return "dispute";

  return "process";
}

const char *
safeguard_timescale_records_find_kind (const Records *self, const char *id)
{
  const SafeguardTimescaleRule *rule
      = safeguard_timescales_find (safeguard_policy_peek_timescales (self->policy), id, NULL);
  const SafeguardProcedure *procedure = safeguard_timescale_records_find_procedure (self, id);

  if (procedure != NULL)
    return find_kind_of_procedure (self, procedure);
  if (g_ptr_array_find (self->duties, rule, NULL))
    return "partnership";
  if (rule == NULL)
    return NULL;
  if (is_for_notifying (self, id))
    return "incident";
  if (rule->national != NULL || is_named (self, id))
    return "concern";
  /* A case cannot count from a due date in another record. */
  if (rule->start.kind == SAFEGUARD_START_DUE_OF
      && g_strcmp0 (safeguard_timescale_records_find_kind (self, rule->start.due_of), "concern")
             != 0)
    return NULL;

  return check_start (self, rule) == NULL ? "concern" : NULL;
}

/* Whether @event is used at or under @node. The timescale @id does not count. Nor does the start of
 * another one in an overlay, because two rules can share the same mistake. */
static gboolean
uses_event (const SafeguardNode *node, const char *event, const char *id, gboolean skips_starts)
{
  if (g_strcmp0 (node->key, "event-names") == 0 || g_strcmp0 (safeguard_rule_get_id (node), id) == 0
      || (skips_starts && g_strcmp0 (node->key, "starts") == 0
          && safeguard_node_get (node->parent, "met-by") != NULL))
    return FALSE;
  if (g_strcmp0 (node->key, event) == 0 || g_strcmp0 (node->text, event) == 0)
    return TRUE;
  SAFEGUARD_NODE_FOREACH (child, node)
    if (uses_event (child, event, id, skips_starts))
      return TRUE;

  return FALSE;
}

static gboolean
is_used_elsewhere (const Records *self, const char *event, const char *id)
{
  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (self->policy, NULL);

  if (thresholds == NULL || is_event_of ("concern", event)
      || uses_event (
          safeguard_casework_rules_get_defaults (safeguard_thresholds_peek_casework (thresholds)),
          event, id, FALSE))
    return TRUE;
  for (guint i = 0; i < safeguard_layers_get_n_packs (self->layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (self->layers, i);

      if (uses_event (safeguard_pack_get_root (pack), event, id, safeguard_pack_is_overlay (pack)))
        return TRUE;
    }

  return FALSE;
}

const char *
safeguard_timescale_records_find_own_start (const Records *self, const SafeguardTimescaleRule *rule)
{
  if (g_strcmp0 (safeguard_timescale_records_find_kind (self, rule->id), "concern") != 0
      || is_named (self, rule->id))
    return NULL;
  for (char **event = rule->start.events; *event != NULL; event++)
    if (!is_used_elsewhere (self, *event, rule->id))
      return *event;

  return NULL;
}
