/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-events-private.h"

/* The event `facts`. */

/* A table with every fact of @policy. (transfer full) */
SafeguardFields *safeguard_facts_event_describe (SafeguardPolicy *policy);
void safeguard_fields_add_facts (SafeguardFields *fields, SafeguardPolicy *policy);
/* Fails if @field has a role that is not known. */
gboolean safeguard_event_check_role (SafeguardPolicy *policy,
                                     SafeguardEvent *event,
                                     const char *field,
                                     GError **error);
/* Warns that the field @name is left out, and returns how to refer to it. (transfer full) */
char *
safeguard_facts_warn_of_unread (SafeguardResult *result, SafeguardEvent *event, const char *name);
/* A table with the open questions of @result. (transfer full) */
SafeguardFields *safeguard_facts_event_describe_step (SafeguardResult *result);
/* The question that asks for @fact, or its name if it has none. (transfer full) */
char *safeguard_fact_make_title (const SafeguardVocabulary *vocabulary, guint fact);

/* Fills in a case from events, which it must be given in the order in which they happened. */
typedef struct
{
  SafeguardResult *result;
  SafeguardCase *record;
  SafeguardStatements *statements;
} SafeguardFactsFill;

/* Applies a `facts` event. Ignores any other event. */
void safeguard_facts_fill_event (SafeguardFactsFill *self, SafeguardEvent *event);
/* Applies one value that @event gives. @yes is what the value "yes" means. */
void safeguard_facts_fill_value (SafeguardFactsFill *self,
                                 SafeguardEvent *event,
                                 const char *name,
                                 const char *value,
                                 SafeguardSays yes);
/* Puts the yes-or-no answers into the case, once all the events have been applied. */
void safeguard_facts_fill_finish (SafeguardFactsFill *self);
