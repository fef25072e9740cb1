/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gets the short name of an enumeration's value, such as "breach". */
#include "safeguard-nick-private.h"

#include <safeguard/safeguard.h>

const char *
safeguard_nick (GType type, int value)
{
  /* The class is kept, so that later lookups need no lock. */
  gpointer values = g_type_class_peek (type);
  const GEnumValue *found
      = g_enum_get_value (values != NULL ? values : g_type_class_ref (type), value);

  return found != NULL ? found->value_nick : NULL;
}

/**
 * safeguard_enum_get_id:
 * @type: an enumeration type, such as %SAFEGUARD_TYPE_CLOCK_STATE
 * @value: one of its values
 *
 * Gets the id that JSON uses for a value, such as "overdue".
 *
 * Returns: (transfer none) (nullable): the id, or %NULL if @type has no such value
 *
 * Since: 1.3
 */
const char *
safeguard_enum_get_id (GType type, int value)
{
  g_return_val_if_fail (G_TYPE_IS_ENUM (type) && type != G_TYPE_ENUM, NULL);

  return safeguard_nick (type, value);
}
