/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Turns the facts and words of one of the command's older files into events. */
#include "safeguard-case-events-private.h"

#include <string.h>

#include "safeguard-area-record-private.h"
#include "safeguard-case-words-private.h"
#include "safeguard-flag-words-private.h"
#include "safeguard-note-review-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-reporter-private.h"
#include "safeguard-stored-note-private.h"

typedef struct
{
  const SafeguardVocabulary *vocabulary;
  const char *const *except;
  SafeguardIssueLog *log;
  SafeguardMoment at;
  GPtrArray *names;   /* of the facts, in the order of the file; borrowed */
  GHashTable *values; /* borrowed */
  GPtrArray *notes;
  GPtrArray *rejected;             /* borrowed */
  const char *text;                /* of the note that is being written */
  SafeguardEvent *note;            /* the note whose review is being written */
  SafeguardThresholds *thresholds; /* or NULL */
} Conversion;

static const char *
find_id (const Conversion *self, const char *name)
{
  int fact = safeguard_vocabulary_understand (self->vocabulary, name);

  return fact != SAFEGUARD_NO_FACT ? safeguard_vocabulary_get_ids (self->vocabulary)[fact] : NULL;
}

/* A name that the policy does not have is kept, and the result reports it. "Yes" comes before any
 * other answer. */
static void
add_fact (Conversion *self, const SafeguardNode *node, const char *name, const char *value)
{
  static const char *const reserved[] = {
      "id", "type", "at", "by", "recorded", SAFEGUARD_FIELD_CORRECTS, SAFEGUARD_FIELD_REASON, NULL};
  const char *id = find_id (self, name) != NULL ? find_id (self, name) : name;
  const char *earlier = g_hash_table_lookup (self->values, id);

  if (g_strv_contains (reserved, id))
    {
      safeguard_node_complain (node, self->log, SAFEGUARD_ERROR_UNKNOWN_FACT, NULL,
                               "'%s' is not a fact", id);
      return;
    }
  if (earlier == NULL)
    g_ptr_array_add (self->names, (gpointer)id);
  if (g_strcmp0 (earlier, "yes") != 0)
    g_hash_table_insert (self->values, (gpointer)id, (gpointer)value);
}

/* Whether @said, which has a hyphen, is ordinary words rather than a misspelt id. */
static gboolean
is_words (const Conversion *self, const char *said)
{
  g_autoptr (SafeguardConcern) trial
      = self->thresholds != NULL ? safeguard_concern_new (self->thresholds) : NULL;
  g_autoptr (GPtrArray) taken = NULL;

  return safeguard_words_have (said)
         || (trial != NULL && safeguard_case_add_said (SAFEGUARD_CASE (trial), said, &taken, NULL));
}

/* Anything other than an id is a person's own words, which can only suggest a fact. */
static void
add_present (Conversion *self, const SafeguardNode *node, const char *said)
{
  const char *id = find_id (self, said);
  g_autofree char *as_id = safeguard_name_to_id (said);
  gboolean is_one_word = strpbrk (said, " ,;\n") == NULL;

  if (id != NULL ? is_one_word || strcmp (id, as_id) == 0
                 : is_one_word && strchr (said, '-') != NULL && !is_words (self, said))
    add_fact (self, node, said, "yes");
  else if (*as_id != '\0')
    g_ptr_array_add (self->notes, g_strdup (said));
}

static void
add_value (Conversion *self, const SafeguardNode *node)
{
  const char *text = safeguard_node_as_text (node, self->log);
  int fact = safeguard_vocabulary_understand (self->vocabulary, node->key);
  int answer;

  if (text == NULL)
    return;
  if (strcmp (node->key, SAFEGUARD_FACT_REPORTER) == 0
      || (fact != SAFEGUARD_NO_FACT
          && safeguard_vocabulary_get_fact (self->vocabulary, (guint)fact)->type
                 != SAFEGUARD_FACT_FLAG))
    add_fact (self, node, node->key, text);
  else if (!safeguard_flag_read (text, &answer))
    {
      g_autofree char *heading = g_strdelimit (g_strdup (node->key), "_-", ' ');

      g_ptr_array_add (self->notes, g_strconcat (heading, " ", text, NULL));
    }
  else if (answer == 1 && fact == SAFEGUARD_NO_FACT)
    add_present (self, node, node->key);
  else if (answer >= 0)
    add_fact (self, node, node->key, answer == 1 ? "yes" : "no");
}

static void
read_file (Conversion *self, const SafeguardNode *file)
{
  const SafeguardNode *present = safeguard_node_get (file, "present");
  const SafeguardNode *absent = safeguard_node_get (file, "absent");
  const SafeguardNode *facts = safeguard_node_get (file, "facts");
  g_autofree const char **yes = safeguard_node_as_texts (present, self->log);
  g_autofree const char **no = safeguard_node_as_texts (absent, self->log);
  g_autofree const char **rejected
      = safeguard_node_as_texts (safeguard_node_get (file, "rejected"), self->log);

  for (guint i = 0; yes != NULL && yes[i] != NULL; i++)
    add_present (self, present, yes[i]);
  for (guint i = 0; no != NULL && no[i] != NULL; i++)
    add_fact (self, absent, no[i], "no");
  for (guint i = 0; rejected != NULL && rejected[i] != NULL; i++)
    {
      const char *id = find_id (self, rejected[i]);

      if (id != NULL && !g_ptr_array_find (self->rejected, id, NULL))
        g_ptr_array_add (self->rejected, (gpointer)id);
    }
  if (facts != NULL && safeguard_node_is_map (facts, self->log))
    SAFEGUARD_NODE_FOREACH (value, facts)
      add_value (self, value);
  if (safeguard_node_get (file, SAFEGUARD_FACT_REPORTER) != NULL)
    add_value (self, safeguard_node_get (file, SAFEGUARD_FACT_REPORTER));
}

static void
begin_event (const Conversion *self, const char *type, SafeguardJson *json)
{
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "type", type);
  safeguard_json_add_moment (json, "at", &self->at);
}

static void
write_facts (gpointer conversion, SafeguardJson *json)
{
  const Conversion *self = conversion;

  begin_event (self, SAFEGUARD_EVENT_FACTS, json);
  for (guint i = 0; i < self->names->len; i++)
    {
      const char *name = self->names->pdata[i];
      const char *value = g_hash_table_lookup (self->values, name);

      if (self->except == NULL || !g_strv_contains (self->except, name)
          || strcmp (value, "yes") != 0)
        safeguard_json_add_text (json, name, value);
    }
  safeguard_json_end_object (json);
}

static void
write_note (gpointer conversion, SafeguardJson *json)
{
  const Conversion *self = conversion;

  begin_event (self, SAFEGUARD_EVENT_NOTE, json);
  safeguard_json_add_text (json, SAFEGUARD_FIELD_NOTE_TEXT, self->text);
  safeguard_stored_note_write (self->vocabulary, self->text, json);
  safeguard_json_end_object (json);
}

static void
write_review (gpointer conversion, SafeguardJson *json)
{
  const Conversion *self = conversion;
  g_autofree char *checksum = safeguard_note_get_checksum (self->note);
  g_autoptr (SafeguardNotes) note = safeguard_stored_note_load (
      self->vocabulary, safeguard_event_peek_payload (self->note, NULL));

  begin_event (self, SAFEGUARD_EVENT_NOTE_REVIEWED, json);
  safeguard_json_add_text (json, SAFEGUARD_FIELD_NOTE, safeguard_event_get_id (self->note));
  for (guint i = 0; i < self->rejected->len; i++)
    if (safeguard_note_can_review (note, self->rejected->pdata[i]))
      safeguard_json_add_text (json, self->rejected->pdata[i], SAFEGUARD_REVIEW_REJECTED);
  safeguard_json_add_text (json, SAFEGUARD_FIELD_NOTE_CHECKSUM, checksum);
  safeguard_json_end_object (json);
}

static gboolean
import_note (Conversion *self, SafeguardAreaRecord *record, GError **error)
{
  const GPtrArray *stored = SAFEGUARD_RECORD (record)->events;

  if (!safeguard_stored_note_check ("present", self->text, error)
      || !safeguard_area_record_import_written (record, write_note, self, error))
    return FALSE;
  self->note = stored->pdata[stored->len - 1];

  return self->rejected->len == 0
         || safeguard_area_record_import_written (record, write_review, self, error);
}

gboolean
safeguard_case_events_convert (SafeguardAreaRecord *record,
                               const SafeguardNode *file,
                               SafeguardMoment at,
                               const char *const *except,
                               GError **error)
{
  g_autoptr (SafeguardPolicy) policy = safeguard_area_get_policy (record->area, at.day, NULL);

  if (policy == NULL && (policy = safeguard_area_find_policy (record->area, NULL, error)) == NULL)
    return FALSE;

  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  g_autoptr (GHashTable) values = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GPtrArray) notes = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) rejected = g_ptr_array_new ();
  Conversion self = {safeguard_policy_peek_vocabulary (policy),
                     except,
                     log,
                     at,
                     names,
                     values,
                     notes,
                     rejected,
                     NULL,
                     NULL,
                     safeguard_policy_get_thresholds (policy, NULL)};

  read_file (&self, file);
  if (!safeguard_issue_log_check (log, error)
      || (names->len > 0
          && !safeguard_area_record_import_written (record, write_facts, &self, error)))
    return FALSE;
  for (guint i = 0; i < notes->len; i++)
    {
      self.text = notes->pdata[i];
      if (!import_note (&self, record, error))
        return FALSE;
    }

  return TRUE;
}
