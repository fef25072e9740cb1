/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives a contributor the name of the body that replaced it, from that date. Ledgers still use the
 * old name, so that is recognised too. */
#pragma once

#include "safeguard-funding-private.h"

/* A GCopyFunc for a SafeguardContributor. (transfer full) */
gpointer safeguard_contributor_copy (gconstpointer item, gpointer unused);
/* Call it once @self has all its contributors. */
void safeguard_successors_compile (SafeguardFunding *self, SafeguardIssueLog *log);
/* Names the contributors of @twin, which shares the rules of @whole, for its own date. */
void safeguard_successors_apply (SafeguardFunding *whole, SafeguardFunding *twin);
