/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Keeps one bit for the first letter of each field's name, to rule out a missing field quickly. */
#pragma once

#include "safeguard-event-private.h"

static inline guint32
safeguard_initial_get (const char *name)
{
  return 1U << (*name & 31);
}

/* The bits of all the fields in @payload. */
static inline guint32
safeguard_initials_list (const SafeguardNode *payload)
{
  guint32 initials = 0;

  SAFEGUARD_NODE_FOREACH (field, payload)
    initials |= field->key != NULL ? safeguard_initial_get (field->key) : 0;

  return initials;
}

/* Returns FALSE only if there is no field called @name. */
static inline gboolean
safeguard_initials_may_have (guint32 initials, const char *name)
{
  return (initials & safeguard_initial_get (name)) != 0;
}
