/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Puts an entry in a concern into words: its name, and what it decided. It never gives typed text.
 */
#include "safeguard-concern-internal.h"

#include <string.h>

#include "area/safeguard-area-record-private.h"
#include "safeguard-step-wording-private.h"

/* The part of `record-steps` that has a sentence for each choice, by event. */
#define CHOICES "choices"

const SafeguardWorry *
safeguard_concern_find_own_worry (const SafeguardConcernEntry *entry)
{
  for (const SafeguardWorry *worry = entry != NULL ? entry->worries : NULL; worry != NULL;
       worry = worry->next)
    if (!worry->is_combined && worry->report.meaning.severity > SAFEGUARD_SEVERITY_NONE)
      return worry;

  return NULL;
}

static gboolean
is_confirmed_note (const SafeguardConcernEntry *entry)
{
  return entry != NULL && entry->of_note != NULL && entry->of_note->confirmation != NULL;
}

char *
safeguard_concern_name_entry (SafeguardResult *result, SafeguardEvent *event)
{
  const SafeguardConcernEntry *entry = g_hash_table_lookup (
      safeguard_concern_peek_file (result)->by_id, safeguard_event_get_id (event));
  const char *type = safeguard_event_get_event_type (event);
  gboolean is_worrying = safeguard_concern_find_own_worry (entry) != NULL;

  if (g_str_equal (type, SAFEGUARD_EVENT_FACTS) || g_str_equal (type, SAFEGUARD_EVENT_OBSERVED))
    return g_strdup (is_worrying ? "Concern reported" : "Information recorded");
  if (g_str_equal (type, SAFEGUARD_EVENT_NOTE))
    return g_strdup (is_worrying || is_confirmed_note (entry) ? "Concern noted" : "Note written");
  if (g_str_equal (type, SAFEGUARD_EVENT_NOTE_REVIEWED))
    return g_strdup (is_worrying ? "Concern confirmed" : "Note checked");

  return safeguard_concern_name_event (result, type);
}

/* --- decisions */

/* What the decision with the entry number @decided knew of @report. It did not consider a later
 * correction, or our own reading of a note. (transfer full) (nullable) */
static char *
describe_report (const SafeguardConcernFile *file,
                 const SafeguardConcernEntry *report,
                 guint decided)
{
  const SafeguardWorry *worry = safeguard_concern_find_own_worry (report);

  if (safeguard_event_is_note (report->entry.event))
    return g_strdup ("a note");
  if (worry == NULL)
    return NULL;
  if (report->reported > decided)
    return g_strdup ("before it was corrected");

  return safeguard_worry_describe (file, worry);
}

/* The reports that the field @ids names. A date alone may fit two. (transfer full) (nullable) */
static char *
name_reports (SafeguardResult *result, SafeguardEvent *event, const SafeguardNode *ids)
{
  const SafeguardConcernFile *file = safeguard_concern_peek_file (result);
  guint decided = safeguard_result_find_entry (result, event, ids->key).number;
  GString *text = g_string_new (NULL);

  SAFEGUARD_NODE_FOREACH (id, ids)
    {
      const SafeguardConcernEntry *report
          = id->kind == SAFEGUARD_NODE_SCALAR ? g_hash_table_lookup (file->by_id, id->text) : NULL;

      if (report == NULL)
        continue;

      g_autofree char *date = safeguard_day_number_to_short_text (
          safeguard_event_get_day_number (report->entry.event));
      g_autofree char *what = describe_report (file, report, decided);

      g_string_append_printf (text, "%s%s", text->len > 0 ? " and " : "", date);
      if (what != NULL)
        g_string_append_printf (text, " (%s)", what);
    }

  return g_string_free (text, text->len == 0);
}

const char *
safeguard_concern_peek_chosen_name (SafeguardEvent *event, const char *field)
{
  return safeguard_event_is_of_type (event, SAFEGUARD_EVENT_JUDGEMENT)
                 && g_str_equal (field, "level")
             ? safeguard_event_peek_particular (event, "level-name")
             : NULL;
}

char *
safeguard_concern_name_choice (SafeguardResult *result,
                               SafeguardEvent *event,
                               const SafeguardNode *value)
{
  const char *chosen = safeguard_concern_peek_chosen_name (event, value->key);

  if (chosen != NULL)
    return g_strdup (chosen);

  g_autoptr (SafeguardFields) fields
      = result->kind->describe (&result->context, safeguard_event_get_event_type (event), NULL);
  const SafeguardField *field = fields != NULL ? safeguard_fields_find (fields, value->key) : NULL;
  guint place;

  if (field == NULL || field->choices == NULL
      || !g_ptr_array_find_with_equal_func (field->choices, value->text, g_str_equal, &place))
    return NULL;

  return g_strdup (field->choice_titles->pdata[place]);
}

static gboolean
is_choice (const SafeguardNode *value, const char *choice)
{
  if (value->kind != SAFEGUARD_NODE_SCALAR)
    return FALSE;

  int answer = safeguard_word_to_answer (value->text);

  return answer >= 0 ? answer == safeguard_word_to_answer (choice)
                     : g_str_equal (value->text, choice);
}

/* @key is FIELD/VALUE, or FIELD for any value. Returns NULL if @event made no such choice.
 * (transfer full) */
static char *
say_choice (SafeguardResult *result,
            SafeguardEvent *event,
            const char *type,
            const char *key,
            gboolean with_reports)
{
  const SafeguardLayers *layers = SAFEGUARD_RULING (result)->layers;
  g_auto (GStrv) parts = g_strsplit (key, "/", 2);
  const SafeguardNode *value = safeguard_event_peek_field (event, parts[0]);
  g_autofree char *name = NULL;

  if (value == NULL)
    return NULL;
  if (parts[1] != NULL)
    return is_choice (value, parts[1])
               ? safeguard_step_wording_fill (layers, CHOICES, type, key, NULL)
               : NULL;
  if (value->kind == SAFEGUARD_NODE_SCALAR)
    name = safeguard_concern_name_choice (result, event, value);
  else if (with_reports && g_str_equal (key, SAFEGUARD_FIELD_COVERS))
    name = name_reports (result, event, value);

  return name != NULL ? safeguard_step_wording_fill (layers, CHOICES, type, key,
                                                     (const char *const[]){"{choice}", name, NULL})
                      : NULL;
}

char *
safeguard_concern_say_decisions (SafeguardResult *result,
                                 SafeguardEvent *event,
                                 gboolean with_reports)
{
  const SafeguardCaseworkRule *rule = safeguard_casework_rules_find (
      safeguard_concern_peek_file (result)->rules, SAFEGUARD_CASEWORK_EVENTS,
      safeguard_event_get_event_type (event));
  const char *type = rule != NULL ? rule->id : safeguard_event_get_event_type (event);
  GString *text = g_string_new (NULL);

  /* The order is the packs', because a correction can change that of the fields. */
  SAFEGUARD_NODE_FOREACH (words, safeguard_node_get (safeguard_step_defaults_peek (CHOICES), type))
    {
      g_autofree char *sentence = say_choice (result, event, type, words->key, with_reports);

      if (sentence != NULL)
        g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "", sentence);
    }

  return g_string_free (text, text->len == 0);
}

/* --- the entry that did a task */

char *
safeguard_concern_name_outcomes (SafeguardResult *result, SafeguardEvent *event)
{
  const SafeguardConcernFile *file = safeguard_concern_peek_file (result);
  SafeguardVocabulary *vocabulary = file->thresholds->vocabulary;
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  SAFEGUARD_NODE_FOREACH (field, safeguard_event_peek_payload (event, NULL))
    {
      int fact = safeguard_vocabulary_find (vocabulary, field->key);

      if (fact != SAFEGUARD_NO_FACT && safeguard_concern_is_outcome (file, (guint)fact)
          && is_choice (field, "yes"))
        g_ptr_array_add (ids, (gpointer)field->key);
    }
  if (ids->len == 0)
    return NULL;
  g_ptr_array_add (ids, NULL);

  return safeguard_vocabulary_name_facts (vocabulary, (const char *const *)ids->pdata);
}

char *
safeguard_concern_say_entry (SafeguardResult *result, SafeguardEvent *event)
{
  /* A sign of harm in the same entry did not do the task. */
  char *outcomes = safeguard_event_is_of_type (event, SAFEGUARD_EVENT_FACTS)
                       ? safeguard_concern_name_outcomes (result, event)
                       : NULL;

  if (outcomes != NULL)
    {
      *outcomes = g_ascii_toupper (*outcomes);
      return outcomes;
    }

  g_autofree char *name = safeguard_concern_name_entry (result, event);
  g_autofree char *decisions = safeguard_concern_say_decisions (result, event, FALSE);
  char *text = g_strjoin (". ", name, decisions, NULL);

  /* A label has no full stop. */
  if (decisions != NULL && g_str_has_suffix (text, "."))
    text[strlen (text) - 1] = '\0';

  return text;
}
