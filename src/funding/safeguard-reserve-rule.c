/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Makes, copies and frees the rules for one reserve. */
#include "safeguard-reserves-private.h"

SafeguardReserveRule *
safeguard_reserve_rule_new (gint64 minimum)
{
  SafeguardReserveRule *self = g_new0 (SafeguardReserveRule, 1);

  self->heading = self->cost = SAFEGUARD_NO_HEADING;
  self->minimum = minimum;

  return self;
}

SafeguardReserveRule *
safeguard_reserve_rule_copy (const SafeguardReserveRule *self)
{
  SafeguardReserveRule *copy = g_memdup2 (self, sizeof *self);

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

guint
safeguard_funding_count_listed_reserves (const SafeguardFunding *self)
{
  return (self->n_added > 0 ? self->whole : self)->reserves->len;
}
