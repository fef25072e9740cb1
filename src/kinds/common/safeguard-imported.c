/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The event "imported": a stage began on this date, and the history before it is missing. */
#include "safeguard-imported-private.h"

#include "safeguard-case-events-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-entry-order-private.h"
#include "safeguard-history-steal-private.h"
#include "safeguard-unused-events-private.h"

#define IMPORTS_KEY "safeguard-imports"

typedef struct
{
  const char *id, *name;
  const char *begins;     /* a type of event, or NULL if none begins the stage */
  const char *earlier[8]; /* a concern's steps that come before it */
} Stage;

static const Stage concern_stages[] = {
    {"early-help", "Early help", "early-help-began", {NULL}},
    {"assessment", "Assessment", "referral-received", {"referral-decision"}},
    {"child-in-need-plan",
     "Child in need plan",
     "child-in-need-plan-began",
     {"referral-decision", "assessment"}},
    {"section-47-enquiry",
     "Section 47 enquiry",
     "strategy-discussion",
     {"refer", "referral-decision"}},
    {"child-protection-plan",
     "Child protection plan",
     "child-protection-plan-began",
     {"refer", "referral-decision", "assessment", "make-safe", "strategy-discussion",
      "section-47-enquiry", "initial-conference"}},
    {"looked-after",
     "Looked after",
     "became-looked-after",
     {"refer", "referral-decision", "assessment"}},
};

typedef struct
{
  SafeguardEvent *start; /* borrowed from the history */
  guint stage;
} Import;

static guint
count_stages (const SafeguardProcedure *procedure)
{
  return procedure != NULL ? safeguard_procedure_get_n_stages (procedure)
                           : G_N_ELEMENTS (concern_stages);
}

static Stage
get_stage (const SafeguardProcedure *procedure, guint position)
{
  if (procedure == NULL)
    return concern_stages[position];

  const SafeguardStageRule *rule = safeguard_procedure_get_stage (procedure, position);
  Stage stage = {rule->id, rule->name, NULL, {NULL}};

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
      = safeguard_fields_new (SAFEGUARD_EVENT_IMPORTED, "Imported without its earlier history");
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

SafeguardEvent *
safeguard_event_retype (SafeguardEvent *event, const char *type, const char *to)
{
  g_autofree char *payload = to != NULL ? g_strdup_printf ("{\"to\":\"%s\"}", to) : g_strdup ("{}");
  SafeguardEventParts parts = {.type = type,
                               .when = *safeguard_event_peek_moment (event),
                               .id = safeguard_event_get_id (event),
                               .recorded = safeguard_event_get_recorded (event),
                               .payload = payload};

  return safeguard_event_make (&parts, NULL);
}

/* (transfer full) */
static char *
make_key (SafeguardEvent *event, const char *type)
{
  return g_strdup_printf ("%s %u", type, safeguard_event_peek_moment (event)->day);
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

      if ((import.start = g_hash_table_lookup (recorded, key)) == NULL)
        {
          import.start
              = safeguard_event_retype (event, type, g_str_equal (type, "escalated") ? id : NULL);
          g_hash_table_insert (recorded, g_steal_pointer (&key), import.start);
          safeguard_history_replace (result->context.history, i, import.start);
        }
      g_array_append_val (imports, import);
    }
  g_ptr_array_unref (
      safeguard_history_steal_type (result->context.history, SAFEGUARD_EVENT_IMPORTED));
  g_object_set_data_full (G_OBJECT (result), IMPORTS_KEY, imports, (GDestroyNotify)g_array_unref);
}

static Import
find_latest (SafeguardResult *result, const char *step)
{
  const GArray *imports = g_object_get_data (G_OBJECT (result), IMPORTS_KEY);
  Import latest = {NULL, 0};

  for (guint i = 0; imports != NULL && i < imports->len; i++)
    {
      Import one = g_array_index (imports, Import, i);

      if ((step == NULL || g_strv_contains (concern_stages[one.stage].earlier, step))
          && (latest.start == NULL
              || safeguard_event_peek_moment (one.start)->day
                     >= safeguard_event_peek_moment (latest.start)->day))
        latest = one;
    }

  return latest;
}

SafeguardEvent *
safeguard_imported_find (SafeguardResult *result, const char *step)
{
  return find_latest (result, step).start;
}

void
safeguard_imported_end_item (SafeguardChecklistItem *item, SafeguardEvent *start)
{
  SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (item);

  if (parts.state == SAFEGUARD_ITEM_STATE_DONE
      || (parts.ended_by != NULL && !g_str_equal (parts.ended_by, safeguard_event_get_id (start))))
    return;
  parts.state = SAFEGUARD_ITEM_STATE_NOT_RECORDED;
  parts.ended_by = safeguard_event_get_id (start);
  parts.ended_because = "The record was imported at a later stage.";
  safeguard_checklist_item_set_parts (item, &parts);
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
  if (item->due != 0
      && safeguard_day_number_to_instant (item->due + 1)
             > safeguard_event_peek_recorded (import.start))
    return TRUE;

  return act != NULL && act->enters != SAFEGUARD_NO_STAGE ? act->enters > (int)import.stage
                                                          : has_news;
}

void
safeguard_imported_end_stages (SafeguardPlan *plan, gconstpointer part)
{
  Import import = find_latest (plan->result, NULL);
  const SafeguardProceedingRuling *ruling = part;

  if (import.start == NULL || ruling == NULL)
    return;

  const GPtrArray *events = safeguard_history_get_events (plan->result->context.history);
  SafeguardEntryOrder *order = safeguard_entry_order_new (plan->result->context.history);
  SafeguardEntry start = safeguard_entry_order_find (order, import.start, NULL);
  g_autoptr (GHashTable) later = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) sections = g_hash_table_new (g_str_hash, g_str_equal);
  gboolean has_news = FALSE;

  /* A record that has gone back to a stage needs its steps again. */
  for (guint i = 0; i < import.stage && (int)i != ruling->progress->stage; i++)
    g_hash_table_add (sections, safeguard_procedure_get_stage (ruling->procedure, i)->name);
  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEntry entry = safeguard_entry_order_find (order, events->pdata[i], NULL);

      if (entry.number > start.number || safeguard_entry_is_dated_before (&start, &entry))
        {
          g_hash_table_add (later, (gpointer)safeguard_event_get_id (entry.event));
          has_news |= safeguard_is_case_event (safeguard_event_get_event_type (entry.event));
        }
    }
  safeguard_entry_order_free (order);
  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);
      const SafeguardActRule *act
          = item->act != NULL ? safeguard_acts_find (ruling->procedure, item->act) : NULL;

      if (outlasts_import (item, act, import, has_news))
        continue;
      if ((g_strcmp0 (item->ended_by, safeguard_event_get_id (import.start)) == 0
           || (item->section != NULL && g_hash_table_contains (sections, item->section)))
          && item->urgency < SAFEGUARD_URGENCY_NOW && g_strcmp0 (item->subject_field, "action") != 0
          && (item->started_by == NULL || !g_hash_table_contains (later, item->started_by))
          && (item->clock == NULL || item->clock->started.day < safeguard_entry_get_day (&start)))
        safeguard_imported_end_item (plan->items->pdata[i], import.start);
    }
}
