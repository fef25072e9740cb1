/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A dispute's checklist: the challenge, the response and the outcome of each stage. */
#include "safeguard-dispute-progress-private.h"

#include "safeguard-text-danger-private.h"
#include "safeguard-checklist-item-private.h"
#include "safeguard-dispute-log-private.h"
#include "safeguard-list-private.h"
#include "safeguard-proceeding-private.h"

#define THE_AGENCIES "those who disagree"

typedef struct
{
  const SafeguardDisputeLog *log;
  const SafeguardDisputeStage *stage;
  guint position; /* in the log, from 1. A dispute can come back to a stage */
  const char *section;
  GPtrArray *out;
} Section;

static void
add_item (const Section *self, SafeguardItemParts parts)
{
  g_autofree char *id = g_strdup_printf ("%s/%u", parts.id, self->position);

  parts.id = id;
  parts.section = self->section;
  g_ptr_array_add (self->out, safeguard_checklist_item_new (&parts));
}

static void
add_challenge (const Section *self)
{
  const SafeguardDisputeStage *stage = self->stage;
  gboolean is_made = stage->challenges->len > 0;

  /* Some later stages begin with an act of their own, such as appointing an adviser. */
  if (!is_made && self->position > 1)
    return;
  add_item (
      self,
      (SafeguardItemParts){
          .id = "challenge",
          .name = "Make the challenge",
          .state = is_made ? SAFEGUARD_ITEM_STATE_DONE : SAFEGUARD_ITEM_STATE_NOT_RECORDED,
          .who = stage->challenger,
          .done = is_made ? g_array_index (stage->challenges, SafeguardDisputeEntry, 0).day : 0,
          .act = is_made ? stage->challenge_act : "raised"});
}

static void
add_response (const Section *self)
{
  const SafeguardDisputeStage *stage = self->stage;
  SafeguardItemParts parts = {.id = "response",
                              .name = "Respond to the challenge",
                              .state = SAFEGUARD_ITEM_STATE_NOT_RECORDED,
                              .who = stage->body != NULL ? stage->body : stage->respondents,
                              .done = stage->answered,
                              .act = "responded"};

  if (stage->answered != 0)
    parts.state = SAFEGUARD_ITEM_STATE_DONE;
  else if (stage->ending == NULL && self->log->turn == SAFEGUARD_DISPUTE_TURN_RESPOND)
    {
      parts.state = SAFEGUARD_ITEM_STATE_DUE;
      parts.who = self->log->who;
    }
  /* The decision is the response. */
  else if (stage->ending == NULL || g_str_equal (stage->ending, "decided"))
    return;
  else if (g_str_equal (stage->ending, "withdrawn"))
    parts.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
  add_item (self, parts);
}

static const char *
find_closing_act (const Section *self)
{
  SafeguardProceedingRuling *ruling
      = safeguard_result_find_part (self->log->result, SAFEGUARD_TYPE_DISPUTE_RULING);
  int decided = safeguard_procedure_find_act (ruling->procedure, "decided", NULL);

  return self->log->turn == SAFEGUARD_DISPUTE_TURN_DECIDE && decided != SAFEGUARD_NO_ACT
                 && safeguard_procedure_get_act (ruling->procedure, (guint)decided)->provided
             ? "decided"
             : "resolved";
}

/* A list of due dates names the holder of the stage's timescale, so the checklist does too. */
static const char *
name_responsible (const SafeguardDisputeStage *stage)
{
  if (stage->body != NULL)
    return stage->body;

  const char *holder = stage->clock != NULL ? safeguard_clock_get_holder_name (stage->clock) : NULL;

  return holder != NULL ? holder : THE_AGENCIES;
}

/* An agency need not wait for a response before it escalates, so this is never "later". */
static void
add_outcome (const Section *self)
{
  const SafeguardDisputeStage *stage = self->stage;
  gboolean is_open = stage->ending == NULL;
  gboolean decides = is_open && self->log->turn == SAFEGUARD_DISPUTE_TURN_DECIDE;
  SafeguardItemParts parts = {
      .id = "outcome",
      .name = decides || g_strcmp0 (stage->ending, "decided") == 0 ? "Make a decision"
                                                                   : "Resolve or escalate",
      .who = name_responsible (stage),
      .done = stage->ended,
      .act = is_open ? find_closing_act (self) : stage->ending,
  };

  if (is_open && self->log->turn == SAFEGUARD_DISPUTE_TURN_ACCEPT)
    parts.who = self->log->who;
  parts.due = safeguard_dispute_stage_get_due (stage, &parts.suggested);
  parts.state = safeguard_item_parts_find_state (&parts, self->log->on);
  /* A timescale can be paused, or end at a time of day. */
  if (is_open && stage->clock != NULL)
    parts.state = safeguard_clock_is_overdue (stage->clock) ? SAFEGUARD_ITEM_STATE_OVERDUE
                                                            : SAFEGUARD_ITEM_STATE_DUE;
  add_item (self, parts);
}

static void
add_stage (const SafeguardDisputeLog *log, guint index, GPtrArray *out)
{
  const SafeguardDisputeStage *stage = &g_array_index (log->stages, SafeguardDisputeStage, index);
  g_autofree char *name = stage->name != NULL
                              ? g_strdup_printf ("Stage %u: %s", stage->number, stage->name)
                              : g_strdup (index == 0 ? "Disagreement" : "Escalation");
  Section section = {log, stage, index + 1, name, out};

  add_challenge (&section);
  add_response (&section);
  add_outcome (&section);
}

static void
add_later_stages (const SafeguardDisputeLog *log, GPtrArray *out)
{
  g_autoptr (GArray) later = safeguard_dispute_log_list_later (log);

  for (guint i = 0; i < later->len; i++)
    {
      const SafeguardLaterStage *stage = &g_array_index (later, SafeguardLaterStage, i);
      g_autofree char *id = g_strconcat ("stage/", stage->id, NULL);
      g_autofree char *section = g_strdup_printf ("Stage %u: %s", stage->number, stage->name);

      g_ptr_array_add (out, safeguard_checklist_item_new (&(SafeguardItemParts){
                                .id = id,
                                .name = "Escalate to this stage if there is no agreement",
                                .section = section,
                                .state = log->outcome != NULL ? SAFEGUARD_ITEM_STATE_NOT_NEEDED
                                                              : SAFEGUARD_ITEM_STATE_LATER,
                                .who = THE_AGENCIES,
                                .act = "escalated"}));
    }
}

static void
add_risk (const SafeguardDisputeLog *log, GPtrArray *out)
{
  if (!log->is_danger && safeguard_text_danger_is_unchecked (&log->result->context))
    g_ptr_array_add (out, safeguard_checklist_item_new (&(SafeguardItemParts){
                              .id = "check-danger",
                              .name = "Check now whether a child is in danger",
                              .section = "The child",
                              .state = SAFEGUARD_ITEM_STATE_DUE,
                              .who = "anyone involved",
                              .due = log->on,
                              .act = "immediate-risk-ended"}));
  if (!log->is_danger && !log->is_at_risk)
    return;
  g_ptr_array_add (
      out, safeguard_checklist_item_new (&(SafeguardItemParts){
               .id = log->is_danger ? "immediate-risk" : SAFEGUARD_EVENT_AT_RISK,
               .name = log->is_danger_suggested ? "If a child is at immediate risk, call 999 now. "
                                                  "The words in the record suggest this"
                       : log->is_danger         ? "Call 999 now. A child is at immediate risk"
                                                : "Agree today how to keep the child safe",
               .section = "The child",
               .state = SAFEGUARD_ITEM_STATE_DUE,
               .who = "anyone involved",
               .due = log->on,
               .act = log->is_danger ? "immediate-risk-ended" : SAFEGUARD_EVENT_AT_RISK_ENDED}));
}

/* Such as an area's own timescale for acknowledging a challenge. */
static void
add_other_timescales (const SafeguardDisputeLog *log, GPtrArray *out)
{
  const GPtrArray *due = safeguard_list_peek_all (safeguard_result_get_due (log->result));
  const SafeguardDisputeStage *stage = safeguard_dispute_log_get_last (log);

  for (guint i = 0; i < due->len; i++)
    {
      SafeguardClock *clock = due->pdata[i];

      if ((stage == NULL || clock != stage->clock) && safeguard_clock_get_due_text (clock) != NULL
          && g_strcmp0 (safeguard_clock_get_starts (clock), SAFEGUARD_EVENT_AT_RISK) != 0)
        safeguard_checklist_add_clock (log->result, clock, "Other timescales", NULL, NULL, out);
    }
}

void
safeguard_dispute_add_checklist (const SafeguardContext *context,
                                 SafeguardResult *result,
                                 GPtrArray *out)
{
  g_autoptr (SafeguardDisputeLog) log = safeguard_dispute_log_new (result);

  add_risk (log, out);
  if (log->stages->len == 0)
    g_ptr_array_add (out, safeguard_checklist_item_new (&(SafeguardItemParts){
                              .id = "challenge/1",
                              .name = "Make the challenge",
                              .state = log->outcome != NULL ? SAFEGUARD_ITEM_STATE_NOT_RECORDED
                                                            : SAFEGUARD_ITEM_STATE_DUE,
                              .act = "raised"}));
  for (guint i = 0; i < log->stages->len; i++)
    add_stage (log, i, out);
  add_other_timescales (log, out);
  add_later_stages (log, out);
}
