/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-kind-private.h"

/* Writes the fields as JSON Schema. @choices is from safeguard_record_choices_find(), and may be
 * NULL. If @context has stored events, the schema also allows the values that those of this type
 * have. Otherwise it is for a next step, and leaves out an optional id if there is none to choose.
 */
void safeguard_fields_write_schema (const SafeguardFields *self,
                                    const SafeguardKind *kind,
                                    const SafeguardContext *context,
                                    GHashTable *choices,
                                    SafeguardJson *json);
/* The result that gives a record's forms their choices. Returns NULL if the record is empty or
 * cannot be evaluated, because a form is still needed to correct it. (transfer full) */
SafeguardResult *safeguard_area_record_evaluate_for_forms (SafeguardAreaRecord *self);
/* Writes the schema of one of the record's types of event. @result may be NULL. It takes the lock.
 */
void safeguard_area_record_write_schema (SafeguardAreaRecord *self,
                                         const SafeguardFields *fields,
                                         SafeguardResult *result,
                                         SafeguardJson *json);
/* Whether a form has the field. */
gboolean safeguard_field_is_shown (const SafeguardField *field);
