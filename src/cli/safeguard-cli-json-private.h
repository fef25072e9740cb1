/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <json-glib/json-glib.h>

#include "safeguard-request-private.h"

/* What @write writes of @item, as a tree. Equal values are one node, here and below: replace a
 * member, and never change its node. (transfer full) */
JsonNode *safeguard_json_build (SafeguardWriteItem write, gpointer item);
/* The answer to @request, or its refusal for @failure unless that is NULL. (transfer full) */
JsonNode *safeguard_json_ask (SafeguardDoor *door,
                              const GError *failure,
                              const char *request,
                              const SafeguardAside *aside);
