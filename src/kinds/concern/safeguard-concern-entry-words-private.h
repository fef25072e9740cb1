/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Puts an entry in a concern into words: its name, and what it decided. It never gives typed text.
 */
#pragma once

#include "safeguard-concern-file-private.h"

/* The entry's own report of a need or harm, or NULL. @entry may be NULL. */
const SafeguardWorry *safeguard_concern_find_own_worry (const SafeguardConcernEntry *entry);
/* Names a report after what it said, and not after its form. (transfer full) */
char *safeguard_concern_name_entry (SafeguardResult *result, SafeguardEvent *event);
/* The name that the choice in @field had when it was made, or NULL if @event does not store it. A
 * level's number can mean something else in another council, or under later rules. */
const char *safeguard_concern_peek_chosen_name (SafeguardEvent *event, const char *field);
/* The title of @value in the event's own form. (transfer full) (nullable) */
char *safeguard_concern_name_choice (SafeguardResult *result,
                                     SafeguardEvent *event,
                                     const SafeguardNode *value);
/* What @event decided, as sentences. A referral may be shown to the family, so a choice is left out
 * unless the packs have a sentence for it. (transfer full) (nullable) */
char *safeguard_concern_say_decisions (SafeguardResult *result,
                                       SafeguardEvent *event,
                                       gboolean with_reports);
/* The outcomes that @event records, such as being seen at a hospital. (transfer full) (nullable) */
char *safeguard_concern_name_outcomes (SafeguardResult *result, SafeguardEvent *event);
/* The name of @event and what it decided, for the label of a task that it did. (transfer full) */
char *safeguard_concern_say_entry (SafeguardResult *result, SafeguardEvent *event);
