/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"
#include "safeguard-json-private.h"

/* Plays invented histories under both policies. Adds the member `histories`, with whatever is lost,
 * later or less urgent under the second. Returns the number of losses. The web build lacks this. */
guint safeguard_lost_work_write (SafeguardCatalogue *catalogue,
                                 SafeguardPolicy *first,
                                 SafeguardPolicy *second,
                                 SafeguardJson *json);
