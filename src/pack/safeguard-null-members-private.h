/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* A record or a request leaves the null members of a map out of its tree. This gets the first of
 * them, whose `next` leads to the rest. Returns NULL if @map is NULL or has none. */
const SafeguardNode *safeguard_node_peek_null_members (const SafeguardNode *map);
