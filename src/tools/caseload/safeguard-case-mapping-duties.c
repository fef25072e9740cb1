/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Maps the duties that depend on several tables: a legal basis, a care plan and a worker. */
#include "safeguard-case-mapping-private.h"

#include "safeguard-case-codes-private.h"
#include "safeguard-list-private.h"

#define KIND(name) SAFEGUARD_EPISODE_##name
#define FOREACH_EPISODE(episode, name) SAFEGUARD_FOREACH_EPISODE (episode, self, KIND (name))

static gboolean
is_recorded (const SafeguardCaseMapping *self, SafeguardEpisodeKind kind)
{
  return (self->all->history->held_kinds >> kind & 1) != 0;
}

static gboolean
applies_after (const SafeguardEpisode *status, SafeguardDayNumber day)
{
  return status->to == 0 || status->to > day;
}

/* --- the legal basis after emergency protection */

/* A status that is not known counts only if an episode of care begins with it. */
static gboolean
is_legal_basis (const SafeguardCaseMapping *self, const SafeguardEpisode *status)
{
  if (!status->has_unknown_status)
    return !safeguard_case_status_is_emergency (status->code);
  FOREACH_EPISODE (episode, CARE)
    if (episode->from == status->from)
      return TRUE;

  return FALSE;
}

/* A care order has its own row. */
static void
add_legal_basis (SafeguardCaseMapping *self, const SafeguardSpan *power, const GArray *periods)
{
  FOREACH_EPISODE (status, LEGAL_STATUS)
    {
      SafeguardDayNumber day = MAX (status->from, power->end);

      if (!is_legal_basis (self, status)
          || (status->from < power->start && !applies_after (status, power->end)))
        continue;
      if (status->code == SAFEGUARD_CASE_STATUS_INTERIM_ORDER
          || status->code == SAFEGUARD_CASE_STATUS_FULL_ORDER)
        return;
      SAFEGUARD_ARRAY_FOREACH (const SafeguardSpan, care, periods)
        if (safeguard_span_has (care, power->end) && safeguard_span_has (care, day))
          safeguard_case_mapping_add_end (self, "basis", day, power->start);
      return;
    }
}

/* A power that nobody closed ends with the care that it began. @ending is the name of that row. */
static void
add_legal_bases (SafeguardCaseMapping *self,
                 guint status,
                 const char *ending,
                 const GArray *periods)
{
  g_autoptr (GArray) powers = safeguard_case_mapping_list_status (self, status);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardSpan, power, powers)
    {
      if (power->end != 0)
        {
          add_legal_basis (self, power, periods);
          continue;
        }
      SAFEGUARD_ARRAY_FOREACH (const SafeguardSpan, care, periods)
        if (care->end > power->start && care->start <= power->start)
          safeguard_case_mapping_add_end (self, ending, care->end, power->start);
    }
}

/* --- care plans */

static gboolean
is_only_in_custody (const SafeguardCaseMapping *self, const SafeguardSpan *care)
{
  gboolean is_remanded = FALSE, is_in_custody = FALSE;

  FOREACH_EPISODE (status, LEGAL_STATUS)
    {
      if (!safeguard_span_has (care, status->from))
        continue;
      if (!status->is_remand)
        return FALSE;
      is_remanded = TRUE;
    }
  FOREACH_EPISODE (placement, PLACEMENT)
    if (safeguard_span_has (care, placement->from))
      is_in_custody = placement->is_remand;

  return is_remanded && is_in_custody;
}

/* The first date in @span on which the child had a care plan, or 0. */
static SafeguardDayNumber
find_care_plan (const SafeguardCaseMapping *self, const SafeguardSpan *span)
{
  FOREACH_EPISODE (plan, CARE_PLAN)
    if (applies_after (plan, span->start)
        && safeguard_span_has (span, MAX (plan->from, span->start)))
      return MAX (plan->from, span->start);

  return 0;
}

void
safeguard_case_mapping_add_care_duties (SafeguardCaseMapping *self,
                                        const GArray *periods,
                                        const GArray *breaks)
{
  self->in_care_since = 0;
  SAFEGUARD_ARRAY_FOREACH (const SafeguardSpan, care, periods)
    {
      self->in_care_since = care->end == 0 ? care->start : 0;
      if (is_only_in_custody (self, care))
        safeguard_case_mapping_add (self, "remand", care->start);
      else
        safeguard_case_mapping_settle (self, "remand", care->start);
      /* Such care is imported, which starts no task for its plan. */
      if (care->end == 0 && care->start < self->horizon && is_recorded (self, KIND (CARE_PLAN))
          && find_care_plan (self, care) == 0)
        safeguard_case_mapping_query (self, "a child has been in care for years with no care plan");
    }
  SAFEGUARD_ARRAY_FOREACH (const SafeguardSpan, series, breaks)
    if (find_care_plan (self, series) != 0)
      safeguard_case_mapping_add_end (self, "breaks-plan", find_care_plan (self, series),
                                      series->start);
  if (periods->len == 0)
    return;
  add_legal_bases (self, SAFEGUARD_CASE_STATUS_POLICE_PROTECTION, "police-end", periods);
  add_legal_bases (self, SAFEGUARD_CASE_STATUS_EMERGENCY_ORDER, "emergency-end", periods);
}

/* --- conferences */

/* The care plan does that work once it has been reviewed, unless the child lives with a parent or
 * is kept only by an emergency power. */
gboolean
safeguard_case_mapping_is_overtaken (const SafeguardCaseMapping *self,
                                     const SafeguardEpisode *enquiry)
{
  const SafeguardEpisodes *statuses = &self->episodes[KIND (LEGAL_STATUS)];
  const SafeguardEpisodes *placements = &self->episodes[KIND (PLACEMENT)];

  if (self->in_care_since < enquiry->from
      || (statuses->first != statuses->end
          && safeguard_case_status_is_emergency (statuses->end[-1].code))
      || (placements->first != placements->end
          && placements->end[-1].code == SAFEGUARD_CASE_WITH_PARENT))
    return FALSE;
  FOREACH_EPISODE (review, CARE_REVIEW)
    if (review->from >= self->in_care_since)
      return TRUE;

  return FALSE;
}

/* --- workers */

/* When the latest open work that needs a worker began, or 0. A duty team holds a new enquiry. */
static SafeguardDayNumber
find_need_for_worker (const SafeguardCaseMapping *self, const SafeguardSpan *last_case)
{
  SafeguardDayNumber since = MAX (self->in_care_since, self->leaver_since);

  if (last_case->end != 0)
    return self->leaver_since;
  FOREACH_EPISODE (enquiry, ENQUIRY)
    if (enquiry->to == 0 && enquiry->from >= last_case->start && enquiry->from < self->all->today)
      since = MAX (since, enquiry->from);
  FOREACH_EPISODE (plan, PLAN)
    if (plan->to == 0)
      since = MAX (since, plan->from);

  return since;
}

/* Since when the child has needed a worker and had none, or 0. */
static SafeguardDayNumber
find_lack_of_worker (const SafeguardCaseMapping *self, const SafeguardSpan *last_case)
{
  SafeguardDayNumber since = find_need_for_worker (self, last_case);

  if (since == 0 || !is_recorded (self, KIND (ALLOCATION)))
    return 0;
  FOREACH_EPISODE (allocation, BOOKED_ALLOCATION)
    if (allocation->from <= self->next_working_day)
      return 0;
  FOREACH_EPISODE (allocation, ALLOCATION)
    {
      if (allocation->to == 0)
        return 0;
      since = MAX (since, allocation->to);
    }

  return since;
}

/* The row's id has the date of the referral, so that it can be settled once there is a worker. */
void
safeguard_case_mapping_add_lack_of_worker (SafeguardCaseMapping *self)
{
  for (guint i = 0; i < self->cases->len; i++)
    {
      const SafeguardSpan *span = &g_array_index (self->cases, SafeguardSpan, i);
      SafeguardDayNumber since = i + 1 == self->cases->len ? find_lack_of_worker (self, span) : 0;

      if (since != 0)
        safeguard_case_mapping_add_end (self, "no-worker", since, span->start);
      else
        safeguard_case_mapping_settle (self, "no-worker", span->start);
    }
}
