/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-organisation-private.h"

/* The organisations that promised money or were asked for a return. It finds which of them a later
 * name means. */
typedef struct _SafeguardRoster SafeguardRoster;

/* How far to go. Each includes the ones before it, except where it says. */
typedef enum
{
  SAFEGUARD_MATCH_SPELLING,
  SAFEGUARD_MATCH_NAME,       /* any name of the same organisation */
  SAFEGUARD_MATCH_SHORTENING, /* or initials. This and the rest are loose */
  SAFEGUARD_MATCH_ROLE,       /* by role, if one name is a general word */
  SAFEGUARD_MATCH_RETURN,     /* the same, but one organisation never answers for a name with two */
  SAFEGUARD_MATCH_PAYMENT,    /* by role, one board for another, or a department for its council */
} SafeguardRosterMatch;

SafeguardRoster *safeguard_roster_new (void);
SafeguardRoster *safeguard_roster_copy (const SafeguardRoster *self);
SafeguardRoster *safeguard_roster_ref (SafeguardRoster *self);
void safeguard_roster_unref (SafeguardRoster *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardRoster, safeguard_roster_unref)

/* @value is borrowed, and not NULL. It replaces that of a name with the same spelling. */
void
safeguard_roster_add (SafeguardRoster *self, const SafeguardOrganisation *who, gconstpointer value);
/* In the order that they were added. NULL after the last. */
const SafeguardOrganisation *safeguard_roster_get (const SafeguardRoster *self, guint position);
/* The value for @who. NULL if it matches nobody, or could be two of them. */
gpointer safeguard_roster_find (const SafeguardRoster *self,
                                const SafeguardOrganisation *who,
                                SafeguardRosterMatch match);

/* Whether either is the initials or a shortening of the other. */
gboolean safeguard_organisations_are_alike (const SafeguardOrganisation *a,
                                            const SafeguardOrganisation *b);
