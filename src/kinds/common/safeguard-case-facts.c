/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives the event `facts` its fields, and applies its answers to a concern or an incident. */
#include "safeguard-common-internal.h"
#include "safeguard-stored-note-private.h"

#include <string.h>

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-hint-private.h"
#include "safeguard-list-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-reporter-private.h"
#include "safeguard-whole-number-private.h"

#define TITLE "Record what is known"
#define KEPT_AS "case/facts"
#define UNKNOWN "unknown"

/* --- fields */

char *
safeguard_fact_make_title (const SafeguardVocabulary *vocabulary, guint fact)
{
  const char *ask = safeguard_vocabulary_get_fact (vocabulary, fact)->ask;
  g_autofree char *name = ask == NULL ? safeguard_vocabulary_name_fact (vocabulary, fact) : NULL;

  return ask != NULL ? g_strdup (ask) : safeguard_summary_make_sentence (name);
}

static void
add_roles (SafeguardField *field)
{
  const char *role, *title;

  for (guint i = 0; (role = safeguard_reporter_get_nth (i, &title)) != NULL; i++)
    safeguard_field_add_choice (field, role, title);
}

static gboolean
has_choice (const SafeguardField *field, const char *value)
{
  return field->choices != NULL
         && g_ptr_array_find_with_equal_func (field->choices, value, g_str_equal, NULL);
}

static SafeguardField *
add_field (SafeguardFields *fields, const SafeguardVocabulary *vocabulary, guint fact)
{
  static const SafeguardFieldType types[] = {[SAFEGUARD_FACT_FLAG] = SAFEGUARD_FIELD_ANSWER,
                                             [SAFEGUARD_FACT_NUMBER] = SAFEGUARD_FIELD_INTEGER,
                                             [SAFEGUARD_FACT_CHOICE] = SAFEGUARD_FIELD_CHOICE};
  const SafeguardFactDeclaration *declared = safeguard_vocabulary_get_fact (vocabulary, fact);
  g_autofree char *title = safeguard_fact_make_title (vocabulary, fact);
  guint n = fields->fields->len;
  SafeguardField *field = safeguard_fields_add (fields, declared->id, title, types[declared->type]);

  if (fields->fields->len == n)
    return field;
  field->description = g_strdup (declared->help);
  field->is_open = declared->type == SAFEGUARD_FACT_NUMBER
                   || strcmp (declared->id, SAFEGUARD_FACT_REPORTER) == 0;
  if (declared->type == SAFEGUARD_FACT_NUMBER)
    {
      field->min = declared->least;
      field->max = declared->most;
    }
  if (declared->type != SAFEGUARD_FACT_CHOICE)
    return field;
  if (strcmp (declared->id, SAFEGUARD_FACT_REPORTER) == 0)
    add_roles (field);
  for (const char *const *value = declared->values; *value != NULL; value++)
    {
      if (has_choice (field, *value))
        continue;

      g_autofree char *words = safeguard_summary_make_sentence (*value);

      safeguard_field_add_choice (
          field, *value, g_ascii_isdigit (*words) ? words : g_strdelimit (words, "-", ' '));
    }
  safeguard_field_add_choice (field, UNKNOWN, "Not known");

  return field;
}

static SafeguardField *
add_again (SafeguardFields *fields)
{
  return safeguard_fields_add (fields, SAFEGUARD_FIELD_AGAIN, SAFEGUARD_ASK_AGAIN,
                               SAFEGUARD_FIELD_ANSWER);
}

void
safeguard_fields_add_facts (SafeguardFields *fields, SafeguardPolicy *policy)
{
  const SafeguardVocabulary *vocabulary = safeguard_policy_peek_vocabulary (policy);

  for (guint i = 0; i < safeguard_vocabulary_get_n_facts (vocabulary); i++)
    add_field (fields, vocabulary, i);
  SAFEGUARD_NODE_FOREACH (id, safeguard_form_defaults_get ("not-about-a-child"))
    {
      SafeguardField *field = safeguard_fields_find (fields, id->text);

      if (field != NULL)
        field->is_hidden = TRUE;
    }
  safeguard_fields_add (fields, SAFEGUARD_FACT_REPORTER, "Who is reporting the concern?",
                        SAFEGUARD_FIELD_TEXT);
  add_again (fields);
  for (guint i = 0; i < safeguard_vocabulary_get_n_facts (vocabulary); i++)
    {
      const SafeguardFactDeclaration *declared = safeguard_vocabulary_get_fact (vocabulary, i);

      for (const char *const *also = declared->also; also != NULL && *also != NULL; also++)
        if (safeguard_vocabulary_find (vocabulary, *also) == (int)i)
          safeguard_fields_add_alias (fields, *also, safeguard_fields_find (fields, declared->id));
    }
}

SafeguardFields *
safeguard_facts_event_make_fields (SafeguardPolicy *policy)
{
  SafeguardFields *fields = safeguard_fields_for (SAFEGUARD_EVENT_FACTS, TITLE);

  fields->unknown_field = SAFEGUARD_ERROR_UNKNOWN_FACT;
  safeguard_fields_add_facts (fields, policy);
  return fields;
}

SafeguardFields *
safeguard_facts_event_describe (SafeguardPolicy *policy)
{
  SafeguardFields *fields = safeguard_fields_find_kept (policy, KEPT_AS);

  return fields != NULL
             ? fields
             : safeguard_fields_keep (policy, KEPT_AS, safeguard_facts_event_make_fields (policy));
}

SafeguardField *
safeguard_fields_add_child (SafeguardFields *fields)
{
  return safeguard_fields_add (fields, SAFEGUARD_FIELD_CHILD,
                               "Which child? Use an id such as A or B, not a name",
                               SAFEGUARD_FIELD_TEXT);
}

SafeguardFields *
safeguard_facts_event_describe_step (SafeguardResult *result)
{
  const SafeguardVocabulary *vocabulary = safeguard_policy_peek_vocabulary (result->context.policy);
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  g_autoptr (GListModel) questions = safeguard_ruling_get_questions (SAFEGUARD_RULING (result));
  SafeguardFields *fields = safeguard_fields_for (SAFEGUARD_EVENT_FACTS, TITLE);
  int fact = safeguard_vocabulary_find (vocabulary, SAFEGUARD_FACT_DANGER);

  if (fact != SAFEGUARD_NO_FACT && safeguard_text_danger_is_unchecked (&result->context))
    add_field (fields, vocabulary, (guint)fact);
  for (guint i = 0; i < g_list_model_get_n_items (questions); i++)
    {
      const char *id = safeguard_question_get_fact (safeguard_list_peek (questions, i));

      if (id != NULL && (fact = safeguard_vocabulary_find (vocabulary, id)) != SAFEGUARD_NO_FACT)
        add_field (fields, vocabulary, (guint)fact);
      else if (g_strcmp0 (id, SAFEGUARD_FIELD_AGAIN) == 0)
        add_again (fields)->description = safeguard_case_events_describe_repeats (result);
    }
  if (fields->fields->len > 1)
    return fields;

  /* With nothing left to ask, the form is for new danger and for facts that have changed. */
  if ((fact = safeguard_vocabulary_find (vocabulary, SAFEGUARD_FACT_DANGER)) != SAFEGUARD_NO_FACT)
    add_field (fields, vocabulary, (guint)fact);
  for (guint i = 0; i < events->len; i++)
    if (strcmp (safeguard_event_get_event_type (events->pdata[i]), SAFEGUARD_EVENT_FACTS) == 0)
      SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (events->pdata[i], NULL))
        if ((fact = safeguard_vocabulary_find (vocabulary, value->key)) != SAFEGUARD_NO_FACT)
          add_field (fields, vocabulary, (guint)fact);

  return fields;
}

/* The policy's value for @role, or -1. A pack's own value comes before our names for a role. */
static int
find_role (const SafeguardVocabulary *vocabulary, int fact, const char *role)
{
  if (fact == SAFEGUARD_NO_FACT
      || safeguard_vocabulary_get_fact (vocabulary, (guint)fact)->type != SAFEGUARD_FACT_CHOICE)
    return -1;

  int value = safeguard_vocabulary_find_value (vocabulary, (guint)fact, role);

  return value >= 0 ? value
                    : safeguard_vocabulary_find_value (vocabulary, (guint)fact,
                                                       safeguard_reporter_understand (role));
}

gboolean
safeguard_event_check_role (SafeguardPolicy *policy,
                            SafeguardEvent *event,
                            const char *field,
                            GError **error)
{
  const char *role = safeguard_event_peek_particular (event, field);
  const SafeguardVocabulary *vocabulary = safeguard_policy_peek_vocabulary (policy);

  return role == NULL || strcmp (role, UNKNOWN) == 0 || safeguard_reporter_is_known (role)
         || find_role (vocabulary, safeguard_vocabulary_find (vocabulary, SAFEGUARD_FACT_REPORTER),
                       role)
                >= 0
         || safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, field,
                                               "Anyone who works in children's social care, "
                                               "including a manager, is 'social-worker'.",
                                               "the role is not recognised");
}

/* --- filling in a case */

static gboolean
set_flag (SafeguardFactsFill *self,
          SafeguardEvent *event,
          const char *name,
          int fact,
          const char *value,
          SafeguardSays yes)
{
  int answer = safeguard_word_to_answer (value);

  if (answer < 0 && strcmp (value, UNKNOWN) != 0)
    return FALSE;
  safeguard_statements_add (self->statements, event, name,
                            answer == 1   ? yes
                            : answer == 0 ? SAFEGUARD_SAYS_NO
                                          : SAFEGUARD_SAYS_UNKNOWN,
                            fact);

  return TRUE;
}

static gboolean
set_again (SafeguardFactsFill *self, SafeguardEvent *event, const char *value)
{
  int answer = safeguard_word_to_answer (value);

  if (answer >= 0)
    safeguard_statements_add (self->statements, event, SAFEGUARD_FIELD_AGAIN,
                              answer == 1 ? SAFEGUARD_SAYS_AGAIN : SAFEGUARD_SAYS_NOT_AGAIN,
                              SAFEGUARD_NO_FACT);

  return answer >= 0 || strcmp (value, UNKNOWN) == 0;
}

static gboolean
set_reporter (SafeguardCase *record, int fact, const char *role)
{
  int value = find_role (safeguard_facts_get_vocabulary (record->facts), fact, role);
  gboolean is_known = safeguard_reporter_is_known (role);

  if (fact != SAFEGUARD_NO_FACT)
    safeguard_facts_clear (record->facts, (guint)fact);

  return value >= 0 ? safeguard_facts_set_choice (record->facts, (guint)fact, (guint)value, NULL)
                    : is_known || strcmp (role, UNKNOWN) == 0;
}

static gboolean
set_value (SafeguardFactsFill *self,
           SafeguardEvent *event,
           const char *name,
           const char *value,
           SafeguardSays yes)
{
  SafeguardFacts *facts = self->record->facts;
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (facts);
  int fact = safeguard_vocabulary_understand (vocabulary, name);
  gint64 number;

  if (strcmp (name, SAFEGUARD_FIELD_CHILD) == 0
      && safeguard_vocabulary_find (vocabulary, name) == SAFEGUARD_NO_FACT)
    return TRUE;
  if (strcmp (name, SAFEGUARD_FACT_REPORTER) == 0)
    return set_reporter (self->record, fact, value);
  if (fact == SAFEGUARD_NO_FACT)
    return strcmp (name, SAFEGUARD_FIELD_AGAIN) == 0 ? set_again (self, event, value)
                                                     : strcmp (value, UNKNOWN) == 0;

  SafeguardFactType type = safeguard_vocabulary_get_fact (vocabulary, (guint)fact)->type;

  if (type == SAFEGUARD_FACT_FLAG)
    return set_flag (self, event, name, fact, value, yes);
  safeguard_facts_clear (facts, (guint)fact);

  /* A choice may have its own value called "unknown". */
  gboolean is_set = type == SAFEGUARD_FACT_CHOICE
                        ? safeguard_facts_set_named (facts, (guint)fact, value, NULL)
                        : safeguard_whole_number_parse (value, G_MININT64, G_MAXINT64, &number)
                              && safeguard_facts_set_number (facts, (guint)fact, number, NULL);

  return is_set || strcmp (value, UNKNOWN) == 0;
}

void
safeguard_facts_fill_value (SafeguardFactsFill *self,
                            SafeguardEvent *event,
                            const char *name,
                            const char *value,
                            SafeguardSays yes)
{
  if (value == NULL || !set_value (self, event, name, value, yes))
    g_free (safeguard_facts_warn_of_unread (self->result, event, name));
}

char *
safeguard_facts_warn_of_unread (SafeguardResult *result, SafeguardEvent *event, const char *name)
{
  const char *shown = safeguard_field_name_safely (name);
  g_autofree char *field = shown != NULL ? g_strdup_printf ("'%s'", shown) : g_strdup ("a field");
  g_autofree char *date = safeguard_day_number_to_text (safeguard_event_peek_moment (event)->day);

  safeguard_result_take_warning (
      result,
      g_strdup_printf ("This result leaves out %s in the event '%s' on %s, because the rules in "
                       "use do not have this fact or value. Correct the entry.",
                       field, safeguard_event_get_event_type (event), date));
  return g_steal_pointer (&field);
}

void
safeguard_facts_fill_event (SafeguardFactsFill *self, SafeguardEvent *event)
{
  gboolean is_empty = TRUE;

  if (strcmp (safeguard_event_get_event_type (event), SAFEGUARD_EVENT_FACTS) != 0)
    return;
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (event, NULL))
    if (!g_str_has_prefix (value->key, "x-")
        && strcmp (value->key, SAFEGUARD_FIELD_RECORDED_BY) != 0
        && !safeguard_value_is_empty (value))
      {
        safeguard_facts_fill_value (self, event, value->key,
                                    value->kind == SAFEGUARD_NODE_SCALAR ? value->text : NULL,
                                    SAFEGUARD_SAYS_YES);
        is_empty = FALSE;
      }
  if (is_empty)
    safeguard_case_events_warn_of_empty (self->result, event);
}

void
safeguard_facts_fill_finish (SafeguardFactsFill *self)
{
  safeguard_statements_resolve (self->statements, self->record->facts);
}
