/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* SafeguardJourneys: an area's rules for a child's case, from first contact to closure. */
#include "safeguard-journey-private.h"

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
  g_clear_object (&self->policy);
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
