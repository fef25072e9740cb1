/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes events, fields and choices with their labels, for the remedy of an error.
 *
 * A list is one line, so that it suits a log. It has hints, with which the command puts each item
 * on a line of its own. It follows a colon, and ends the sentence. */
#pragma once

#include "safeguard-likely-entries-private.h"

/* @events has SafeguardFields. */
void safeguard_entry_list_append_events (GString *text,
                                         const SafeguardTypedEntry *entry,
                                         const GPtrArray *events);
/* @fields has SafeguardField values. */
void safeguard_entry_list_append_fields (GString *text, const GPtrArray *fields);
/* @ids are some of the choices of @field. */
void safeguard_entry_list_append_choices (GString *text,
                                          const SafeguardField *field,
                                          const GPtrArray *ids);
/* Whether the labels of the choices say more than their ids do. */
gboolean safeguard_field_has_choice_labels (const SafeguardField *field);
/* Starts another sentence after a list. */
void safeguard_entry_list_continue (GString *text);
