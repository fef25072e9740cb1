/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out when a child's police protection or emergency protection order ends. */
#include "safeguard-journey-view-internal.h"

#include "safeguard-clock-holiday-end-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-json-private.h"

static SafeguardMoment
find_latest_end (const SafeguardClock *clock)
{
  SafeguardMoment end;

  return safeguard_clock_find_holiday_end (clock, &end)
             ? end
             : safeguard_due_to_latest (&clock->dates.due);
}

/* When the protection ended. The moment has no date if it is still in force. A recorded end after
 * the legal limit is ignored. */
static SafeguardMoment
find_end (const SafeguardStrand *strand, const SafeguardClock *clock)
{
  if (clock != NULL && clock->state == SAFEGUARD_CLOCK_STATE_EXPIRED)
    return find_latest_end (clock);
  if (clock != NULL && clock->dates.met.day != 0)
    return clock->dates.met;

  return strand->to != 0 ? safeguard_moment_from_day (strand->to) : SAFEGUARD_MOMENT_NONE;
}

static const SafeguardCaseEntry *
find_undated_extension (const SafeguardStrand *order, const GPtrArray *entries)
{
  for (guint i = entries->len; i-- > order->entry->position;)
    {
      const SafeguardCaseEntry *entry = entries->pdata[i];
      SafeguardStep step = safeguard_case_entry_get_step (entry);

      if (step == SAFEGUARD_STEP_PROTECTION_ORDER_ENDED)
        break;
      if (step == SAFEGUARD_STEP_PROTECTION_ORDER_EXTENDED)
        return safeguard_case_entry_get_field (entry, "until") == NULL ? entry : NULL;
    }

  return NULL;
}

/* An order counts until it ends. After that, whichever began later counts. Either may be NULL. */
static const SafeguardStrand *
choose_protection (const SafeguardStrand *police, const SafeguardStrand *order)
{
  if (order == NULL)
    return police;
  if (police == NULL || order->to == 0)
    return order;
  return order->entry->position > police->entry->position ? order : police;
}

SafeguardProtection
safeguard_journey_find_protection (const SafeguardStrands *strands, const GArray *owed)
{
  const SafeguardStrand *police = strands->latest[SAFEGUARD_STRAND_POLICE_PROTECTION],
                        *order = strands->latest[SAFEGUARD_STRAND_PROTECTION_ORDER];
  SafeguardProtection self
      = {choose_protection (police, order), NULL, SAFEGUARD_MOMENT_NONE, FALSE};

  if (self.strand == NULL)
    return self;
  for (guint i = 0; i < owed->len; i++)
    {
      const SafeguardJourneyDuty *one = &g_array_index (owed, SafeguardJourneyDuty, i);

      if (one->strand == NULL || one->strand->kind < SAFEGUARD_STRAND_POLICE_PROTECTION
          || safeguard_clock_get_kind (one->clock) != SAFEGUARD_TIMESCALE_KIND_EXPIRY)
        continue;
      if (one->clock->state == SAFEGUARD_CLOCK_STATE_EXPIRED)
        ((SafeguardStrand *)one->strand)->to = find_latest_end (one->clock).day;
      /* An extended order has two clocks, and the later one counts. */
      if (one->strand == self.strand)
        self.clock = one->clock;
    }
  self.ended = find_end (self.strand, self.clock);
  self.lost = self.ended.day != 0
              && safeguard_casework_find_open (strands->casework, "find-child") != NULL;
  if (self.strand == order && (self.ended.day == 0 || self.lost))
    self.undated = find_undated_extension (order, strands->casework->entries);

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
describe_end (const SafeguardProtection *self)
{
  SafeguardMoment end = self->ended.day != 0 ? self->ended : find_latest_end (self->clock);
  g_autofree char *when = safeguard_moment_to_text (&end);
  gboolean by_itself = self->clock != NULL && self->clock->state == SAFEGUARD_CLOCK_STATE_EXPIRED;

  return g_strconcat (when,
                      self->undated != NULL         ? " (unless the court gave another date)"
                      : by_itself                   ? " at the latest"
                      : ends_at_unknown_hour (self) ? ", at the time of day when it began"
                                                    : "",
                      NULL);
}

void
safeguard_protection_add_findings (const SafeguardProtection *self,
                                   gboolean unasked,
                                   GPtrArray *out)
{
  const SafeguardStrand *strand = self->strand;
  gboolean lasts = self->ended.day == 0;
  g_autoptr (GListModel) citations = NULL;
  g_autofree char *when = NULL;

  if (strand == NULL)
    return;

  gboolean has_expiry = self->clock != NULL && self->clock->dates.due.day != 0;

  if (lasts && !has_expiry)
    return;
  /* Once it is over, the only question is where the child is. */
  if (!lasts && !self->lost)
    return;
  citations = self->clock != NULL ? safeguard_clock_get_citations (self->clock) : NULL;
  when = describe_end (self);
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
safeguard_protection_write (const SafeguardProtection *self, SafeguardJson *builder)
{
  const SafeguardStrand *strand = self->strand;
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
