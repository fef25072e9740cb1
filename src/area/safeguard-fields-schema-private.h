/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-kind-private.h"

/* Writes the fields as JSON Schema. If @context has stored events, the schema also allows the
 * values that those of this type have. */
void safeguard_fields_write_schema (const SafeguardFields *self,
                                    const SafeguardKind *kind,
                                    const SafeguardContext *context,
                                    SafeguardJson *json);
/* (transfer full) */
char *safeguard_fields_to_schema (const SafeguardFields *self,
                                  const SafeguardKind *kind,
                                  const SafeguardContext *context);
/* Writes the schema of one of the record's types of event. It takes the lock. */
void safeguard_area_record_write_schema (SafeguardAreaRecord *self,
                                         const SafeguardFields *fields,
                                         SafeguardJson *json);
