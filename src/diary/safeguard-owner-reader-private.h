/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out who an owner's text means. Add no grammar here: CONTRIBUTING.md says why. */
#pragma once

#include <safeguard/safeguard-policy.h>

#include "safeguard-task-owners-private.h"

typedef enum
{
  SAFEGUARD_OWNER_OWN_COUNCIL = 1 << 0,  /* "the council" is the one whose record it is */
  SAFEGUARD_OWNER_OWN_BUSINESS = 1 << 1, /* of the partnership, so a post or a group is exact */
  SAFEGUARD_OWNER_TYPED = 1 << 2,        /* its name is shortened to one line */
  SAFEGUARD_OWNER_HIDDEN = 1 << 3,       /* its name has only its agencies */
  SAFEGUARD_OWNER_SECRET = 1 << 4,       /* it has no name, and is on every list */
} SafeguardOwnerFlags;

/* Reads each owner of one record or sheet once. Only one thread may use it. */
typedef struct _SafeguardOwnerReader SafeguardOwnerReader;

/* Lets the readers of one list share the owners that do not depend on a record. (transfer full) */
GHashTable *safeguard_owner_cache_new (void);

/* @events give the organisations that the record names, and who attended for them. They and @cache
 * are borrowed. Each argument may be NULL. */
SafeguardOwnerReader *
safeguard_owner_reader_new (SafeguardPolicy *policy, const GPtrArray *events, GHashTable *cache);
void safeguard_owner_reader_free (SafeguardOwnerReader *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardOwnerReader, safeguard_owner_reader_free)

/* Makes @name exact, because a business unit lists it. Call it before reading any owner. */
void safeguard_owner_reader_add_known (SafeguardOwnerReader *self, const char *name);
/* The result lasts as long as @self. */
const SafeguardOwners *safeguard_owner_reader_read (SafeguardOwnerReader *self,
                                                    const char *text,
                                                    SafeguardOwnerFlags flags);
