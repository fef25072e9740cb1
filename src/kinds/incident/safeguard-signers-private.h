/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Who can sign off a rapid review for each partner. */
#pragma once

#include "safeguard-stray-names-private.h"
#include "safeguard-reviews-private.h"

/* The id of the partner that @event is by, or NULL. */
const char *safeguard_signers_find_partner (const SafeguardActors *actors, SafeguardEvent *event);
/* Whether @event, one of the incident's @events, is a sign-off by an organisation that has no role
 * here. @reviews may be NULL. */
gboolean safeguard_signers_is_outsider (SafeguardReviews *reviews,
                                        const GPtrArray *events,
                                        SafeguardEvent *event);
/* The name, as typed, of the board that signed for health. NULL if none is named. @sign_offs has
 * each partner's event, by its id. */
const char *safeguard_signers_find_board (SafeguardReviews *reviews, GHashTable *sign_offs);
