/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The events that disputes and incidents share: the acts of a procedure. */
#pragma once

#include "safeguard-area-record-private.h"
#include "safeguard-proceeding-private.h"
#include "safeguard-result-private.h"

#define SAFEGUARD_FIELD_SUGGESTED_BY "suggested-by"

/* The act with the id or listed name @type, or NULL. A near name would be a guess. */
const SafeguardActRule *safeguard_acts_find (const SafeguardProcedure *procedure, const char *type);
/* Adds the id of every act. @procedure may be NULL. */
void safeguard_acts_add_types (const SafeguardProcedure *procedure, GStrvBuilder *out);
/* Sets the error for a @type that is not an act. */
void safeguard_acts_reject (const SafeguardProcedure *procedure, const char *type, GError **error);
/* A new table of the fields of @act, which the caller can add to. (transfer full) */
SafeguardFields *safeguard_acts_describe (const SafeguardProcedure *procedure,
                                          const SafeguardActRule *act);
/* Adds the actors @ids to the choices of @field, or every actor if @ids is NULL. */
void safeguard_field_add_actors (SafeguardField *field,
                                 const SafeguardProcedure *procedure,
                                 const char *const *ids);
/* The earliest date of @events, or @latest if that is earlier. */
SafeguardDayNumber safeguard_events_find_first_day (const GPtrArray *events,
                                                    SafeguardDayNumber latest);
/* The same without notes, for a kind whose notes must not change which rules apply. */
SafeguardDayNumber safeguard_events_find_first_step_day (const GPtrArray *events,
                                                         SafeguardDayNumber latest);
/* The field `parties` of @event, or NULL if it has none. (transfer container) */
const char **safeguard_event_list_parties (SafeguardEvent *event);

/* Appends @event to @proceeding, with the checks that the rules make. */
gboolean safeguard_acts_append (gpointer proceeding, SafeguardEvent *event, GError **error);
/* The same for a new event, which must not have a typo for a role. */
gboolean safeguard_acts_check (gpointer proceeding, SafeguardEvent *event, GError **error);
/* The same in an evaluation, where an event that the rules reject becomes a warning. */
void safeguard_acts_count (SafeguardResult *result, gpointer proceeding, SafeguardEvent *event);

/* Adds a step that records @type, unless @out has one or the kind has no such event. @step is the
 * step that the rules give, or NULL. */
void safeguard_acts_add_step (SafeguardResult *result,
                              GPtrArray *out,
                              const char *type,
                              SafeguardNextStep *step);
