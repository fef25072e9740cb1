/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Draws a record's checklist as a timeline. */

/* Every state and date comes from the item. Its timescale only adds detail, such as the time. */
#include "safeguard-picture-private.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-clock-findings-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-list-private.h"

/* The timescale that gives the item its due date, or NULL. */
static SafeguardClock *
find_clock (const SafeguardItemParts *item)
{
  gboolean has_same_date
      = item->clock != NULL && item->due != 0 && item->clock->dates.due.day == item->due;

  return has_same_date ? item->clock : NULL;
}

/* The same, unless its due time is a range. That can end on the day after the item's date. */
static SafeguardClock *
find_exact_clock (const SafeguardItemParts *item)
{
  SafeguardClock *clock = find_clock (item);

  return clock != NULL && clock->dates.due.range == 0 ? clock : NULL;
}

static gboolean
has_clock_in_state (const SafeguardItemParts *item, SafeguardClockState state)
{
  const SafeguardClock *clock = find_exact_clock (item);

  return clock != NULL && clock->state == state;
}

static gboolean
is_suggested (const SafeguardItemParts *item)
{
  return item->suggested && !item->assumes_start;
}

typedef enum
{
  TIMING_NOT_JUDGED,
  TIMING_ON_TIME,
  TIMING_LATE,
} Timing;

/* A suggestion is never late, and an assumed date cannot show that a step was on time. */
static Timing
find_timing (const SafeguardItemParts *item)
{
  const SafeguardClock *clock = find_clock (item);
  gboolean has_met_clock = clock != NULL && clock->dates.met.day == item->done;
  gboolean has_due_time = clock != NULL && clock->dates.due.has_time;

  if (item->done == 0 || item->assumes_start)
    return TIMING_NOT_JUDGED;
  if (item->suggested)
    return item->done <= item->due ? TIMING_ON_TIME : TIMING_NOT_JUDGED;
  if (has_met_clock && clock->state == SAFEGUARD_CLOCK_STATE_MET_LATE)
    return TIMING_LATE;
  if (has_met_clock && clock->state != SAFEGUARD_CLOCK_STATE_MET)
    return TIMING_NOT_JUDGED;
  if (item->done > item->due)
    return has_met_clock ? TIMING_NOT_JUDGED : TIMING_LATE;
  if (item->done == item->due && has_due_time && !has_met_clock)
    return TIMING_NOT_JUDGED;

  return TIMING_ON_TIME;
}

/* (transfer full) */
static char *
name_due (const SafeguardItemParts *item)
{
  SafeguardClock *clock = find_exact_clock (item);
  g_autofree char *due
      = clock != NULL ? safeguard_clock_name_due (clock) : safeguard_day_number_to_text (item->due);

  return g_strconcat (due, item->assumes_start ? " (assumed)" : "", NULL);
}

static char *
say_done (const SafeguardItemParts *item, const char *due)
{
  static const char *const timings[]
      = {[TIMING_NOT_JUDGED] = "", [TIMING_ON_TIME] = ", on time", [TIMING_LATE] = ", LATE"};
  g_autofree char *day = item->done != 0 ? safeguard_day_number_to_text (item->done) : NULL;

  return g_strdup_printf ("done%s%s%s; %s %s", day != NULL ? " on " : "", day != NULL ? day : "",
                          timings[find_timing (item)],
                          is_suggested (item) ? "the suggested date was" : "due by", due);
}

/* For a step that is still to come, and is not overdue. */
static char *
say_date (const SafeguardItemParts *item, const char *due, SafeguardDayNumber today)
{
  if (!is_suggested (item))
    return g_strconcat ("due by ", due, NULL);

  return item->due < today ? g_strdup_printf ("the suggested date, %s, has passed", due)
                           : g_strconcat ("suggested by ", due, NULL);
}

/* NULL if the step can wait. */
static const char *
say_urgency (const SafeguardItemParts *item)
{
  SafeguardUrgency urgency = MAX (item->urgency, item->stated_urgency);

  if (urgency == SAFEGUARD_URGENCY_NOW)
    return "to do now";

  return urgency == SAFEGUARD_URGENCY_TODAY ? "to do today" : NULL;
}

static char *
say_open (const SafeguardItemParts *item, const char *due, SafeguardDayNumber today)
{
  gboolean can_count_down = has_clock_in_state (item, SAFEGUARD_CLOCK_STATE_RUNNING)
                            && !item->suggested && !item->assumes_start
                            && say_urgency (item) == NULL;

  if (can_count_down)
    return safeguard_picture_say_clock (item->clock);

  g_autofree char *date = say_date (item, due, today);

  return safeguard_picture_join (say_urgency (item), date, NULL);
}

static char *
say_waiting (const SafeguardItemParts *item, const char *due, SafeguardDayNumber today)
{
  const SafeguardClock *clock = find_clock (item);

  /* Nobody has to do anything about the end of a power or a waiting period. */
  if (clock != NULL && clock->rule->kind != SAFEGUARD_TIMESCALE_KIND_DUTY)
    return safeguard_picture_say_clock (item->clock);

  g_autofree char *date = say_date (item, due, today);

  return g_strconcat ("waits for an earlier step; ", date, NULL);
}

/* (transfer full) */
static char *
say_dated (const SafeguardItemParts *item, SafeguardDayNumber today)
{
  g_autofree char *due = name_due (item);

  switch (item->state)
    {
    case SAFEGUARD_ITEM_STATE_DONE:
      return say_done (item, due);
    case SAFEGUARD_ITEM_STATE_OVERDUE:
      return has_clock_in_state (item, SAFEGUARD_CLOCK_STATE_OVERDUE)
                 ? safeguard_picture_say_clock (item->clock)
                 : g_strconcat ("OVERDUE, was due by ", due, NULL);
    case SAFEGUARD_ITEM_STATE_LATER:
      return say_waiting (item, due, today);
    case SAFEGUARD_ITEM_STATE_NOT_RECORDED:
      return g_strdup_printf ("not recorded; %s %s",
                              is_suggested (item) ? "the suggested date was" : "due by", due);
    default:
      return say_open (item, due, today);
    }
}

/* How the due date was counted. Returns NULL if people agreed it, or it has no timescale. */
static char *
say_reason (SafeguardClock *clock)
{
  if (clock == NULL)
    return NULL;

  gboolean is_from_pack
      = safeguard_timescales_find (clock->circumstances->set, clock->rule->id, NULL) != NULL;

  return is_from_pack ? safeguard_picture_say_limit (clock) : NULL;
}

static void
add_dated (SafeguardTimeline *timeline, const SafeguardItemParts *item)
{
  SafeguardClock *clock = find_clock (item);
  g_autofree char *limit = say_reason (clock);
  gboolean is_done = item->state == SAFEGUARD_ITEM_STATE_DONE;
  SafeguardSpan span = {
      .strand = "Steps with a date",
      .name = g_strdup (item->name),
      .says = say_dated (item, timeline->now),
      .more = safeguard_picture_join (item->section, item->who, limit),
      .from = clock != NULL ? clock->started.day : 0,
      .due = item->due,
      .until = is_done ? item->done : 0,
      .runs = safeguard_item_parts_is_open (item),
      .late
      = is_done ? find_timing (item) == TIMING_LATE : item->state == SAFEGUARD_ITEM_STATE_OVERDUE,
  };

  safeguard_timeline_add (timeline, &span);
}

/* (transfer full) */
static char *
say_undated (const SafeguardItemParts *item)
{
  const char *urgency = say_urgency (item);

  if (item->state == SAFEGUARD_ITEM_STATE_OVERDUE)
    return g_strdup ("OVERDUE");
  if (item->by != NULL)
    return g_strdup_printf ("to do (%s)", item->by);

  return g_strdup (urgency != NULL ? urgency : "to do");
}

static void
add_undated (SafeguardTimeline *timeline, const SafeguardItemParts *item)
{
  SafeguardSpan span = {
      .strand = "Open steps with no date",
      .name = g_strdup (item->name),
      .says = say_undated (item),
      .more = safeguard_picture_join (item->section, item->who, NULL),
      .runs = TRUE,
      .late = item->state == SAFEGUARD_ITEM_STATE_OVERDUE,
  };

  safeguard_timeline_add (timeline, &span);
}

void
safeguard_timeline_add_checklist (SafeguardTimeline *self, SafeguardResult *result)
{
  const GPtrArray *items = safeguard_list_peek_all (safeguard_result_peek_checklist (result));

  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);
      gboolean is_step = item->state != SAFEGUARD_ITEM_STATE_NOT_NEEDED
                         && item->state != SAFEGUARD_ITEM_STATE_ADVICE;

      if (is_step && item->due != 0)
        add_dated (self, item);
    }
  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

      if (safeguard_item_parts_is_open (item) && item->due == 0)
        add_undated (self, item);
    }
}
