/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Ranks a plan's items, most urgent first. */

/* Each item gets a key, and compare_ranks() is the only order. The rules below fill in the keys
 * that depend on other items, and never move anything. The items are then sorted once. */
#include "safeguard-area-internal.h"

#include <stdlib.h>

#include "safeguard-step-wording-private.h"

/* A deadline that is further away than this gives up the headline to work that can start now. */
static constexpr SafeguardDayNumber max_days_to_lead = 28;

/* When a step is to be done, as its reader sees it. */
typedef enum
{
  WHEN_NOW,
  WHEN_PRECAUTION, /* for now, but it is a standing rule or may not apply */
  WHEN_TODAY,
  WHEN_THIS_WEEK,
  WHEN_SOON,  /* advice that has no due date */
  WHEN_DATED, /* it has a later date, even if that is only suggested */
  WHEN_LATER,
} When;

/* Routine advice comes between the work for this week and the rest. */
typedef enum
{
  PART_THIS_WEEK,
  PART_ADVICE,
  PART_REST,
} Part;

/* In a record about a child, its own steps come before its agreed actions. */
typedef enum
{
  BAND_LEAD,
  BAND_TODAY,
  BAND_ACTION_TODAY,
  BAND_WAITS_TODAY,
  BAND_SOON,
  BAND_ACTION_SOON,
  BAND_DISTANT,
} Band;

/* An item and its key. The members from @part to @when are compared in that order. */
typedef struct
{
  SafeguardChecklistItem *item;
  SafeguardItemParts *parts;
  Part part;
  Band band;
  guint claim; /* to the headline. The highest wins, and 0 is none */
  When when;
  guint position; /* in the order of the process, which breaks a tie */
  gboolean is_delay_review;
} Rank;

typedef struct
{
  const SafeguardPlan *plan;
  SafeguardDayNumber today;
  Rank *ranks;
  guint n_ranks, n_claims;
  Rank *first; /* by the keys so far */
} Ranking;

#define RANKS_FOREACH(rank, self)                                                                  \
  for (Rank *rank = (self)->ranks; rank < (self)->ranks + (self)->n_ranks; rank++)

/* --- the order */

/* Zero means none, and comes last. */
static int
compare_numbers (guint a, guint b)
{
  return (a - 1 > b - 1) - (a - 1 < b - 1);
}

static int
compare_dates (const SafeguardItemParts *one, const SafeguardItemParts *other)
{
  return compare_numbers (MAX (one->due, one->rank_day), MAX (other->due, other->rank_day));
}

static gboolean
is_for_today (const SafeguardItemParts *parts)
{
  return MAX (parts->urgency, parts->stated_urgency) >= SAFEGUARD_URGENCY_TODAY;
}

/* Among equally urgent steps, the one in the answer's headline leads, and then those for now. */
static int
get_precedence (const SafeguardItemParts *parts)
{
  return parts->advice_place == 1 ? 2 : parts->stated_urgency == SAFEGUARD_URGENCY_NOW;
}

static When
find_when (const SafeguardPlan *self, const SafeguardItemParts *parts)
{
  SafeguardDayNumber day = MAX (parts->due, parts->rank_day);

  if (parts->stated_urgency == SAFEGUARD_URGENCY_NOW)
    {
      const char *rank
          = parts->group == NULL
                ? NULL
                : safeguard_step_wording_peek (SAFEGUARD_RULING (self->result)->layers,
                                               self->result->kind->name, parts->group, "rank");

      return parts->is_minor || g_strcmp0 (rank, "precaution") == 0 ? WHEN_PRECAUTION : WHEN_NOW;
    }
  if (parts->urgency == SAFEGUARD_URGENCY_NOW && parts->stated_urgency != SAFEGUARD_URGENCY_TODAY)
    return WHEN_NOW;
  /* In an emergency, a protective step waits only until help is coming. */
  if (self->answer.danger && parts->is_protective && parts->is_forecast
      && parts->state == SAFEGUARD_ITEM_STATE_LATER)
    return WHEN_NOW;
  if (is_for_today (parts))
    return WHEN_TODAY;
  if (parts->is_minor)
    return WHEN_LATER;
  if (parts->urgency == SAFEGUARD_URGENCY_BY && day != 0 && day <= self->result->context.at.day + 7)
    return WHEN_THIS_WEEK;
  if (day != 0
      && (parts->urgency == SAFEGUARD_URGENCY_BY
          || (parts->urgency == SAFEGUARD_URGENCY_NEXT && parts->suggested)))
    return WHEN_DATED;

  return parts->due == 0 && parts->stated_urgency != SAFEGUARD_URGENCY_UNKNOWN ? WHEN_SOON
                                                                               : WHEN_LATER;
}

gboolean
safeguard_plan_is_precaution (const SafeguardPlan *self, const SafeguardItemParts *item)
{
  return find_when (self, item) == WHEN_PRECAUTION;
}

gboolean
safeguard_plan_is_delay_review (const SafeguardPlan *self, const SafeguardItemParts *item)
{
  const SafeguardKind *kind = self->result->kind;

  return kind->is_delay_review != NULL && kind->is_delay_review (item);
}

/* Whether @item is never first while @other is open. */
static gboolean
must_follow (const Ranking *self, const SafeguardItemParts *item, const SafeguardItemParts *other)
{
  const SafeguardKind *kind = self->plan->result->kind;
  const char *const *ids
      = kind->list_earlier_steps != NULL ? kind->list_earlier_steps (item) : NULL;

  return ids != NULL && g_strv_contains (ids, other->id);
}

static int
compare_urgency (const Rank *one_rank, const Rank *other_rank)
{
  const SafeguardItemParts *one = one_rank->parts, *other = other_rank->parts;
  int by_advice = compare_numbers (one->advice_place, other->advice_place);
  int by_date = compare_dates (one, other);

  if (is_for_today (one) != is_for_today (other))
    return is_for_today (other) - is_for_today (one);
  if (one_rank->is_delay_review != other_rank->is_delay_review)
    return one_rank->is_delay_review - other_rank->is_delay_review;
  if (one->urgency != other->urgency)
    return (int)other->urgency - (int)one->urgency;
  if (one->is_postponed != other->is_postponed)
    return one->is_postponed - other->is_postponed;
  if (one->is_minor != other->is_minor)
    return one->is_minor - other->is_minor;
  if (is_for_today (one) && get_precedence (one) != get_precedence (other))
    return get_precedence (other) - get_precedence (one);
  if (one->urgency == SAFEGUARD_URGENCY_UNKNOWN && one->rank_day != other->rank_day)
    return compare_numbers (one->rank_day, other->rank_day);
  if (one->urgency == SAFEGUARD_URGENCY_BY && by_date != 0)
    return by_date;

  return by_advice != 0 ? by_advice : by_date;
}

static int
compare_ranks (const Rank *one, const Rank *other)
{
  if (one->part != other->part)
    return (int)one->part - (int)other->part;
  if (one->part == PART_ADVICE)
    return (int)one->position - (int)other->position;
  if (one->band != other->band)
    return (int)one->band - (int)other->band;
  if (one->claim != other->claim)
    return (int)other->claim - (int)one->claim;
  if (one->when != other->when)
    return (int)one->when - (int)other->when;

  int order = one->when == WHEN_DATED ? compare_dates (one->parts, other->parts) : 0;

  if (order == 0)
    order = compare_urgency (one, other);

  return order != 0 ? order : (int)one->position - (int)other->position;
}

static int
compare_for_sort (const void *a, const void *b)
{
  return compare_ranks (a, b);
}

typedef gboolean (*RankTest) (const Ranking *self, const Rank *rank);

/* The first that passes @test, or NULL. With no @test, the first of all. */
static Rank *
find_first (const Ranking *self, RankTest test)
{
  Rank *first = NULL;

  RANKS_FOREACH (rank, self)
    if ((test == NULL || test (self, rank)) && (first == NULL || compare_ranks (rank, first) < 0))
      first = rank;

  return first;
}

/* Nothing comes after a @limit of NULL. */
static gboolean
is_before (const Rank *rank, const Rank *limit)
{
  return limit == NULL || compare_ranks (rank, limit) < 0;
}

/* --- which item leads
 *
 * The first item gives the headline. Each rule returns an item with a better claim than the one
 * that is first so far, or NULL. */

static gboolean
is_side_advice (const Rank *rank)
{
  return rank->parts->state == SAFEGUARD_ITEM_STATE_ADVICE && rank->parts->advice_place != 1;
}

/* Whether the most urgent item makes a better headline than the first, which is to be done sooner.
 */
static gboolean
is_better_headline (const Ranking *self, const SafeguardItemParts *parts)
{
  if (!is_for_today (parts))
    return !is_for_today (self->first->parts)
           && (parts->advice_place == 1
               || (parts->due != 0 && parts->due <= self->today + max_days_to_lead));
  if (self->first->when == WHEN_PRECAUTION)
    return parts->urgency >= MIN (self->first->parts->urgency, SAFEGUARD_URGENCY_TODAY);

  return parts->advice_place == 1;
}

/* Other advice must not push a referral out of the headline. */
static Rank *
find_most_urgent (const Ranking *self)
{
  Rank *best = NULL;

  RANKS_FOREACH (rank, self)
    {
      if (rank->when == WHEN_PRECAUTION
          || (self->first->when == WHEN_PRECAUTION && is_side_advice (rank)))
        continue;

      int order = best != NULL ? compare_urgency (rank, best) : -1;

      if (order < 0 || (order == 0 && is_before (rank, best)))
        best = rank;
    }

  return best != NULL && best != self->first && is_better_headline (self, best->parts) ? best
                                                                                       : NULL;
}

static gboolean
is_not_side_advice (const Ranking *self, const Rank *rank)
{
  return !is_side_advice (rank);
}

/* A task comes first, unless advice is more urgent or is the answer's headline. */
static Rank *
find_task_before_advice (const Ranking *self)
{
  Rank *task = is_side_advice (self->first) ? find_first (self, is_not_side_advice) : NULL;

  return task != NULL && safeguard_item_parts_is_open (task->parts)
                 && (is_for_today (task->parts) || !is_for_today (self->first->parts))
             ? task
             : NULL;
}

static Rank *
find_work_before_precaution (const Ranking *self)
{
  return self->first->when == WHEN_PRECAUTION ? find_most_urgent (self) : NULL;
}

static gboolean
is_overdue (const Ranking *self, const Rank *rank)
{
  return rank->parts->state == SAFEGUARD_ITEM_STATE_OVERDUE;
}

static gboolean
is_pressing_task (const Ranking *self, const Rank *rank)
{
  return safeguard_item_parts_is_open (rank->parts)
         && rank->parts->urgency >= SAFEGUARD_URGENCY_TODAY;
}

/* While work is overdue, only advice for now, which protects a child, can stay in the headline. */
static Rank *
find_task_if_overdue (const Ranking *self)
{
  const Rank *first = self->first;
  gboolean protects
      = first->when == WHEN_NOW && first->parts->stated_urgency == SAFEGUARD_URGENCY_NOW;

  if (self->plan->answer.danger || first->parts->state != SAFEGUARD_ITEM_STATE_ADVICE || protects)
    return NULL;

  return find_first (self, is_overdue) != NULL ? find_first (self, is_pressing_task) : NULL;
}

/* A legal duty can also be late for a date that people planned. */
static gboolean
is_late_duty (const Ranking *self, const Rank *rank)
{
  const SafeguardItemParts *item = rank->parts;
  gboolean is_past_date = item->due != 0 && item->due < self->today;

  return safeguard_item_has_missed_national_deadline (item)
         || (is_past_date && item->basis == SAFEGUARD_BASIS_LAW
             && item->urgency >= SAFEGUARD_URGENCY_TODAY);
}

/* Its step protects a child, or is part of a task, as seeing the child is part of an assessment. */
static gboolean
may_lead_late_duty (const SafeguardItemParts *item)
{
  return item->urgency == SAFEGUARD_URGENCY_NOW || item->action != SAFEGUARD_ACTION_NONE
         || item->is_protective || item->is_listed_as_protective || item->task != NULL;
}

/* A suggested date never leads a late national duty, unless the duty has to wait for that step. */
static Rank *
find_late_duty (const Ranking *self)
{
  const SafeguardItemParts *first = self->first->parts;

  if (self->plan->answer.danger || !first->suggested || first->assumes_start
      || may_lead_late_duty (first) || is_late_duty (self, self->first))
    return NULL;

  Rank *duty = find_first (self, is_late_duty);

  return duty != NULL && must_follow (self, duty->parts, first) ? NULL : duty;
}

/* These outrank every other key, and a later rule outranks an earlier one. */
static Rank *(*const lead_rules[]) (const Ranking *self)
    = {find_task_before_advice, find_work_before_precaution, find_task_if_overdue, find_late_duty};

/* @rank may be NULL. */
static void
give_lead (Ranking *self, Rank *rank, Band band)
{
  if (rank == NULL)
    return;
  rank->part = PART_THIS_WEEK;
  rank->band = band;
  rank->claim = ++self->n_claims;
  self->first = rank;
}

/* --- agreed actions */

static gboolean
is_action (const Rank *rank)
{
  return g_strcmp0 (rank->parts->subject_field, "action") == 0;
}

static gboolean
waits_today (const Ranking *self, const Rank *rank)
{
  return is_for_today (rank->parts) && rank->parts->state == SAFEGUARD_ITEM_STATE_LATER;
}

/* A suggested date does not mean that a step can wait, unless it is months away. */
static gboolean
is_distant (const Ranking *self, const Rank *rank)
{
  const SafeguardItemParts *parts = rank->parts;

  return !is_for_today (parts)
         && (parts->state == SAFEGUARD_ITEM_STATE_LATER
             || (!is_action (rank) && parts->due > self->today + (parts->suggested ? 90 : 7)));
}

/* An open action never comes before urgent work for a child. */
static void
set_bands (Ranking *self)
{
  const SafeguardResult *result = self->plan->result;

  if (!result->kind->is_about_child || result->actions == NULL
      || safeguard_action_plan_count (result->actions, SAFEGUARD_PLAN_OPEN) == 0)
    return;

  const Rank *waiting = find_first (self, waits_today), *distant = find_first (self, is_distant);
  g_autofree Band *bands = g_new (Band, self->n_ranks);

  RANKS_FOREACH (rank, self)
    if (is_for_today (rank->parts))
      bands[rank - self->ranks] = !is_before (rank, waiting) ? BAND_WAITS_TODAY
                                  : is_action (rank)         ? BAND_ACTION_TODAY
                                                             : BAND_TODAY;
    else
      bands[rank - self->ranks] = !is_before (rank, distant) ? BAND_DISTANT
                                  : is_action (rank)         ? BAND_ACTION_SOON
                                                             : BAND_SOON;
  RANKS_FOREACH (rank, self)
    rank->band = bands[rank - self->ranks];
  self->first = find_first (self, NULL);
}

/* --- routine advice */

/* It is ranked only if its task leads or is for today. */
static gboolean
is_routine_advice (const SafeguardItemParts *parts)
{
  return parts->state == SAFEGUARD_ITEM_STATE_ADVICE && parts->task != NULL
         && !is_for_today (parts);
}

static gboolean
is_advised (const Ranking *self, const SafeguardItemParts *advice)
{
  RANKS_FOREACH (rank, self)
    if (rank->part != PART_ADVICE && (rank == self->first || is_for_today (rank->parts))
        && g_strcmp0 (advice->task, rank->parts->group) == 0)
      return TRUE;

  return FALSE;
}

static gboolean
is_after_this_week (const Ranking *self, const Rank *rank)
{
  return rank != self->first && !is_for_today (rank->parts) && rank->when != WHEN_THIS_WEEK;
}

static Rank
make_rank (const SafeguardPlan *plan, guint position, Part part)
{
  SafeguardChecklistItem *item = plan->items->pdata[position];
  /* Nobody else has the item yet. */
  SafeguardItemParts *parts = (SafeguardItemParts *)safeguard_checklist_item_peek_parts (item);

  return (Rank){item,     parts,
                part,     BAND_TODAY,
                0,        find_when (plan, parts),
                position, safeguard_plan_is_delay_review (plan, parts)};
}

/* Advice must not hide work that is due this week. */
static void
add_routine_advice (Ranking *self)
{
  const GPtrArray *items = self->plan->items;
  guint n_tasks = self->n_ranks;

  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *parts = safeguard_checklist_item_peek_parts (items->pdata[i]);

      if (is_routine_advice (parts) && is_advised (self, parts))
        self->ranks[self->n_ranks++] = make_rank (self->plan, i, PART_ADVICE);
    }

  const Rank *found = self->n_ranks > n_tasks ? find_first (self, is_after_this_week) : NULL;

  if (found == NULL || found->part == PART_ADVICE)
    return;

  const Rank rest = *found;

  for (guint i = 0; i < n_tasks; i++)
    if (!is_before (&self->ranks[i], &rest))
      self->ranks[i].part = PART_REST;
}

/* --- all the rules together */

static void
rank_all (Ranking *self)
{
  self->first = find_first (self, NULL);
  give_lead (self, find_most_urgent (self), BAND_TODAY);
  set_bands (self);
  for (guint i = 0; i < G_N_ELEMENTS (lead_rules); i++)
    give_lead (self, lead_rules[i](self), BAND_LEAD);
  add_routine_advice (self);

  const SafeguardItemParts *goal = self->first->parts;

  /* They go before it, in the order of the process, and are just as urgent. */
  for (guint i = self->n_ranks; i-- > 0;)
    if (safeguard_item_parts_is_open (self->ranks[i].parts)
        && must_follow (self, goal, self->ranks[i].parts))
      {
        give_lead (self, &self->ranks[i], BAND_LEAD);
        self->ranks[i].parts->is_minor = FALSE;
        self->ranks[i].parts->urgency = MAX (self->ranks[i].parts->urgency, goal->urgency);
      }
  qsort (self->ranks, self->n_ranks, sizeof (Rank), compare_for_sort);
}

void
safeguard_plan_rank (SafeguardPlan *plan)
{
  g_autofree Rank *ranks = g_new (Rank, plan->items->len);
  Ranking self = {plan, plan->result->context.at.day, ranks};

  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *parts = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      if (safeguard_item_parts_is_open (parts) || parts->state == SAFEGUARD_ITEM_STATE_LATER
          || (parts->state == SAFEGUARD_ITEM_STATE_ADVICE && !is_routine_advice (parts)))
        ranks[self.n_ranks++] = make_rank (plan, i, PART_THIS_WEEK);
    }
  if (self.n_ranks > 0)
    rank_all (&self);
  RANKS_FOREACH (rank, &self)
    g_ptr_array_add (plan->ranked, rank->item);
  /* Advice has an urgency only so that it can be ranked. */
  for (guint i = 0; i < plan->items->len; i++)
    {
      SafeguardItemParts *parts
          = (SafeguardItemParts *)safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      if (parts->state == SAFEGUARD_ITEM_STATE_ADVICE)
        parts->urgency = SAFEGUARD_URGENCY_UNKNOWN;
    }
}

gboolean
safeguard_task_is_pressing (const SafeguardItemParts *item, SafeguardDayNumber today)
{
  if (item->urgency != SAFEGUARD_URGENCY_TODAY)
    return item->urgency == SAFEGUARD_URGENCY_NOW;

  return item->due == 0 || item->due > today || item->suggested
         || item->action >= SAFEGUARD_ACTION_REFER_TODAY;
}
