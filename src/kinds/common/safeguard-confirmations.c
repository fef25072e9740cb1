/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Facts that were confirmed from a note that has since been retracted or corrected. They still
 * count, because the note may only have been entered again, and a task asks if they are true. */
#include "safeguard-common-internal.h"
#include "safeguard-stored-note-private.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-next-step-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-step-wording-private.h"

#define STEP "check-confirmation"

/* The question about one note. The history's versions keep its events alive. */
typedef struct
{
  char *id; /* of its task */
  const char *note;
  gboolean is_retracted;
  SafeguardEvent *confirmation; /* the first that is in question */
  SafeguardEvent *answer;       /* the last, or NULL */
  GPtrArray *open;              /* the ids of the facts that have no answer */
} Check;

static void
free_check (gpointer data)
{
  Check *check = data;

  g_free (check->id);
  g_ptr_array_unref (check->open);
  g_free (check);
}

/* --- reading the answers */

/* One note, while its reviews are read. */
typedef struct
{
  SafeguardEvent *event;    /* NULL if it was retracted */
  const char *checksum;     /* of its words now */
  const GPtrArray *reviews; /* in the order in which they were entered */
  GHashTable *set_aside; /* from a review to the names of the fields that the rules must not see */
  Check *check;
} Note;

static gboolean
says (SafeguardEvent *review, const char *fact, const char *answer)
{
  return g_strcmp0 (safeguard_event_peek_particular (review, fact), answer) == 0;
}

/* Which words @review was about. One with no checksum is about the note, whatever it says. */
static const char *
get_checksum (const Note *note, SafeguardEvent *review)
{
  const char *checksum = safeguard_event_peek_particular (review, SAFEGUARD_FIELD_NOTE_CHECKSUM);

  return checksum != NULL ? checksum : note->event != NULL ? note->checksum : "";
}

static void
set_aside (const Note *note, SafeguardEvent *review, const char *fact)
{
  GPtrArray *facts = g_hash_table_lookup (note->set_aside, review);

  if (facts == NULL)
    g_hash_table_insert (note->set_aside, review, facts = g_ptr_array_new ());
  g_ptr_array_add (facts, (gpointer)fact);
}

/* The last "yes" or "no" about @fact. "Not sure" takes back a confirmation of the same @words, but
 * it does not answer the question whether one is still true. */
static SafeguardEvent *
find_last_answer (const Note *note, const char *fact, const char *words)
{
  for (guint i = note->reviews->len; i-- > 0;)
    {
      SafeguardEvent *review = note->reviews->pdata[i];

      if (says (review, fact, SAFEGUARD_REVIEW_CONFIRMED)
          || says (review, fact, SAFEGUARD_REVIEW_REJECTED)
          || (says (review, fact, SAFEGUARD_REVIEW_UNSURE)
              && g_str_equal (get_checksum (note, review), words)))
        return review;
    }

  g_assert_not_reached ();
}

/* The rules see only the original confirmation, so that "yes" is not a new report. After "no" they
 * see nothing, as if the note had never suggested @fact. */
static void
settle (const Note *note, SafeguardEvent *confirmation, const char *fact)
{
  const char *words = get_checksum (note, confirmation);
  SafeguardEvent *last = find_last_answer (note, fact, words);
  gboolean is_true = says (last, fact, SAFEGUARD_REVIEW_CONFIRMED);
  gboolean is_asked = is_true || !g_str_equal (get_checksum (note, last), words);

  for (guint i = 0; i < note->reviews->len; i++)
    {
      SafeguardEvent *review = note->reviews->pdata[i];
      gboolean is_original = says (review, fact, SAFEGUARD_REVIEW_CONFIRMED)
                             && g_str_equal (get_checksum (note, review), words);

      if (safeguard_event_peek_field (review, fact) != NULL && !(is_true && is_original))
        set_aside (note, review, fact);
    }
  if (!is_asked)
    return;
  if (note->check->confirmation == NULL)
    note->check->confirmation = confirmation;
  if (is_true && !g_str_equal (get_checksum (note, last), note->checksum))
    g_ptr_array_add (note->check->open, (gpointer)fact);
  else if (note->check->answer == NULL
           || safeguard_event_get_day_number (last)
                  >= safeguard_event_get_day_number (note->check->answer))
    note->check->answer = last;
}

static void
read_note (const SafeguardContext *context, const Note *note)
{
  const SafeguardVocabulary *vocabulary = safeguard_policy_peek_vocabulary (context->policy);
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < note->reviews->len; i++)
    {
      SafeguardEvent *review = note->reviews->pdata[i];

      SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (review, NULL))
        if (safeguard_note_review_says (value, SAFEGUARD_REVIEW_CONFIRMED)
            && safeguard_vocabulary_find (vocabulary, value->key) != SAFEGUARD_NO_FACT
            && g_hash_table_add (seen, (gpointer)value->key)
            && !g_str_equal (get_checksum (note, review), note->checksum)
            && (note->event == NULL || !safeguard_note_suggests (context, note->event, value->key)))
          settle (note, review, value->key);
    }
}

/* The checksums of each earlier text that is nearly its note's, and was read in the same way. Each
 * has a space and the note's id after it. (transfer full) */
static GHashTable *
list_rewordings (SafeguardHistory *history)
{
  const GPtrArray *versions = safeguard_history_get_versions (history);
  GHashTable *texts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < versions->len; i++)
    {
      SafeguardEvent *old = versions->pdata[i];
      const char *id = safeguard_event_get_id (old);
      SafeguardEvent *now
          = safeguard_event_is_note (old) ? safeguard_history_find (history, id) : NULL;

      if (now == NULL || now == old || !safeguard_note_only_fixes_typos (old, now))
        continue;

      g_autofree char *checksum = safeguard_note_get_checksum (old);

      g_hash_table_add (texts, g_strconcat (checksum, " ", id, NULL));
    }

  return texts;
}

/* Correcting a typo keeps a review that confirmed something. A note that was only rejected is
 * checked again, because nobody is acting on it. A review with no checksum is about the note as it
 * is now. */
static void
keep_confirmations (const Note *note, GHashTable *rewordings)
{
  for (guint i = 0; i < note->reviews->len; i++)
    {
      SafeguardEvent *review = note->reviews->pdata[i];
      const char *checksum = get_checksum (note, review);
      g_autofree char *text = g_strconcat (checksum, " ", note->check->note, NULL);

      if (g_str_equal (checksum, note->checksum) || !g_hash_table_contains (rewordings, text))
        continue;

      gboolean has_confirmation = FALSE;

      SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (review, NULL))
        has_confirmation |= safeguard_note_review_says (value, SAFEGUARD_REVIEW_CONFIRMED);
      if (has_confirmation)
        set_aside (note, review, SAFEGUARD_FIELD_NOTE_CHECKSUM);
    }
}

/* A list of reviews for each note that has one, in the order of their first. (transfer full) */
static GPtrArray *
group_reviews (const GPtrArray *events)
{
  GPtrArray *groups = g_ptr_array_new_with_free_func ((GDestroyNotify)g_ptr_array_unref);
  g_autoptr (GHashTable) by_note = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < events->len; i++)
    {
      const char *note = safeguard_note_review_get_note (events->pdata[i]);
      GPtrArray *reviews = note != NULL ? g_hash_table_lookup (by_note, note) : NULL;

      if (note != NULL && reviews == NULL)
        {
          g_hash_table_insert (by_note, (gpointer)note, reviews = g_ptr_array_new ());
          g_ptr_array_add (groups, reviews);
        }
      if (reviews != NULL)
        g_ptr_array_add (reviews, events->pdata[i]);
    }

  return groups;
}

/* (transfer container): a set of ids */
static GHashTable *
list_retracted (SafeguardHistory *history)
{
  GHashTable *ids = g_hash_table_new (g_str_hash, g_str_equal);
  const SafeguardRetraction *one;

  for (guint i = 0; (one = safeguard_history_get_retraction (history, i)) != NULL; i++)
    g_hash_table_add (ids, (gpointer)safeguard_event_get_id (one->event));

  return ids;
}

static void
remove_answers (SafeguardHistory *history, GHashTable *set_aside)
{
  const GPtrArray *events = safeguard_history_get_events (history);

  for (guint i = events->len; i-- > 0;)
    {
      GPtrArray *facts = g_hash_table_lookup (set_aside, events->pdata[i]);

      if (facts == NULL)
        continue;
      g_ptr_array_add (facts, NULL);

      g_autoptr (SafeguardEvent) rest
          = safeguard_event_without (events->pdata[i], (const char *const *)facts->pdata);

      if (safeguard_note_review_is_empty (rest))
        safeguard_history_remove (history, i);
      else
        safeguard_history_replace (history, i, g_steal_pointer (&rest));
    }
}

void
safeguard_confirmations_read (SafeguardResult *result)
{
  SafeguardHistory *history = result->context.history;
  gboolean may_have_corrections
      = safeguard_history_get_versions (history) != safeguard_history_get_events (history);

  if (!may_have_corrections || !safeguard_history_has_type (history, SAFEGUARD_EVENT_NOTE_REVIEWED))
    return;

  g_autoptr (GPtrArray) groups = group_reviews (safeguard_history_get_events (history));
  g_autoptr (GHashTable) retracted = list_retracted (history);
  g_autoptr (GHashTable) rewordings = list_rewordings (history);
  g_autoptr (GHashTable) set_aside
      = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify)g_ptr_array_unref);
  GPtrArray *checks = g_ptr_array_new_with_free_func (free_check);

  for (guint i = 0; i < groups->len; i++)
    {
      const GPtrArray *reviews = groups->pdata[i];
      const char *id = safeguard_note_review_get_note (reviews->pdata[0]);
      SafeguardEvent *event = safeguard_history_find (history, id);

      /* The note is dated after this result. */
      if (event == NULL && !g_hash_table_contains (retracted, id))
        continue;

      g_autofree char *checksum = safeguard_note_review_make_checksum (event);
      Check check = {.note = id, .is_retracted = event == NULL, .open = g_ptr_array_new ()};
      const Note note = {event, checksum, reviews, set_aside, &check};

      keep_confirmations (&note, rewordings);
      read_note (&result->context, &note);
      if (check.confirmation == NULL)
        {
          g_ptr_array_unref (check.open);
          continue;
        }
      check.id = safeguard_item_make_id (STEP, NULL, safeguard_event_get_id (check.confirmation));
      g_ptr_array_add (checks, g_memdup2 (&check, sizeof check));
    }
  remove_answers (history, set_aside);
  safeguard_common_state (result)->confirmations = checks;
}

/* --- asking */

/* (transfer full) */
static char *
word (SafeguardResult *result, const Check *check, const char *key)
{
  const SafeguardLayers *layers = safeguard_policy_peek_layers (result->context.policy);
  g_autofree char *day
      = safeguard_day_number_to_text (safeguard_event_get_day_number (check->confirmation));
  const char *change = safeguard_step_wording_peek (
      layers, "common", STEP, check->is_retracted ? "retracted" : "corrected");

  return safeguard_step_wording_fill (layers, "common", STEP, key,
                                      (const char *[]){"{day}", day, "{change}", change, NULL});
}

static void
add_item (SafeguardPlan *plan, const Check *check)
{
  g_autofree char *name = word (plan->result, check, "name");
  g_autofree char *to_do = word (plan->result, check, "do");
  g_autofree char *done = word (plan->result, check, "done");
  g_autofree char *brief = word (plan->result, check, "short");
  g_autofree char *why = word (plan->result, check, "why");
  SafeguardItemParts parts = {.id = check->id,
                              .name = name,
                              .to_do_label = to_do,
                              .done_label = done,
                              .brief = brief,
                              .why = why,
                              .state = SAFEGUARD_ITEM_STATE_DUE,
                              .act = SAFEGUARD_EVENT_NOTE_REVIEWED,
                              .subject = check->note,
                              .subject_field = SAFEGUARD_FIELD_NOTE,
                              .started_by = safeguard_event_get_id (check->confirmation),
                              .urgency = SAFEGUARD_URGENCY_TODAY,
                              .stated_urgency = SAFEGUARD_URGENCY_TODAY,
                              .anywhere = TRUE,
                              .is_own_advice = TRUE};

  if (check->open->len == 0)
    {
      parts.state = SAFEGUARD_ITEM_STATE_DONE;
      parts.done = safeguard_event_get_day_number (check->answer);
      parts.ended_by = safeguard_event_get_id (check->answer);
    }
  else if (plan->status == SAFEGUARD_RECORD_STATUS_CLOSED)
    {
      parts.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      parts.ended_because = "The record is closed.";
    }
  safeguard_plan_add (plan, &parts);
}

void
safeguard_confirmations_propose (SafeguardPlan *plan)
{
  const GPtrArray *checks = safeguard_common_state (plan->result)->confirmations;
  const Check *unanswered = NULL;

  for (guint i = 0; checks != NULL && i < checks->len; i++)
    {
      const Check *check = checks->pdata[i];

      add_item (plan, check);
      unanswered = check->open->len > 0 ? check : unanswered;
    }
  /* These summaries do not show the task. */
  if (unanswered != NULL && (plan->answer.danger || plan->status == SAFEGUARD_RECORD_STATUS_CLOSED))
    g_ptr_array_add (plan->answer.notices, word (plan->result, unanswered, "notice"));
}

char *
safeguard_confirmations_dup_open_facts (SafeguardResult *result, gboolean is_retracted)
{
  const GPtrArray *checks = safeguard_common_state (result)->confirmations;
  const SafeguardVocabulary *vocabulary = safeguard_policy_peek_vocabulary (result->context.policy);
  g_autoptr (GPtrArray) names = g_ptr_array_new_null_terminated (0, g_free, TRUE);

  for (guint i = 0; checks != NULL && i < checks->len; i++)
    {
      const Check *check = checks->pdata[i];

      for (guint j = 0; check->is_retracted == is_retracted && j < check->open->len; j++)
        {
          g_autofree char *name = safeguard_vocabulary_name_fact (
              vocabulary, (guint)safeguard_vocabulary_find (vocabulary, check->open->pdata[j]));

          if (!g_ptr_array_find_with_equal_func (names, name, g_str_equal, NULL))
            g_ptr_array_add (names, g_steal_pointer (&name));
        }
    }

  return names->len > 0 ? g_strjoinv ("; ", (char **)names->pdata) : NULL;
}

void
safeguard_confirmations_add_steps (SafeguardResult *result, GPtrArray *out)
{
  const GPtrArray *checks = safeguard_common_state (result)->confirmations;

  for (guint i = 0; checks != NULL && i < checks->len; i++)
    {
      const Check *check = checks->pdata[i];

      if (check->open->len == 0)
        continue;

      g_autofree char *title = word (result, check, "form");
      g_autoptr (SafeguardFields) fields = safeguard_note_review_describe_check (
          safeguard_policy_peek_vocabulary (result->context.policy), title, check->note,
          check->open);

      safeguard_result_add_step (result, out, fields, NULL);
      safeguard_next_step_set_item (out->pdata[out->len - 1], check->id, NULL);
    }
}
