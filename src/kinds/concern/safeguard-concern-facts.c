/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the facts in one entry of a concern. */
#include "safeguard-concern-internal.h"
#include "area/safeguard-area-record-private.h"
#include "kinds/common/safeguard-stored-note-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-whole-number-private.h"

#define UNKNOWN "unknown"

static gboolean
is_flag (const SafeguardFacts *facts, int fact)
{
  return facts != NULL && fact != SAFEGUARD_NO_FACT
         && safeguard_vocabulary_get_fact (safeguard_facts_get_vocabulary (facts), (guint)fact)
                    ->type
                == SAFEGUARD_FACT_FLAG;
}

SafeguardTruth
safeguard_concern_get_truth (const SafeguardFacts *facts, int fact)
{
  return is_flag (facts, fact) ? safeguard_facts_get_flag (facts, (guint)fact)
                               : SAFEGUARD_TRUTH_UNKNOWN;
}

void
safeguard_concern_set_truth (SafeguardFacts *facts, int fact, SafeguardTruth truth)
{
  if (!is_flag (facts, fact))
    return;
  safeguard_facts_clear (facts, (guint)fact);
  if (truth != SAFEGUARD_TRUTH_UNKNOWN)
    safeguard_facts_set_flag (facts, (guint)fact, truth == SAFEGUARD_TRUTH_PRESENT, NULL);
}

void
safeguard_concern_copy_fact (SafeguardFacts *to, const SafeguardFacts *from, guint fact)
{
  SafeguardFactType type
      = safeguard_vocabulary_get_fact (safeguard_facts_get_vocabulary (from), fact)->type;
  gint64 value;

  safeguard_facts_clear (to, fact);
  if (type == SAFEGUARD_FACT_FLAG)
    safeguard_concern_set_truth (to, (int)fact, safeguard_facts_get_flag (from, fact));
  else if (type == SAFEGUARD_FACT_NUMBER && safeguard_facts_get_value (from, fact, &value))
    safeguard_facts_set_number (to, fact, value, NULL);
  else if (safeguard_facts_get_value (from, fact, &value))
    safeguard_facts_set_choice (to, fact, (guint)value, NULL);
}

gboolean
safeguard_concern_is_outcome (const SafeguardConcernFile *file, guint fact)
{
  return safeguard_signs_is_outcome (safeguard_duties_peek_signs (file->thresholds->duties),
                                     (int)fact, SAFEGUARD_NO_FACT);
}

void
safeguard_concern_add_signs (const SafeguardConcernFile *file,
                             SafeguardFacts *to,
                             const SafeguardFacts *from)
{
  SAFEGUARD_FACTS_FOREACH (fact, from)
    if (safeguard_concern_get_truth (from, (int)fact) != SAFEGUARD_TRUTH_ABSENT
        && !safeguard_concern_is_outcome (file, fact))
      safeguard_concern_copy_fact (to, from, fact);
}

/* A pack's own value comes before our names for a role. */
const char *
safeguard_concern_read_role (const SafeguardConcernFile *file,
                             SafeguardEvent *event,
                             const char *field)
{
  const char *role = event != NULL ? safeguard_event_peek_particular (event, field) : NULL;
  const SafeguardThresholds *rules = file->thresholds;

  if (role == NULL
      || (rules->reporter >= 0
          && safeguard_vocabulary_get_fact (rules->vocabulary, (guint)rules->reporter)->type
                 == SAFEGUARD_FACT_CHOICE
          && safeguard_vocabulary_find_value (rules->vocabulary, (guint)rules->reporter, role)
                 >= 0))
    return role;
  return safeguard_reporter_is_known (role) ? safeguard_reporter_understand (role) : NULL;
}

typedef struct
{
  SafeguardConcernFile *file;
  SafeguardConcernEntry *entry;
  SafeguardThresholds *rules;
  SafeguardFacts *facts;
} Reader;

static SafeguardFacts *
get_facts (Reader *self)
{
  if (self->facts == NULL)
    self->facts = safeguard_facts_new (self->rules->vocabulary);
  return self->facts;
}

/* A sign that a correction added is a report from the time of the correction. */
static void
note_field (Reader *self, const char *field)
{
  SafeguardConcernEntry *entry = self->entry;

  if (safeguard_event_peek_recorded (entry->entry.event) != G_MININT64)
    entry->reported
        = MAX (entry->reported,
               safeguard_entry_order_find (safeguard_entry_order_peek (self->file->result),
                                           entry->entry.event, field)
                   .number);
}

static gboolean
set_value (Reader *self, const char *name, const char *value)
{
  int fact = safeguard_vocabulary_understand (self->rules->vocabulary, name),
      answer = safeguard_word_to_answer (value);
  gint64 number;

  if (fact == SAFEGUARD_NO_FACT)
    return g_str_equal (value, UNKNOWN);

  SafeguardFactType type
      = safeguard_vocabulary_get_fact (self->rules->vocabulary, (guint)fact)->type;

  if (type == SAFEGUARD_FACT_FLAG && answer >= 0)
    {
      if (safeguard_concern_get_truth (get_facts (self), fact) != SAFEGUARD_TRUTH_PRESENT)
        safeguard_concern_set_truth (
            self->facts, fact, answer == 1 ? SAFEGUARD_TRUTH_PRESENT : SAFEGUARD_TRUTH_ABSENT);
      if (answer == 1)
        note_field (self, name);
      return TRUE;
    }
  if (type == SAFEGUARD_FACT_CHOICE
          ? safeguard_facts_set_named (get_facts (self), (guint)fact, value, NULL)
          : type == SAFEGUARD_FACT_NUMBER
                && safeguard_whole_number_parse (value, G_MININT64, G_MAXINT64, &number)
                && safeguard_facts_set_number (get_facts (self), (guint)fact, number, NULL))
    {
      /* The age is worked out for each date. */
      if (type == SAFEGUARD_FACT_NUMBER && g_str_equal (name, SAFEGUARD_FIELD_AGE))
        safeguard_facts_clear (self->facts, (guint)fact);
      return TRUE;
    }
  if (!g_str_equal (value, UNKNOWN))
    return FALSE;
  if (self->entry->unknown == NULL)
    self->entry->unknown = g_array_new (FALSE, FALSE, sizeof (guint));
  if (self->rules == self->file->thresholds)
    g_array_append_val (self->entry->unknown, fact);
  return TRUE;
}

/* Call this if the current rules lack @fact. The entry then keeps the rules of its own date, if
 * they have it. */
static void
try_earlier_rules (Reader *self, const char *fact)
{
  SafeguardConcernEntry *entry = self->entry;

  if (entry->rules != self->file->thresholds)
    return;
  if (entry->earlier == NULL)
    entry->earlier = safeguard_result_find_earlier_policy (self->file->result, entry->entry.event);

  SafeguardThresholds *rules
      = entry->earlier != NULL ? safeguard_policy_get_thresholds (entry->earlier, NULL) : NULL;

  if (rules != NULL && safeguard_vocabulary_find (rules->vocabulary, fact) != SAFEGUARD_NO_FACT)
    entry->rules = rules;
}

/* @value is NULL if it is not text. */
static void
leave_out (Reader *self, const char *name, const char *value)
{
  SafeguardConcernEntry *entry = self->entry;

  try_earlier_rules (self, name);
  /* A fact of an earlier council or edition counts under its own rules. */
  if (self->rules != self->file->thresholds
      || (entry->rules != self->rules
          && safeguard_vocabulary_find (entry->rules->vocabulary, name) != SAFEGUARD_NO_FACT))
    return;

  g_autofree char *field
      = entry->earlier != NULL && g_str_equal (name, "indicators")
            ? g_strdup ("'indicators'")
            : safeguard_facts_warn_of_unread (self->file->result, entry->entry.event, name);

  /* It may be a sign of harm under a name that these rules do not know. */
  if (entry->not_understood == NULL && (value == NULL || safeguard_word_to_answer (value) != 0))
    entry->not_understood = g_steal_pointer (&field);
}

/* Whether @id is that of an entry, even one that was removed. Other text may describe harm. */
static gboolean
names_entry (const SafeguardConcernFile *file, const char *id)
{
  const GPtrArray *log = file->result->log;

  if (g_hash_table_contains (file->by_id, id))
    return TRUE;
  for (guint i = 0; i < log->len; i++)
    if (g_strcmp0 (safeguard_event_get_id (log->pdata[i]), id) == 0)
      return TRUE;

  return FALSE;
}

/* Returns FALSE if the answer is not understood. @text is NULL if it is not a single value. */
static gboolean
read_answer (Reader *self, SafeguardEvent *event, const char *field, const char *text)
{
  static const char *const read_elsewhere[] = {SAFEGUARD_FIELD_BIRTH,
                                               SAFEGUARD_FIELD_EXPECTED_BIRTH,
                                               SAFEGUARD_FIELD_AGAIN,
                                               "indicators",
                                               "topics",
                                               NULL};
  gboolean is_role
      = g_str_equal (field, SAFEGUARD_FACT_REPORTER) || g_str_equal (field, SAFEGUARD_FIELD_KEEPER);

  if (is_role)
    return g_strcmp0 (text, UNKNOWN) == 0
           || safeguard_concern_read_role (self->file, event, field) != NULL;
  if (g_strv_contains (read_elsewhere, field))
    return TRUE;
  if (text == NULL)
    return FALSE;
  if (g_str_equal (field, SAFEGUARD_FIELD_NOTE)
      && safeguard_event_is_of_type (event, SAFEGUARD_EVENT_OBSERVED))
    return names_entry (self->file, text);
  return set_value (self, field, text);
}

static void
read_answers (Reader *self, SafeguardEvent *event)
{
  gboolean is_empty = safeguard_event_is_of_type (event, SAFEGUARD_EVENT_FACTS)
                      && self->rules == self->file->thresholds;

  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (event, NULL))
    {
      const char *text = value->kind == SAFEGUARD_NODE_SCALAR ? value->text : NULL;

      if (g_str_has_prefix (value->key, "x-")
          || g_str_equal (value->key, SAFEGUARD_FIELD_RECORDED_BY)
          || safeguard_value_is_empty (value))
        continue;
      is_empty = FALSE;

      gboolean is_understood = read_answer (self, event, value->key, text);

      if (!is_understood)
        leave_out (self, value->key, text);
    }
  if (is_empty)
    safeguard_case_events_warn_of_empty (self->file->result, event);
}

static void
read_indicators (Reader *self)
{
  const GArray *seen = self->entry->seen;

  for (guint i = 0; seen != NULL && i < seen->len; i++)
    safeguard_observation_imply (&g_array_index (seen, SafeguardObservation, i), self->rules,
                                 get_facts (self));
  if (!safeguard_observed_check (self->entry->entry.event, self->entry->rules, NULL))
    leave_out (self, "indicators", NULL);
  note_field (self, "indicators");
}

/* Such as `neglect`, or `child-found-or-returned`. */
static void
read_named_event (Reader *self, const char *type)
{
  gconstpointer rule = self->entry->entry.rule;
  const char *ended = safeguard_casework_rule_get_text (rule, "ends");
  SafeguardVocabulary *vocabulary = self->rules->vocabulary;
  int fact = rule != NULL ? safeguard_vocabulary_find (vocabulary, type)
                          : safeguard_vocabulary_understand (vocabulary, type);

  if (rule == NULL && !safeguard_is_case_event (type)
      && !safeguard_concern_check_type (self->rules, type, NULL))
    try_earlier_rules (self, type);
  SAFEGUARD_NODE_FOREACH (name, safeguard_casework_rule_get (rule, "reports"))
    safeguard_concern_set_truth (get_facts (self),
                                 safeguard_vocabulary_find (vocabulary, name->text),
                                 SAFEGUARD_TRUTH_PRESENT);
  if (ended != NULL)
    safeguard_concern_set_truth (get_facts (self), safeguard_vocabulary_find (vocabulary, ended),
                                 SAFEGUARD_TRUTH_ABSENT);
  if (fact != SAFEGUARD_NO_FACT
      && (safeguard_duties_is_grave (self->rules->duties, (guint)fact)
          || safeguard_thresholds_is_sign (self->rules, type)
          || safeguard_signs_is_outcome (safeguard_duties_peek_signs (self->rules->duties), fact,
                                         SAFEGUARD_NO_FACT)))
    safeguard_concern_set_truth (get_facts (self), fact, SAFEGUARD_TRUTH_PRESENT);
}

static void
read_note (Reader *self, SafeguardEvent *event)
{
  const SafeguardNode *fields = safeguard_event_peek_payload (event, NULL);

  self->entry->note = safeguard_stored_note_load_under (self->file->result->context.policy,
                                                        self->rules->vocabulary, fields);
  note_field (self, SAFEGUARD_FIELD_NOTE_TEXT);
  if (safeguard_stored_note_is_unclear (self->rules->vocabulary, fields))
    {
      g_autofree char *date = safeguard_moment_to_text (safeguard_event_peek_moment (event));

      self->entry->not_understood = g_strdup_printf ("the note of %s", date);
    }
}

static SafeguardFacts *
read_event (Reader self)
{
  SafeguardEvent *event = self.entry->entry.event;
  const char *type = self.entry->entry.type;

  if (g_str_equal (type, SAFEGUARD_EVENT_NOTE))
    read_note (&self, event);
  else if (g_str_equal (type, SAFEGUARD_EVENT_FACTS))
    read_answers (&self, event);
  else if (g_str_equal (type, SAFEGUARD_EVENT_OBSERVED))
    {
      read_answers (&self, event);
      read_indicators (&self);
    }
  else if (g_str_equal (type, SAFEGUARD_EVENT_NOTE_REVIEWED))
    {
      SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (event, NULL))
        if (safeguard_note_review_says (value, SAFEGUARD_REVIEW_CONFIRMED)
            && !set_value (&self, value->key, "yes"))
          leave_out (&self, value->key, NULL);
    }
  else if (g_str_equal (type, SAFEGUARD_EVENT_JUDGEMENT))
    {
      note_field (&self, "duty");
      note_field (&self, "level");
    }
  else if (self.entry->entry.tick == NULL)
    read_named_event (&self, type);
  return self.facts;
}

void
safeguard_concern_read_facts (SafeguardConcernFile *file, SafeguardConcernEntry *entry)
{
  entry->facts = read_event ((Reader){file, entry, file->thresholds});
}

SafeguardFacts *
safeguard_concern_read_old_facts (SafeguardConcernFile *file, SafeguardConcernEntry *entry)
{
  return read_event (
      (Reader){file, entry, entry->rules, safeguard_facts_new (entry->rules->vocabulary)});
}
