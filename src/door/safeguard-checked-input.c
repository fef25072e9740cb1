/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a request's checked input as a simple file, and converts that to a record. */
#include "safeguard-checked-input-private.h"

#include "safeguard-concern-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-reporter-private.h"
#include "safeguard-request-note-private.h"
#include "safeguard-reviews-private.h"

#define NOTES_KEY "safeguard-note-texts"

void
safeguard_checked_input_keep_note (SafeguardCase *checked, const char *text)
{
  GPtrArray *texts = g_object_get_data (G_OBJECT (checked), NOTES_KEY);

  if (texts == NULL)
    {
      texts = g_ptr_array_new_with_free_func (g_free);
      g_object_set_data_full (G_OBJECT (checked), NOTES_KEY, texts,
                              (GDestroyNotify)g_ptr_array_unref);
    }
  g_ptr_array_add (texts, g_strdup (text));
}

/* --- concerns and incidents */

/* @texts may be NULL. */
static void
write_distinct (const char *name, const GPtrArray *texts, SafeguardJson *json)
{
  if (texts == NULL)
    return;

  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  safeguard_json_begin_list (json, name);
  for (guint i = 0; i < texts->len; i++)
    if (g_hash_table_add (seen, texts->pdata[i]))
      safeguard_json_put_text (json, texts->pdata[i]);
  safeguard_json_end_array (json);
}

static void
write_facts (const SafeguardFacts *facts, SafeguardJson *json)
{
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (facts);

  safeguard_json_set_name (json, "facts");
  safeguard_json_begin_object (json);
  for (guint i = safeguard_facts_find_known (facts, 0);
       i < safeguard_vocabulary_get_n_facts (vocabulary);
       i = safeguard_facts_find_known (facts, i + 1))
    {
      g_autofree char *value = safeguard_facts_get_text (facts, i);

      safeguard_json_add_text (json, safeguard_vocabulary_get_ids (vocabulary)[i], value);
    }
  safeguard_json_end_object (json);
}

static void
write_judgement (gpointer judgement, SafeguardJson *json)
{
  safeguard_json_begin_object (json);
  if (safeguard_judgement_get_duty (judgement) != NULL)
    {
      safeguard_json_add_text (json, "duty", safeguard_judgement_get_duty (judgement));
      safeguard_json_add_texts (json, "signs", safeguard_judgement_get_signs (judgement));
    }
  else
    safeguard_json_add_integer (json, "level", safeguard_judgement_get_level (judgement));
  safeguard_json_add_text (json, "by", safeguard_judgement_get_by (judgement));
  safeguard_json_add_moment (json, "when", safeguard_judgement_peek_when (judgement));
  safeguard_json_add_text (json, "reason", safeguard_judgement_get_reason (judgement));
  safeguard_json_end_object (json);
}

static void
write_case (const SafeguardNode *input,
            SafeguardCase *checked,
            SafeguardDayNumber today,
            SafeguardJson *json)
{
  const GPtrArray *events = SAFEGUARD_RECORD (checked)->events;
  const char *text = safeguard_node_say (input, "date");
  SafeguardMoment date;

  /* The facts count, whatever time the request asks about. */
  if (text != NULL && safeguard_moment_parse (text, NULL, &date, NULL))
    safeguard_json_add_day (json, "date", MIN (date.day, today));
  write_facts (checked->facts, json);
  write_distinct ("present", g_object_get_data (G_OBJECT (checked), NOTES_KEY), json);
  write_distinct ("rejected", checked->notes != NULL ? checked->notes->rejected : NULL, json);
  safeguard_json_set_name (json, "events");
  safeguard_json_begin_object (json);
  for (guint i = 0; i < events->len; i++)
    {
      const char *said = safeguard_event_get_event_type (events->pdata[i]);
      g_autofree char *id = SAFEGUARD_IS_INCIDENT (checked) ? safeguard_reviews_understand_event (
                                SAFEGUARD_INCIDENT (checked)->reviews, said, NULL)
                                                            : NULL;

      safeguard_json_add_text (json, id != NULL ? id : said,
                               safeguard_event_get_when_text (events->pdata[i]));
    }
  safeguard_json_end_object (json);
  if (!SAFEGUARD_IS_CONCERN (checked))
    return;
  if (SAFEGUARD_CONCERN (checked)->reporter != NULL)
    safeguard_json_add_text (json, SAFEGUARD_FACT_REPORTER, SAFEGUARD_CONCERN (checked)->reporter);
  safeguard_json_add_items (json, "judgements", SAFEGUARD_CONCERN (checked)->judgements,
                            write_judgement);
}

/* --- reviews and disputes */

static void
write_proceeding (const SafeguardSubject *subject, SafeguardRecord *checked, SafeguardJson *json)
{
  static const char *const copied[] = {"kind", "about", "parties", "note", "vote", NULL};

  SAFEGUARD_NODE_FOREACH (member, subject->record)
    if (g_strv_contains (copied, member->key))
      {
        safeguard_json_set_name (json, member->key);
        safeguard_field_write_value (member, json);
      }
  /* The conversion marks the events that it finds in a note as guesses. */
  if (subject->record != subject->request->note_record)
    safeguard_json_add_items (json, "events", checked->events, safeguard_record_write_event);
}

/* A dispute's note describes the latest position, so without a time it follows every event. */
static SafeguardAreaRecord *
new_dispute (SafeguardSubject subject, const GPtrArray *events)
{
  SafeguardMoment last
      = safeguard_moment_from_day (safeguard_request_get_note_time (subject.request).day);

  for (guint i = 0; i < events->len; i++)
    last.day = MAX (last.day, safeguard_event_peek_moment (events->pdata[i])->day);
  if (last.day != 0)
    last = safeguard_moment_from_instant (safeguard_moment_end (&last));

  g_autoptr (GDateTime) now = safeguard_moment_to_clock (&last);

  if (subject.at == NULL)
    subject.at = now;

  return safeguard_subject_new_record (&subject, "dispute");
}

SafeguardAreaRecord *
safeguard_checked_input_convert (const SafeguardSubject *subject, gpointer checked, GError **error)
{
  g_autoptr (SafeguardAreaRecord) record
      = SAFEGUARD_IS_DISPUTE (checked)
            ? new_dispute (*subject, SAFEGUARD_RECORD (checked)->events)
            : safeguard_subject_new_record (subject, SAFEGUARD_IS_CONCERN (checked) ? "concern"
                                                                                    : "incident");
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();

  safeguard_json_begin_object (json);
  if (SAFEGUARD_IS_CASE (checked))
    write_case (subject->record, checked, safeguard_area_get_now (record->area).day, json);
  else
    write_proceeding (subject, checked, json);
  safeguard_json_end_object (json);
  if (SAFEGUARD_IS_CONCERN (checked) && SAFEGUARD_CONCERN (checked)->not_understood->len > 0)
    safeguard_area_set_not_understood (record->area, SAFEGUARD_CONCERN (checked)->not_understood);

  g_autofree char *text = safeguard_json_to_text (json);

  if (record->kind->convert (record, text, error))
    return g_steal_pointer (&record);
  safeguard_request_locate (subject->record, error);

  return NULL;
}
