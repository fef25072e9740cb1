/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the replies in a dispute that come from an agency that is clearly not a party. */
#pragma once

#include "safeguard-procedure-private.h"

typedef struct _SafeguardOutsiders SafeguardOutsiders;

/* Both arguments must outlast the result. */
SafeguardOutsiders *safeguard_outsiders_new (const SafeguardProcedure *procedure,
                                             const SafeguardParties *parties);
void safeguard_outsiders_free (SafeguardOutsiders *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardOutsiders, safeguard_outsiders_free)

/* Call this for each event that raises the dispute, in order. */
void safeguard_outsiders_read_raising (SafeguardOutsiders *self, SafeguardEvent *event);
/* Returns FALSE if @reply is from a party, or might be. */
gboolean safeguard_outsiders_sent (const SafeguardOutsiders *self, SafeguardEvent *reply);
