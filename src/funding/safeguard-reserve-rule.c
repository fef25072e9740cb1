/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Makes, copies and frees the rules for one reserve. */
#include "safeguard-reserves-private.h"

/* Every module can see a SafeguardReserveRule, through the policy. What only the fund needs is kept
 * behind it, as GLib does for a GArray. So a rule must never be copied by value, or made elsewhere.
 */
typedef struct
{
  SafeguardReserveRule rule;
  gint64 minimum;
} Reserve;

G_STATIC_ASSERT (G_STRUCT_OFFSET (Reserve, rule) == 0);

SafeguardReserveRule *
safeguard_reserve_rule_new (gint64 minimum)
{
  Reserve *self = g_new0 (Reserve, 1);

  self->rule.heading = self->rule.cost = SAFEGUARD_NO_HEADING;
  self->minimum = minimum;

  return &self->rule;
}

SafeguardReserveRule *
safeguard_reserve_rule_copy (const SafeguardReserveRule *self)
{
  SafeguardReserveRule *copy = g_memdup2 (self, sizeof (Reserve));

  copy->id = g_strdup (self->id);
  copy->name = g_strdup (self->name);
  copy->purpose = g_strdup (self->purpose);
  copy->draw_down = g_strdup (self->draw_down);
  copy->gap = g_strdup (self->gap);
  if (copy->citations != NULL)
    g_object_ref (copy->citations);

  return copy;
}

void
safeguard_reserve_rule_free (SafeguardReserveRule *self)
{
  g_free (self->id);
  g_free (self->name);
  g_free (self->purpose);
  g_free (self->draw_down);
  g_free (self->gap);
  g_clear_object (&self->citations);
  g_free (self);
}

gint64
safeguard_reserve_rule_get_minimum (const SafeguardReserveRule *self)
{
  return ((const Reserve *)self)->minimum;
}

guint
safeguard_funding_count_listed_reserves (const SafeguardFunding *self)
{
  return (self->n_added > 0 ? self->whole : self)->reserves->len;
}
