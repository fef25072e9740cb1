/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists the kinds of record in the JSON interface, and evaluates a record of any kind. A new kind
 * needs one entry and a function that evaluates it. A RECORD line in safeguard-request-types.def
 * gives it a request type. */
#include "safeguard-record-kinds-private.h"

#include "safeguard-answer-picture-private.h"
#include "safeguard-answer-summary-private.h"
#include "safeguard-past-private.h"

#include <string.h>

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-layers-place-private.h"
#include "safeguard-level-ruling-private.h"
#include "safeguard-list-private.h"
#include "safeguard-newest-private.h"
#include "safeguard-request-keys-private.h"
#include "safeguard-request-note-private.h"
#include "safeguard-request-record-private.h"
#include "safeguard-stored-input-private.h"

/* --- the day of a record */

static SafeguardDayNumber
find_date (SafeguardRequest *request, const SafeguardNode *record)
{
  SafeguardDayNumber day = 0;

  safeguard_node_as_day (safeguard_node_get (record, "date"), request->log, &day);

  return day;
}

static SafeguardDayNumber
find_moment (SafeguardRequest *request, const SafeguardNode *record)
{
  SafeguardMoment moment = SAFEGUARD_MOMENT_NONE;

  safeguard_node_as_moment (safeguard_node_get (record, "at"), request->log, &moment);

  return moment.day;
}

static SafeguardDayNumber
find_asked (SafeguardRequest *request, const SafeguardNode *record)
{
  return request->at.day;
}

/* The date of the first event, or otherwise the requested date. */
static SafeguardDayNumber
find_beginning (SafeguardRequest *request, const SafeguardNode *record)
{
  SafeguardDayNumber day = safeguard_record_find_day (request, record);

  return day != 0 ? day : request->at.day;
}

/* The date of the first event, or the start of the period. */
static SafeguardDayNumber
find_period (SafeguardRequest *request, const SafeguardNode *record)
{
  SafeguardDayNumber day = 0;

  if (safeguard_node_get (record, "events") != NULL)
    day = safeguard_record_find_day (request, record);
  if (day == 0)
    safeguard_node_as_day (safeguard_node_get (record, "from"), request->log, &day);

  return day;
}

/* --- what an answer leaves out */

/* Programs rely on "incident" listing only the timescales that can apply. The plan is made first,
 * because it needs them all. */
static void
drop_ruled_out_clocks (SafeguardRuling *result)
{
  safeguard_result_peek_plan (SAFEGUARD_RESULT (result));

  g_autoptr (GListModel) all = safeguard_ruling_get_clocks (result);
  g_autoptr (GListModel) own = safeguard_ruling_get_clocks (safeguard_ruling_peek_shown (result));
  GPtrArray *kept = g_ptr_array_new ();

  for (guint i = 0; i < g_list_model_get_n_items (all); i++)
    {
      SafeguardClock *clock = safeguard_list_peek (all, i);

      if (safeguard_clock_get_state (clock) != SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE
          || g_ptr_array_find (safeguard_list_peek_all (own), clock, NULL))
        g_ptr_array_add (kept, g_object_ref (clock));
    }
  g_object_unref (result->clocks);
  result->clocks = safeguard_list_new_take (SAFEGUARD_TYPE_CLOCK, kept);
}

/* A review's simple file has no facts, so it is only asked about them if a step says to find out.
 */
static void
drop_fact_questions (SafeguardRuling *result)
{
  const GPtrArray *items = safeguard_result_peek_plan (SAFEGUARD_RESULT (result))->ranked;

  for (guint i = 0; i < items->len; i++)
    if (g_strcmp0 (safeguard_checklist_item_get_act (items->pdata[i]), "facts") == 0)
      return;

  g_autoptr (GListModel) questions
      = safeguard_ruling_get_questions (safeguard_ruling_peek_shown (result));

  g_set_object (&result->questions, questions);
}

/* --- the kinds */

#define COMPARE SAFEGUARD_TAKEN_TO_COMPARE
#define DIARY SAFEGUARD_TAKEN_BY_DIARY

static const SafeguardRecordKind kinds[] = {
    {
        .name = "assess",
        .taken = COMPARE,
        .is_urgent = TRUE,
        .keys = safeguard_request_contact_keys,
        .find_day = find_date,
        .judge = safeguard_judge_concern,
        .has_local_facts = TRUE,
        .write_headline = safeguard_level_ruling_write_headline,
        .no_rule = SAFEGUARD_ERROR_SECTION_ABSENT,
        .has_facts = TRUE,
        .is_of_child = TRUE,
        .spares = TRUE,
    },
    {
        .name = "vote",
        .taken = COMPARE,
        .keys = safeguard_request_vote_keys,
        .find_day = find_moment,
        .judge = safeguard_judge_vote,
        .no_rule = SAFEGUARD_ERROR_UNKNOWN_DECISION,
        .signs = {"votes", "decision"},
    },
    {
        .name = "meeting",
        .taken = COMPARE,
        .keys = safeguard_request_meeting_keys,
        .find_day = find_moment,
        .judge = safeguard_judge_meeting,
        .no_rule = SAFEGUARD_ERROR_UNKNOWN_BODY,
        .signs = {"body"},
    },
    {
        .name = "risk",
        .taken = COMPARE,
        .keys = safeguard_request_log_keys,
        .find_day = find_period,
        .judge = safeguard_judge_risk,
        .no_rule = SAFEGUARD_ERROR_UNKNOWN_KIND,
        .signs = {"score"},
        .alone = "score",
        .register_name = "risks",
    },
    {
        .name = "incident",
        .taken = COMPARE,
        .is_urgent = TRUE,
        .keys = safeguard_request_incident_keys,
        .find_day = safeguard_incident_find_day,
        .judge = safeguard_judge_incident,
        .trim = drop_ruled_out_clocks,
        .no_rule = SAFEGUARD_ERROR_UNKNOWN_KIND,
        .has_facts = TRUE,
        .is_of_child = TRUE,
        .signs = {"aware", "notified"},
    },
    {
        .name = "check",
        .taken = COMPARE,
        .keys = safeguard_request_check_keys,
        .find_day = find_date,
        .judge = safeguard_judge_check,
        .no_rule = SAFEGUARD_ERROR_UNKNOWN_CHECKLIST,
        .has_facts = TRUE,
        .signs = {"checklist"},
    },
    {
        .name = "dispute",
        .taken = COMPARE | DIARY,
        .is_urgent = TRUE,
        .keys = safeguard_request_dispute_keys,
        .find_day = find_beginning,
        .read_note = safeguard_request_read_dispute_note,
        .judge = safeguard_judge_dispute,
        .no_rule = SAFEGUARD_ERROR_UNKNOWN_KIND,
        .signs = {"about"},
    },
    {
        .name = "review",
        .taken = COMPARE | DIARY,
        .is_urgent = TRUE,
        .keys = safeguard_request_matter_keys,
        .find_day = find_beginning,
        .judge = safeguard_judge_review,
        .trim = drop_fact_questions,
        .no_rule = SAFEGUARD_ERROR_UNKNOWN_KIND,
    },
    {
        .name = "journey",
        .taken = COMPARE | DIARY,
        .is_urgent = TRUE,
        .keys = safeguard_request_journey_keys,
        .find_day = safeguard_journey_find_day,
        .read_note = safeguard_request_read_journey_note,
        .judge = safeguard_judge_journey,
        .no_rule = SAFEGUARD_ERROR_SECTION_ABSENT,
        .is_of_child = TRUE,
        .signs = {"holds", "since"},
    },
    {
        .name = "workstream",
        .taken = COMPARE,
        .keys = safeguard_request_matter_keys,
        .find_day = find_period,
        .judge = safeguard_judge_workstream,
        .no_rule = SAFEGUARD_ERROR_UNKNOWN_KIND,
    },
    {
        .name = "assurance",
        .keys = safeguard_request_assurance_keys,
        .find_day = find_period,
        .judge = safeguard_judge_assurance,
    },
    {
        .name = "attendance",
        .keys = safeguard_request_attendance_keys,
        .find_day = find_period,
        .judge = safeguard_judge_attendance,
    },
    {
        .name = "decisions",
        .keys = safeguard_request_log_keys,
        .find_day = find_period,
        .judge = safeguard_judge_decisions,
    },
    {
        .name = "information",
        .keys = safeguard_request_log_keys,
        .find_day = find_period,
        .judge = safeguard_judge_information,
    },
    {
        .name = "partnership",
        .keys = safeguard_request_partnership_keys,
        .find_day = find_asked,
        .judge = safeguard_judge_partnership,
    },
    {
        .name = "duties",
        .taken = DIARY,
        .keys = safeguard_request_duties_keys,
        .find_day = find_asked,
        .judge = safeguard_judge_duties,
    },
    {
        .name = "fund",
        .taken = DIARY,
        .keys = (const char *const[]){"id", "kind", "parties", "events", NULL},
        .find_day = find_beginning,
        .judge = safeguard_judge_fund,
    },
};

const SafeguardRecordKind *
safeguard_record_kind_get (const char *name)
{
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (strcmp (kinds[i].name, name) == 0)
      return &kinds[i];

  g_return_val_if_reached (NULL);
}

const SafeguardRecordKind *
safeguard_record_kind_find (const char *name, SafeguardTakenBy taken)
{
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if ((kinds[i].taken & taken) != 0 && strcmp (kinds[i].name, name) == 0)
      return &kinds[i];

  return NULL;
}

void
safeguard_record_kind_add_names (GPtrArray *names, SafeguardTakenBy taken)
{
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if ((kinds[i].taken & taken) != 0)
      g_ptr_array_add (names, (gpointer)kinds[i].name);
}

/* Whether the record lists facts, as a concern does. A meeting also has "present", but for
 * people. */
static gboolean
has_facts (const SafeguardNode *record)
{
  const SafeguardNode *present = safeguard_node_get (record, "present");

  return safeguard_node_get (record, "absent") != NULL
         || safeguard_node_get (record, "facts") != NULL
         || (present != NULL
             && (present->first == NULL || present->first->kind == SAFEGUARD_NODE_SCALAR));
}

/* A concern with extra columns, such as a score, is still a concern. So a scalar next to facts does
 * not indicate another kind. */
static gboolean
shows (const SafeguardNode *record, const SafeguardRecordKind *kind)
{
  for (guint i = 0; i < G_N_ELEMENTS (kind->signs) && kind->signs[i] != NULL; i++)
    {
      const SafeguardNode *sign = safeguard_node_get (record, kind->signs[i]);

      if (sign != NULL
          && (sign->kind != SAFEGUARD_NODE_SCALAR || kind->has_facts || !has_facts (record)))
        return TRUE;
    }

  return FALSE;
}

const SafeguardRecordKind *
safeguard_record_kind_recognise (const SafeguardNode *record)
{
  const SafeguardNode *events = safeguard_node_get (record, "events");
  const SafeguardNode *said = safeguard_node_get (record, "kind");
  const char *name = "assess";

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if ((kinds[i].taken & SAFEGUARD_TAKEN_TO_COMPARE) != 0 && shows (record, &kinds[i]))
      return &kinds[i];
  if (events != NULL && events->kind == SAFEGUARD_NODE_LIST)
    name = said == NULL                                                                 ? "review"
           : said->kind == SAFEGUARD_NODE_SCALAR && strcmp (said->text, "journey") == 0 ? "journey"
                                                                                        : "dispute";

  return safeguard_record_kind_find (name, SAFEGUARD_TAKEN_TO_COMPARE);
}

/* --- judging */

/* If the policy has no rule for a child's record, the national rules apply. */
static SafeguardRuling *
evaluate (SafeguardSubject *subject, const SafeguardRecordKind *kind, GError **error)
{
  g_autoptr (GError) failure = NULL;
  SafeguardRuling *ruling = kind->judge (subject, &failure);
  SafeguardPolicy *national = NULL;

  if (ruling == NULL && kind->is_of_child
      && g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_SECTION_ABSENT))
    national = safeguard_request_get_national (subject->request, subject->policy);
  if (national != NULL)
    {
      g_object_unref (subject->policy);
      subject->policy = national;
      return kind->judge (subject, error);
    }
  if (ruling == NULL)
    g_propagate_error (error, g_steal_pointer (&failure));

  return ruling;
}

/* Replaces @record with one that has the events of its note, if it has one. */
static gboolean
read_note (SafeguardRequest *request,
           const SafeguardRecordKind *kind,
           const SafeguardNode **record,
           GError **error)
{
  if (kind->read_note == NULL)
    return TRUE;

  const SafeguardNode *read = kind->read_note (request, *record, error);

  if (read != NULL)
    *record = read;

  return read != NULL;
}

static SafeguardRuling *
evaluate_on_its_date (SafeguardSubject *subject, const SafeguardRecordKind *kind, GError **error)
{
  SafeguardRequest *request = subject->request;
  SafeguardDayNumber day = 0;

  if (subject->record != NULL)
    {
      /* The input's keys were checked when it was read. */
      if (subject->record != request->input)
        safeguard_node_check_keys (subject->record, kind->keys, request->log);
      if (!read_note (request, kind, &subject->record, error))
        return NULL;
      day = kind->find_day (request, subject->record);
    }
  safeguard_request_check_id (request, subject->record);
  safeguard_request_spare (request);
  if (!safeguard_request_check (request, error))
    return NULL;
  request->is_of_child = kind->is_of_child;
  subject->policy = safeguard_request_get_policy (request, NULL, day, error);

  return subject->policy != NULL ? evaluate (subject, kind, error) : NULL;
}

SafeguardRuling *
safeguard_subject_judge (SafeguardSubject *subject, const SafeguardRecordKind *kind, GError **error)
{
  SafeguardRuling *ruling = evaluate_on_its_date (subject, kind, error);

  safeguard_request_forget_moments (subject->request);

  return ruling;
}

/* What the summary of a risk register needs. */
typedef struct
{
  guint n_open, n_escalated, n_suggested, n_unclear;
  SafeguardSummary *most_urgent;
} RiskCounts;

static void
count_risk (RiskCounts *counts, SafeguardRiskRuling *risk, SafeguardSummary *summary)
{
  SafeguardRiskHandling handling = safeguard_risk_ruling_get_handling (risk);

  if (counts->most_urgent == NULL
      || safeguard_summary_get_urgency (summary)
             > safeguard_summary_get_urgency (counts->most_urgent))
    g_set_object (&counts->most_urgent, summary);
  if (safeguard_risk_ruling_is_closed (risk))
    return;
  counts->n_open++;
  if (handling != SAFEGUARD_RISK_HANDLING_ESCALATED)
    counts->n_unclear += handling != SAFEGUARD_RISK_HANDLING_KEPT;
  else if (safeguard_summary_get_basis (summary) == SAFEGUARD_BASIS_MODEL)
    counts->n_suggested++;
  else
    counts->n_escalated++;
}

static void
write_register_summary (const SafeguardRequest *request,
                        const RiskCounts *counts,
                        SafeguardJson *builder)
{
  SafeguardSummaryParts parts = safeguard_answer_summary_begin ();
  g_autofree char *risks = safeguard_headline_count (counts->n_open, "open risk", "open risks");
  GString *text = g_string_new (NULL);

  g_string_printf (text, "The register has %s.", risks);
  if (counts->n_escalated > 0)
    g_string_append_printf (text, " The rules escalate %u.", counts->n_escalated);
  if (counts->n_suggested > 0)
    g_string_append_printf (text, " The model arrangements suggest escalating %u.",
                            counts->n_suggested);
  if (counts->n_unclear > 0)
    g_string_append_printf (text, " It is not clear whether to escalate %u.", counts->n_unclear);
  safeguard_answer_summary_take_answer (&parts, g_string_free (text, FALSE),
                                        counts->most_urgent != NULL
                                            && safeguard_summary_is_danger (counts->most_urgent));
  if (counts->most_urgent != NULL)
    {
      parts.basis = safeguard_summary_get_basis (counts->most_urgent);
      parts.urgency = MAX (parts.urgency, safeguard_summary_get_urgency (counts->most_urgent));
    }
  safeguard_answer_summary_write (request, &parts, builder);
}

/* Evaluates each record in a register, and gives it a headline. */
static gboolean
evaluate_register (SafeguardRequest *request,
                   const SafeguardRecordKind *kind,
                   SafeguardJson *builder,
                   GError **error)
{
  g_autoptr (GDateTime) at = safeguard_moment_to_clock (&request->at);
  RiskCounts counts = {0};

  safeguard_json_begin_object (builder);
  safeguard_json_begin_list (builder, kind->register_name);
  SAFEGUARD_NODE_FOREACH (child, request->input)
    {
      SafeguardSubject subject = {
          .request = request, .record = child, .question = request->root, .policy = NULL, .at = at};
      g_autoptr (SafeguardRuling) ruling = safeguard_subject_judge (&subject, kind, error);
      g_autoptr (SafeguardPolicy) policy = subject.policy;

      if (ruling == NULL)
        {
          safeguard_request_place_at (child, error);
          g_clear_object (&counts.most_urgent);
          return FALSE;
        }

      g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (ruling);

      count_risk (&counts, SAFEGUARD_RISK_RULING (ruling), summary);
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "headline", safeguard_summary_get_headline (summary));
      safeguard_json_set_name (builder, "result");
      SAFEGUARD_RULING_GET_CLASS (ruling)->write_result (ruling, builder);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  write_register_summary (request, &counts, builder);
  g_clear_object (&counts.most_urgent);
  safeguard_json_end_object (builder);

  return TRUE;
}

gboolean
safeguard_door_judge (SafeguardRequest *request,
                      const SafeguardRecordKind *kind,
                      const char *day_key,
                      SafeguardJson *builder,
                      GError **error)
{
  gboolean needs_record
      = kind->alone == NULL || safeguard_node_get (request->root, kind->alone) == NULL;
  const SafeguardVerbKeys own = {day_key, kind->keys, needs_record ? NULL : kind->alone};
  g_auto (SafeguardStoredInput) stored = {NULL};

  if (needs_record && safeguard_stored_input_from_request (&stored, request))
    return safeguard_stored_input_answer (&stored, request, builder, error)
           && safeguard_request_check_unread (request, &own, error);
  request->spares = request->leaves_out && kind->spares;
  if (needs_record && !safeguard_request_read_input (request, kind->keys, error))
    return FALSE;

  if (request->input != NULL && request->input->kind == SAFEGUARD_NODE_LIST)
    return evaluate_register (request, kind, builder, error)
           && safeguard_request_check_unread (request, &own, error);
  /* The dates in a note decide whether the request is about the past. */
  if (!read_note (request, kind, &request->input, error))
    return FALSE;
  if (kind->is_urgent)
    safeguard_request_move_to_past (request);

  g_autoptr (GDateTime) at = safeguard_moment_to_clock (&request->at);
  SafeguardSubject subject = {.request = request,
                              .record = request->input,
                              .question = request->root,
                              .policy = NULL,
                              .at = at};
  g_autoptr (SafeguardRuling) ruling = safeguard_subject_judge (&subject, kind, error);
  g_autoptr (SafeguardPolicy) policy = subject.policy;

  if (ruling == NULL)
    {
      safeguard_request_place (request, "policy", error);
      return FALSE;
    }
  if (kind->is_urgent)
    safeguard_request_mark_past (request, 0, ruling);
  if (request->newest != NULL)
    safeguard_newest_compare (request->newest, ruling);
  if (kind->trim != NULL)
    kind->trim (ruling);
  if (request->headline && kind->write_headline != NULL)
    kind->write_headline (ruling, builder);
  else if (request->first_screen)
    safeguard_ruling_write_first_screen (ruling, builder);
  else
    safeguard_ruling_write (ruling, builder, request->explain);
  if (request->draws && !safeguard_layers_are_outside_england (ruling->layers))
    request->picture = safeguard_answer_draw_part (ruling, safeguard_ruling_peek_shown (ruling));

  return safeguard_request_check_unread (request, &own, error);
}
