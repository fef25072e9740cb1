/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The events that concerns and incidents share. They fill in any SafeguardCase. */
#include "safeguard-common-internal.h"
#include "safeguard-stored-note-private.h"

#include <string.h>

#include "area/safeguard-area-record-private.h"
#include "safeguard-policy-private.h"

gboolean
safeguard_is_case_event (const char *type)
{
  return strcmp (type, SAFEGUARD_EVENT_FACTS) == 0 || strcmp (type, SAFEGUARD_EVENT_NOTE) == 0
         || strcmp (type, SAFEGUARD_EVENT_NOTE_REVIEWED) == 0;
}

SafeguardFields *
safeguard_note_event_describe (gboolean in_concern)
{
  SafeguardFields *fields = safeguard_fields_for (SAFEGUARD_EVENT_NOTE, "Add a note");

  safeguard_fields_add (fields, SAFEGUARD_FIELD_NOTE_TEXT, "What have you seen or been told?",
                        SAFEGUARD_FIELD_TEXT)
      ->is_required = TRUE;
  if (in_concern)
    safeguard_fields_add (fields, SAFEGUARD_FIELD_FROM_CHILD, "Are these the child's own words?",
                          SAFEGUARD_FIELD_BOOLEAN);

  SafeguardField *suggested = safeguard_fields_add (fields, SAFEGUARD_FIELD_SUGGESTED,
                                                    "Suggested facts", SAFEGUARD_FIELD_ANY);

  suggested->is_derived = suggested->is_merged = TRUE;
  safeguard_fields_add (fields, SAFEGUARD_FIELD_NOTE_SOURCE, "Source of the suggestions",
                        SAFEGUARD_FIELD_TEXT)
      ->is_hidden = TRUE;
  safeguard_fields_add (fields, SAFEGUARD_FIELD_READING, "Other findings", SAFEGUARD_FIELD_ANY)
      ->is_derived = TRUE;

  return fields;
}

SafeguardFields *
safeguard_case_events_describe (const SafeguardContext *context, const char *type)
{
  if (strcmp (type, SAFEGUARD_EVENT_FACTS) == 0)
    return safeguard_facts_event_describe (context->policy);

  return strcmp (type, SAFEGUARD_EVENT_NOTE) == 0 ? safeguard_note_event_describe (FALSE)
                                                  : safeguard_note_review_describe (context);
}

gboolean
safeguard_case_events_complete (const SafeguardContext *context,
                                const SafeguardFields *fields,
                                const SafeguardNode *given,
                                SafeguardJson *json,
                                GError **error)
{
  if (strcmp (fields->type, SAFEGUARD_EVENT_NOTE_REVIEWED) == 0)
    return safeguard_note_review_complete (context, given, json, error);
  if (strcmp (fields->type, SAFEGUARD_EVENT_NOTE) != 0)
    return TRUE;

  const char *text = safeguard_node_say (given, SAFEGUARD_FIELD_NOTE_TEXT);
  const SafeguardVocabulary *vocabulary = safeguard_policy_peek_vocabulary (context->policy);
  gboolean is_read = safeguard_text_reading_is_on (context->policy);

  if (!safeguard_stored_note_check (SAFEGUARD_FIELD_NOTE_TEXT, text, error)
      || !safeguard_stored_note_check_supplied (vocabulary, given, error))
    return FALSE;
  if (!is_read && safeguard_fields_find (fields, SAFEGUARD_FIELD_NEW_CONCERN) != NULL
      && safeguard_node_get (given, SAFEGUARD_FIELD_NEW_CONCERN) == NULL)
    safeguard_json_add_boolean (json, SAFEGUARD_FIELD_NEW_CONCERN, TRUE);
  safeguard_stored_note_write (vocabulary, is_read ? text : NULL, given, NULL, json);

  return TRUE;
}

gboolean
safeguard_case_events_check (const SafeguardContext *context,
                             SafeguardEvent *event,
                             SafeguardEvent *replaced,
                             GError **error)
{
  const char *type = event != NULL ? safeguard_event_get_event_type (event) : "";

  if (strcmp (type, SAFEGUARD_EVENT_FACTS) == 0)
    return safeguard_event_check_role (context->policy, event, SAFEGUARD_FACT_REPORTER, error);

  return strcmp (type, SAFEGUARD_EVENT_NOTE_REVIEWED) != 0
         || safeguard_note_review_check (context, event, error);
}

static gboolean
has_notes (const GPtrArray *events)
{
  for (guint i = 0; i < events->len; i++)
    if (g_strv_contains (
            (const char *const[]){SAFEGUARD_EVENT_NOTE, SAFEGUARD_EVENT_NOTE_REVIEWED, NULL},
            safeguard_event_get_event_type (events->pdata[i])))
      return TRUE;

  return FALSE;
}

static void
apply_events (SafeguardFactsFill fill, const GPtrArray *events)
{
  GPtrArray **reviews = &safeguard_common_state (fill.result)->note_reviews;

  for (guint i = 0; i < events->len; i++)
    safeguard_facts_fill_event (&fill, events->pdata[i]);
  if (!has_notes (events))
    safeguard_facts_fill_finish (&fill);
  else if (*reviews != NULL)
    g_ptr_array_extend_and_steal (*reviews, safeguard_case_notes_fill (&fill, events));
  else
    *reviews = safeguard_case_notes_fill (&fill, events);
}

SafeguardStatements *
safeguard_case_events_fill_part (SafeguardResult *result,
                                 SafeguardCase *record,
                                 const GPtrArray *events)
{
  SafeguardFactsFill fill = {result, record, safeguard_statements_new (result)};

  apply_events (fill, events);

  return fill.statements;
}

static void
take_statements (SafeguardResult *result, SafeguardStatements *statements)
{
  SafeguardCommonState *state = safeguard_common_state (result);

  g_clear_pointer (&state->statements, safeguard_statements_free);
  state->statements = statements;
}

void
safeguard_case_events_fill (SafeguardResult *result, SafeguardCase *record)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  g_autoptr (GPtrArray) sorted
      = events->len > 1 ? safeguard_history_sort_events (result->context.history) : NULL;
  SafeguardFactsFill fill = {result, record, safeguard_statements_new (result)};

  g_clear_pointer (&safeguard_common_state (result)->note_reviews, g_ptr_array_unref);
  take_statements (result, fill.statements);
  apply_events (fill, sorted != NULL ? sorted : events);
}

void
safeguard_case_events_fill_quietly (SafeguardResult *result, SafeguardCase *record)
{
  GPtrArray *warnings = g_steal_pointer (&result->warnings);

  safeguard_case_events_fill (result, record);
  g_clear_pointer (&safeguard_common_state (result)->note_reviews, g_ptr_array_unref);
  g_clear_pointer (&result->warnings, g_ptr_array_unref);
  result->warnings = warnings;
}

void
safeguard_case_events_join_parts (SafeguardResult *result, const GPtrArray *parts)
{
  take_statements (result, safeguard_statements_join (result, parts));
}

const SafeguardStatements *
safeguard_case_events_peek_statements (SafeguardResult *result)
{
  return safeguard_common_state (result)->statements;
}

char *
safeguard_case_events_describe_repeats (SafeguardResult *result)
{
  const SafeguardStatements *asked = safeguard_common_state (result)->asked_statements;
  const SafeguardStatements *statements
      = asked != NULL ? asked : safeguard_case_events_peek_statements (result);
  g_autoptr (GPtrArray) repeats
      = statements != NULL ? safeguard_statements_list_repeats (statements) : NULL;

  if (repeats == NULL || repeats->len == 0)
    return NULL;

  const SafeguardVocabulary *vocabulary = safeguard_policy_peek_vocabulary (result->context.policy);
  const SafeguardFactEntry *first = repeats->pdata[0];
  g_autofree const char **ids = g_new0 (const char *, repeats->len + 1);

  for (guint i = 0; i < repeats->len; i++)
    ids[i] = safeguard_vocabulary_get_ids (
        vocabulary)[((SafeguardFactEntry *)repeats->pdata[i])->fact];

  g_autofree char *names = safeguard_vocabulary_name_facts (vocabulary, ids);
  g_autofree char *date
      = safeguard_moment_to_text (safeguard_event_peek_moment (first->entry.event));

  return g_strdup_printf ("An entry dated %s repeats an earlier report: %s. "
                          "Answer no only if nothing new has happened.",
                          date, names);
}

void
safeguard_case_events_warn_of_empty (SafeguardResult *result, SafeguardEvent *event)
{
  /* Converting a file can leave an empty event, which nobody entered. */
  if (safeguard_event_peek_recorded (event) != G_MININT64)
    safeguard_unused_events_add (result, event,
                                 "it has no answers. Add the answers, or retract it");
}

gboolean
safeguard_case_events_need_review (SafeguardResult *result)
{
  const GPtrArray *reviews = safeguard_common_state (result)->note_reviews;

  return reviews != NULL && reviews->len > 0;
}

static void
add_steps (SafeguardResult *result, gboolean has_children, const char *asked, GPtrArray *out)
{
  const GPtrArray *reviews = safeguard_common_state (result)->note_reviews;
  g_autoptr (SafeguardFields) facts = safeguard_facts_event_describe_step (result);
  const char *key = has_children ? "incident/child-note-step" : "incident/note-step";
  g_autoptr (SafeguardFields) note = safeguard_fields_find_kept (result->context.policy, key);

  if (note == NULL)
    {
      note = safeguard_note_event_describe (FALSE);
      if (has_children)
        safeguard_fields_add_child (note);
      safeguard_fields_keep (result->context.policy, key, note);
    }
  if (has_children)
    safeguard_fields_add_child (facts)->preset = g_strdup (asked);
  for (guint i = 0; reviews != NULL && i < reviews->len; i++)
    safeguard_result_add_step (result, out, reviews->pdata[i], NULL);
  safeguard_result_add_step (result, out, facts, NULL);
  safeguard_result_add_step (result, out, note, NULL);
}

void
safeguard_case_events_add_steps (SafeguardResult *result, GPtrArray *out)
{
  add_steps (result, FALSE, NULL, out);
}

void
safeguard_case_events_add_child_steps (SafeguardResult *result, const char *asked, GPtrArray *out)
{
  add_steps (result, TRUE, asked, out);
}

void
safeguard_case_events_add_types (GStrvBuilder *out)
{
  g_strv_builder_add (out, SAFEGUARD_EVENT_FACTS);
  g_strv_builder_add (out, SAFEGUARD_EVENT_NOTE);
  g_strv_builder_add (out, SAFEGUARD_EVENT_NOTE_REVIEWED);
}
