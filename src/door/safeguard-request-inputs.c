/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Which inputs each request type reads. An input that was ignored could hide danger. */
#include "safeguard-request-inputs-private.h"

#define MAX_ROLES 3

/* The keys of a request that one input takes the place of. Ends in NULL. */
typedef const char *const *Role;

typedef struct
{
  Role roles[MAX_ROLES + 1]; /* in the order of the inputs; ends in NULL */
  gboolean last_repeats;
} Roles;

static const char *const record[] = {"input", "input-text", "inputs", NULL};
static const char *const answers[] = {"answers", "input-text", NULL};
static const char *const entries[] = {"entries", NULL};
static const char *const event[] = {"event", NULL};
static const char *const holidays[] = {"holidays", NULL};
static const char *const mapping[] = {"mapping", NULL};
static const char *const meeting[] = {"meeting", "vote", NULL};
static const char *const scenarios[] = {"scenarios-text", NULL};

static Roles
find_roles (const SafeguardRequestType *type, const SafeguardNode *root)
{
  static const struct
  {
    const char *type;
    Roles roles;
  } special[] = {
      {"diary", {{record}, TRUE}},
      {"statistics", {{record}, TRUE}},
      {"redate", {{holidays, record}, TRUE}},
      {"fund-approve", {{event, entries, meeting}}},
      {"fund-commit", {{event, entries, meeting}}},
      {"fund-import", {{mapping, record, entries}}},
      {"policy-adopt", {{record}}},
      {"policy-check", {{record, scenarios}}},
      {"policy-new", {{record}}},
      {"policy-questions", {{answers}}},
  };
  const SafeguardRecordKind *kind = safeguard_request_type_find_kind (type->name);
  gboolean needs_no_record
      = kind != NULL && kind->alone != NULL && safeguard_node_get (root, kind->alone) != NULL;

  for (guint i = 0; i < G_N_ELEMENTS (special); i++)
    if (g_str_equal (special[i].type, type->name))
      return special[i].roles;

  return (Roles){{g_strv_contains (type->keys, "input") && !needs_no_record ? record : NULL}};
}

/* A comparison takes its packs from the first inputs. Returns how many there are. */
static guint
check_packs (const SafeguardNode *root, guint n_inputs, SafeguardIssueLog *log)
{
  static const char *const sides[] = {"first", "second"};
  gboolean is_used[G_N_ELEMENTS (sides)] = {FALSE};
  guint n_packs = 0;

  for (guint i = 0; i < G_N_ELEMENTS (sides); i++)
    {
      const SafeguardNode *side = safeguard_node_get (root, sides[i]);
      const SafeguardNode *file = side != NULL && side->kind == SAFEGUARD_NODE_MAP
                                      ? safeguard_node_get (side, "file")
                                      : NULL;
      gint64 position = 0;

      n_packs += file != NULL;
      if (safeguard_node_as_integer (file, 0, G_N_ELEMENTS (sides) - 1, log, &position))
        is_used[position] = TRUE;
    }
  n_packs = MIN (n_packs, n_inputs);
  for (guint i = 0; i < n_packs; i++)
    if (!is_used[i])
      safeguard_node_complain (root, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                               "the packs must be the first inputs, but neither 'first' nor "
                               "'second' has \"file\": %u",
                               i);

  return n_packs;
}

static void
check_role (Role role, const SafeguardNode *root, guint input, SafeguardIssueLog *log)
{
  for (; *role != NULL; role++)
    {
      const SafeguardNode *node = safeguard_node_get (root, *role);

      if (node != NULL)
        safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                                 "input %u and '%s' cannot both be given", input + 1, *role);
    }
}

gboolean
safeguard_request_check_inputs (const SafeguardRequestType *type,
                                const SafeguardNode *root,
                                guint n_inputs,
                                GError **error)
{
  if (n_inputs == 0)
    return TRUE;

  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (GError) failure = NULL;
  const Roles roles = find_roles (type, root);
  const SafeguardNode *verb = safeguard_node_get (root, "verb");
  guint n_read = g_strv_contains (type->keys, "first") ? check_packs (root, n_inputs, log) : 0;

  for (const Role *role = roles.roles; *role != NULL && n_read < n_inputs; role++)
    check_role (*role, root, n_read++, log);
  if (n_read == 0)
    safeguard_node_complain (verb, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "this '%s' request does not read any inputs", type->name);
  else if (n_read < n_inputs && !roles.last_repeats)
    safeguard_node_complain (verb, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "%u inputs were given, but this '%s' request reads only %u", n_inputs,
                             type->name, n_read);

  if (safeguard_issue_log_check (log, &failure))
    return TRUE;

  /* The usual remedy for a wrong value would not help. */
  g_autoptr (SafeguardIssue) advised = safeguard_issue_new_advised (
      failure->code, NULL, safeguard_issue_get_message (safeguard_error_peek_issue (failure)),
      "Leave out the extra input, or send it in a separate request.");

  safeguard_error_set_issue (error, advised);

  return FALSE;
}
