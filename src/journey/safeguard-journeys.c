/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-journey-private.h"

#include <string.h>

/**
 * SafeguardJourneys:
 *
 * What the law, the guidance and the area's own arrangements say of a child's way from the first
 * contact to the closure of the case: what is owed, by when and by whom.
 *
 * Made by [class@Policy]; immutable; may be shared between threads.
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
 * Gets what can happen on a child's way. Usual names are understood too: "ICPC", "core group". What
 * starts or meets another time limit of the area can be recorded as well.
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
 * @journey: what happened
 * @error: return location for an error
 *
 * Says where a case stands once everything on the record has happened. No moment is named, so its
 * clocks have dates and no states.
 *
 * Errors: %SAFEGUARD_ERROR_OTHER_POLICY if the record was made for the rules of another area or
 * other editions.
 *
 * Returns: (transfer full): the ruling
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
 * @journey: what happened
 * @at: (nullable): the moment that the ruling speaks for; %NULL if none is named
 * @error: return location for an error
 *
 * As [method@Journeys.follow], for a moment: what happened later is left out, and clocks say
 * whether they run, are met or are overdue.
 *
 * Errors: as for [method@Journeys.follow].
 *
 * Returns: (transfer full): the ruling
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
      safeguard_error_set (error, SAFEGUARD_ERROR_OTHER_POLICY, NULL, NULL,
                           "the record was made for the rules of %s (%s), not for those of %s (%s)",
                           safeguard_layers_get_area (own), safeguard_layers_get_edition (own),
                           safeguard_layers_get_area (self->layers),
                           safeguard_layers_get_edition (self->layers));
      return NULL;
    }

  return safeguard_journey_ruling_new (journey, safeguard_moment_from_date_time (at));
}
