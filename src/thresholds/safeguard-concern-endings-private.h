/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The events that a concern's handle accepts only because they end advice. */
#pragma once

#include "safeguard-concern-private.h"

/* A section of defaults/subject-handles.yaml. */
const SafeguardNode *safeguard_handle_defaults_get (const char *section);

gboolean safeguard_concern_is_ending (SafeguardEvent *event);
gboolean safeguard_concern_is_closure (SafeguardEvent *event);
/* Fails if the ending @event names a step that a handle cannot tick. */
gboolean safeguard_concern_check_ending (SafeguardEvent *event, GError **error);
gboolean safeguard_concern_is_hospital_visit (SafeguardEvent *event);
/* The visit up to @at that follows the last dated overdose, or NULL. An overdose in the undated
 * facts may be a new one, so no visit treats it. */
SafeguardEvent *safeguard_concern_find_treatment (SafeguardConcern *self,
                                                  const SafeguardMoment *at);
