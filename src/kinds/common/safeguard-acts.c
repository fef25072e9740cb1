/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The events that disputes and incidents share: the acts of a procedure. */
#include "safeguard-acts-private.h"
#include "safeguard-entry-names-private.h"
#include "safeguard-simple-file-private.h"

#include <string.h>

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-next-step-private.h"
#include "safeguard-planned-acts-private.h"
#include "safeguard-stage-private.h"

/* --- fields */

const SafeguardActRule *
safeguard_acts_find (const SafeguardProcedure *procedure, const char *type)
{
  int act = safeguard_procedure_find_act (procedure, type, NULL);

  if (act == SAFEGUARD_NO_ACT && safeguard_procedure_lists_act (procedure, type))
    act = safeguard_procedure_understand_act (procedure, type, NULL);

  return act != SAFEGUARD_NO_ACT ? safeguard_procedure_get_act (procedure, (guint)act) : NULL;
}

const SafeguardActRule *
safeguard_acts_find_for_form (const SafeguardProcedure *procedure, const char *type)
{
  if (procedure == NULL)
    return NULL;

  const SafeguardActRule *act = safeguard_acts_find (procedure, type);

  return act == NULL && safeguard_procedure_lists_act (procedure, type)
             ? safeguard_procedure_peek_planned_act (procedure, type)
             : act;
}

void
safeguard_acts_reject (const SafeguardProcedure *procedure, const char *type, GError **error)
{
  const char *nearest = NULL;

  /* Adding a note asks whether there is such an act, and needs no suggestion. */
  if (error != NULL && procedure != NULL && safeguard_field_name_safely (type) != NULL)
    {
      nearest = safeguard_procedure_match_act (procedure, type, NULL);
      if (nearest == NULL)
        nearest = safeguard_procedure_suggest_act (procedure, type, NULL, NULL);
    }
  safeguard_field_error (error, SAFEGUARD_ERROR_UNKNOWN_EVENT, "type", nearest,
                         "this kind of record does not have that type of event");
}

void
safeguard_field_add_actors (SafeguardField *field,
                            const SafeguardProcedure *procedure,
                            const char *const *ids)
{
  const SafeguardActors *actors = safeguard_procedure_peek_actors (procedure);
  g_autofree const char **all = ids == NULL ? safeguard_actors_list_ids (actors) : NULL;

  for (const char *const *id = ids != NULL ? ids : all; *id != NULL; id++)
    safeguard_field_add_choice (field, *id, safeguard_actors_name (actors, *id));
  /* The rules also understand posts and initials, and they report an act by the wrong actor. */
  field->is_open = TRUE;
}

static void
add_by (SafeguardFields *fields, const SafeguardProcedure *procedure, const SafeguardActRule *act)
{
  const char *const *by = (const char *const *)act->by;

  /* A return must name its sender as the request did, and any agency can be asked for one. */
  if (by[0] == NULL && strcmp (act->id, SAFEGUARD_EVENT_INFORMATION_RECEIVED) == 0)
    safeguard_fields_add (fields, "by", "Which agency sent it?", SAFEGUARD_FIELD_TEXT);
  else
    safeguard_field_add_actors (
        safeguard_fields_add (fields, "by", "Who did this?", SAFEGUARD_FIELD_CHOICE), procedure,
        by[0] == NULL || g_strv_contains (by, SAFEGUARD_ACTOR_PARTIES) ? NULL : by);
}

static void
add_to (SafeguardFields *fields, const SafeguardProcedure *procedure)
{
  guint n = safeguard_procedure_get_n_stages (procedure);
  SafeguardField *to = safeguard_fields_add (fields, "to", "To which stage?",
                                             n > 0 ? SAFEGUARD_FIELD_CHOICE : SAFEGUARD_FIELD_TEXT);

  to->description = g_strdup ("Leave this empty for the next stage.");
  to->is_open = TRUE;
  for (guint i = 0; i < n; i++)
    {
      const SafeguardStageRule *stage = safeguard_procedure_get_stage (procedure, i);

      safeguard_field_add_choice (to, stage->id, stage->name);
    }
}

SafeguardFields *
safeguard_acts_describe (const SafeguardProcedure *procedure, const SafeguardActRule *act)
{
  SafeguardFields *fields = safeguard_fields_for (act->id, act->name);

  add_by (fields, procedure, act);
  if (act->role == SAFEGUARD_ACT_ESCALATES)
    add_to (fields, procedure);
  if (strcmp (act->id, SAFEGUARD_EVENT_INFORMATION_REQUESTED) == 0)
    safeguard_fields_add (fields, "agencies", "Which agencies were asked?", SAFEGUARD_FIELD_TEXTS);
  safeguard_fields_add_typed (
      fields,
      safeguard_typed_events_find (safeguard_procedure_peek_typed_events (procedure), act->id));
  for (char **name = act->particulars; *name != NULL; name++)
    {
      g_autofree char *title = g_strdelimit (safeguard_summary_make_sentence (*name), "-", ' ');

      safeguard_fields_add (fields, *name, title, SAFEGUARD_FIELD_TEXT)->is_required = TRUE;
    }
  /* Every process accepts these fields, but only a kind that uses them asks for them. */
  if (strcmp (act->id, SAFEGUARD_EVENT_REDATED) == 0)
    safeguard_new_date_add_fields (fields, TRUE);
  safeguard_fields_add (fields, "reason", "Reason", SAFEGUARD_FIELD_TEXT);

  return fields;
}

/* --- events */

SafeguardDayNumber
safeguard_events_find_first_day (const GPtrArray *events, SafeguardDayNumber latest)
{
  for (guint i = 0; i < events->len; i++)
    if (!safeguard_event_names_action (events->pdata[i]))
      latest = MIN (latest, safeguard_event_peek_moment (events->pdata[i])->day);

  return latest;
}

SafeguardDayNumber
safeguard_events_find_first_step_day (const GPtrArray *events, SafeguardDayNumber latest)
{
  for (guint i = 0; i < events->len; i++)
    if (!safeguard_event_names_action (events->pdata[i])
        && !safeguard_event_is_note (events->pdata[i]))
      latest = MIN (latest, safeguard_event_peek_moment (events->pdata[i])->day);

  return latest;
}

const char **
safeguard_event_list_parties (SafeguardEvent *event)
{
  const SafeguardNode *payload = safeguard_event_peek_payload (event, NULL);
  const SafeguardNode *parties = safeguard_node_get (payload, "parties");
  g_autoptr (SafeguardIssueLog) log = parties != NULL ? safeguard_issue_log_new (FALSE) : NULL;

  return safeguard_node_as_texts (parties, log);
}

gboolean
safeguard_acts_append (gpointer proceeding, SafeguardEvent *event, GError **error)
{
  g_autoptr (SafeguardEvent) plain = safeguard_event_for_rules (event);

  SAFEGUARD_RECORD (proceeding)->accepts_any_name = TRUE;

  return safeguard_record_append (proceeding, plain, error);
}

gboolean
safeguard_acts_check (gpointer proceeding, SafeguardEvent *event, GError **error)
{
  const SafeguardProcedure *procedure = SAFEGUARD_PROCEEDING (proceeding)->procedure;
  const SafeguardActors *actors = safeguard_procedure_peek_actors (procedure);
  const SafeguardActRule *act
      = safeguard_acts_find (procedure, safeguard_event_get_event_type (event));

  /* A return has the name that was used in its request. */
  return ((act != NULL && safeguard_is_returns_event (act->id))
          || safeguard_stray_names_check (actors, event, "by", error))
         && safeguard_stray_names_check (actors, event, "parties", error)
         && safeguard_acts_append (proceeding, event, error);
}

/* A correction or newer packs can make an actor or a stage unknown. The event still happened, and
 * it may be the one that says that a child is in danger. */
void
safeguard_acts_count (SafeguardResult *result, gpointer proceeding, SafeguardEvent *event)
{
  g_autoptr (GError) error = NULL;

  if (safeguard_acts_append (proceeding, event, &error))
    return;
  if (!safeguard_record_append_at (proceeding, safeguard_event_get_event_type (event),
                                   safeguard_event_peek_moment (event), NULL))
    {
      safeguard_result_skip_event (result, event, &error);
      return;
    }
  safeguard_error_explain_event (&error, event, safeguard_event_get_id (event));
  safeguard_result_take_warning (
      result,
      g_strdup_printf (
          "This result uses only the date of an entry that needs correcting. The problem is %s.",
          safeguard_issue_get_message (safeguard_error_peek_issue (error))));
}

/* --- steps */

void
safeguard_acts_add_step (SafeguardResult *result,
                         GPtrArray *out,
                         const char *type,
                         SafeguardNextStep *step)
{
  if (safeguard_next_steps_find (out, type, NULL))
    return;

  g_autoptr (SafeguardFields) fields = result->kind->describe (&result->context, type, NULL);

  if (fields != NULL)
    safeguard_result_add_step (result, out, fields, step);
}

/* --- the command's older files */

SafeguardDocument *
safeguard_acts_read_file (SafeguardAreaRecord *record,
                          const char *text,
                          const char *const *keys,
                          GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (SafeguardDocument) file
      = safeguard_document_read_record ("record", text, strlen (text), error);

  if (file == NULL)
    return NULL;

  const SafeguardNode *root = safeguard_document_get_root (file);

  if (safeguard_node_is_map (root, log))
    safeguard_node_check_keys (root, keys, log);

  const char *id = safeguard_node_as_text (safeguard_node_get (root, "id"), log);

  return safeguard_issue_log_check (log, error) && safeguard_area_record_set_id (record, id, error)
             ? g_steal_pointer (&file)
             : NULL;
}

typedef struct
{
  const char *type;
  const SafeguardNode *date;
} DatedEvent;

static void
write_dated (gpointer item, SafeguardJson *json)
{
  const DatedEvent *self = item;

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "type", self->type);
  safeguard_json_set_name (json, "at");
  safeguard_field_write_value (self->date, json);
  safeguard_json_end_object (json);
}

gboolean
safeguard_file_import_date (SafeguardAreaRecord *record,
                            const char *type,
                            const SafeguardNode *date,
                            GError **error)
{
  return date == NULL
         || safeguard_area_record_import_written (record, write_dated, &(DatedEvent){type, date},
                                                  error);
}

typedef struct
{
  const SafeguardNode *event, *file;
  const char *origin;
  const char *const *head;
} EventWithHead;

static void
write_with_head (gpointer item, SafeguardJson *json)
{
  const EventWithHead *self = item;

  safeguard_json_begin_object (json);
  SAFEGUARD_NODE_FOREACH (value, self->event)
    if (g_strv_contains (self->head, value->key)
            ? safeguard_node_get (self->file, value->key) == NULL
            : self->origin == NULL || !g_str_equal (value->key, "converted"))
      {
        safeguard_json_set_name (json, value->key);
        safeguard_field_write_value (value, json);
      }
  SAFEGUARD_NODE_FOREACH (value, self->file)
    if (g_strv_contains (self->head, value->key))
      {
        safeguard_json_set_name (json, value->key);
        safeguard_field_write_value (value, json);
      }
  safeguard_json_add_optional_text (json, "converted", self->origin);
  safeguard_json_end_object (json);
}

static gboolean
is_skipped (const SafeguardActsFile *file, const SafeguardNode *event)
{
  return file->skipped != NULL && g_hash_table_contains (file->skipped, event);
}

const SafeguardNode *
safeguard_acts_find_first (const SafeguardActsFile *file, const char *type)
{
  SAFEGUARD_NODE_FOREACH (event, file->events)
    {
      g_autofree char *id = safeguard_record_hyphenate (safeguard_node_say (event, "type"));

      if (!is_skipped (file, event) && (type == NULL || g_strcmp0 (id, type) == 0))
        return event;
    }

  return NULL;
}

/* @leading is NULL, unless @event gets the file's own members too. */
static gboolean
import_event (SafeguardAreaRecord *record,
              const SafeguardNode *event,
              const EventWithHead *leading,
              GError **error)
{
  gboolean is_guess = FALSE;
  g_autoptr (SafeguardDocument) divided
      = safeguard_agencies_divide (record, safeguard_node_say (event, "type"), event, &is_guess);
  const SafeguardNode *fields = divided != NULL ? safeguard_document_get_root (divided) : event;

  if (leading == NULL || event->kind != SAFEGUARD_NODE_MAP)
    return safeguard_area_record_import (record, fields, error);

  EventWithHead with_head = {fields, leading->file, leading->origin, leading->head};

  return safeguard_area_record_import_written (record, write_with_head, &with_head, error);
}

gboolean
safeguard_acts_convert (SafeguardAreaRecord *record,
                        const SafeguardActsFile *file,
                        const char *const *head,
                        const char *first,
                        GError **error)
{
  const SafeguardNode *events = file->events;

  if (events == NULL || events->kind != SAFEGUARD_NODE_LIST)
    return safeguard_field_error (
        error, events == NULL ? SAFEGUARD_ERROR_MISSING_KEY : SAFEGUARD_ERROR_WRONG_TYPE, "events",
        NULL, "the file must have a list called 'events'");

  EventWithHead leading = {safeguard_acts_find_first (file, first), file->root, file->origin, head};

  if (leading.event == NULL)
    leading.event = safeguard_acts_find_first (file, NULL);
  SAFEGUARD_NODE_FOREACH (event, events)
    if (!is_skipped (file, event)
        && !import_event (record, event, event == leading.event ? &leading : NULL, error))
      return FALSE;

  return TRUE;
}

void
safeguard_acts_add_types (const SafeguardProcedure *procedure, GStrvBuilder *out)
{
  for (guint i = 0; procedure != NULL && i < safeguard_procedure_get_n_acts (procedure); i++)
    g_strv_builder_add (out, safeguard_procedure_get_act (procedure, i)->id);
}
