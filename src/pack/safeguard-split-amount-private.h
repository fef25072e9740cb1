/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

#include <string.h>

#define SAFEGUARD_SPLIT_AMOUNT "a comma inside {...} splits an amount such as £240,000 in two"
#define SAFEGUARD_SPLIT_AMOUNT_REMEDY "Remove the braces, and write one amount per line."

/* Whether YAML has read one amount as @value and the @key that follows it. Either may be NULL. */
static inline gboolean
safeguard_node_is_split_amount (const SafeguardNode *value, const char *key)
{
  return value != NULL && key != NULL && value->kind == SAFEGUARD_NODE_SCALAR && !value->quoted
         && g_str_has_prefix (value->text, "£") && strspn (key, "0123456789") == 3
         && (key[3] == '\0' || key[3] == '.');
}
