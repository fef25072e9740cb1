/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The event `observed`: the indicators that someone has seen. */
#include "safeguard-concern-internal.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-hint-private.h"
#include "safeguard-whole-number-private.h"

#define TITLE "Record what you have seen"
#define INDICATORS "indicators"
#define TOPICS "topics"

SafeguardFields *
safeguard_observed_describe (SafeguardThresholds *thresholds)
{
  g_autoptr (GPtrArray) all = safeguard_topics_list (thresholds);
  SafeguardFields *fields = safeguard_fields_for (SAFEGUARD_EVENT_OBSERVED, TITLE);
  SafeguardField *rows
      = safeguard_fields_add (fields, INDICATORS, "What have you seen?", SAFEGUARD_FIELD_CHOICES);
  SafeguardField *topics = safeguard_fields_add (fields, TOPICS, "What are you concerned about?",
                                                 SAFEGUARD_FIELD_CHOICES);

  topics->is_hidden = TRUE;
  /* An area with its own table still accepts the model's ids, which older entries have. */
  rows->is_open = topics->is_open = thresholds->topics != NULL;
  for (guint i = 0; i < all->len; i++)
    {
      const SafeguardIndicatorTopic *topic = all->pdata[i];

      safeguard_field_add_choice (topics, topic->id, topic->name);
      for (guint j = 0; j < topic->rows->len; j++)
        {
          const SafeguardTopicRow *row = topic->rows->pdata[j];

          safeguard_field_add_choice (rows, row->id, row->says);
        }
      safeguard_field_end_topic (rows, topic->id, topic->name, topic->group);
    }
  safeguard_field_add_choice (rows, SAFEGUARD_NOTHING_FITS, "Nothing fits");
  safeguard_field_end_topic (rows, SAFEGUARD_NOTHING_FITS, "Something else", NULL);
  safeguard_field_add_choice (topics, SAFEGUARD_NOTHING_FITS, "Nothing fits");

  return fields;
}

/* --- reading the events */

GPtrArray *
safeguard_observed_list_ids (SafeguardEvent *event, const char *field)
{
  const SafeguardNode *value = safeguard_event_peek_field (event, field);
  GPtrArray *ids = g_ptr_array_new ();

  if (value == NULL || safeguard_value_is_empty (value))
    return ids;
  if (value->kind == SAFEGUARD_NODE_SCALAR)
    g_ptr_array_add (ids, (char *)value->text);
  SAFEGUARD_NODE_FOREACH (id, value)
    g_ptr_array_add (ids, (char *)(id->kind == SAFEGUARD_NODE_SCALAR ? id->text : ""));

  return ids;
}

/* Returns FALSE if the event already has @row. */
static gboolean
add_row (GArray *seen, SafeguardEntry entry, const SafeguardTopicRow *row)
{
  for (guint i = seen->len;
       i-- > 0 && g_array_index (seen, SafeguardObservation, i).entry.event == entry.event;)
    if (g_array_index (seen, SafeguardObservation, i).row == row)
      return FALSE;

  SafeguardObservation one
      = {entry, row->id, row->says, row->grade, row->topic->citations, row, FALSE};

  g_array_append_val (seen, one);

  return TRUE;
}

/* An indicator keeps the meaning that it had in the council that recorded it. */
static SafeguardThresholds *
find_rules (SafeguardResult *result, SafeguardEvent *event)
{
  SafeguardThresholds *old = safeguard_moves_find_rules (result, event);

  return old != NULL ? old : safeguard_policy_get_thresholds (result->context.policy, NULL);
}

GArray *
safeguard_observed_peek (SafeguardResult *result)
{
  GArray *seen = safeguard_concern_state (result)->observed;

  if (seen != NULL)
    return seen;

  const GPtrArray *events = safeguard_history_get_events (result->context.history);

  seen = g_array_new (FALSE, FALSE, sizeof (SafeguardObservation));
  for (guint i = 0; i < events->len; i++)
    {
      if (!safeguard_event_is_of_type (events->pdata[i], SAFEGUARD_EVENT_OBSERVED))
        continue;

      g_autoptr (GPtrArray) ids = safeguard_observed_list_ids (events->pdata[i], INDICATORS);
      SafeguardThresholds *thresholds = find_rules (result, events->pdata[i]);
      SafeguardEntry entry = safeguard_entry_order_find (safeguard_entry_order_peek (result),
                                                         events->pdata[i], INDICATORS);
      int age = safeguard_concern_find_age (safeguard_entry_get_day (&entry),
                                            safeguard_concern_peek_file (result));

      for (guint j = 0; j < ids->len; j++)
        {
          const SafeguardTopicRow *row = safeguard_topics_find_row (thresholds, ids->pdata[j]);

          while (row != NULL && add_row (seen, entry, row) && row->if_younger != NULL && age >= 0
                 && age < row->youngest)
            row = safeguard_topics_find_row (thresholds, row->if_younger);
        }
    }
  safeguard_concern_state (result)->observed = seen;

  return seen;
}

static gboolean
has_unknown_id (SafeguardEvent *event, SafeguardThresholds *thresholds)
{
  g_autoptr (GPtrArray) ids = safeguard_observed_list_ids (event, INDICATORS);

  for (guint i = 0; i < ids->len; i++)
    if (!g_str_equal (ids->pdata[i], SAFEGUARD_NOTHING_FITS)
        && safeguard_topics_find_row (thresholds, ids->pdata[i]) == NULL)
      return TRUE;

  return FALSE;
}

gboolean
safeguard_observed_check (SafeguardEvent *event, SafeguardThresholds *thresholds, GError **error)
{
  return !has_unknown_id (event, thresholds)
         || safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, INDICATORS,
                                               "Use an id from " SAFEGUARD_HINT_SCHEMA ".",
                                               "an indicator is not recognised");
}

static gboolean
is_in_topic (gconstpointer id, gconstpointer topic)
{
  return g_str_has_prefix (id, topic) && ((const char *)id)[strlen (topic)] == '/';
}

gboolean
safeguard_observed_is_unmatched (SafeguardEvent *event)
{
  g_autoptr (GPtrArray) ids = safeguard_observed_list_ids (event, INDICATORS);
  g_autoptr (GPtrArray) topics = safeguard_observed_list_ids (event, TOPICS);

  for (guint i = 0; i < topics->len; i++)
    if (!g_ptr_array_find_with_equal_func (ids, topics->pdata[i], is_in_topic, NULL))
      return TRUE;

  return ids->len == 0
         || g_ptr_array_find_with_equal_func (ids, SAFEGUARD_NOTHING_FITS, g_str_equal, NULL);
}

SafeguardEvent *
safeguard_observed_find_unmatched (SafeguardResult *result)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);

  for (guint i = events->len; i-- > 0;)
    if (safeguard_event_is_of_type (events->pdata[i], SAFEGUARD_EVENT_OBSERVED)
        && safeguard_observed_is_unmatched (events->pdata[i]))
      return events->pdata[i];

  return NULL;
}

/* --- implied facts */

/* Older packs lack some of the model's facts. @id may be NULL. */
static int
find_flag (SafeguardThresholds *thresholds, const char *id)
{
  return safeguard_vocabulary_find_flag (thresholds->vocabulary, id);
}

/* Whether @fact is enough for a referral, under the national rules or the area's table. */
static gboolean
leads_to_referral (SafeguardThresholds *thresholds, guint fact)
{
  g_autoptr (SafeguardFacts) facts = safeguard_facts_new (thresholds->vocabulary);
  g_autofree SafeguardMatch *match = g_malloc (safeguard_table_get_match_size (thresholds->table));

  safeguard_facts_set_flag (facts, fact, TRUE, NULL);
  safeguard_table_match (thresholds->table, facts, match);

  const SafeguardLevelRow *row
      = match->winner != SAFEGUARD_NO_ROW
            ? thresholds->rows
                  ->pdata[safeguard_table_get_row (thresholds->table, (guint)match->winner)->index]
            : NULL;

  return safeguard_duties_is_grave (thresholds->duties, fact)
         || (row != NULL && safeguard_duties_is_statutory (row->duty));
}

void
safeguard_observation_imply (const SafeguardObservation *seen,
                             SafeguardThresholds *thresholds,
                             SafeguardFacts *facts)
{
  if (seen->row == NULL)
    return;

  int fact = find_flag (thresholds, seen->row->fact);

  if (fact != SAFEGUARD_NO_FACT
      && (seen->grade >= SAFEGUARD_GRADE_CHILD_IN_NEED
          || !leads_to_referral (thresholds, (guint)fact)))
    safeguard_concern_set_truth (facts, fact, SAFEGUARD_TRUTH_PRESENT);
  if (seen->grade >= SAFEGUARD_GRADE_CHILD_IN_NEED && seen->row->oldest == SAFEGUARD_AGE_UNBORN)
    safeguard_concern_set_truth (facts, find_flag (thresholds, "unborn-child"),
                                 SAFEGUARD_TRUTH_PRESENT);
  if (seen->grade == SAFEGUARD_GRADE_CHILD_PROTECTION)
    safeguard_concern_set_truth (facts, find_flag (thresholds, SAFEGUARD_FACT_ANY_SIGN),
                                 SAFEGUARD_TRUTH_PRESENT);
}

/* --- the suggestion */

static gboolean
is_model (const SafeguardObservation *seen)
{
  return seen->citations != NULL
         && safeguard_citations_get_basis (seen->citations, SAFEGUARD_BASIS_LOCAL)
                == SAFEGUARD_BASIS_MODEL;
}

/* The highest response comes first, then the area's own, then the latest. */
static int
compare_seen (gconstpointer one, gconstpointer other)
{
  const SafeguardObservation *a = one, *b = other;

  if (a->grade != b->grade)
    return (int)b->grade - (int)a->grade;

  return is_model (a) != is_model (b)
             ? is_model (a) - is_model (b)
             : (int)safeguard_entry_get_day (&b->entry) - (int)safeguard_entry_get_day (&a->entry);
}

SafeguardLevel *
safeguard_observed_suggest (SafeguardResult *result,
                            SafeguardThresholds *thresholds,
                            GArray *sorted,
                            gboolean nothing_fits)
{
  if (sorted->len == 0)
    return NULL;

  g_array_sort (sorted, compare_seen);

  const SafeguardObservation *seen = &g_array_index (sorted, SafeguardObservation, 0);

  if (seen->grade == SAFEGUARD_GRADE_NONE
      || (seen->grade == SAFEGUARD_GRADE_UNIVERSAL && nothing_fits))
    return NULL;

  g_autoptr (GHashTable) listed = g_hash_table_new (g_str_hash, g_str_equal);
  GPtrArray *reasons = g_ptr_array_new ();
  SafeguardLevel *level = NULL;

  for (guint i = 0; i < sorted->len && seen[i].grade != SAFEGUARD_GRADE_NONE; i++)
    {
      if (!g_hash_table_add (listed, (char *)seen[i].id))
        continue;

      g_autofree char *date
          = safeguard_day_number_to_text (safeguard_entry_get_day (&seen[i].entry));
      /* Several of an area's levels can have the same response. */
      g_autoptr (SafeguardLevel) own
          = seen[i].grade == seen->grade
                ? safeguard_grade_make_level (
                      thresholds, seen->grade,
                      seen[i].row != NULL
                              && safeguard_moves_find_rules (result, seen[i].entry.event) == NULL
                          ? seen[i].row->level
                          : NULL,
                      seen[i].citations)
                : NULL;

      if (level == NULL
          || (own != NULL && safeguard_level_get_number (own) > safeguard_level_get_number (level)))
        g_set_object (&level, own);
      g_ptr_array_add (reasons, g_strdup_printf ("%s (%s)%s", seen[i].says, date,
                                                 seen[i].row == NULL && is_model (&seen[i])
                                                     ? ". These numbers are this tool's suggestion"
                                                     : ""));
    }
  g_ptr_array_add (reasons, NULL);
  safeguard_level_peek_texts (level)->reasons = (char **)g_ptr_array_free (reasons, FALSE);

  return level;
}
