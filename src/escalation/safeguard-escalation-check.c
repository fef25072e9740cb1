/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-escalation-private.h"

#include "safeguard-node-remedy-private.h"

/* What both cover, for whomever; NULL if nothing. */
static const char *
find_shared (const SafeguardLadder *one, const SafeguardLadder *other)
{
  if (one->when != NULL || other->when != NULL)
    return NULL;
  if (one->otherwise && other->otherwise)
    return "otherwise";
  for (guint i = 0; one->covers != NULL && other->covers != NULL && one->covers[i] != NULL; i++)
    if (g_strv_contains ((const char *const *)other->covers, one->covers[i]))
      return one->covers[i];

  return NULL;
}

/* Of two ladders for the same matter nobody can tell which is meant. */
static void
check_covered_once (SafeguardEscalation *self, guint n, SafeguardIssueLog *log)
{
  const SafeguardLadder *ladder = g_ptr_array_index (self->ladders, n);

  for (guint i = 0; i < n; i++)
    {
      const SafeguardLadder *other = g_ptr_array_index (self->ladders, i);
      const char *shared = find_shared (ladder, other);

      if (shared != NULL)
        safeguard_node_complain_with_remedy (
            ladder->node, log, SAFEGUARD_ERROR_CONTRADICTING_ROWS,
            "Use 'when' to say which parties each escalation process applies to.",
            "'%s' also covers '%.60s'", other->kind, shared);
    }
}

void
safeguard_escalation_check (SafeguardEscalation *self, SafeguardIssueLog *log)
{
  for (guint i = 0; i < self->ladders->len; i++)
    {
      const SafeguardLadder *ladder = g_ptr_array_index (self->ladders, i);

      check_covered_once (self, i, log);
      /* What would be found on top of an error follows from it. */
      if (!ladder->faulty)
        safeguard_procedure_check (ladder->procedure, log);
    }
}
