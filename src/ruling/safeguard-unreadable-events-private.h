/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tells a subject handle's user about events that were accepted with an unreadable payload. */
#pragma once

#include "safeguard-ruling-private.h"

/* Whether the text values in its payload, readable or not, may describe immediate danger. */
gboolean safeguard_event_may_describe_danger (SafeguardEvent *event);

/* Call these before @ruling is shared, with the record @input locked. */

/* Adds a notice that names the events. It is enough if a temporary record has read their text. */
void safeguard_ruling_name_unreadable (gpointer ruling, gpointer input);
/* The same, with a warning if their text may describe danger. */
void safeguard_ruling_check_unreadable (gpointer ruling, gpointer input);
