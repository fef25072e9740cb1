/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Suppresses small numbers in one period's activity, and the numbers that would reveal them. */
#include "safeguard-case-activity-private.h"

#include "safeguard-disclosure-private.h"

/* A reader knows these sums. Age bands and categories add up to their total. The plans open a year
 * ago, plus those begun, equal those ended plus those open now. That holds in total, and often in
 * each category.
 *
 * If last year's column does not show the plans open when the period began, a reader can still work
 * them out. So they are counts too, although they are never published.
 *
 * The same is true of the children looked after, and those who started and ceased. That sum can be
 * a little out, because a child who starts twice is counted once. */

#define N_COUNTS (2 * SAFEGUARD_ACTIVITY_N)

enum
{
  NO_SUM,
  AGES,                             /* of each count */
  CATEGORIES = AGES + N_COUNTS,     /* likewise */
  TURNOVER = CATEGORIES + N_COUNTS, /* of the plans of each category, ... */
  TURNOVER_OF_OTHERS = TURNOVER + SAFEGUARD_CASE_N_CATEGORIES, /* ... and of those that change */
  OPENING,       /* the categories of the plans that were open at first */
  CARE_TURNOVER, /* of the children looked after */
  N_SUMS,
};

/* A count is subtracted in one sum and added in another. */
typedef struct
{
  guint id, subtracted_in, added_in;
  gboolean *suppressed; /* NULL if it is never published */
} Entry;

typedef struct
{
  SafeguardDisclosure *disclosure;
  Entry entries[(N_COUNTS + 1) * SAFEGUARD_ACTIVITY_N_CELLS];
  guint n_entries;
  gboolean has_opening;       /* it is not in last year's column, and follows from this year's */
  gboolean has_care_turnover; /* the starts, ends and number of children looked after are shown */
  gboolean has_care_opening;  /* as has_opening */
  guint threshold;
} Reader;

static gboolean
turns_over (const SafeguardActivity *activity, guint cell)
{
  return activity->before[SAFEGUARD_ACTIVITY_PLANS_OPEN].cells[cell]
             + activity->now[SAFEGUARD_ACTIVITY_PLANS_BEGUN].cells[cell]
         == activity->now[SAFEGUARD_ACTIVITY_PLANS_ENDED].cells[cell]
                + activity->now[SAFEGUARD_ACTIVITY_PLANS_OPEN].cells[cell];
}

static guint
find_turnover (const Reader *self, const SafeguardActivity *activity, gboolean is_now, guint cell)
{
  if (self->has_opening)
    return is_now ? TURNOVER + cell - SAFEGUARD_ACTIVITY_CATEGORIES : NO_SUM;
  if (activity->before[SAFEGUARD_ACTIVITY_PLANS_OPEN].covered == SAFEGUARD_COVERED_NOT)
    return NO_SUM;
  if (turns_over (activity, cell))
    return TURNOVER + cell - SAFEGUARD_ACTIVITY_CATEGORIES;

  return turns_over (activity, SAFEGUARD_ACTIVITY_TOTAL) ? TURNOVER_OF_OTHERS : NO_SUM;
}

/* Links a count's age bands to its total, and the total to its categories. The direction is
 * reversed for counts that are subtracted. */
static void
add_count (Reader *self, SafeguardActivity *activity, guint place)
{
  gboolean is_now = place < SAFEGUARD_ACTIVITY_N;
  SafeguardActivityKind kind = place % SAFEGUARD_ACTIVITY_N;
  SafeguardActivityCount *count = is_now ? &activity->now[kind] : &activity->before[kind];
  gboolean of_plans
      = kind >= SAFEGUARD_ACTIVITY_PLANS_BEGUN && kind <= SAFEGUARD_ACTIVITY_PLANS_OPEN;
  gboolean turns = is_now || kind == SAFEGUARD_ACTIVITY_PLANS_OPEN;
  gboolean of_care
      = self->has_care_turnover
        && (is_now
                ? kind == SAFEGUARD_ACTIVITY_CARE_STARTED || kind == SAFEGUARD_ACTIVITY_CARE_ENDED
                      || kind == SAFEGUARD_ACTIVITY_LOOKED_AFTER
                : kind == SAFEGUARD_ACTIVITY_LOOKED_AFTER && !self->has_care_opening);
  gboolean is_taken_off = (of_plans || of_care) && is_now && kind != SAFEGUARD_ACTIVITY_PLANS_BEGUN
                          && kind != SAFEGUARD_ACTIVITY_CARE_STARTED;

  count->suppressed[SAFEGUARD_ACTIVITY_TOTAL]
      |= count->n_children > 0 && count->n_children < self->threshold;

  for (guint cell = 0; cell < SAFEGUARD_ACTIVITY_N_CELLS; cell++)
    {
      guint from = NO_SUM, to = AGES + place;

      if (cell == SAFEGUARD_ACTIVITY_TOTAL)
        {
          from = AGES + place;
          to = of_plans ? CATEGORIES + place : of_care ? CARE_TURNOVER : NO_SUM;
        }
      else if (cell >= SAFEGUARD_ACTIVITY_CATEGORIES)
        {
          from = CATEGORIES + place;
          to = turns ? find_turnover (self, activity, is_now, cell) : NO_SUM;
        }
      if (count->cells[cell] == 0)
        continue;

      guint id = safeguard_disclosure_add_count (
          self->disclosure, count->cells[cell],
          cell == SAFEGUARD_ACTIVITY_TOTAL ? SAFEGUARD_RANK_TOTAL : SAFEGUARD_RANK_PART);

      if (count->suppressed[cell])
        safeguard_disclosure_hide (self->disclosure, id);
      self->entries[self->n_entries++] = (Entry){
          id, is_taken_off ? to : from, is_taken_off ? from : to, &count->suppressed[cell]};
    }
}

static gboolean
has_opening (const SafeguardActivity *activity, gboolean is_year)
{
  for (guint kind = SAFEGUARD_ACTIVITY_PLANS_BEGUN; kind <= SAFEGUARD_ACTIVITY_PLANS_OPEN; kind++)
    if (activity->now[kind].covered == SAFEGUARD_COVERED_NOT)
      return FALSE;

  return !is_year
         || activity->before[SAFEGUARD_ACTIVITY_PLANS_OPEN].covered == SAFEGUARD_COVERED_NOT;
}

/* The number can be negative if plans changed category. That does not need suppressing. */
static void
add_opening (Reader *self, const SafeguardActivity *activity, guint cell, guint threshold)
{
  gboolean is_total = cell == SAFEGUARD_ACTIVITY_TOTAL;
  gint64 number = (gint64)activity->now[SAFEGUARD_ACTIVITY_PLANS_OPEN].cells[cell]
                  + activity->now[SAFEGUARD_ACTIVITY_PLANS_ENDED].cells[cell]
                  - activity->now[SAFEGUARD_ACTIVITY_PLANS_BEGUN].cells[cell];
  guint id = safeguard_disclosure_add_count (self->disclosure, number < 0 ? threshold : number,
                                             SAFEGUARD_RANK_UNPUBLISHED);

  self->entries[self->n_entries++]
      = (Entry){id, is_total ? NO_SUM : OPENING,
                is_total ? OPENING : TURNOVER + cell - SAFEGUARD_ACTIVITY_CATEGORIES, NULL};
}

static gboolean
has_care_turnover (const SafeguardActivity *activity)
{
  return activity->now[SAFEGUARD_ACTIVITY_CARE_STARTED].covered != SAFEGUARD_COVERED_NOT
         && activity->now[SAFEGUARD_ACTIVITY_CARE_ENDED].covered != SAFEGUARD_COVERED_NOT
         && activity->now[SAFEGUARD_ACTIVITY_LOOKED_AFTER].covered != SAFEGUARD_COVERED_NOT;
}

static void
add_care_opening (Reader *self, const SafeguardActivity *activity)
{
  gint64 number
      = (gint64)activity->now[SAFEGUARD_ACTIVITY_LOOKED_AFTER].cells[SAFEGUARD_ACTIVITY_TOTAL]
        + activity->now[SAFEGUARD_ACTIVITY_CARE_ENDED].cells[SAFEGUARD_ACTIVITY_TOTAL]
        - activity->now[SAFEGUARD_ACTIVITY_CARE_STARTED].cells[SAFEGUARD_ACTIVITY_TOTAL];
  guint id = safeguard_disclosure_add_count (
      self->disclosure, number < 0 ? self->threshold : number, SAFEGUARD_RANK_UNPUBLISHED);

  self->entries[self->n_entries++] = (Entry){id, NO_SUM, CARE_TURNOVER, NULL};
}

static void
add_sum (const Reader *self, guint sum)
{
  for (const Entry *entry = self->entries; entry < self->entries + self->n_entries; entry++)
    if (entry->added_in == sum || entry->subtracted_in == sum)
      safeguard_disclosure_add_term (self->disclosure, entry->id, entry->added_in == sum ? 1 : -1);
  safeguard_disclosure_end_sum (self->disclosure);
}

void
safeguard_activity_suppress (SafeguardActivity *self, gboolean is_year, guint threshold)
{
  g_autoptr (SafeguardDisclosure) disclosure = safeguard_disclosure_new (threshold);
  Reader reader = {.disclosure = disclosure,
                   .has_opening = has_opening (self, is_year),
                   .has_care_turnover = has_care_turnover (self),
                   .has_care_opening = !is_year
                                       || self->before[SAFEGUARD_ACTIVITY_LOOKED_AFTER].covered
                                              == SAFEGUARD_COVERED_NOT,
                   .threshold = threshold};

  for (guint i = 0; i < N_COUNTS; i++)
    add_count (&reader, self, i);
  for (guint cell = 0; reader.has_opening && cell < SAFEGUARD_ACTIVITY_N_CELLS; cell++)
    if (cell == SAFEGUARD_ACTIVITY_TOTAL || cell >= SAFEGUARD_ACTIVITY_CATEGORIES)
      add_opening (&reader, self, cell, threshold);
  if (reader.has_care_turnover && reader.has_care_opening)
    add_care_opening (&reader, self);
  for (guint sum = NO_SUM + 1; sum < N_SUMS; sum++)
    add_sum (&reader, sum);
  safeguard_disclosure_suppress (disclosure);
  for (const Entry *entry = reader.entries; entry < reader.entries + reader.n_entries; entry++)
    if (entry->suppressed != NULL)
      *entry->suppressed = safeguard_disclosure_is_hidden (disclosure, entry->id);
}
