/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The tasks that bad news starts in a process, such as a review that finds things worse. */
#include "safeguard-process-internal.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "kinds/common/safeguard-entry-order-private.h"
#include "safeguard-typed-event-private.h"

typedef struct
{
  SafeguardPlan *plan;
  SafeguardProceedingRuling *ruling;
  const SafeguardActRule *act;
  const SafeguardTypedField *field;
} Question;

/* The answer's place among the choices, from 1. Returns 0 if it is not one of them. */
static guint
find_place (const SafeguardTypedField *field, const char *answer)
{
  guint place = 0;

  SAFEGUARD_NODE_FOREACH (choice, field->choices)
    {
      place++;
      if (g_str_equal (choice->key, answer))
        return place;
    }

  return 0;
}

static guint
find_number (const Question *self, SafeguardEvent *event)
{
  return safeguard_entry_order_find (safeguard_entry_order_peek (self->plan->result), event, NULL)
      .number;
}

/* @next is the next entry that started the same task, or NULL. */
static void
add_task (const Question *self, SafeguardEvent *event, SafeguardEvent *next)
{
  const SafeguardFollowUp *task = &self->field->follow_up;
  const SafeguardProgress *progress = self->ruling->progress;
  SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;
  g_autofree char *id
      = safeguard_item_make_id ("follow-up", self->field->id, safeguard_event_get_id (event));
  g_autofree char *date = safeguard_day_number_to_text (day);
  g_autofree char *why = g_strdup_printf ("This follows from the entry of %s.", date);
  SafeguardItemParts parts = {
      .id = id,
      .name = task->to_do,
      .section = "Follow-up",
      .done_label = "Finding followed up",
      .why = why,
      .who = "whoever keeps this record",
      .is_own_advice = TRUE,
      .started_by = safeguard_event_get_id (event),
      .state = SAFEGUARD_ITEM_STATE_DUE,
      .urgency = task->is_for_today ? SAFEGUARD_URGENCY_TODAY : SAFEGUARD_URGENCY_NEXT,
      .stated_urgency = task->is_for_today ? SAFEGUARD_URGENCY_TODAY : SAFEGUARD_URGENCY_NEXT,
  };

  if (next != NULL && find_number (self, next) > find_number (self, event))
    {
      parts.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      parts.ended_by = safeguard_event_get_id (next);
      parts.ended_because = "A later entry started the same task.";
    }
  else if (!task->is_for_today && progress->outcome != NULL && progress->closed.day > day)
    {
      parts.state = SAFEGUARD_ITEM_STATE_NOT_RECORDED;
      parts.ended_because = "The process is closed.";
    }
  safeguard_plan_add (self->plan, &parts);
}

static gboolean
has_list (SafeguardEvent *event, const SafeguardTypedField *field)
{
  return field->type == SAFEGUARD_TYPED_CHOICES
         && safeguard_event_peek_field (event, field->id) != NULL;
}

/* A field with the same id in another act asks the same question, as an assessment does before its
 * reviews. */
static void
follow_answers (const Question *self)
{
  const SafeguardFollowUp *task = &self->field->follow_up;
  g_autoptr (GPtrArray) events
      = safeguard_history_sort_events (self->plan->result->context.history);
  SafeguardEvent *start = NULL;
  guint in_a_row = 0, last_place = 0;

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const char *answer = safeguard_event_peek_particular (event, self->field->id);

      if (answer == NULL && !has_list (event, self->field))
        continue;

      guint place = task->rises ? find_place (self->field, answer) : 0;
      gboolean has_risen = last_place != 0 && place > last_place;

      last_place = place;
      in_a_row = safeguard_typed_field_find_answer (self->field, task->values, event) != NULL
                     ? in_a_row + 1
                     : 0;
      if ((!has_risen && in_a_row < task->in_a_row)
          || safeguard_acts_find (self->ruling->procedure, safeguard_event_get_event_type (event))
                 != self->act)
        continue;
      if (start != NULL)
        add_task (self, start, event);
      start = event;
    }
  if (start != NULL)
    add_task (self, start, NULL);
}

void
safeguard_follow_ups_propose (SafeguardPlan *plan, SafeguardProceedingRuling *ruling)
{
  const GPtrArray *types = safeguard_procedure_peek_typed_events (ruling->procedure);

  for (guint i = 0; i < types->len; i++)
    {
      const SafeguardTypedEvent *type = types->pdata[i];
      const SafeguardActRule *act = safeguard_acts_find (ruling->procedure, type->id);

      for (guint j = 0; act != NULL && j < type->n_fields; j++)
        if (type->fields[j].follow_up.to_do != NULL)
          follow_answers (&(Question){plan, ruling, act, &type->fields[j]});
    }
}
