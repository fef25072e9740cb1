/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks another agency to chase a conference that social care has not held in time. */
#include "safeguard-concern-internal.h"
#include "kinds/common/safeguard-acts-private.h"

/* After the due date. News takes some days to arrive, and more to be typed. */
static constexpr SafeguardDayNumber days_to_hear = 7;
static constexpr SafeguardDayNumber days_until_pressing = 14;
/* A chase is not pressing for this long after the keeper has asked, or has been given a date. */
static constexpr SafeguardDayNumber days_to_answer = 7;

/* The date on which the keeper last said that they had asked about @task, or 0. */
static SafeguardDayNumber
find_last_asked (const SafeguardResult *result, const SafeguardCaseTask *task)
{
  SafeguardDayNumber last = 0;

  for (guint i = 0; i < result->steps_done->len; i++)
    {
      SafeguardEvent *event = result->steps_done->pdata[i];
      const char *tick = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_STEP);
      SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;

      if (tick != NULL && day >= task->entry->at.day && day <= result->context.at.day
          && safeguard_case_tick_is_for (safeguard_chase_skip (tick), task->queue->item))
        last = MAX (last, day);
    }
  return last;
}

static const char *
word_chase (SafeguardConcernItems *self, const SafeguardDraftItem *item, SafeguardDayNumber asked)
{
  const char *label = safeguard_concern_say_late (self, "do", item);

  if (asked == 0)
    return label;

  g_autofree char *day = safeguard_day_number_to_text (asked);
  g_autofree char *when = safeguard_plan_word_step (self->plan, SAFEGUARD_STEP_LATE, "says-asked",
                                                    (const char *const[]){"{day}", day, NULL});

  return safeguard_concern_items_keep (self, g_strjoin (" ", label, when, NULL));
}

static void
add_chase (SafeguardConcernItems *self, const SafeguardDraftItem *item, SafeguardBooking booking)
{
  const SafeguardCasework *casework = self->file->casework;
  SafeguardDayNumber asked = find_last_asked (self->file->result, item->task);
  gboolean is_pressing
      = casework->at.day > item->parts.due + days_until_pressing
        && casework->at.day >= MAX (asked, booking.made) + days_to_answer
        && safeguard_casework_task_is (casework, item->task, SAFEGUARD_TERM_KEEPER_CHASES_TODAY);
  SafeguardUrgency urgency = is_pressing ? SAFEGUARD_URGENCY_TODAY : SAFEGUARD_URGENCY_NEXT;
  SafeguardItemParts parts
      = {.id = safeguard_concern_items_keep (self, safeguard_chase_make_id (item->parts.id)),
         .name = safeguard_concern_say_late (self, "name", item),
         .state = SAFEGUARD_ITEM_STATE_DUE,
         .who = safeguard_concern_say_late (self, "who", item),
         .act = item->parts.act,
         .to_do_label = word_chase (self, item, asked),
         .done_label = item->parts.done_label,
         .tick_label = safeguard_concern_say_late (self, "done-ticked", item),
         .urgency = urgency,
         .stated_urgency = urgency,
         .citations = item->parts.citations,
         .group = SAFEGUARD_STEP_LATE,
         .stands_alone = TRUE,
         .brief = safeguard_concern_say_late (self, "short", item),
         .why = safeguard_concern_say_late (self, "why", item)};

  safeguard_concern_items_add (self, parts, NULL);
}

/* Neither a tick nor a booking delays the chase or ends it. */
void
safeguard_concern_chase (SafeguardConcernItems *self, SafeguardDraftItem *item)
{
  SafeguardBooking booking = safeguard_booking_find (self->file->result, &item->parts);

  item->parts.is_forecast = self->file->casework->at.day <= item->parts.due + days_to_hear;
  if (item->parts.is_forecast)
    item->parts.by
        = safeguard_concern_say_late (self, booking.event != NULL ? "by-booked" : "by", item);
  else
    add_chase (self, item, booking);
}

void
safeguard_concern_add_chasing_days (SafeguardResult *result, GArray *days)
{
  const GPtrArray *ranked = safeguard_result_peek_plan (result)->ranked;

  for (guint i = 0; i < ranked->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (ranked->pdata[i]);

      if (item->state != SAFEGUARD_ITEM_STATE_LATER || item->due == 0)
        continue;

      SafeguardDayNumber made = safeguard_booking_find (result, item).made;
      SafeguardDayNumber changes[] = {item->due + 1, item->due + days_to_hear + 1,
                                      item->due + days_until_pressing + 1, made + days_to_answer};

      g_array_append_vals (days, changes, G_N_ELEMENTS (changes) - (made == 0));
    }
  for (guint i = 0; i < result->steps_done->len; i++)
    {
      SafeguardDayNumber day
          = safeguard_event_peek_moment (result->steps_done->pdata[i])->day + days_to_answer;

      if (day > result->context.at.day)
        g_array_append_val (days, day);
    }
}
