/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether an overlay's timescale or the national one counts, because both run. */
#include "safeguard-clock-private.h"

/* In order of increasing priority. */
typedef enum
{
  PROGRESS_NOT_NEEDED,
  PROGRESS_WAITING,
  PROGRESS_DONE,
  PROGRESS_UNDATED,
  PROGRESS_DUE,
} Progress;

static Progress
get_progress (SafeguardClock *clock)
{
  if (clock->state == SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE)
    return PROGRESS_NOT_NEEDED;
  if (clock->started.day == 0 || clock->state == SAFEGUARD_CLOCK_STATE_NOT_STARTED
      || clock->rule->start.kind == SAFEGUARD_START_NOT_STATED)
    return PROGRESS_WAITING;
  if (clock->state == SAFEGUARD_CLOCK_STATE_MET
      || (clock->dates.met.day != 0 && !safeguard_clock_repeats (clock)))
    return PROGRESS_DONE;

  return safeguard_clock_binds_by (clock, clock->dates.due.day) ? PROGRESS_DUE : PROGRESS_UNDATED;
}

/* Compares the rules themselves, for when there are no dates to compare. */
static gboolean
may_be_looser (const SafeguardTimescaleRule *local, const SafeguardTimescaleRule *national)
{
  guint64 own = safeguard_limit_estimate_hours (&local->limit);
  guint64 other = safeguard_limit_estimate_hours (&national->limit);

  if (national->limit.unit == SAFEGUARD_UNIT_NONE)
    return FALSE;

  return local->proposed || local->before != national->before
         || !g_strv_equal ((const char *const *)local->start.events,
                           (const char *const *)national->start.events)
         || (local->before ? own < other : own > other);
}

static gboolean
national_counts (SafeguardClock *local, SafeguardClock *national)
{
  Progress own = get_progress (local), other = get_progress (national);

  /* Only a duty can be overdue, and only a power can expire. */
  if (local->rule->kind != national->rule->kind)
    return TRUE;
  if (own != other)
    return other > own || (other == PROGRESS_NOT_NEEDED && own == PROGRESS_WAITING);
  if (national->state == SAFEGUARD_CLOCK_STATE_MET_LATE && local->state != national->state)
    return TRUE;
  if (national->dates.due.day == 0)
    return may_be_looser (local->rule, national->rule);
  if (safeguard_clock_find_relaxation (local) != NULL
      && safeguard_clock_find_relaxation (national) == NULL)
    return TRUE;

  return local->dates.due.day == 0
         || safeguard_due_is_earlier (&national->dates.due, &local->dates.due);
}

SafeguardClock *
safeguard_clock_pick (SafeguardClock *local, SafeguardClock *national)
{
  SafeguardClock *picked = national_counts (local, national) ? national : local;
  g_autoptr (SafeguardClock) other = picked == local ? national : local;

  if (picked == national)
    picked->local = safeguard_timescale_rule_ref (local->rule);
  if (picked->dates.due.range != 0 && get_progress (other) == PROGRESS_DUE
      && other->rule->kind == picked->rule->kind)
    {
      safeguard_due_limit_range (&picked->dates.due, &other->dates.due);
      g_clear_pointer (&picked->left, g_free);
      safeguard_clock_judge (picked);
    }

  return picked;
}
