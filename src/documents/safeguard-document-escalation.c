/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The written challenge for the current stage of a dispute, with the history so far. */
#include "safeguard-documents-internal.h"

#include "kinds/dispute/safeguard-kind-dispute-private.h"
#include "safeguard-citation-unconfirmed-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-dispute-steps-private.h"
#include "safeguard-escalation-private.h"

#define ANSWER_LINES 5

/* Any danger or risk to a child has its own notice, whatever the dispute is about. */
static gboolean
is_about_business (SafeguardComposer *self)
{
  SafeguardDisputeRuling *ruling
      = safeguard_result_find_part (self->result, SAFEGUARD_TYPE_DISPUTE_RULING);

  return ruling != NULL
         && (safeguard_dispute_is_business (ruling)
             || (ruling->subject != NULL && ruling->subject->topic != SAFEGUARD_TOPIC_CHILD));
}

static const char *
format_number (SafeguardComposer *self, guint number)
{
  return safeguard_composer_take (self, g_strdup_printf ("%u", number));
}

/* NULL if the stage is not known. */
static const char *
name_stage (SafeguardComposer *self, const SafeguardDisputeStage *stage)
{
  return stage->name != NULL ? safeguard_composer_fill (self, "stage-name", "number",
                                                        format_number (self, stage->number), "name",
                                                        stage->name, (char *)NULL)
                             : NULL;
}

static const char *
fill_date (SafeguardComposer *self, const char *id, SafeguardDayNumber day)
{
  return safeguard_composer_fill (self, id, "date", safeguard_composer_date (self, day),
                                  (char *)NULL);
}

static const char *
describe_entry (SafeguardComposer *self, const SafeguardDisputeEntry *entry)
{
  return safeguard_composer_fill (self, entry->by != NULL ? "entry" : "entry-by-unknown", "who",
                                  safeguard_composer_capitalise (self, entry->by), "date",
                                  safeguard_composer_date (self, entry->day), "text",
                                  safeguard_composer_or (self, entry->text, "no-text"),
                                  (char *)NULL);
}

static void
add_notices (SafeguardComposer *self, const SafeguardDisputeLog *log)
{
  static const char *const known[] = {"resolved", "decided", "withdrawn", NULL};

  if (log->is_danger_suggested)
    safeguard_paper_add_notice (self->paper, safeguard_composer_text (self, "suggested-danger"));
  else if (log->is_danger || log->is_at_risk)
    safeguard_paper_add_notice (
        self->paper, safeguard_composer_text (self, log->is_danger ? "danger" : "at-risk"));
  if (log->outcome != NULL)
    {
      g_autofree char *id = g_strv_contains (known, log->outcome)
                                ? g_strconcat ("closed-", log->outcome, NULL)
                                : g_strdup ("closed");

      safeguard_paper_add_notice (self->paper, fill_date (self, id, log->closed));
    }
  else if (log->goes_to != NULL)
    safeguard_paper_add_notice (self->paper, safeguard_composer_fill (self, "elsewhere", "route",
                                                                      log->goes_to, (char *)NULL));
}

static void
add_name (SafeguardComposer *self, const char *id, const char *name, const char *prompt)
{
  safeguard_composer_add_field (
      self, id, safeguard_composer_or (self, safeguard_composer_capitalise (self, name), prompt));
}

/* A letter cannot be sent to "the school", so it asks for the name. */
static const char *
address (SafeguardComposer *self, const SafeguardDisputeLog *log, const char *name)
{
  return g_hash_table_contains (log->unnamed, name)
             ? safeguard_composer_fill (self, "name-prompt", "agency", name, (char *)NULL)
             : name;
}

static const char *
address_others (SafeguardComposer *self,
                const SafeguardDisputeLog *log,
                const SafeguardDisputeStage *stage)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  if (stage->respondents == NULL)
    return NULL;
  for (guint i = 0; i < stage->others->len; i++)
    g_ptr_array_add (names, (gpointer)address (self, log, stage->others->pdata[i]));

  return safeguard_composer_take (self, safeguard_dispute_join_names (names));
}

static void
add_details (SafeguardComposer *self,
             const SafeguardDisputeLog *log,
             const SafeguardDisputeStage *stage)
{
  safeguard_paper_set_title (
      self->paper,
      safeguard_composer_fill (self, stage->number > 0 ? "title-at-stage" : "title", "number",
                               format_number (self, stage->number), (char *)NULL));
  add_notices (self, log);
  add_name (self, "from", address (self, log, stage->challenger), "from-prompt");
  add_name (self, "to", stage->body != NULL ? stage->body : address_others (self, log, stage),
            "to-prompt");
  if (log->parties != NULL && (stage->body != NULL || stage->challenger == NULL))
    add_name (self, "between", log->parties, "not-recorded");
  add_name (self, "stage", stage->name, "stage-prompt");
  add_name (self, "about", log->about, "about-prompt");
  if (!is_about_business (self))
    add_name (self, "case", NULL, "case-prompt");
  safeguard_composer_add_field (self, "date", safeguard_composer_date (self, stage->began));
  if (log->stages->len > 1)
    safeguard_composer_add_field (self, "raised", safeguard_composer_date (self, log->began));
  if (log->reopened_by != NULL)
    safeguard_composer_add_field (
        self, "reopened",
        safeguard_composer_date (self, safeguard_event_peek_moment (log->reopened_by)->day));
  safeguard_composer_add_field (self, "reference", log->id);
}

static void
add_risks (SafeguardComposer *self, const SafeguardDisputeLog *log)
{
  g_autoptr (GPtrArray) reports = safeguard_dispute_list_risk_reports (log);
  gboolean has_reason = FALSE;

  if (reports->len == 0)
    return;
  safeguard_composer_add_heading (self, 1, "risk");
  for (guint i = 0; i < reports->len; i++)
    {
      SafeguardDisputeEntry entry
          = {.day = safeguard_composer_get_entered_day (self, reports->pdata[i]),
             .text = safeguard_event_peek_particular (reports->pdata[i], "reason")};

      if (entry.text != NULL)
        safeguard_paper_add_paragraph (self->paper, describe_entry (self, &entry));
      has_reason |= entry.text != NULL;
    }
  if (!has_reason)
    safeguard_composer_add_paragraph (self, "risk-prompt");
}

static gboolean
is_from_other_side (const SafeguardDisputeStage *stage, const SafeguardDisputeEntry *entry)
{
  return g_ptr_array_find (stage->others, entry->by, NULL);
}

/* What the challenger last said at @stage, or NULL. */
static const char *
find_challenge (const SafeguardDisputeStage *stage)
{
  for (guint i = stage->challenges != NULL ? stage->challenges->len : 0; i-- > 0;)
    {
      const SafeguardDisputeEntry *entry
          = &g_array_index (stage->challenges, SafeguardDisputeEntry, i);

      if (entry->text != NULL && !entry->is_reason && !is_from_other_side (stage, entry))
        return entry->text;
    }

  return NULL;
}

/* Every outcome that was asked for at @stage, or NULL. */
static const char *
join_wanted (SafeguardComposer *self, const SafeguardDisputeStage *stage)
{
  g_autoptr (SafeguardAccounts) accounts = safeguard_accounts_new (self);

  for (guint i = 0; i < stage->wanted->len; i++)
    {
      const SafeguardDisputeEntry *entry = &g_array_index (stage->wanted, SafeguardDisputeEntry, i);
      const char *side = is_from_other_side (stage, entry) ? entry->by : NULL;

      safeguard_accounts_add (accounts, entry->day, safeguard_composer_capitalise (self, side),
                              entry->text);
    }

  return safeguard_accounts_join (accounts);
}

/* People seldom type their challenge or request again when they escalate. A dispute that is raised
 * again starts with neither. */
static void
add_challenge (SafeguardComposer *self,
               const SafeguardDisputeLog *log,
               const SafeguardDisputeStage *stage)
{
  const char *challenge = NULL, *wanted = NULL;

  for (guint i = log->stages->len; i-- > 0;)
    {
      const SafeguardDisputeStage *one = &g_array_index (log->stages, SafeguardDisputeStage, i);

      challenge = challenge != NULL ? challenge : find_challenge (one);
      wanted = wanted != NULL ? wanted : join_wanted (self, one);
      if (one->is_raised_again)
        break;
    }

  gboolean has_text = challenge != NULL;

  safeguard_composer_add_heading (self, 1, "challenge");
  if (find_challenge (stage) == NULL)
    safeguard_paper_add_paragraph (self->paper, challenge);
  for (guint i = 0; stage->challenges != NULL && i < stage->challenges->len; i++)
    {
      const SafeguardDisputeEntry *entry
          = &g_array_index (stage->challenges, SafeguardDisputeEntry, i);
      gboolean is_theirs = entry->text != NULL && is_from_other_side (stage, entry);

      safeguard_paper_add_paragraph (self->paper,
                                     is_theirs ? describe_entry (self, entry) : entry->text);
      has_text |= entry->text != NULL && !is_theirs;
    }
  if (!has_text)
    safeguard_composer_add_paragraph (self, is_about_business (self) ? "business-prompt"
                                                                     : "challenge-prompt");
  safeguard_composer_add_heading (self, 1, "wanted");
  safeguard_paper_add_paragraph (self->paper,
                                 safeguard_composer_or (self, wanted, "wanted-prompt"));
}

/* A limit in hours gives a time of day, unless its start time is not known. */
static const char *
fill_due (SafeguardComposer *self, const char *id, const SafeguardItemParts *item)
{
  const SafeguardDue *due = item->clock != NULL ? &item->clock->dates.due : &(SafeguardDue){0};
  SafeguardMoment moment = safeguard_due_to_moment (due);
  g_autoptr (GDateTime) clock
      = due->has_time && due->range == 0 ? safeguard_moment_to_clock (&moment) : NULL;
  g_autofree char *time = clock != NULL ? g_date_time_format (clock, ", %H:%M") : NULL;
  g_autofree char *date = g_strconcat (safeguard_composer_date (self, item->due), time, NULL);

  return safeguard_composer_fill (self, id, "date", date, "step", item->name, (char *)NULL);
}

/* Such as a step after resolution, or a limit that several stages share. */
static void
add_other_dates (SafeguardComposer *self, const SafeguardDisputeLog *log)
{
  const SafeguardPlan *plan = safeguard_result_peek_plan (self->result);
  SafeguardChecklistItem *outcome = safeguard_dispute_find_outcome (log, plan);

  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      if (plan->items->pdata[i] != outcome && safeguard_item_parts_is_open (item)
          && item->clock != NULL && item->due != 0 && !item->suggested)
        safeguard_paper_add_bullet (self->paper, fill_due (self, "other-date", item));
    }
}

static const char *
describe_date (SafeguardComposer *self, const SafeguardDisputeLog *log)
{
  SafeguardChecklistItem *item
      = safeguard_dispute_find_outcome (log, safeguard_result_peek_plan (self->result));
  const SafeguardItemParts *outcome
      = item != NULL ? safeguard_checklist_item_peek_parts (item) : NULL;
  SafeguardDayNumber due = outcome != NULL ? outcome->due : 0;

  /* A later suggested date would compete with calling 999. */
  if (due == 0 || (outcome->suggested && log->is_danger))
    return safeguard_composer_text (self, "no-date");
  if (!outcome->suggested)
    return fill_due (self, outcome->state == SAFEGUARD_ITEM_STATE_OVERDUE ? "overdue" : "due",
                     outcome);

  return fill_date (self,
                    due < log->on                                ? "past-suggested"
                    : log->is_at_risk                            ? "suggested-at-risk"
                    : log->turn == SAFEGUARD_DISPUTE_TURN_DECIDE ? "suggested-decision"
                                                                 : "suggested",
                    due);
}

static void
add_new_date (SafeguardComposer *self, const SafeguardDisputeLog *log)
{
  g_autoptr (SafeguardNewDate) date = safeguard_dispute_find_new_date (log);

  if (date == NULL || date->obstacle != NULL)
    return;
  safeguard_paper_add_bullet (
      self->paper,
      safeguard_composer_fill (self,
                               date->national != 0   ? "date-planned"
                               : date->original != 0 ? "date-moved"
                                                     : "date-agreed",
                               "date", safeguard_composer_date (self, date->agreed), "original",
                               safeguard_composer_date (self, date->original), "who", date->who,
                               "reason", date->reason, (char *)NULL));
}

static void
add_next (SafeguardComposer *self,
          const SafeguardDisputeLog *log,
          const SafeguardDisputeStage *stage)
{
  static const char *const requests[] = {[SAFEGUARD_DISPUTE_TURN_NOBODY] = "respond",
                                         [SAFEGUARD_DISPUTE_TURN_RESPOND] = "respond",
                                         [SAFEGUARD_DISPUTE_TURN_ACCEPT] = "accept",
                                         [SAFEGUARD_DISPUTE_TURN_DECIDE] = "decide"};
  const GArray *later = log->later;
  const SafeguardLaterStage *next
      = stage->number > 0 && later->len > 0 ? &g_array_index (later, SafeguardLaterStage, 0) : NULL;

  safeguard_composer_add_heading (self, 1, "next");
  safeguard_paper_add_bullet (self->paper, safeguard_composer_fill (self, requests[log->turn],
                                                                    "who", log->who, (char *)NULL));
  safeguard_paper_add_bullet (self->paper, describe_date (self, log));
  add_new_date (self, log);
  add_other_dates (self, log);
  if (next != NULL)
    safeguard_paper_add_bullet (
        self->paper,
        safeguard_composer_fill (self, "next-stage", "stage",
                                 safeguard_composer_take (self, safeguard_dispute_describe_stage (
                                                                    next->number, next->name)),
                                 (char *)NULL));
  if (!is_about_business (self))
    safeguard_paper_add_bullet (self->paper, safeguard_composer_text (self, "child-first"));
  if (stage->is_suggested || (next != NULL && next->is_suggested))
    safeguard_composer_add_paragraph (self, "model");
  else if (stage->clock != NULL
           && safeguard_citations_peek_unconfirmed (stage->clock->rule->citations) != NULL)
    safeguard_composer_add_paragraph (self, "regional");
}

static void
add_entries (SafeguardComposer *self, const char *label, const GArray *entries)
{
  for (guint i = 0; i < entries->len; i++)
    safeguard_composer_add_field (
        self, label, describe_entry (self, &g_array_index (entries, SafeguardDisputeEntry, i)));
}

static void
add_earlier_stage (SafeguardComposer *self, const SafeguardDisputeStage *stage)
{
  safeguard_paper_add_heading (self->paper, 2,
                               safeguard_composer_or (self, name_stage (self, stage), "earlier"));
  safeguard_composer_add_field (
      self, "dates",
      safeguard_composer_fill (self, stage->began == stage->ended ? "one-day" : "period", "start",
                               safeguard_composer_date (self, stage->began), "end",
                               safeguard_composer_date (self, stage->ended), (char *)NULL));
  add_entries (self, "challenge-label", stage->challenges);
  if (stage->wanted->len > 0)
    safeguard_composer_add_field (self, "wanted-label", join_wanted (self, stage));
  add_entries (self, "response-label", stage->responses);
  if (stage->responses->len == 0)
    safeguard_composer_add_field (self, "response-label",
                                  safeguard_composer_text (self, "no-response"));
  add_entries (self, "outcome-label", stage->outcomes);
  if (stage->outcomes->len == 0)
    safeguard_composer_add_field (self, "outcome-label",
                                  fill_date (self, "escalated", stage->ended));
}

static void
add_paragraphs (SafeguardComposer *self, const GArray *entries)
{
  for (guint i = 0; entries != NULL && i < entries->len; i++)
    safeguard_paper_add_paragraph (
        self->paper, describe_entry (self, &g_array_index (entries, SafeguardDisputeEntry, i)));
}

/* What has been recorded at this stage, and room for what has not. */
static void
add_replies (SafeguardComposer *self,
             const SafeguardDisputeLog *log,
             const SafeguardDisputeStage *stage)
{
  gboolean is_open = log->outcome == NULL;
  gboolean needs_response
      = is_open && stage->answered == 0 && log->turn != SAFEGUARD_DISPUTE_TURN_DECIDE;

  if (needs_response || (stage->responses != NULL && stage->responses->len > 0))
    safeguard_composer_add_heading (self, 1, "response");
  add_paragraphs (self, stage->responses);
  if (needs_response)
    safeguard_paper_add_answer_box (
        self->paper, safeguard_composer_text (self, "response-question"), ANSWER_LINES);
  safeguard_composer_add_heading (self, 1, "outcome");
  add_paragraphs (self, stage->outcomes);
  if (is_open || stage->outcomes == NULL)
    safeguard_paper_add_answer_box (self->paper, safeguard_composer_text (self, "outcome-question"),
                                    ANSWER_LINES);
}

static void
compose (SafeguardComposer *self)
{
  static const SafeguardDisputeStage blank;
  g_autoptr (SafeguardDisputeLog) log = safeguard_dispute_log_new (self->result);
  const SafeguardDisputeStage *last = safeguard_dispute_log_get_last (log);
  const SafeguardDisputeStage *stage = last != NULL ? last : &blank;

  add_details (self, log, stage);
  add_risks (self, log);
  add_challenge (self, log, stage);
  if (log->outcome == NULL)
    {
      add_next (self, log, stage);
      safeguard_composer_add_heading (self, 1, "sender");
      add_name (self, "sender-name", NULL, "sender-name-prompt");
      add_name (self, "sender-contact", NULL, "sender-contact-prompt");
    }
  if (log->stages->len > 1)
    safeguard_composer_add_heading (self, 1, "history");
  for (guint i = 0; i + 1 < log->stages->len; i++)
    add_earlier_stage (self, &g_array_index (log->stages, SafeguardDisputeStage, i));
  add_replies (self, log, stage);
  if (log->outcome != NULL)
    add_other_dates (self, log);
}

const SafeguardDocumentType safeguard_document_type_escalation
    = {.name = "escalation", .kind = "dispute", .is_about_case = TRUE, .compose = compose};
