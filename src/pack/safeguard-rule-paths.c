/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Says which parts of a pack are lists of rules, and which are units. */
#include "safeguard-rule-paths-private.h"

#include <string.h>

#define VALUE SAFEGUARD_SHAPE_VALUE
#define KEYS SAFEGUARD_SHAPE_KEYS
#define RULES SAFEGUARD_SHAPE_RULES

typedef struct
{
  const char *pattern;
  SafeguardShape shape;
  gboolean has_units;
} Place;

/* The first that matches applies. */
static const Place places[] = {
    {"", KEYS, TRUE},
    {"actors", RULES, TRUE},
    {"contacts", RULES, TRUE},
    {"definitions", RULES, TRUE},
    {"facts", RULES, TRUE},
    {"timescales", RULES, TRUE},
    {"thresholds", KEYS, TRUE},
    {"thresholds/levels", RULES},
    {"thresholds/patterns", RULES},
    {"thresholds/topics", RULES},
    {"thresholds/table", KEYS},
    {"thresholds/table/rows", RULES},
    {"reviews", KEYS, TRUE},
    {"reviews/criteria", KEYS},
    {"reviews/criteria/rows", RULES},
    {"reviews/procedure", KEYS, TRUE},
    {"reviews/procedure/acts", RULES, TRUE},
    {"reviews/procedure/stages", RULES, TRUE},
    {"escalation", KEYS, TRUE},
    {"escalation/elsewhere", RULES},
    {"escalation/further-steps", RULES},
    {"escalation/ladders", RULES, TRUE},
    {"escalation/ladders/*", KEYS},
    {"escalation/ladders/*/acts", RULES},
    {"escalation/ladders/*/stages", RULES},
    {"governance", KEYS, TRUE},
    {"governance/attendance", KEYS},
    {"governance/attendance/minimums", RULES},
    {"governance/bodies", RULES, TRUE},
    {"governance/one-person-two-seats", VALUE},
    {"governance/other-groups", VALUE},
    {"governance/other-votes", VALUE},
    {"governance/procedures", RULES, TRUE},
    {"governance/procedures/*", KEYS},
    {"governance/procedures/*/acts", RULES},
    {"governance/procedures/*/stages", RULES},
    {"governance/quorum", RULES, TRUE},
    {"governance/risks", KEYS},
    {"governance/risks/findings", RULES},
    {"governance/risks/rows", RULES},
    {"governance/substitutes", VALUE},
    {"governance/votes", RULES, TRUE},
    {"governance/*", RULES},
    {"funding", KEYS},
    {"funding/access", RULES},
    {"funding/bears", RULES},
    {"funding/contributors", RULES},
    {"funding/headings", RULES},
    {"funding/purposes", RULES},
    {"funding/recipients", RULES},
    {"funding/reserves", RULES},
};

gboolean
safeguard_rule_path_matches (const char *path, const char *pattern)
{
  for (; *pattern != '\0'; pattern++)
    if (*pattern == '*')
      path += strcspn (path, "/");
    else if (*path++ != *pattern)
      return FALSE;

  return *path == '\0';
}

static const Place *
find_place (const char *path)
{
  static const Place other = {NULL, VALUE};

  for (guint i = 0; i < G_N_ELEMENTS (places); i++)
    if (safeguard_rule_path_matches (path, places[i].pattern))
      return &places[i];

  return &other;
}

SafeguardShape
safeguard_rule_path_get_shape (const char *path)
{
  return find_place (path)->shape;
}

gboolean
safeguard_rule_path_has_units (const char *path)
{
  return find_place (path)->has_units;
}

gboolean
safeguard_rule_path_is_within (const char *path, const char *ancestor)
{
  gsize n = strlen (ancestor);

  return strncmp (path, ancestor, n) == 0 && (path[n] == '\0' || path[n] == '/');
}

char *
safeguard_rule_path_join (const char *path, const char *id)
{
  return g_strconcat (path, *path != '\0' ? "/" : "", id, NULL);
}

char *
safeguard_rule_path_dup_parent (const char *path)
{
  const char *slash = strrchr (path, '/');

  return g_strndup (path, slash != NULL ? (gsize)(slash - path) : 0);
}

char *
safeguard_rule_path_dup_unit (const char *path)
{
  char *unit = g_strdup (path);

  for (char *slash = strchr (unit, '/'); slash != NULL; slash = strchr (slash + 1, '/'))
    {
      *slash = '\0';
      if (!safeguard_rule_path_has_units (unit))
        break;
      *slash = '/';
    }

  return unit;
}

const char *
safeguard_rule_get_id (const SafeguardNode *rule)
{
  return rule->key != NULL ? rule->key : safeguard_node_say (rule, "id");
}
