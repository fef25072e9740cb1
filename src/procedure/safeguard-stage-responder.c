/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-stage-responder-private.h"

#define KEY "responds"

void
safeguard_stage_rule_check_responder (const SafeguardStageRule *self, SafeguardIssueLog *log)
{
  static const char *const choices[] = {SAFEGUARD_ACTOR_PARTIES, "holder", NULL};
  const SafeguardNode *node = safeguard_node_get (self->node, KEY);

  if (node != NULL)
    safeguard_node_as_choice (node, choices, log);
}

/* The default, for a stage without the key. */
static gboolean
usually_hears_both_sides (const SafeguardStageRule *self)
{
  static const char *const impartial[] = {"partnership",
                                          "board",
                                          "executive",
                                          "safeguarding-partners",
                                          "delegated-safeguarding-partners",
                                          "lead-safeguarding-partners",
                                          "independent-chair",
                                          "independent-scrutineer",
                                          "independent-adviser",
                                          NULL};
  gboolean hears_both = self->final || self->leads_to->len == 0 || self->holders->len == 0;

  for (guint i = 0; i < self->holders->len; i++)
    {
      const char *id = g_array_index (self->holders, SafeguardHolderTerm, i).id;

      if (g_str_equal (id, SAFEGUARD_ACTOR_PARTIES))
        return FALSE;
      hears_both |= g_strv_contains (impartial, id);
    }

  return hears_both;
}

gboolean
safeguard_stage_rule_holder_responds (const SafeguardStageRule *self)
{
  const char *value = safeguard_node_say (self->node, KEY);

  return value != NULL ? g_ascii_strcasecmp (value, "holder") == 0
                       : usually_hears_both_sides (self);
}
