/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The field `pounds`, which is another way to give `pence` and is never stored. */
#pragma once

#include "safeguard-fields-private.h"
#include "safeguard-typed-pounds-private.h"

/* Whether @field is an amount that is stored in pence. */
gboolean safeguard_field_is_in_pence (const SafeguardField *field);
/* Whether `pounds` can be given instead of @field. */
gboolean safeguard_field_takes_pounds (const SafeguardField *field);
/* The field for which `pounds` can be given, or NULL. A pack's own `pounds` has priority. */
const SafeguardField *safeguard_fields_find_pence (const SafeguardFields *fields);
/* The amount other than `pence` that the unknown @name seems to mean, as "forecast-pounds" does, or
 * NULL. */
const SafeguardField *safeguard_fields_find_other_amount (const SafeguardFields *fields,
                                                          const char *name);
/* Whether @name means `pounds`, and @fields takes it. */
gboolean safeguard_fields_name_is_pounds (const SafeguardFields *fields, const char *name);
/* Checks the pounds in @value, and writes them as the pence of @field. */
gboolean safeguard_field_store_pounds (const SafeguardField *field,
                                       const SafeguardNode *value,
                                       SafeguardJson *json,
                                       GError **error);
