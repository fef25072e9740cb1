/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-journey-private.h"

#include "safeguard-clock-holiday-end-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-json-private.h"

static gboolean
is_protection (const SafeguardPathway *way, guint place)
{
  SafeguardStrandKind kind;

  if (place == SAFEGUARD_NO_STRAND)
    return FALSE;
  kind = safeguard_pathway_get_strand (way, place)->kind;

  return kind == SAFEGUARD_STRAND_POLICE_PROTECTION || kind == SAFEGUARD_STRAND_PROTECTION_ORDER;
}

static guint
find_latest (const SafeguardPathway *way)
{
  for (guint i = way->strands->len; i > 0; i--)
    if (is_protection (way, i - 1))
      return i - 1;

  return SAFEGUARD_NO_STRAND;
}

/* An extended order has two clocks, and the later one counts. */
static SafeguardClock *
find_clock (const GArray *owed, guint strand)
{
  SafeguardClock *found = NULL;

  for (guint i = 0; i < owed->len; i++)
    {
      const SafeguardJourneyDuty *one = &g_array_index (owed, SafeguardJourneyDuty, i);

      if (one->strand == strand
          && safeguard_clock_get_kind (one->clock) == SAFEGUARD_TIMESCALE_KIND_EXPIRY
          && (found == NULL || one->clock->dates.due.day >= found->dates.due.day))
        found = one->clock;
    }

  return found;
}

static SafeguardMoment
find_latest_end (const SafeguardClock *clock)
{
  SafeguardMoment end;

  return safeguard_clock_find_holiday_end (clock, &end)
             ? end
             : safeguard_due_to_latest (&clock->dates.due);
}

/* The result has no day while the protection lasts. A recorded end after the legal limit is
 * ignored. */
static SafeguardMoment
find_end (const SafeguardStrand *strand, const SafeguardClock *clock)
{
  if (clock != NULL && clock->state == SAFEGUARD_CLOCK_STATE_EXPIRED)
    return find_latest_end (clock);
  if (clock != NULL && clock->dates.met.day != 0)
    return clock->dates.met;

  return strand->to != 0 ? safeguard_moment_from_day (strand->to) : SAFEGUARD_MOMENT_NONE;
}

static void
end_by_clocks (SafeguardPathway *way, const GArray *owed)
{
  for (guint i = 0; i < owed->len; i++)
    {
      const SafeguardJourneyDuty *one = &g_array_index (owed, SafeguardJourneyDuty, i);
      SafeguardStrand *strand
          = is_protection (way, one->strand) ? g_ptr_array_index (way->strands, one->strand) : NULL;

      if (strand != NULL && one->clock->state == SAFEGUARD_CLOCK_STATE_EXPIRED
          && (strand->to == 0 || strand->to > find_latest_end (one->clock).day))
        strand->to = find_latest_end (one->clock).day;
    }
}

/* --- where the child is */

/* These steps would not be recorded unless someone knew where the child was. */
static gboolean
shows_whereabouts (SafeguardStep step)
{
  switch (step)
    {
    case SAFEGUARD_STEP_ENQUIRY_COMPLETED:
    case SAFEGUARD_STEP_CONFERENCE_NOT_REQUIRED:
    case SAFEGUARD_STEP_CONFERENCE:
    case SAFEGUARD_STEP_CORE_GROUP:
    case SAFEGUARD_STEP_PLAN_REVIEW:
    case SAFEGUARD_STEP_CARE:
    case SAFEGUARD_STEP_CARE_ORDER:
    case SAFEGUARD_STEP_PLACEMENT:
    case SAFEGUARD_STEP_VISIT:
    case SAFEGUARD_STEP_CARE_REVIEW:
    case SAFEGUARD_STEP_CARE_ENDED:
    case SAFEGUARD_STEP_MOVED_IN:
    case SAFEGUARD_STEP_MOVED_OUT:
      return TRUE;
    default:
      return FALSE;
    }
}

static gboolean
is_after (const SafeguardMoment *event, const SafeguardMoment *end)
{
  return event->day > end->day
         || (event->day == end->day && event->has_time && end->has_time
             && event->instant >= end->instant);
}

static gboolean
is_lost (const SafeguardPathway *way, const SafeguardMoment *ended)
{
  for (guint i = 0; i < way->strands->len; i++)
    {
      const SafeguardStrand *strand = safeguard_pathway_get_strand (way, i);

      if (strand->kind == SAFEGUARD_STRAND_CARE && strand->to == 0)
        return FALSE;
    }
  for (guint i = way->events->len; i > 0; i--)
    {
      const SafeguardPathwayEvent *event
          = &g_array_index (way->events, SafeguardPathwayEvent, i - 1);

      if (event->at.day < ended->day)
        break;
      if (shows_whereabouts (event->step) && is_after (&event->at, ended))
        return FALSE;
    }

  return TRUE;
}

SafeguardProtection
safeguard_journey_find_protection (SafeguardPathway *way, const GArray *owed)
{
  SafeguardProtection self = {find_latest (way), NULL, SAFEGUARD_MOMENT_NONE, FALSE};

  if (self.strand == SAFEGUARD_NO_STRAND)
    return self;
  end_by_clocks (way, owed);
  self.clock = find_clock (owed, self.strand);
  self.ended = find_end (safeguard_pathway_get_strand (way, self.strand), self.clock);
  self.lost = self.ended.day != 0 && is_lost (way, &self.ended);

  return self;
}

/* --- findings */

/* Whether hours are counted from a date that has no time. */
static gboolean
ends_at_unknown_hour (const SafeguardProtection *self)
{
  return self->ended.day == 0 && self->clock->dates.due.range != 0
         && !find_latest_end (self->clock).has_time;
}

/* "Sun 27 Dec 2026 02:00"; (transfer full) */
static char *
say_end (const SafeguardProtection *self)
{
  SafeguardMoment end = self->ended.day != 0 ? self->ended : find_latest_end (self->clock);
  g_autofree char *when = safeguard_moment_to_text (&end);
  gboolean by_itself = self->clock != NULL && self->clock->state == SAFEGUARD_CLOCK_STATE_EXPIRED;

  return g_strconcat (when,
                      by_itself                     ? " at the latest"
                      : ends_at_unknown_hour (self) ? ", at the time of day when it began"
                                                    : "",
                      NULL);
}

void
safeguard_protection_add_findings (const SafeguardProtection *self,
                                   const SafeguardPathway *way,
                                   gboolean unasked,
                                   GPtrArray *out)
{
  const SafeguardStrand *strand = self->strand != SAFEGUARD_NO_STRAND
                                      ? safeguard_pathway_get_strand (way, self->strand)
                                      : NULL;
  gboolean lasts = self->ended.day == 0;
  g_autoptr (GListModel) citations = NULL;
  g_autofree char *when = NULL;

  if (strand == NULL || (lasts && (self->clock == NULL || self->clock->dates.due.day == 0))
      || (!lasts && !self->lost))
    return;
  citations = self->clock != NULL ? safeguard_clock_get_citations (self->clock) : NULL;
  when = say_end (self);
  g_ptr_array_add (
      out, safeguard_finding_new (
               self->lost                                           ? "whereabouts-not-known"
               : strand->kind == SAFEGUARD_STRAND_POLICE_PROTECTION ? "police-protection-lasts"
                                                                    : "protection-order-lasts",
               citations, NULL, "name", safeguard_strand_kind_get_name (strand->kind), "when", when,
               "what",
               unasked ? "where the child is, and whether the section 47 enquiries were carried out"
                       : "where the child is",
               (char *)NULL));
}

void
safeguard_protection_write (const SafeguardProtection *self,
                            const SafeguardPathway *way,
                            SafeguardJson *builder)
{
  const SafeguardStrand *strand = self->strand != SAFEGUARD_NO_STRAND
                                      ? safeguard_pathway_get_strand (way, self->strand)
                                      : NULL;
  g_autofree char *ended = self->ended.day != 0 ? safeguard_moment_to_iso (&self->ended) : NULL;
  SafeguardMoment latest = self->clock != NULL ? safeguard_due_to_latest (&self->clock->dates.due)
                                               : SAFEGUARD_MOMENT_NONE;
  g_autofree char *ends = latest.day != 0 ? safeguard_moment_to_iso (&latest) : NULL;

  safeguard_json_set_name (builder, "protection");
  if (strand == NULL)
    {
      safeguard_json_put_null (builder);
      return;
    }
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "name", safeguard_strand_kind_get_name (strand->kind));
  safeguard_json_add_day (builder, "from", strand->from);
  safeguard_json_add_text (builder, "ends_at_latest", ends);
  safeguard_clock_write_holiday_end (self->clock, builder);
  safeguard_json_add_text (builder, "ended", ended);
  safeguard_json_add_boolean (builder, "whereabouts_known", !self->lost);
  safeguard_json_end_object (builder);
}
