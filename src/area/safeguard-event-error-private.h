/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Errors that name the event and the field. They never repeat a value that may be personal. */
#pragma once

#include "safeguard-event-private.h"

/* Sets an error whose path is @field. @field and @nearest may be NULL. Returns FALSE. */
gboolean safeguard_field_error (GError **error,
                                SafeguardError code,
                                const char *field,
                                const char *nearest,
                                const char *format,
                                ...) G_GNUC_PRINTF (5, 6);
/* The same, for a problem that the usual remedy of @code would not fix. */
gboolean safeguard_field_error_with_remedy (GError **error,
                                            SafeguardError code,
                                            const char *field,
                                            const char *remedy,
                                            const char *format,
                                            ...) G_GNUC_PRINTF (5, 6);
/* @name if an error may repeat it, or NULL if it could be the name of a person. */
const char *safeguard_field_name_safely (const char *name);
/* Reads a date, or a date and time, that is the value of @field. */
gboolean safeguard_field_read_date (const char *field,
                                    const char *text,
                                    SafeguardMoment *out,
                                    GError **error);
/* Rejects an ambiguous time in a new entry. */
gboolean safeguard_field_check_new_time (const char *field, const char *text, GError **error);
/* Puts the type and the id of an event into @error. @type and @id may be NULL. Returns FALSE. */
gboolean safeguard_error_name_event (GError **error, const char *type, const char *id);
/* The same for an error that the rules gave for @event. It also finds the field, and removes the
 * event's values from the message. */
gboolean safeguard_error_explain_event (GError **error, SafeguardEvent *event, const char *id);
/* Gives @field as the path of an error that the rules gave. Returns FALSE. */
gboolean safeguard_error_blame_field (GError **error, const char *field);
/* Rewords an error for @other, an event that a change would make invalid. Returns FALSE. */
gboolean safeguard_error_blame_other_event (GError **error, SafeguardEvent *other);
/* Puts "events[@position]" at the start of the path of @error. Returns FALSE. */
gboolean safeguard_error_place_event (GError **error, guint position);
/* The same for another @list. */
gboolean safeguard_error_place_item (GError **error, const char *list, guint position);
