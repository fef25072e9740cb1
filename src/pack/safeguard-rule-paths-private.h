/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* What a pack has at each path of ids, such as "governance/seats/lay-member". */

typedef enum
{
  SAFEGUARD_SHAPE_VALUE, /* one rule or setting. The highest layer's applies */
  SAFEGUARD_SHAPE_KEYS,  /* a map whose keys can each come from a different layer */
  SAFEGUARD_SHAPE_RULES, /* rules with ids, as a map or a list */
} SafeguardShape;

SafeguardShape safeguard_rule_path_get_shape (const char *path);
/* Whether each child of @path is a unit, which the model supplies whole or not at all. The root,
 * "", is such a path. */
gboolean safeguard_rule_path_has_units (const char *path);
/* A "*" in @pattern matches one id. */
gboolean safeguard_rule_path_matches (const char *path, const char *pattern);
/* Whether @path is @ancestor or is below it. */
gboolean safeguard_rule_path_is_within (const char *path, const char *ancestor);
/* Each is (transfer full). */
char *safeguard_rule_path_join (const char *path, const char *id);
char *safeguard_rule_path_dup_parent (const char *path);
char *safeguard_rule_path_dup_unit (const char *path);
/* The key or `id` of a rule; or NULL. */
const char *safeguard_rule_get_id (const SafeguardNode *rule);
