/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The review's diagram of a case, drawn from the stages in the packs. */
#include "safeguard-advice-review-parts-private.h"

#include "safeguard-policy-casework-private.h"

static const char *
get_name (const SafeguardCaseworkStage *stage)
{
  const char *name = safeguard_casework_rule_get_text (stage, "name");

  return name != NULL ? name : stage->rule.id;
}

/* The names of the stages that can follow @stage, one per line. (transfer full) */
static char *
list_next (const SafeguardCaseworkRules *rules, const SafeguardCaseworkStage *stage)
{
  g_autoptr (GPtrArray) stages = safeguard_casework_rules_list_next_stages (rules, stage);
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < stages->len; i++)
    g_string_append_printf (names, "%s%s", names->len > 0 ? "\n" : "", get_name (stages->pdata[i]));

  return g_string_free (names, FALSE);
}

void
safeguard_advice_review_add_diagram (SafeguardAdviceReview *self)
{
  static const SafeguardListingColumn columns[]
      = {{"stage", "Stage"}, {"next", "Can lead to"}, {NULL}};
  const SafeguardCaseworkRules *rules = safeguard_thresholds_peek_casework (self->thresholds);
  const GPtrArray *stages = safeguard_casework_rules_list (rules, SAFEGUARD_CASEWORK_STAGES);
  SafeguardListing *table = safeguard_listing_new (
      "stages", "The stages of a case, and what each can lead to", columns);

  for (guint i = 0; i < stages->len; i++)
    {
      const SafeguardCaseworkStage *stage = stages->pdata[i];

      if (stage->rule.is_off)
        continue;

      g_autofree char *next = list_next (rules, stage);

      safeguard_listing_put_text (table, get_name (stage));
      safeguard_listing_put_text (table, next);
    }
  safeguard_paper_take_diagram (self->paper, table);
}
