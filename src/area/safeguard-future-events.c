/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Events that are dated in the future, or with a placeholder. A fast clock or a wrong date must not
 * hide a report. */
#include "safeguard-area-internal.h"

#include "safeguard-document-write-private.h"
#include "safeguard-level-ruling-private.h"
#include "safeguard-progress-private.h"

/* A result takes its time from a clock that is no further ahead than this. Following one that is
 * days ahead would make duties overdue too soon. */
#define MAX_CLOCK_LEAD G_TIME_SPAN_HOUR
/* Each costs two evaluations. Any earlier reports are only tried all together. */
#define MAX_TRIED_ALONE 8

/* An event that counts from before its own date. */
typedef struct
{
  SafeguardEvent *event;
  SafeguardMoment to;
  gboolean drops_denials;
} Move;

typedef struct
{
  SafeguardEvaluation evaluation;
  SafeguardEvaluateFunc evaluate;
  const GPtrArray *events, *versions;
  GArray *moves; /* of Move. The last for an event counts */
  SafeguardResult *result;
  gboolean needs_danger; /* only danger makes a result more urgent */
} Search;

static gint64
get_start (SafeguardEvent *event)
{
  return safeguard_moment_start (safeguard_event_peek_moment (event));
}

static gboolean
is_future (const Search *self, SafeguardEvent *event)
{
  return safeguard_moment_compare (safeguard_event_peek_moment (event), &self->evaluation.at) > 0
         && g_strcmp0 (safeguard_event_get_event_type (event),
                       self->evaluation.record->kind->planned_type)
                != 0;
}

/* Whether @event had happened when it was recorded, by the writer's clock. */
static gboolean
had_happened (SafeguardEvent *event)
{
  return get_start (event) <= safeguard_event_peek_recorded (event);
}

/* --- moving events */

/* From the id of each moved event to its Move. (transfer container) */
static GHashTable *
index_moves (const Search *self)
{
  GHashTable *moves = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < self->moves->len; i++)
    {
      Move *move = &g_array_index (self->moves, Move, i);

      g_hash_table_insert (moves, (gpointer)safeguard_event_get_id (move->event), move);
    }

  return moves;
}

static gboolean
answers_no_or_unknown (const SafeguardNode *field)
{
  if (field->kind != SAFEGUARD_NODE_SCALAR)
    return FALSE;

  /* These identify an event or a child, even if the value looks like an answer. */
  if (g_str_equal (field->key, SAFEGUARD_FIELD_CORRECTS) || g_str_equal (field->key, "child"))
    return FALSE;

  return safeguard_word_to_answer (field->text) == 0 || g_str_equal (field->text, "unknown");
}

static SafeguardEvent *
copy_moved (SafeguardEvent *stored, const Move *move)
{
  const SafeguardNode *fields = safeguard_event_peek_payload (stored, NULL);
  const char *type = safeguard_event_get_event_type (stored);
  g_autoptr (GPtrArray) dropped = g_ptr_array_new ();

  if (move->drops_denials && g_str_equal (type, SAFEGUARD_EVENT_FACTS))
    SAFEGUARD_NODE_FOREACH (field, fields)
      if (answers_no_or_unknown (field))
        g_ptr_array_add (dropped, (gpointer)field->key);
  g_ptr_array_add (dropped, NULL);

  g_autoptr (SafeguardDocument) payload
      = safeguard_document_copy_except ("payload", fields, (const char *const *)dropped->pdata);
  SafeguardEventParts parts = {.type = type,
                               .when = move->to,
                               .id = safeguard_event_get_id (stored),
                               .recorded = safeguard_event_get_recorded (stored),
                               .by = safeguard_event_get_by (stored),
                               .read = payload};

  return safeguard_event_make (&parts, NULL);
}

/* Reads the stored events again, so that each keeps its position and its earlier versions. */
static SafeguardHistory *
make_history (const Search *self)
{
  g_autoptr (GHashTable) moves = index_moves (self);
  SafeguardHistory *history = safeguard_history_new ();

  for (guint i = 0; i < self->evaluation.stored->len; i++)
    {
      SafeguardEvent *stored = self->evaluation.stored->pdata[i];
      const char *corrects = safeguard_event_peek_particular (stored, SAFEGUARD_FIELD_CORRECTS);
      SafeguardEvent *first
          = corrects != NULL ? safeguard_history_find (history, corrects) : stored;

      if (first == NULL)
        continue;

      const Move *move = g_hash_table_lookup (moves, safeguard_event_get_id (first));
      g_autoptr (SafeguardEvent) moved = move != NULL ? copy_moved (stored, move) : NULL;

      safeguard_history_apply (history, moved != NULL ? moved : stored);
    }

  return history;
}

/* --- comparing results */

static gboolean
is_notifiable (SafeguardResult *result)
{
  SafeguardIncidentRuling *incident = safeguard_result_get_incident (result);

  return incident != NULL
         && safeguard_incident_ruling_get_notifiable (incident) == SAFEGUARD_ANSWER_YES;
}

#define N_MEASURES 7

/* The most important measure comes first. */
static void
measure (SafeguardResult *result, guint out[N_MEASURES])
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  SafeguardEmergencyService service = safeguard_summary_get_emergency_service (summary);
  SafeguardUrgency urgency = safeguard_summary_get_urgency (summary);

  out[0] = safeguard_summary_is_danger (summary) != FALSE;
  out[1] = service == SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE
               ? 2
               : service != SAFEGUARD_EMERGENCY_SERVICE_NONE;
  out[2] = MAX (safeguard_summary_get_action (summary), SAFEGUARD_ACTION_RECORD);
  out[3] = is_notifiable (result) != FALSE;
  out[4] = MAX (urgency, SAFEGUARD_URGENCY_NEXT);
  out[5] = safeguard_summary_get_tell_family (summary) == SAFEGUARD_TELL_FAMILY_NOT_FIRST;
  out[6] = urgency >= SAFEGUARD_URGENCY_TODAY
               ? g_list_model_get_n_items (safeguard_summary_get_steps (summary))
               : 0;
}

static gboolean
is_more_urgent (const Search *self, SafeguardResult *result)
{
  guint own[N_MEASURES], others[N_MEASURES];

  measure (result, own);
  measure (self->result, others);
  for (guint i = 0; i < (self->needs_danger ? 1 : N_MEASURES); i++)
    if (own[i] != others[i])
      return own[i] > others[i];

  return FALSE;
}

/* Keeps the moves from @first onwards if they give the first result, or a more urgent one. If the
 * rules reject them, the events stay where they were, and get a notice. */
static void
try_moves (Search *self, guint first)
{
  if (self->moves->len == first)
    return;

  g_autoptr (SafeguardHistory) history = make_history (self);
  g_autoptr (SafeguardResult) result = self->evaluate (&self->evaluation, history, NULL);

  if (result != NULL && (self->result == NULL || is_more_urgent (self, result)))
    g_set_object (&self->result, result);
  else
    g_array_set_size (self->moves, first);
}

static void
add_move (Search *self, SafeguardEvent *event, gint64 to, gboolean drops_denials)
{
  Move move = {event, safeguard_moment_from_instant (to - to % G_USEC_PER_SEC), drops_denials};

  g_array_append_val (self->moves, move);
}

/* --- the rules */

static void
count_fast_clocks (Search *self)
{
  gint64 limit = self->evaluation.at.instant + MAX_CLOCK_LEAD;

  for (guint i = 0; i < self->events->len; i++)
    {
      SafeguardEvent *event = self->events->pdata[i];

      if (is_future (self, event) && had_happened (event) && get_start (event) <= limit)
        self->evaluation.at = safeguard_moment_from_instant (get_start (event));
    }
  for (guint i = 0; i < self->events->len; i++)
    if (is_future (self, self->events->pdata[i]) && had_happened (self->events->pdata[i]))
      add_move (self, self->events->pdata[i], self->evaluation.at.instant, FALSE);
  try_moves (self, 0);
}

static gboolean
is_report (const Search *self, SafeguardEvent *event)
{
  const char *type = safeguard_event_get_event_type (event);
  SafeguardLevelRuling *concern = safeguard_result_get_concern (self->result);
  static const char *const reports[]
      = {SAFEGUARD_EVENT_FACTS,         SAFEGUARD_EVENT_NOTE,
         SAFEGUARD_EVENT_NOTE_REVIEWED, SAFEGUARD_EVENT_IMMEDIATE_RISK,
         SAFEGUARD_EVENT_AT_RISK,       SAFEGUARD_EVENT_JUDGEMENT,
         SAFEGUARD_EVENT_OBSERVED,      NULL};

  return g_strv_contains (reports, type)
         || (concern != NULL && safeguard_thresholds_is_sign (concern->thresholds, type));
}

/* Whether @event could cancel an earlier report. */
static gboolean
is_answer (SafeguardEvent *event)
{
  const char *type = safeguard_event_get_event_type (event);

  return g_str_equal (type, SAFEGUARD_EVENT_FACTS)
         || g_str_equal (type, SAFEGUARD_EVENT_AT_RISK_ENDED)
         || g_str_equal (type, "immediate-risk-ended");
}

static gboolean
has_wrong_date (const Search *self, SafeguardEvent *event)
{
  gint64 recorded = safeguard_event_peek_recorded (event);

  if (safeguard_event_is_undated (event))
    return self->evaluation.is_now || recorded <= self->evaluation.at.instant;

  return is_future (self, event) && !had_happened (event)
         && (self->evaluation.is_now
             || (recorded != G_MININT64 && recorded <= self->evaluation.at.instant));
}

/* An undated event counts from when it was recorded, so that a later answer covers it. */
static gint64
choose_time (const Search *self, SafeguardEvent *event)
{
  gint64 recorded = safeguard_event_peek_recorded (event), now = self->evaluation.at.instant;

  return safeguard_event_is_undated (event) && recorded > G_TIME_SPAN_DAY ? MIN (recorded, now)
                                                                          : now;
}

/* A "no" can raise the response, as "not seen by a doctor" does, so both ways are tried. */
static void
try_reports (Search *self, gpointer *reports, guint n)
{
  for (int drops_denials = TRUE; drops_denials >= FALSE; drops_denials--)
    {
      guint first = self->moves->len;

      for (guint i = 0; i < n; i++)
        add_move (self, reports[i], choose_time (self, reports[i]), drops_denials);
      try_moves (self, first);
    }
}

/* One report may answer another, or may only matter together with another. */
static void
count_early_reports (Search *self)
{
  g_autoptr (GPtrArray) reports = g_ptr_array_new ();

  for (guint i = 0; i < self->events->len; i++)
    if (has_wrong_date (self, self->events->pdata[i]) && is_report (self, self->events->pdata[i]))
      g_ptr_array_add (reports, self->events->pdata[i]);
  for (guint i = reports->len - MIN (reports->len, MAX_TRIED_ALONE); i < reports->len; i++)
    try_reports (self, &reports->pdata[i], 1);
  if (reports->len > 1)
    try_reports (self, reports->pdata, reports->len);
}

/* The words in any other event can report danger too. */
static void
count_early_danger (Search *self)
{
  guint first = self->moves->len;

  self->needs_danger = TRUE;
  for (guint i = 0; i < self->events->len; i++)
    if (has_wrong_date (self, self->events->pdata[i]) && !is_report (self, self->events->pdata[i])
        && !is_answer (self->events->pdata[i]))
      add_move (self, self->events->pdata[i], choose_time (self, self->events->pdata[i]), FALSE);
  try_moves (self, first);
}

/* In a result for now, this includes an event that is only ahead because its writer's clock is
 * fast. */
static gboolean
counts_as_past (const Search *self, SafeguardEvent *event)
{
  return !is_future (self, event) || (self->evaluation.is_now && had_happened (event));
}

/* Whether any answer's date was still to come when a later event was entered. */
static gboolean
has_early_answer (const Search *self)
{
  gint64 first_later = G_MAXINT64;

  for (guint i = self->versions->len; i-- > 0;)
    {
      SafeguardEvent *event = self->versions->pdata[i];
      gint64 recorded = safeguard_event_peek_recorded (event);

      if (is_answer (event) && get_start (event) > first_later)
        return TRUE;
      if (recorded != G_MININT64)
        first_later = MIN (first_later, recorded);
    }

  return FALSE;
}

/* An answer whose date was still to come when a later report was entered cannot be about that
 * report, even after its date has passed. */
static void
order_early_answers (Search *self)
{
  guint first = self->moves->len;
  SafeguardEvent *report = NULL; /* of those entered later, the first by its writer's clock */
  g_autoptr (GHashTable) current
      = self->versions != self->events ? g_hash_table_new (NULL, NULL) : NULL;

  for (guint i = 0; current != NULL && i < self->events->len; i++)
    g_hash_table_add (current, self->events->pdata[i]);
  /* A corrected event was entered when it was corrected. */
  for (guint i = self->versions->len; i-- > 0;)
    {
      SafeguardEvent *event = self->versions->pdata[i];

      if (current != NULL && !g_hash_table_contains (current, event))
        continue;

      gint64 recorded = safeguard_event_peek_recorded (event);
      gint64 reported = report != NULL ? safeguard_event_peek_recorded (report) : G_MAXINT64;
      gboolean is_dated_after_report = report != NULL && get_start (event) > reported;

      if (is_dated_after_report && is_answer (event) && counts_as_past (self, event))
        add_move (self, event, MIN (reported, get_start (report)), FALSE);
      if (recorded != G_MININT64 && recorded < reported && is_report (self, event))
        report = event;
    }
  try_moves (self, first);
}

/* A date in the future is often a typo, and it would hide the event's due dates. */
static void
add_notices (const Search *self, guint n_from_fast_clocks)
{
  g_autoptr (GHashTable) moves = self->moves->len > 0 ? index_moves (self) : NULL;

  for (guint i = 0; i < self->events->len; i++)
    {
      SafeguardEvent *event = self->events->pdata[i];
      const Move *move
          = moves != NULL ? g_hash_table_lookup (moves, safeguard_event_get_id (event)) : NULL;
      gboolean is_past = had_happened (event)
                         || safeguard_event_peek_moment (event)->day
                                <= safeguard_area_get_today (self->evaluation.area);
      gboolean is_undated = safeguard_event_is_undated (event);

      if (move == NULL && !is_undated
          && (!is_future (self, event) || (is_past && !self->evaluation.is_now)))
        continue;

      g_autofree char *date = safeguard_moment_to_text (safeguard_event_peek_moment (event));
      const char *effect
          = ". This result counts it now, because it makes the answer more urgent. Check its date.";

      if (is_undated && move == NULL)
        effect = ", which looks like an empty date, so this result does not count it. Correct its "
                 "date, or retract it.";
      else if (move == NULL)
        effect
            = ", so this result does not count it. If it has already happened, correct its date.";
      else if (move < &g_array_index (self->moves, Move, n_from_fast_clocks))
        effect = ". This result counts it now, because it has already been recorded. Check the "
                 "clock of the computer that recorded it.";
      else if (!has_wrong_date (self, event))
        effect = ", but it was entered before a newer report, so it does not cancel that report. "
                 "Check its date.";
      safeguard_result_take_warning (
          self->result, g_strdup_printf ("The event '%s' is dated %s%s",
                                         safeguard_event_get_event_type (event), date, effect));
    }
}

/* A moved event has a date that nobody entered, and may have lost some of its answers. */
static void
restore_entries (const Search *self)
{
  g_autoptr (GHashTable) moves = index_moves (self);
  GPtrArray *entries = self->result->entries;

  for (guint i = 0; i < entries->len; i++)
    {
      const Move *move = g_hash_table_lookup (moves, safeguard_event_get_id (entries->pdata[i]));

      if (move != NULL)
        g_set_object ((SafeguardEvent **)&entries->pdata[i], move->event);
    }
}

SafeguardResult *
safeguard_future_events_evaluate (SafeguardEvaluation evaluation,
                                  SafeguardHistory *history,
                                  SafeguardEvaluateFunc evaluate,
                                  GError **error)
{
  g_autoptr (GArray) moves = g_array_new (FALSE, FALSE, sizeof (Move));
  Search self = {.evaluation = evaluation,
                 .evaluate = evaluate,
                 .events = safeguard_history_get_events (history),
                 .versions = safeguard_history_get_versions (history),
                 .moves = moves,
                 .result = NULL,
                 .needs_danger = FALSE};

  if (evaluation.is_now)
    count_fast_clocks (&self);
  if (self.result == NULL && (self.result = evaluate (&self.evaluation, history, error)) == NULL)
    return NULL;

  guint n_from_fast_clocks = moves->len;

  if (evaluation.record->kind->is_about_child)
    {
      if (has_early_answer (&self))
        order_early_answers (&self);
      count_early_reports (&self);
      count_early_danger (&self);
    }
  add_notices (&self, n_from_fast_clocks);
  if (moves->len > 0)
    restore_entries (&self);

  return self.result;
}
