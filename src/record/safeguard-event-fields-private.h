/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* An event as one flat set of fields, which is how a record stores it. */
#pragma once

#include "safeguard-event-private.h"

/* Writes @event as a JSON object. */
void safeguard_event_write (gpointer event, SafeguardJson *json);
/* As safeguard_node_append_json(), but a number with a fraction stays a number. */
void safeguard_field_write_value (const SafeguardNode *value, SafeguardJson *json);
/* The same, as a member that is named by the key of @value. */
void safeguard_field_write_member (const SafeguardNode *value, SafeguardJson *json);
/* Reads a date and time, with any fraction of a second. A date means its end. */
gboolean safeguard_instant_parse (const char *text, gint64 *out, GError **error);
/* Adds a member that safeguard_instant_parse() reads. */
void safeguard_json_add_instant (SafeguardJson *json, const char *name, gint64 instant);
/* The instant of 23:59:59 on @day in London. */
gint64 safeguard_day_number_get_last_second (SafeguardDayNumber day);
/* The field of @event, an object as safeguard_event_write() writes it, that caused @error. Returns
 * @event if no field did. */
const SafeguardNode *safeguard_event_find_cause (const SafeguardNode *event, const GError *error);
/* Whether two maps, which may be NULL, are equal or would be stored in the same way. For example,
 * YAML's number 0042 is stored as the string "0042". */
gboolean safeguard_stored_values_are_equal (const SafeguardNode *one, const SafeguardNode *other);
/* Whether @type is lower-case words joined by hyphens, as the packs write them. */
gboolean safeguard_is_event_type (const char *type);
