/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What several entries said under one heading. A later account adds to an earlier one. */
#pragma once

#include "safeguard-composer-private.h"

typedef struct _SafeguardAccounts SafeguardAccounts;

SafeguardAccounts *safeguard_accounts_new (SafeguardComposer *composer);
void safeguard_accounts_free (SafeguardAccounts *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardAccounts, safeguard_accounts_free)

/* Add them in date order. @about says whose account it is, or is NULL. The strings are borrowed.
 * @text is ignored if it is NULL or empty, or repeats an account with the same @about. */
void safeguard_accounts_add (SafeguardAccounts *self,
                             SafeguardDayNumber day,
                             const char *about,
                             const char *text);
/* Each account on its own line, under its date if there are several. Returns NULL if there are
 * none. The composer owns the string. */
const char *safeguard_accounts_join (const SafeguardAccounts *self);
