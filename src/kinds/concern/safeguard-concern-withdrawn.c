/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A record that was started for a note which has been withdrawn, such as one on the wrong pupil. */
#include "safeguard-concern-internal.h"

#include "area/safeguard-area-record-private.h"
#include "kinds/common/safeguard-stored-note-private.h"
#include "safeguard-list-private.h"
#include "safeguard-ruling-sources-private.h"
#include "safeguard-summary-notices-private.h"
#include "safeguard-summary-questions-private.h"

/* The entries of one form are stored within this time of each other. */
constexpr gint64 SAME_FORM = G_TIME_SPAN_MINUTE;

/* The whole reason must say this, because "Wrong child named, will retype" means something else. */
static const char wrong_child[]
    = "^\\W*((this|it|note|was|entered|added|put|typed|recorded|on|to|for|against|the)\\s+)*"
      "wrong\\s+((pupil|child|student)(\\W+s\\s+(record|file))?|record|file)\\W*$";

/* The same for a note that should never have been made. A bare "Mistake" may mean a typo. */
static const char in_error[]
    = "^\\W*(((this|it|note|was|entered|added|recorded)\\s+)*(in\\s+error|by\\s+mistake)"
      "|a\\s+mistake)\\W*$";

static gboolean
says (const char *reason, const char *pattern)
{
  return reason != NULL && g_regex_match_simple (pattern, reason, G_REGEX_CASELESS, 0);
}

static gboolean
only_follows_up (const SafeguardCaseEntry *entry)
{
  return entry->event == NULL || entry->tick != NULL
         || g_str_equal (entry->type, SAFEGUARD_EVENT_NOTE_REVIEWED);
}

/* Whether @entry only described the child on the day that @note was typed, or only followed it up.
 */
static gboolean
came_with_note (const SafeguardConcernEntry *entry, const SafeguardWithdrawal *note)
{
  const SafeguardCaseEntry *base = &entry->entry;

  if (only_follows_up (base))
    return TRUE;

  gint64 typed = safeguard_event_peek_recorded (note->event);

  return entry->unknown == NULL && entry->seen == NULL && entry->not_understood == NULL
         && base->entered <= note->n_versions && entry->entry.recorded != G_MININT64
         && typed != G_MININT64
         && safeguard_moment_from_instant (entry->entry.recorded).day
                == safeguard_moment_from_instant (typed).day;
}

static gboolean
reports_something (const SafeguardWorry *worry)
{
  return (worry->report.signs != NULL && worry->report.signs->len > 0)
         || worry->report.meaning.severity != SAFEGUARD_SEVERITY_NONE || worry->details.nothing_fits
         || worry->details.is_unclear || safeguard_worry_is (worry, SAFEGUARD_REPORT_UNCHECKED);
}

/* The last note that was withdrawn, or NULL. */
static const SafeguardRetraction *
find_last_note (SafeguardHistory *history)
{
  const SafeguardRetraction *one, *last = NULL;

  for (guint i = 0; (one = safeguard_history_get_retraction (history, i)) != NULL; i++)
    if (safeguard_event_is_note (one->event))
      last = one;

  return last;
}

/* Whether the record has no report, and no entry but answers about the child and follow-ups. */
static gboolean
is_bare (const SafeguardConcernFile *file)
{
  for (guint i = 0; i < file->n_entries; i++)
    if (!only_follows_up (&file->entries[i].entry)
        && !g_str_equal (file->entries[i].entry.type, SAFEGUARD_EVENT_FACTS))
      return FALSE;
  for (guint i = 0; i < file->worries->len; i++)
    if (reports_something (file->worries->pdata[i]))
      return FALSE;

  return TRUE;
}

/* A record with an earlier date may have had a reason of its own. */
static gboolean
was_started_for (const SafeguardConcernFile *file, const SafeguardWithdrawal *note)
{
  for (guint i = 0; i < file->n_entries; i++)
    if (file->entries[i].entry.at.day < note->day || !came_with_note (&file->entries[i], note))
      return FALSE;

  return TRUE;
}

/* --- whether to ask before the record closes */

static gboolean
describes_child (const SafeguardConcernFile *file, SafeguardEvent *facts)
{
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (facts, NULL))
    if (g_str_equal (value->key, SAFEGUARD_FIELD_AGE)
        || g_str_equal (value->key, SAFEGUARD_FIELD_BIRTH)
        || g_str_equal (value->key, SAFEGUARD_FIELD_EXPECTED_BIRTH)
        || (!g_str_equal (value->key, SAFEGUARD_FACT_REPORTER)
            && safeguard_vocabulary_find (file->thresholds->vocabulary, value->key)
                   != SAFEGUARD_NO_FACT))
      return TRUE;

  return FALSE;
}

/* Whether the record had been started when @note was typed. A note's own form says first who keeps
 * the record, and that does not count. */
static gboolean
was_started_before (const SafeguardConcernFile *file, const SafeguardWithdrawal *note)
{
  SafeguardHistory *history = file->result->context.history;

  for (guint i = 0; i < file->n_entries; i++)
    {
      const SafeguardConcernEntry *entry = &file->entries[i];
      SafeguardEvent *event = entry->entry.event;

      if (event != NULL && safeguard_event_is_of_type (event, SAFEGUARD_EVENT_FACTS)
          && safeguard_withdrawal_find_position (history, event) < note->n_before
          && (describes_child (file, event)
              || entry->entry.recorded + SAME_FORM < safeguard_event_peek_recorded (note->event)))
        return TRUE;
    }

  return FALSE;
}

static gboolean
may_have_own_concern (const SafeguardConcernFile *file, const GArray *withdrawals)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardWithdrawal, note, withdrawals)
    if (!says (note->reason, wrong_child) || was_started_before (file, note))
      return TRUE;

  return FALSE;
}

/* --- danger or harm that may be typed again */

/* An entry that still stands. */
typedef struct
{
  SafeguardEvent *event;
  guint position;       /* where it was first stored */
  SafeguardNotes *read; /* NULL unless it is a note */
} Entry;

/* What is needed to decide whether a withdrawn note has been dealt with. */
typedef struct
{
  SafeguardPlan *plan;
  const SafeguardConcernFile *file;
  GPtrArray *notes;  /* the SafeguardRetraction of each withdrawn note */
  GHashTable *texts; /* the set of their texts */
  GArray *entries;   /* of Entry */
} Search;

static SafeguardNotes *
read_note (const SafeguardConcernFile *file, SafeguardEvent *note)
{
  return safeguard_stored_note_load_under (file->result->context.policy,
                                           file->thresholds->vocabulary,
                                           safeguard_event_peek_payload (note, NULL));
}

static const char *
get_text (SafeguardEvent *note)
{
  const char *text = safeguard_event_peek_particular (note, SAFEGUARD_FIELD_NOTE_TEXT);

  return text != NULL ? text : "";
}

static void
clear_entry (gpointer data)
{
  g_autoptr (SafeguardNotes) read = g_steal_pointer (&((Entry *)data)->read);
}

/* The rules no longer see every review of a withdrawn note, so this reads the result's entries. */
static GArray *
list_entries (const SafeguardConcernFile *file)
{
  const GPtrArray *versions = safeguard_history_get_versions (file->result->context.history);
  g_autoptr (GHashTable) positions = g_hash_table_new (g_str_hash, g_str_equal);
  GArray *entries = g_array_new (FALSE, FALSE, sizeof (Entry));

  g_array_set_clear_func (entries, clear_entry);
  for (guint i = versions->len; i-- > 0;)
    g_hash_table_insert (positions, (gpointer)safeguard_event_get_id (versions->pdata[i]),
                         GUINT_TO_POINTER (i));
  for (guint i = 0; i < file->result->entries->len; i++)
    {
      SafeguardEvent *event = file->result->entries->pdata[i];
      Entry entry = {
          event, GPOINTER_TO_UINT (g_hash_table_lookup (positions, safeguard_event_get_id (event))),
          safeguard_event_is_note (event) ? read_note (file, event) : NULL};

      g_array_append_val (entries, entry);
    }

  return entries;
}

/* Whether the record still has the same words. */
static gboolean
has_copy (const Search *search, const SafeguardRetraction *note)
{
  for (guint i = 0; i < search->entries->len; i++)
    {
      SafeguardEvent *event = g_array_index (search->entries, Entry, i).event;

      if (safeguard_event_is_note (event) && g_str_equal (get_text (event), get_text (note->event)))
        return TRUE;
    }

  return FALSE;
}

/* A hint names no fact, so any note that is as serious repeats it. */
static gboolean
repeats (const SafeguardNotes *read, const char *fact)
{
  SafeguardLeadsTo highest = safeguard_stored_note_find_highest (read);

  for (guint i = 0; i < read->suggestions->len; i++)
    {
      const SafeguardSuggestion *one = read->suggestions->pdata[i];

      if (one->said == SAFEGUARD_MENTION_STATED && g_strcmp0 (one->fact, fact) == 0)
        return TRUE;
    }

  return g_strcmp0 (fact, safeguard_hint_get_fact (highest)) == 0
         || (highest == SAFEGUARD_LEADS_TO_DANGER
             && g_strcmp0 (fact, safeguard_hint_get_fact (SAFEGUARD_LEADS_TO_SIGN)) == 0);
}

static gboolean
answers (SafeguardEvent *event, SafeguardEvent *note, const char *fact)
{
  const char *answer = safeguard_event_peek_particular (event, fact);

  if (answer == NULL)
    return FALSE;
  if (safeguard_event_is_of_type (event, SAFEGUARD_EVENT_FACTS))
    return safeguard_word_to_answer (answer) >= 0;

  return g_strcmp0 (safeguard_note_review_get_note (event), safeguard_event_get_id (note)) == 0
         && !g_str_equal (answer, SAFEGUARD_REVIEW_UNSURE);
}

/* Whether a note after @note reports @fact again. One with the words of another withdrawn note
 * replaces only that note. */
static gboolean
is_repeated (const Search *search, SafeguardEvent *note, const char *fact)
{
  guint position = safeguard_withdrawal_find_position (search->plan->result->context.history, note);

  SAFEGUARD_ARRAY_FOREACH (const Entry, entry, search->entries)
    if (entry->position > position && entry->read != NULL && repeats (entry->read, fact)
        && !g_hash_table_contains (search->texts, get_text (entry->event)))
      return TRUE;

  return FALSE;
}

/* Whether an entry after @note is a person's answer for @fact. */
static gboolean
is_answered (const Search *search, SafeguardEvent *note, const char *fact)
{
  guint position = safeguard_withdrawal_find_position (search->plan->result->context.history, note);

  SAFEGUARD_ARRAY_FOREACH (const Entry, entry, search->entries)
    if (entry->position > position && answers (entry->event, note, fact))
      return TRUE;

  return FALSE;
}

/* Whether the case was closed by somebody who could read @note. */
static gboolean
was_closed_after (const Search *search, SafeguardEvent *note)
{
  SafeguardHistory *history = search->plan->result->context.history;
  const SafeguardCaseEntry *closure = search->file->casework->closure;

  return search->plan->status == SAFEGUARD_RECORD_STATUS_CLOSED && closure != NULL
         && closure->event != NULL
         && safeguard_withdrawal_find_position (history, closure->event)
                > safeguard_withdrawal_find_position (history, note);
}

static gboolean
leaves_danger (const Search *search, const SafeguardRetraction *note, const SafeguardNotes *read)
{
  const SafeguardPlan *plan = search->plan;
  const char *fact = safeguard_hint_get_fact (SAFEGUARD_LEADS_TO_DANGER);

  if (safeguard_stored_note_find_highest (read) != SAFEGUARD_LEADS_TO_DANGER
      || (was_closed_after (search, note->event)
          && safeguard_history_get_versions (plan->result->context.history)->len
                 > note->n_versions))
    return FALSE;

  /* What is known about this child says nothing about the child whom the note was for. */
  return says (safeguard_withdrawal_find_reason (plan->result, note->event), wrong_child)
         || (!plan->answer.danger && !is_repeated (search, note->event, fact)
             && !is_answered (search, note->event, fact));
}

static gboolean
is_harm (SafeguardLeadsTo level)
{
  return level == SAFEGUARD_LEADS_TO_SIGN || level == SAFEGUARD_LEADS_TO_ENQUIRIES;
}

/* Later notes must repeat each harm that @note states. An answer for the first is enough, because
 * whoever gave it knew of the allegation. */
static gboolean
leaves_harm (const Search *search, SafeguardEvent *note, const SafeguardNotes *read)
{
  g_autoptr (GPtrArray) facts = g_ptr_array_new ();

  for (guint i = 0; i < read->suggestions->len; i++)
    {
      const SafeguardSuggestion *one = read->suggestions->pdata[i];

      if (one->said == SAFEGUARD_MENTION_STATED && is_harm (one->leads_to))
        g_ptr_array_add (facts, one->fact);
    }
  if (facts->len == 0 && is_harm (read->hint))
    g_ptr_array_add (facts, (gpointer)safeguard_hint_get_fact (read->hint));

  const char *reason = safeguard_withdrawal_find_reason (search->plan->result, note);

  if (facts->len == 0 || says (reason, wrong_child) || says (reason, in_error)
      || was_closed_after (search, note) || is_answered (search, note, facts->pdata[0]))
    return FALSE;
  for (guint i = 0; i < facts->len; i++)
    if (!is_repeated (search, note, facts->pdata[i]))
      return TRUE;

  return FALSE;
}

/* Whether the words of the note at @index were withdrawn again later, and that copy gets a check.
 * A check for danger covers harm too. */
static gboolean
has_checked_copy (const Search *search, guint index, gboolean is_danger)
{
  const SafeguardRetraction *note = search->notes->pdata[index];

  for (guint i = search->notes->len - 1; i > index; i--)
    {
      const SafeguardRetraction *copy = search->notes->pdata[i];

      if (!g_str_equal (get_text (copy->event), get_text (note->event)))
        continue;

      g_autoptr (SafeguardNotes) read = read_note (search->file, copy->event);

      if (read != NULL
          && (leaves_danger (search, copy, read)
              || (!is_danger && leaves_harm (search, copy->event, read))))
        return TRUE;
    }

  return FALSE;
}

/* --- the tasks */

static const SafeguardItemParts concern_check = {
    .name = "Check whether you still have a concern",
    .to_do_label = "If you still have a concern, record it. If not, mark this as done.",
    .done_label = "Checked whether there is still a concern",
    .headline = "A note was withdrawn. Do you still have a concern about this child?",
    .brief = "Check whether you still have a concern",
    .why = "Withdrawing a note does not show that there is no concern.",
    .urgency = SAFEGUARD_URGENCY_NEXT,
};

static const SafeguardItemParts danger_check = {
    .name = "Check whether a withdrawn note needs entering again",
    .to_do_label = "If the withdrawn note is true of any child, enter it on their record. Call 999 "
                   "if a child is in danger now.",
    .done_label = "Checked whether a withdrawn note needs entering again",
    .headline = "A note was withdrawn. Check today whether it needs entering again.",
    .brief = "Today: check a withdrawn note",
    .why = "The note may have described danger, and nothing has replaced it.",
    .urgency = SAFEGUARD_URGENCY_TODAY,
    .stated_urgency = SAFEGUARD_URGENCY_TODAY,
};

static const SafeguardItemParts harm_check = {
    .name = "Check whether a withdrawn note needs entering again",
    .to_do_label = "If the withdrawn note is true of any child, enter it on their record. If not, "
                   "mark this as done.",
    .done_label = "Checked whether a withdrawn note needs entering again",
    .headline = "A note was withdrawn. Check today whether it needs entering again.",
    .brief = "Today: check a withdrawn note",
    .why = "The note may have described harm, and nothing has replaced it.",
    .urgency = SAFEGUARD_URGENCY_TODAY,
    .stated_urgency = SAFEGUARD_URGENCY_TODAY,
};

/* Returns whether the task is open. Each note has at most one. */
static gboolean
add_check (SafeguardPlan *plan, SafeguardItemParts parts, SafeguardEvent *note)
{
  g_autoptr (GHashTable) ticks = safeguard_step_done_index (plan->result);
  g_autofree char *id = safeguard_item_make_id (SAFEGUARD_STEP_CHECK_WITHDRAWN, NULL,
                                                safeguard_event_get_id (note));
  SafeguardEvent *tick = g_hash_table_lookup (ticks, id);

  for (guint i = 0; i < plan->items->len; i++)
    if (g_str_equal (safeguard_checklist_item_get_id (plan->items->pdata[i]), id))
      return FALSE;
  parts.id = id;
  parts.act = SAFEGUARD_EVENT_STEP_DONE;
  parts.anywhere = parts.is_own_advice = TRUE;
  parts.state = tick != NULL ? SAFEGUARD_ITEM_STATE_DONE : SAFEGUARD_ITEM_STATE_DUE;
  if (tick != NULL)
    {
      parts.done = safeguard_event_get_day_number (tick);
      parts.ended_by = safeguard_event_get_id (tick);
    }
  safeguard_plan_add (plan, &parts);

  return tick == NULL;
}

/* Adds @check for the withdrawn note at @index if it needs it, and returns whether it is open. The
 * task must not quote its note, so it has a number and a date if there are several. */
static gboolean
check_note (const Search *search, guint index, const SafeguardItemParts *check)
{
  const SafeguardRetraction *note = search->notes->pdata[index];
  g_autoptr (SafeguardNotes) read = read_note (search->file, note->event);
  SafeguardItemParts parts = *check;

  if (read == NULL || has_copy (search, note)
      || !(check == &danger_check ? leaves_danger (search, note, read)
                                  : leaves_harm (search, note->event, read))
      || has_checked_copy (search, index, check == &danger_check))
    return FALSE;

  g_autofree char *day
      = safeguard_day_number_to_text (safeguard_event_get_day_number (note->event));
  g_autofree char *name
      = g_strdup_printf ("%s (%u of %u)", parts.name, index + 1, search->notes->len);
  g_autofree char *label = g_strdup_printf ("%s This is withdrawn note %u of %u, dated %s.",
                                            parts.to_do_label, index + 1, search->notes->len, day);

  if (search->notes->len > 1)
    {
      parts.name = name;
      parts.to_do_label = label;
    }

  return add_check (search->plan, parts, note->event);
}

gboolean
safeguard_concern_check_withdrawn_notes (SafeguardPlan *plan)
{
  SafeguardHistory *history = plan->result->context.history;

  if (find_last_note (history) == NULL)
    return FALSE;

  const SafeguardConcernFile *file = safeguard_concern_peek_file (plan->result);
  g_autoptr (GPtrArray) notes = g_ptr_array_new ();
  g_autoptr (GHashTable) texts = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GArray) entries = list_entries (file);
  const Search search = {plan, file, notes, texts, entries};
  const SafeguardRetraction *one;
  gboolean is_open = FALSE;

  for (guint i = 0; (one = safeguard_history_get_retraction (history, i)) != NULL; i++)
    if (safeguard_event_is_note (one->event))
      {
        g_ptr_array_add (notes, (gpointer)one);
        g_hash_table_add (texts, (gpointer)get_text (one->event));
      }
  /* Danger goes first. */
  for (guint i = 0; i < notes->len; i++)
    is_open |= check_note (&search, i, &danger_check);
  for (guint i = 0; i < notes->len; i++)
    is_open |= check_note (&search, i, &harm_check);
  if (is_open)
    plan->status = SAFEGUARD_RECORD_STATUS_OPEN;

  return is_open;
}

gboolean
safeguard_concern_propose_withdrawn (SafeguardPlan *plan)
{
  SafeguardResult *result = plan->result;
  SafeguardSummaryParts *answer = &plan->answer;
  const SafeguardConcernFile *file = safeguard_concern_peek_file (result);
  g_autoptr (GArray) withdrawals = is_bare (file) ? safeguard_withdrawals_list (result) : NULL;

  if (withdrawals == NULL || withdrawals->len == 0
      || !was_started_for (file, &g_array_index (withdrawals, SafeguardWithdrawal, 0))
      || safeguard_text_danger_is_unchecked (&result->context))
    return FALSE;

  const SafeguardWithdrawal *last
      = &g_array_index (withdrawals, SafeguardWithdrawal, withdrawals->len - 1);
  gboolean is_erased = safeguard_event_is_erasure (last->event);
  SafeguardItemParts check = concern_check;

  if (is_erased)
    {
      check.headline = "An entry was erased. Do you still have a concern about this child?";
      check.why = "Erasing an entry does not show that there is no concern.";
    }
  safeguard_ruling_fill_sources (SAFEGUARD_RULING (safeguard_result_get_concern (result)), answer);
  safeguard_ruling_omit_first_questions (SAFEGUARD_RULING (result));
  if (safeguard_concern_check_withdrawn_notes (plan)
      || (may_have_own_concern (file, withdrawals) && add_check (plan, check, last->event)))
    {
      plan->status = SAFEGUARD_RECORD_STATUS_OPEN;
      return TRUE;
    }
  answer->headline
      = g_strconcat (is_erased ? "The entry was erased" : "The note was withdrawn",
                     ", so there is nothing to do. If it was about another child, add it "
                     "to their record.",
                     NULL);
  answer->brief = g_strdup ("Nothing is due");
  answer->urgency = SAFEGUARD_URGENCY_NEXT;
  safeguard_summary_add_notice (answer, "If you have a concern about this child, record it again.");
  plan->is_verdict = TRUE;
  plan->closes_when_done = TRUE;

  return TRUE;
}
