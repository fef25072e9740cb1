/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The event "imported": a stage began on this date, and the history before it is missing. */
#include "safeguard-common-internal.h"
#include "safeguard-acts-private.h"

#include "area/safeguard-area-record-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-step-wording-private.h"

#define STAGES "/org/safeguard/defaults/import-stages.yaml"

typedef struct
{
  const char *id, *name;
  const char *begins; /* a type of event, or NULL if none begins the stage */
} Stage;

typedef struct
{
  SafeguardEvent *start; /* borrowed from the history */
  guint stage;
} Import;

static const SafeguardNode *
find_concern_stage (guint position)
{
  static SafeguardDocument *stages;

  SAFEGUARD_NODE_FOREACH (stage, safeguard_step_defaults_load (STAGES, &stages))
    if (position-- == 0)
      return stage;

  return NULL;
}

static guint
count_stages (const SafeguardProcedure *procedure)
{
  guint n = 0;

  if (procedure != NULL)
    return safeguard_procedure_get_n_stages (procedure);
  while (find_concern_stage (n) != NULL)
    n++;

  return n;
}

static Stage
get_stage (const SafeguardProcedure *procedure, guint position)
{
  if (procedure == NULL)
    {
      const SafeguardNode *node = find_concern_stage (position);

      return (Stage){node->key, safeguard_node_say (node, "name"),
                     safeguard_node_say (node, "begins")};
    }

  const SafeguardStageRule *rule = safeguard_procedure_get_stage (procedure, position);
  Stage stage = {rule->id, rule->name, NULL};

  for (guint i = 0; stage.begins == NULL && i < safeguard_procedure_get_n_acts (procedure); i++)
    {
      const SafeguardActRule *act = safeguard_procedure_get_act (procedure, i);

      if (act->enters == (int)position
          || act->role == (position == 0 ? SAFEGUARD_ACT_BEGINS : SAFEGUARD_ACT_ESCALATES))
        stage.begins = act->id;
    }

  return stage;
}

SafeguardFields *
safeguard_imported_describe (const SafeguardProcedure *procedure)
{
  SafeguardFields *fields
      = safeguard_fields_for (SAFEGUARD_EVENT_IMPORTED, "Imported without its earlier history");
  SafeguardField *field = safeguard_fields_add (fields, "stage", "Which stage began on that date?",
                                                SAFEGUARD_FIELD_TEXT);

  field->is_required = TRUE;
  field->unknown_choice = SAFEGUARD_ERROR_UNKNOWN_STAGE;
  for (guint i = 0; i < count_stages (procedure); i++)
    {
      Stage stage = get_stage (procedure, i);

      if (stage.begins == NULL)
        continue;
      field->type = SAFEGUARD_FIELD_CHOICE;
      safeguard_field_add_choice (field, stage.id, stage.name);
    }

  return fields;
}

/* (transfer full) */
static char *
make_key (SafeguardEvent *event, const char *type)
{
  return g_strdup_printf ("%s %u", type, safeguard_event_peek_moment (event)->day);
}

/* Whether an escalation on the date of an import is known to begin its stage, which has @id. */
static gboolean
reaches (Import import, const char *id)
{
  const char *to = safeguard_event_peek_particular (import.start, "to");

  return to != NULL ? g_str_equal (to, id) : import.stage == 1;
}

/* Only the latest import at each stage matters. */
static void
add_import (GArray *imports, Import import)
{
  for (guint i = imports->len; i-- > 0;)
    if (g_array_index (imports, Import, i).stage == import.stage)
      {
        if (safeguard_event_peek_moment (g_array_index (imports, Import, i).start)->day
            > safeguard_event_peek_moment (import.start)->day)
          return;
        g_array_remove_index (imports, i);
      }
  g_array_append_val (imports, import);
}

void
safeguard_imported_read (SafeguardResult *result, const SafeguardProcedure *procedure)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);

  if (!g_ptr_array_find_with_equal_func ((GPtrArray *)events, SAFEGUARD_EVENT_IMPORTED,
                                         (GEqualFunc)safeguard_event_is_of_type, NULL))
    return;

  GArray *imports = g_array_new (FALSE, FALSE, sizeof (Import));
  g_autoptr (GHashTable) recorded = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < events->len; i++)
    g_hash_table_insert (
        recorded, make_key (events->pdata[i], safeguard_event_get_event_type (events->pdata[i])),
        events->pdata[i]);
  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const char *type = NULL;
      Import import = {NULL, count_stages (procedure)};

      if (!safeguard_event_is_of_type (event, SAFEGUARD_EVENT_IMPORTED))
        continue;

      const char *id = safeguard_event_peek_particular (event, "stage");

      while (type == NULL && import.stage-- > 0)
        if (g_strcmp0 (get_stage (procedure, import.stage).id, id) == 0)
          type = get_stage (procedure, import.stage).begins;
      if (type == NULL)
        {
          safeguard_unused_events_add (result, event, "the rules in use do not have that stage");
          continue;
        }

      g_autofree char *key = make_key (event, type);
      gboolean is_escalation = g_str_equal (type, "escalated");

      import.start = g_hash_table_lookup (recorded, key);
      if (import.start == NULL || (is_escalation && !reaches (import, id)))
        {
          import.start = safeguard_history_infer (
              result->context.history, i,
              (SafeguardInference){type, is_escalation ? "to" : NULL, id});
          g_hash_table_insert (recorded, g_steal_pointer (&key), import.start);
        }
      add_import (imports, import);
    }
  g_ptr_array_unref (
      safeguard_history_steal_type (result->context.history, SAFEGUARD_EVENT_IMPORTED));
  safeguard_common_state (result)->imports = imports;
}

static Import
find_latest (SafeguardResult *result)
{
  const GArray *imports = safeguard_common_state (result)->imports;
  Import latest = {NULL, 0};

  for (guint i = 0; imports != NULL && i < imports->len; i++)
    {
      Import one = g_array_index (imports, Import, i);

      if (latest.start == NULL
          || safeguard_event_peek_moment (one.start)->day
                 >= safeguard_event_peek_moment (latest.start)->day)
        latest = one;
    }

  return latest;
}

SafeguardEvent *
safeguard_imported_find (SafeguardResult *result)
{
  return find_latest (result).start;
}

gboolean
safeguard_imported_is_after (SafeguardResult *result,
                             const SafeguardProcedure *procedure,
                             const char *stage)
{
  int position = safeguard_procedure_find_stage (procedure, stage, NULL);
  int imported = (int)find_latest (result).stage;

  /* An area's own stages are listed after the national ones, whatever their order. */
  return position != SAFEGUARD_NO_STAGE && imported > position
         && !safeguard_stage_rule_leads_to (
             safeguard_procedure_get_stage (procedure, (guint)imported), (guint)position);
}

/* An import stands for an event whose details and earlier steps are missing. That is not a breach.
 */
static gboolean
is_about_missing_history (gconstpointer finding, gconstpointer start)
{
  static const char *const codes[] = {"act-out-of-order", "act-lacks-particular", NULL};
  g_autoptr (GVariant) arguments = safeguard_finding_get_arguments ((gpointer)finding);
  g_autofree char *date = safeguard_moment_to_text (safeguard_event_peek_moment ((gpointer)start));
  const char *act, *when;

  return g_strv_contains (codes, safeguard_finding_get_code ((gpointer)finding))
         && g_variant_lookup (arguments, "act-id", "&s", &act)
         && safeguard_event_is_of_type ((gpointer)start, act)
         && g_variant_lookup (arguments, "when", "&s", &when) && g_str_equal (when, date);
}

void
safeguard_imported_remove_breaches (SafeguardResult *result)
{
  SafeguardEvent *start = safeguard_imported_find (result);

  if (start == NULL)
    return;
  safeguard_record_milestones_remove_clocks (result);
  safeguard_record_milestones_remove_findings (result, is_about_missing_history, start);
}

gboolean
safeguard_imported_is_before_due (SafeguardEvent *start, SafeguardDayNumber due)
{
  return due != 0
         && safeguard_day_number_to_instant (due + 1) > safeguard_event_peek_recorded (start);
}

/* Reaching a stage does not show that a duty was done before it was due. A later report, such as a
 * death, can also bring a duty that the earlier stages did not cover. @act may be NULL. */
static gboolean
outlasts_import (const SafeguardItemParts *item,
                 const SafeguardActRule *act,
                 Import import,
                 gboolean has_news)
{
  if ((!safeguard_item_parts_is_open (item) && item->state != SAFEGUARD_ITEM_STATE_LATER)
      || item->suggested || item->clock == NULL || item->clock->started.day == 0)
    return FALSE;
  if (safeguard_imported_is_before_due (import.start, item->due))
    return TRUE;

  return act != NULL && act->enters != SAFEGUARD_NO_STAGE ? act->enters > (int)import.stage
                                                          : has_news;
}

/* Such a step comes before the stage, even if it is listed under it. */
static gboolean
counts_back_from (const SafeguardItemParts *item, SafeguardEvent *start)
{
  return item->clock != NULL && item->clock->rule->before
         && g_strcmp0 (item->started_by, safeguard_event_get_id (start)) == 0;
}

void
safeguard_imported_end_stages (SafeguardPlan *plan, gconstpointer part)
{
  Import import = find_latest (plan->result);
  const SafeguardProceedingRuling *ruling = part;

  if (import.start == NULL || ruling == NULL)
    return;

  const GPtrArray *events = safeguard_history_get_events (plan->result->context.history);
  SafeguardEntryOrder *order = safeguard_entry_order_new (plan->result->context.history);
  SafeguardMilestone milestone
      = {safeguard_entry_order_find (order, import.start, NULL),
         "The record was imported at a later stage.", plan->result->context.history, order};
  g_autoptr (GHashTable) sections = g_hash_table_new (g_str_hash, g_str_equal);
  gboolean has_news = FALSE;
  const GArray *visits = ruling->progress->visits;
  gboolean has_moved_since = visits->len > 0
                             && g_array_index (visits, SafeguardVisit, visits->len - 1).entered.day
                                    >= safeguard_entry_get_day (&milestone.entry);

  /* A record that has gone back to a stage needs its steps again. */
  for (guint i = 0; i < import.stage && !(has_moved_since && (int)i == ruling->progress->stage);
       i++)
    g_hash_table_add (sections, safeguard_procedure_get_stage (ruling->procedure, i)->name);
  for (guint i = 0; i < events->len; i++)
    has_news |= safeguard_is_case_event (safeguard_event_get_event_type (events->pdata[i]))
                && safeguard_milestone_precedes (&milestone, events->pdata[i]);
  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);
      const SafeguardActRule *act
          = item->act != NULL ? safeguard_acts_find (ruling->procedure, item->act) : NULL;

      gboolean is_earlier
          = g_strcmp0 (item->ended_by, safeguard_event_get_id (import.start)) == 0
            || (item->section != NULL && g_hash_table_contains (sections, item->section));

      if (counts_back_from (item, import.start)
          || (is_earlier && !outlasts_import (item, act, import, has_news)
              && safeguard_milestone_can_end (&milestone, item)))
        safeguard_milestone_end (&milestone, plan->items->pdata[i]);
    }
  safeguard_entry_order_free (order);
}
