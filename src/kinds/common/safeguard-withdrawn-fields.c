/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The fields of other entries that would repeat what a withdrawn or corrected note alleged. */
#include "safeguard-stored-note-private.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "casework/safeguard-casework-private.h"

/* (transfer full) */
static char *
make_answer_key (SafeguardEvent *review, const SafeguardNode *answer)
{
  return g_strconcat (safeguard_note_review_get_note (review), "\n", answer->key, NULL);
}

/* The facts that a review can still name, for each note. They are those that the rules see. If the
 * note was withdrawn, they are only those that are still confirmed. (transfer full) */
static GHashTable *
index_reviewed_facts (SafeguardHistory *history)
{
  const GPtrArray *events = safeguard_history_get_events (history);
  GHashTable *facts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *review = events->pdata[i];
      const char *note = safeguard_note_review_get_note (review);

      SAFEGUARD_NODE_FOREACH (value,
                              note != NULL ? safeguard_event_peek_payload (review, NULL) : NULL)
        if (safeguard_history_find (history, note) != NULL
            || safeguard_note_review_says (value, SAFEGUARD_REVIEW_CONFIRMED))
          g_hash_table_add (facts, make_answer_key (review, value));
    }

  return facts;
}

static void
add_answers (SafeguardEvent *review, GHashTable *reviewed, GPtrArray *names)
{
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (review, NULL))
    {
      g_autofree char *key = make_answer_key (review, value);
      gboolean is_answer = safeguard_note_review_says (value, SAFEGUARD_REVIEW_CONFIRMED)
                           || safeguard_note_review_says (value, SAFEGUARD_REVIEW_REJECTED)
                           || safeguard_note_review_says (value, SAFEGUARD_REVIEW_UNSURE);

      if (is_answer && !g_hash_table_contains (reviewed, key))
        g_ptr_array_add (names, (gpointer)value->key);
    }
}

/* The ids of the retracted notes, and of their reviews. An erased entry no longer says what it was,
 * so it counts too. (transfer container) */
static GHashTable *
list_withdrawn_reports (SafeguardResult *result)
{
  SafeguardHistory *history = result->context.history;
  const GPtrArray *versions = safeguard_history_get_versions (history);
  GHashTable *ids = g_hash_table_new (g_str_hash, g_str_equal);
  const SafeguardRetraction *one;

  for (guint i = 0; (one = safeguard_history_get_retraction (history, i)) != NULL; i++)
    if (safeguard_event_is_note (one->event))
      g_hash_table_add (ids, (gpointer)safeguard_event_get_id (one->event));
  for (guint i = 0; i < result->log->len; i++)
    if (safeguard_event_is_erasure (result->log->pdata[i]))
      g_hash_table_add (ids, (gpointer)safeguard_event_get_id (result->log->pdata[i]));
  for (guint i = 0; i < versions->len; i++)
    {
      const char *note = safeguard_note_review_get_note (versions->pdata[i]);

      if (note != NULL && g_hash_table_contains (ids, note))
        g_hash_table_add (ids, (gpointer)safeguard_event_get_id (versions->pdata[i]));
    }

  return ids;
}

static gboolean
has_id (gconstpointer item, gconstpointer id)
{
  return g_str_equal (safeguard_checklist_item_get_id ((gpointer)item), id);
}

/* A task such as reporting female genital mutilation says what was alleged. */
static gboolean
names_withdrawn_task (SafeguardResult *result, SafeguardEvent *event, GHashTable *reports)
{
  const char *step = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_STEP);
  const char *start = step != NULL ? safeguard_case_tick_get_start (step) : NULL;

  return start != NULL && g_hash_table_contains (reports, start)
         && !g_ptr_array_find_with_equal_func (safeguard_result_peek_plan (result)->items, step,
                                               has_id, NULL);
}

/* The current entries, and those retracted entries that can repeat a withdrawn note. A screen lists
 * them among the corrections. (transfer container) */
static GPtrArray *
list_entries (SafeguardResult *result, GHashTable *reports)
{
  GPtrArray *entries = g_ptr_array_new ();
  const SafeguardRetraction *one;

  g_ptr_array_extend (entries, result->entries, NULL, NULL);
  for (guint i = 0; (one = safeguard_history_get_retraction (result->context.history, i)) != NULL;
       i++)
    if (safeguard_note_review_get_note (one->event) == NULL
        || g_hash_table_contains (reports, safeguard_note_review_get_note (one->event)))
      g_ptr_array_add (entries, one->event);

  return entries;
}

GHashTable *
safeguard_withdrawn_fields_index (SafeguardResult *result)
{
  g_autoptr (GHashTable) reviewed = index_reviewed_facts (result->context.history);
  g_autoptr (GHashTable) reports = list_withdrawn_reports (result);
  g_autoptr (GPtrArray) entries = list_entries (result, reports);
  GHashTable *index = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free);

  for (guint i = 0; i < entries->len; i++)
    {
      SafeguardEvent *event = entries->pdata[i];
      g_autoptr (GPtrArray) names = g_ptr_array_new_null_terminated (0, NULL, TRUE);

      if (safeguard_note_review_get_note (event) != NULL)
        add_answers (event, reviewed, names);
      else if (names_withdrawn_task (result, event, reports))
        g_ptr_array_add (names, (gpointer)SAFEGUARD_FIELD_STEP);
      if (names->len > 0)
        g_hash_table_insert (index, (gpointer)safeguard_event_get_id (event),
                             g_ptr_array_steal (names, NULL));
    }

  return index;
}

void
safeguard_withdrawn_fields_write (SafeguardResult *result, SafeguardJson *json)
{
  g_autoptr (GHashTable) index = safeguard_withdrawn_fields_index (result);

  if (g_hash_table_size (index) == 0)
    return;
  safeguard_json_set_name (json, "withdrawn_fields");
  safeguard_json_begin_object (json);
  for (guint i = 0; i < result->log->len; i++)
    {
      const char *id = safeguard_event_get_id (result->log->pdata[i]);
      const char *const *names = g_hash_table_lookup (index, id);

      if (names != NULL)
        safeguard_json_add_texts (json, id, names);
      g_hash_table_remove (index, id);
    }
  safeguard_json_end_object (json);
}
