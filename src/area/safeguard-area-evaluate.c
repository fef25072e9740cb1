/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Evaluating a record. */
#include "safeguard-area-record-private.h"

#include "safeguard-acts-private.h"
#include "safeguard-case-events-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-result-private.h"

static SafeguardHistory *
cut (const SafeguardKind *kind,
     SafeguardHistory *history,
     const SafeguardMoment *at,
     GPtrArray *later)
{
  g_autoptr (SafeguardHistory) until = safeguard_history_until (history, at, later);

  return kind->planned_type != NULL ? safeguard_history_until (history, NULL, NULL)
                                    : g_steal_pointer (&until);
}

/* The events that had happened by @at, as they were known. @later gets the others. */
static SafeguardHistory *
take_snapshot (SafeguardAreaRecord *self,
               const SafeguardMoment *at,
               gint64 known,
               guint *revision,
               GPtrArray *later)
{
  SAFEGUARD_HOLD_RECORD (self);
  const GPtrArray *stored = SAFEGUARD_RECORD (self)->events;

  *revision = stored->len;
  if (known == G_MAXINT64)
    return cut (self->kind, safeguard_area_record_peek_history (self), at, later);

  g_autoptr (SafeguardHistory) history = safeguard_history_new ();

  for (guint i = 0; i < stored->len; i++)
    if (safeguard_event_peek_recorded (stored->pdata[i]) <= known)
      safeguard_history_apply (history, stored->pdata[i]);
    else
      --*revision;

  return cut (self->kind, history, at, later);
}

/* A date in the future is often a typo, and it would hide the event's due dates. */
static void
warn_of_future (SafeguardResult *result, const GPtrArray *later)
{
  for (guint i = 0; i < later->len; i++)
    {
      SafeguardEvent *event = later->pdata[i];
      const SafeguardMoment *at = safeguard_event_peek_moment (event);
      gint64 start = at->has_time ? at->instant : safeguard_day_number_to_instant (at->day);

      if (start <= safeguard_event_peek_recorded (event)
          || g_strcmp0 (safeguard_event_get_event_type (event), result->kind->planned_type) == 0)
        continue;

      g_autofree char *date = safeguard_moment_to_text (at);

      safeguard_result_take_warning (
          result, g_strdup_printf ("The event '%s' is dated %s, so this result does not count it. "
                                   "If it has already happened, correct its date.",
                                   safeguard_event_get_event_type (event), date));
    }
}

/* Takes @snapshot. */
static SafeguardResult *
evaluate_snapshot (SafeguardAreaRecord *self,
                   SafeguardArea *area,
                   SafeguardMoment at,
                   SafeguardHistory *snapshot,
                   const GPtrArray *later,
                   GError **error)
{
  g_autoptr (SafeguardHistory) history = snapshot;
  SafeguardDayNumber day
      = self->kind->find_day != NULL
            ? self->kind->find_day (safeguard_history_get_events (history), at.day)
            : at.day;
  g_autoptr (GError) failure = NULL;
  g_autoptr (SafeguardPolicy) policy = safeguard_area_get_policy (area, day, &failure);
  gboolean is_too_early
      = day != at.day && g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NO_EDITION);

  if (is_too_early)
    policy = safeguard_area_get_policy (area, at.day, error);
  else if (policy == NULL)
    g_propagate_error (error, g_steal_pointer (&failure));
  if (policy == NULL)
    return NULL;

  g_autoptr (SafeguardResult) result
      = safeguard_result_new (self->kind, area, self->id, policy, at, g_steal_pointer (&history));

  if (is_too_early)
    {
      g_autofree char *date = safeguard_day_number_to_text (day);

      safeguard_result_take_warning (
          result, g_strdup_printf ("The record starts on %s, and libsafeguard has no rules for "
                                   "that date. Check the date. This result uses later rules.",
                                   date));
    }
  warn_of_future (result, later);

  return self->kind->evaluate (&result->context, result, error) ? g_steal_pointer (&result) : NULL;
}

/* Whether @event could report danger, and had been entered by @at although it has a later date. */
static gboolean
is_early_report (SafeguardEvent *event, const SafeguardMoment *at)
{
  const char *type = safeguard_event_get_event_type (event);
  gint64 recorded = safeguard_event_peek_recorded (event);

  return recorded != G_MININT64 && recorded <= safeguard_moment_end (at)
         && (safeguard_is_case_event (type) || g_str_equal (type, SAFEGUARD_EVENT_IMMEDIATE_RISK));
}

static gboolean
is_danger (SafeguardResult *result)
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));

  return safeguard_summary_is_danger (summary);
}

static void
apply_at (SafeguardHistory *history, SafeguardEvent *event, SafeguardMoment at)
{
  g_autoptr (SafeguardDocument) payload = safeguard_event_read_payload (event, NULL);
  SafeguardEventParts parts = {.type = safeguard_event_get_event_type (event),
                               .when = at,
                               .id = safeguard_event_get_id (event),
                               .recorded = safeguard_event_get_recorded (event),
                               .by = safeguard_event_get_by (event),
                               .read = payload};
  g_autoptr (SafeguardEvent) copy = safeguard_event_make (&parts, NULL);

  safeguard_history_apply (history, copy);
}

/* A mistyped date, or a device whose clock is fast, must not hide danger. Returns the result with
 * the early reports in @later counted, or NULL if they add no danger to @result. */
static SafeguardResult *
find_early_danger (SafeguardAreaRecord *self, SafeguardResult *result, const GPtrArray *later)
{
  SafeguardMoment at = result->context.at;
  g_autoptr (GPtrArray) early = g_ptr_array_new ();
  g_autoptr (GPtrArray) others = g_ptr_array_new ();

  for (guint i = 0; i < later->len; i++)
    g_ptr_array_add (is_early_report (later->pdata[i], &at) ? early : others, later->pdata[i]);
  if (early->len == 0 || is_danger (result))
    return NULL;

  const GPtrArray *counted = safeguard_history_get_events (result->context.history);
  SafeguardHistory *history = safeguard_history_new ();

  for (guint i = 0; i < counted->len; i++)
    safeguard_history_apply (history, counted->pdata[i]);
  for (guint i = 0; i < early->len; i++)
    apply_at (history, early->pdata[i], at);

  g_autoptr (SafeguardResult) other
      = evaluate_snapshot (self, result->context.area, at, history, others, NULL);

  if (other == NULL)
    return NULL;
  for (guint i = 0; i < early->len; i++)
    {
      g_autofree char *date
          = safeguard_moment_to_text (safeguard_event_peek_moment (early->pdata[i]));

      safeguard_result_take_warning (
          other, g_strdup_printf ("The event '%s' is dated %s. This result counts it now, because "
                                  "a child may be in danger. Check its date.",
                                  safeguard_event_get_event_type (early->pdata[i]), date));
    }

  return is_danger (other) ? g_steal_pointer (&other) : NULL;
}

static SafeguardResult *
evaluate (SafeguardAreaRecord *self,
          SafeguardArea *area,
          SafeguardMoment at,
          gint64 known,
          GError **error)
{
  g_autoptr (GPtrArray) later = g_ptr_array_new_with_free_func (g_object_unref);
  guint revision;
  SafeguardHistory *history = take_snapshot (self, &at, known, &revision, later);
  g_autoptr (SafeguardResult) usual = evaluate_snapshot (self, area, at, history, later, error);

  if (usual == NULL)
    return NULL;

  SafeguardResult *result = later->len > 0 ? find_early_danger (self, usual, later) : NULL;

  if (result == NULL)
    result = g_steal_pointer (&usual);
  result->revision = revision;

  return result;
}

/* Pinned packs must not hide danger, or a more urgent response. If the newest packs cannot evaluate
 * the record, the pinned result stays, with its notice of the pin. Takes @result. */
static SafeguardResult *
compare_with_newest (SafeguardAreaRecord *self, SafeguardResult *result, gint64 known)
{
  SafeguardCatalogue *pinned = safeguard_area_peek_catalogue (self->area);
  SafeguardCatalogue *packs = safeguard_catalogue_peek_newest (pinned);
  SafeguardMoment at = result->context.at;
  g_autoptr (SafeguardArea) area
      = packs != NULL
            ? safeguard_area_new (safeguard_area_get_opened_name (self->area), packs, at, NULL)
            : NULL;
  g_autoptr (SafeguardResult) newest = area != NULL ? evaluate (self, area, at, known, NULL) : NULL;

  if (newest == NULL)
    return result;

  g_autoptr (SafeguardSummary) old = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  g_autoptr (SafeguardSummary) new = safeguard_ruling_get_summary (SAFEGUARD_RULING (newest));

  if (safeguard_summary_is_danger (new) && !safeguard_summary_is_danger (old))
    {
      SAFEGUARD_RULING (newest)->by_newest
          = safeguard_phrase_fill ("summary-pin-set-aside", "version",
                                   safeguard_catalogue_get_packs_version (pinned), (char *)NULL);
      g_object_unref (result);
      return g_steal_pointer (&newest);
    }
  if (safeguard_summary_get_urgency (new)
          > MAX (safeguard_summary_get_urgency (old), SAFEGUARD_URGENCY_NEXT)
      || safeguard_summary_get_emergency_service (new)
             != safeguard_summary_get_emergency_service (old))
    SAFEGUARD_RULING (result)->by_newest = safeguard_phrase_fill (
        "summary-by-newest", "headline", safeguard_summary_get_headline (new), (char *)NULL);

  return result;
}

SafeguardResult *
safeguard_area_record_evaluate_at (SafeguardAreaRecord *self,
                                   SafeguardMoment at,
                                   gint64 known,
                                   GError **error)
{
  SafeguardResult *result = safeguard_day_number_check (at.day, error)
                                ? evaluate (self, self->area, at, known, error)
                                : NULL;

  return result != NULL ? compare_with_newest (self, result, known) : NULL;
}

/**
 * safeguard_area_record_evaluate:
 * @self: a record
 * @at: (nullable): the time of the result, or %NULL for now
 * @known: (nullable): ignore entries that were recorded after this time, or %NULL to use all
 * @error: return location for an error
 *
 * Applies the area's rules to the record. To reproduce an earlier result, pass its time as both @at
 * and @known, and use the same versions of the library and the packs.
 *
 * Events dated after @at are not counted, with two exceptions. A fund's event `due` counts before
 * its date. A report of danger counts from when it was recorded, and the summary queries its date.
 *
 * A concern uses the rules in force at @at. So does a fund, unless its events only fit earlier or
 * later rules. An incident uses the rules in force when the local authority became aware of it. A
 * dispute, a meeting or an audit uses the rules in force when it began.
 *
 * If the rules no longer accept an event of a concern, an incident, a dispute or an audit, the
 * result leaves it out or uses only its date, and the summary says so. For a meeting or a fund,
 * that is an error that names the event. The exceptions are a meeting's arrivals, departures and
 * sign-offs, which are left out with a notice if their person or vote is missing.
 *
 * Returns: (transfer full): the result
 *
 * Since: 1.3
 */
SafeguardResult *
safeguard_area_record_evaluate (SafeguardAreaRecord *self,
                                GDateTime *at,
                                GDateTime *known,
                                GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (self) && self->kind != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return safeguard_area_record_evaluate_at (
      self, at != NULL ? safeguard_moment_from_date_time (at) : safeguard_area_get_now (self->area),
      known != NULL ? safeguard_moment_from_date_time (known).instant : G_MAXINT64, error);
}
