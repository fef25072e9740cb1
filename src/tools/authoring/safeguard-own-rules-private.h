/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"

/* Lists an area's rules for a partnership to change, and writes the overlay with its changes.
 *
 * Writes the members of the answer to `policy-adopt`. @answers is a map of strings, and @file is a
 * pack that the partnership already has. Either may be NULL. */
void safeguard_own_rules_write (SafeguardCatalogue *catalogue,
                                const SafeguardNode *answers,
                                const SafeguardPackText *file,
                                SafeguardDayNumber today,
                                SafeguardJson *builder);
