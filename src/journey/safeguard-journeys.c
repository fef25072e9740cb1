/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-journey-private.h"

#include <string.h>

/**
 * SafeguardJourneys:
 *
 * The rules for a child's case from first contact to closure, taken from the law, national
 * guidance and the area's own arrangements. They set the required steps, their timescales and
 * who is responsible.
 *
 * Created by [class@Policy]. Immutable; may be shared between threads.
 *
 * Since: 1.1
 */
G_DEFINE_FINAL_TYPE (SafeguardJourneys, safeguard_journeys, G_TYPE_OBJECT)

static void
safeguard_journeys_finalize (GObject *object)
{
  SafeguardJourneys *self = SAFEGUARD_JOURNEYS (object);

  g_clear_pointer (&self->rules, safeguard_case_rules_free);
  g_clear_pointer (&self->standing, g_hash_table_unref);
  g_clear_pointer (&self->signs, safeguard_sign_rules_free);
  g_clear_pointer (&self->duties, g_array_unref);
  g_clear_pointer (&self->timescales, safeguard_timescales_unref);
  g_clear_pointer (&self->layers, safeguard_layers_unref);

  G_OBJECT_CLASS (safeguard_journeys_parent_class)->finalize (object);
}

static void
safeguard_journeys_class_init (SafeguardJourneysClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_journeys_finalize;
}

static void
safeguard_journeys_init (SafeguardJourneys *self)
{
}

SafeguardJourneys *
safeguard_journeys_new (SafeguardLayers *layers, SafeguardTimescales *timescales, GError **error)
{
  g_autoptr (SafeguardCaseRules) rules = safeguard_case_rules_new (timescales, error);
  SafeguardJourneys *self;

  if (rules == NULL)
    return NULL;
  self = g_object_new (SAFEGUARD_TYPE_JOURNEYS, NULL);
  self->layers = safeguard_layers_ref (layers);
  self->timescales = safeguard_timescales_ref (timescales);
  self->rules = g_steal_pointer (&rules);
  self->standing = safeguard_journeys_find_standing (layers);
  self->duties = safeguard_layers_collect (layers, "thresholds.duties", NULL);

  return self;
}

/**
 * safeguard_journeys_get_events:
 * @self: the rules of an area
 *
 * Gets the event types that a [class@Journey] can record. Common names such as "ICPC" and "core
 * group" are also accepted, as is any event that starts or completes another of the area's
 * timescales.
 *
 * Returns: (transfer none) (array zero-terminated=1): the ids, such as "referral-received"
 *
 * Since: 1.1
 */
const char *const *
safeguard_journeys_get_events (SafeguardJourneys *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEYS (self), NULL);

  return safeguard_step_get_ids ();
}

/**
 * safeguard_journeys_follow:
 * @self: the rules of an area
 * @journey: the child's chronology
 * @error: return location for an error
 *
 * Evaluates a child's case using all its recorded events. The timescales in the result have due
 * dates but no states. To find out which are overdue, use [method@Journeys.follow_at].
 *
 * Errors: %SAFEGUARD_ERROR_OTHER_POLICY if @journey was created for another area or edition.
 *
 * Returns: (transfer full): the result, or %NULL on error
 *
 * Since: 1.1
 */
SafeguardJourneyRuling *
safeguard_journeys_follow (SafeguardJourneys *self, SafeguardJourney *journey, GError **error)
{
  return safeguard_journeys_follow_at (self, journey, NULL, error);
}

/**
 * safeguard_journeys_follow_at:
 * @self: the rules of an area
 * @journey: the child's chronology
 * @at: (nullable): the date and time of the result, or %NULL to use all events
 * @error: return location for an error
 *
 * Evaluates a child's case as at a date and time. Later events are ignored, and each timescale
 * is reported as running, met or overdue.
 *
 * Errors: as for [method@Journeys.follow].
 *
 * Returns: (transfer full): the result, or %NULL on error
 *
 * Since: 1.1
 */
SafeguardJourneyRuling *
safeguard_journeys_follow_at (SafeguardJourneys *self,
                              SafeguardJourney *journey,
                              GDateTime *at,
                              GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEYS (self) && self->layers != NULL, NULL);
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEY (journey) && journey->journeys != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SAFEGUARD_HOLD_RECORD (journey);
  SafeguardLayers *own = journey->journeys->layers;

  if (strcmp (safeguard_layers_get_digest (own), safeguard_layers_get_digest (self->layers)) != 0)
    {
      safeguard_error_set (
          error, SAFEGUARD_ERROR_OTHER_POLICY, NULL, NULL,
          "the record was created under the rules for %s (%s), but these are the rules for %s (%s)",
          safeguard_layers_get_area (own), safeguard_layers_get_edition (own),
          safeguard_layers_get_area (self->layers), safeguard_layers_get_edition (self->layers));
      return NULL;
    }

  return safeguard_journey_ruling_new (journey, safeguard_moment_from_date_time (at));
}
