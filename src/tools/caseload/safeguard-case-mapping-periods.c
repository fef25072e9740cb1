/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds when a child was in care or had short breaks, and when each legal status applied. */
#include "safeguard-case-mapping-private.h"

#include "safeguard-case-codes-private.h"
#include "safeguard-list-private.h"

#define KIND(name) SAFEGUARD_EPISODE_##name
#define FOREACH_EPISODE(episode, name) SAFEGUARD_FOREACH_EPISODE (episode, self, KIND (name))

/* A series of short breaks has ended if there has been none for this long. */
static constexpr guint SERIES_GAP_DAYS = 365;

/* --- legal statuses */

static gboolean
begins_episode (const SafeguardCaseMapping *self, const SafeguardEpisode *status)
{
  FOREACH_EPISODE (care, CARE)
    if (care->from == status->from)
      return TRUE;

  return FALSE;
}

/* An emergency power interrupts another status without ending it. A value that is not known may not
 * be a status in care at all. */
static gboolean
ends_status (const SafeguardCaseMapping *self,
             const SafeguardEpisode *later,
             const SafeguardEpisode *status)
{
  if (safeguard_case_status_is_emergency (status->code))
    return !later->is_unknown && later->code != status->code;
  if (!self->is_dataset)
    return status->code == SAFEGUARD_CASE_STATUS_SHORT_BREAKS && later->code != status->code;

  return !safeguard_case_status_is_emergency (later->code)
         && (!later->is_unknown || begins_episode (self, later));
}

SafeguardDayNumber
safeguard_case_mapping_find_status_end (const SafeguardCaseMapping *self,
                                        const SafeguardEpisode *status)
{
  if (status->to == 0)
    FOREACH_EPISODE (other, LEGAL_STATUS)
      if (other->from > status->from && ends_status (self, other, status))
        return other->from;

  return status->to;
}

GArray *
safeguard_case_mapping_list_status (const SafeguardCaseMapping *self, guint status)
{
  GArray *spans = safeguard_spans_new ();

  FOREACH_EPISODE (episode, LEGAL_STATUS)
    if (episode->code == status)
      safeguard_spans_add (spans,
                           (SafeguardSpan){episode->from,
                                           safeguard_case_mapping_find_status_end (self, episode),
                                           episode, episode},
                           TRUE);

  return spans;
}

gboolean
safeguard_spans_apply_on (const GArray *spans, SafeguardDayNumber day)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardSpan, span, spans)
    if (safeguard_span_has (span, day) && (span->start == day || span->end != day))
      return TRUE;

  return FALSE;
}

/* --- periods of care */

/* Mosaic ends an episode on the day before the next, and gives it the placement's reason. */
static gboolean
is_same_period (const SafeguardEpisode *episode, const SafeguardEpisode *next)
{
  return next != NULL && next->from == episode->to + 1
         && ((episode->period != NULL && g_strcmp0 (episode->period, next->period) == 0)
             || (episode->entered_care != 0 && episode->entered_care == next->entered_care));
}

static gboolean
has_every_status_ended (const SafeguardCaseMapping *self)
{
  FOREACH_EPISODE (status, LEGAL_STATUS)
    if (safeguard_case_mapping_find_status_end (self, status) == 0)
      return FALSE;

  return self->is_dataset
         && self->episodes[KIND (LEGAL_STATUS)].first != self->episodes[KIND (LEGAL_STATUS)].end;
}

SafeguardDayNumber
safeguard_case_mapping_find_episode_end (const SafeguardCaseMapping *self,
                                         const SafeguardEpisode *episode)
{
  const SafeguardEpisode *next
      = episode + 1 != self->episodes[KIND (CARE)].end ? episode + 1 : NULL;

  if (episode->to == 0 && next != NULL && next->from == episode->from)
    return 0;
  if (episode->to == 0 && next != NULL)
    safeguard_case_mapping_query (self, "an episode of care is open, although a later one began");
  if (episode->to == 0 || episode->care_goes_on || is_same_period (episode, next))
    return next != NULL ? next->from : 0;
  if (!episode->lacks_end_reason || next != NULL || has_every_status_ended (self))
    return episode->to;

  const SafeguardSpan *open = safeguard_case_mapping_find_case (self, episode->to);

  return open != NULL && open->end != 0 ? episode->to : 0;
}

/* Each break can be an episode of its own. The series goes on to the next break under its status.
 * Returns 0 if it has not ended. */
static SafeguardDayNumber
find_series_end (const SafeguardCaseMapping *self,
                 const GArray *statuses,
                 const SafeguardSpan *stay)
{
  const SafeguardEpisode *next
      = stay->last + 1 != self->episodes[KIND (CARE)].end ? stay->last + 1 : NULL;
  const SafeguardSpan *open = safeguard_case_mapping_find_case (self, stay->start);
  SafeguardDayNumber until = next != NULL ? next->from : self->all->today;

  if (!self->is_dataset || stay->end == 0 || until > stay->end + SERIES_GAP_DAYS
      || (open != NULL && open->end != 0 && open->end <= until))
    return stay->end;
  SAFEGUARD_ARRAY_FOREACH (const SafeguardSpan, status, statuses)
    if (status->start <= stay->start && (status->end == 0 || status->end > until))
      return next != NULL ? MAX (next->from, stay->end) : 0;

  return stay->end;
}

/* Short breaks do not start a period of care. */
void
safeguard_case_mapping_find_periods (const SafeguardCaseMapping *self,
                                     GArray *periods,
                                     GArray *breaks)
{
  g_autoptr (GArray) statuses
      = safeguard_case_mapping_list_status (self, SAFEGUARD_CASE_STATUS_SHORT_BREAKS);

  FOREACH_EPISODE (episode, CARE)
    {
      SafeguardSpan span = {episode->from, safeguard_case_mapping_find_episode_end (self, episode),
                            episode, episode};

      if (episode->has_unknown_status)
        safeguard_case_mapping_query (
            self, "an episode's legal status is empty or not recognised, so it counts as care");
      if (safeguard_spans_apply_on (statuses, span.start))
        {
          span.end = find_series_end (self, statuses, &span);
          safeguard_spans_add (breaks, span, TRUE);
          continue;
        }
      /* The first episodes may be older than the tables. */
      if (periods->len == 0 && breaks->len == 0 && episode->entered_care != 0)
        span.start = MIN (span.start, episode->entered_care);
      safeguard_spans_add (periods, span, TRUE);
    }
}
