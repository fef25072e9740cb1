/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-kind-private.h"
#include "safeguard-pack-fields-private.h"
#include "safeguard-words-prose-private.h"

/* An event's text is read once, when it is added. The event stores the result for each field in
 * `text-read`, so that a later reader cannot change it. */

/* Whether the area allows text to be read. */
gboolean safeguard_text_reading_is_on (SafeguardPolicy *policy);
/* Whether an event of @type answers a check for danger. */
gboolean safeguard_text_reading_ends_danger (const char *type);
/* Whether the fields that are @given include any text to read. */
gboolean safeguard_text_reading_applies (const SafeguardKind *kind,
                                         const SafeguardFields *fields,
                                         const SafeguardNode *given);
/* Writes `text-read` for an event on @day. Text that is the same in @replaced, which may be NULL,
 * keeps its reading. */
void safeguard_text_reading_write (const SafeguardKind *kind,
                                   const SafeguardContext *context,
                                   const SafeguardFields *fields,
                                   const SafeguardNode *given,
                                   SafeguardDayNumber day,
                                   SafeguardEvent *replaced,
                                   SafeguardJson *json);
gboolean safeguard_text_reading_is_stored (SafeguardEvent *event, const char *field);
/* Whether a field that may describe danger also needs a check for harm. */
gboolean safeguard_text_reading_has_harm_too (SafeguardEvent *event, const char *field);
/* What a field of @event may describe. Text with no stored reading is checked as it was before
 * version 1.6: for danger in some built-in fields, and for harm too if @is_pack_text. */
SafeguardProse safeguard_text_reading_get (const SafeguardContext *context,
                                           SafeguardEvent *event,
                                           const char *field,
                                           gboolean is_pack_text);
/* Whether a field that gets no check plainly describes present danger. */
gboolean safeguard_text_reading_warns_of_danger (SafeguardEvent *event, const char *field);
/* Whether the kind itself asks about any harm in @field. */
gboolean safeguard_text_reading_asks_about_risk (const SafeguardKind *kind,
                                                 SafeguardEvent *event,
                                                 const char *field);
