/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-facts-private.h"

/* Reads a case in parts, with one part for each child. */

#define SAFEGUARD_FIELD_CHILD "child"

/* The fields of `facts`, in a table that the caller may change. (transfer full) */
SafeguardFields *safeguard_facts_event_make_fields (SafeguardPolicy *policy);
/* Adds the field `child`, and returns it. */
SafeguardField *safeguard_fields_add_child (SafeguardFields *fields);
/* Puts @events, which are in order, into @record. Adds the reviews that their notes need to those
 * of @result. (transfer full) */
SafeguardStatements *safeguard_case_events_fill_part (SafeguardResult *result,
                                                      SafeguardCase *record,
                                                      const GPtrArray *events);
/* Fills in @record from the whole history, but leaves warnings and reviews to the parts. */
void safeguard_case_events_fill_quietly (SafeguardResult *result, SafeguardCase *record);
/* Gives @result the statements of all the @parts. */
void safeguard_case_events_join_parts (SafeguardResult *result, const GPtrArray *parts);
/* As safeguard_case_events_add_steps(), with the field `child`. @asked may be NULL. */
void
safeguard_case_events_add_child_steps (SafeguardResult *result, const char *asked, GPtrArray *out);
