/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses the few events, fields or choices that a rejected entry probably meant. */
#pragma once

#include "safeguard-fields-private.h"

/* The most that an error suggests. */
#define SAFEGUARD_MAX_SUGGESTIONS 8

typedef struct
{
  const char *kind;           /* of the record */
  const char *type;           /* as it was typed */
  const SafeguardNode *given; /* its fields, or NULL */
} SafeguardTypedEntry;

/* Each list has the best first. (transfer container) */

/* Some of the SafeguardFields in @all: the matches, then the usual events, then a note. @first is
 * the type to start with, and @guess is another that the kind thinks likely. Both may be NULL. */
GPtrArray *safeguard_likely_events (const SafeguardTypedEntry *entry,
                                    const GPtrArray *all,
                                    const char *first,
                                    const char *guess);
/* The SafeguardField values to show with the event @fields, in their own order. */
GPtrArray *safeguard_likely_main_fields (const SafeguardTypedEntry *entry,
                                         const SafeguardFields *fields);
/* The SafeguardField values for an entry whose fields are @given, of which some are unknown. */
GPtrArray *safeguard_likely_fields (const SafeguardFields *fields, const SafeguardNode *given);
/* The ids of some of the choices of @field. @first may be NULL. */
GPtrArray *
safeguard_likely_choices (const SafeguardField *field, const char *typed, const char *first);

/* The SafeguardFields in @events that has @type, or NULL. @type may be NULL. */
SafeguardFields *safeguard_likely_find_event (const GPtrArray *events, const char *type);
/* Whether @type records an accepted referral, but @entry has words of refusal. */
gboolean safeguard_likely_is_refused (const SafeguardTypedEntry *entry, const char *type);

/* How many fields a form for the event has. */
guint safeguard_fields_count_shown (const SafeguardFields *fields);
