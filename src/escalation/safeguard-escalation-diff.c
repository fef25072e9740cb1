/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-escalation-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-procedure-diff-private.h"

#include <string.h>

static GListModel *
cite (gconstpointer ladder, guint index)
{
  return safeguard_procedure_get_citations (((const SafeguardLadder *)ladder)->procedure);
}

static char *
covers_text (const SafeguardLadder *ladder)
{
  if (ladder->otherwise)
    return g_strdup (safeguard_phrase ("is-anything-else"));

  return ladder->covers != NULL ? safeguard_differences_list ((const char *const *)ladder->covers)
                                : NULL;
}

/* Which disagreements it is for: by what they are about, and by who disagrees. */
static void
compare_coverage (const SafeguardLadder *first,
                  const SafeguardLadder *second,
                  const SafeguardComparedRule *rule,
                  SafeguardDifferences *out)
{
  const SafeguardCitedTable one
      = {{first->when, safeguard_differences_answer_yes, first}, cite, safeguard_phrase ("is-no")};
  const SafeguardCitedTable two = {
      {second->when, safeguard_differences_answer_yes, second}, cite, safeguard_phrase ("is-no")};
  GListModel *const citations[2] = {cite (first, 0), cite (second, 0)};
  g_autofree char *first_covers = covers_text (first);
  g_autofree char *second_covers = covers_text (second);

  safeguard_differences_add_term (out, rule, "covers", first_covers, second_covers, citations);
  if (first->when != NULL && second->when != NULL)
    safeguard_differences_add_tables (out, rule, &one, &two, NULL, NULL);
  else
    safeguard_differences_add_term (
        out, rule, "condition",
        safeguard_phrase (first->when != NULL ? "is-conditional" : "is-always"),
        safeguard_phrase (second->when != NULL ? "is-conditional" : "is-always"), citations);
}

static void
compare_ladder (const SafeguardLadder *first,
                const SafeguardLadder *second,
                SafeguardDifferences *out)
{
  g_autofree char *name = safeguard_differences_words (first->kind);
  SafeguardComparedRule rule = {"escalation", first->kind, SAFEGUARD_ASPECT_PROCEDURE, name};
  GListModel *const citations[2] = {first->citations, second->citations};

  compare_coverage (first, second, &rule, out);
  /* Where a kind goes that no ladder is for is told in words of the pack's own, which may only be
   * other words. */
  if (first->goes_to == NULL && second->goes_to == NULL)
    safeguard_procedures_compare (first->procedure, second->procedure, "escalation", out);
  else
    safeguard_differences_add_term (
        out, &rule, "purpose",
        safeguard_phrase (first->goes_to == NULL ? "is-to-climb" : "is-elsewhere"),
        safeguard_phrase (second->goes_to == NULL ? "is-to-climb" : "is-elsewhere"), citations);
}

static void
add_only (SafeguardEscalation *has,
          SafeguardEscalation *lacks,
          guint side,
          SafeguardDifferences *out)
{
  for (guint i = 0; i < has->ladders->len; i++)
    {
      const SafeguardLadder *ladder = g_ptr_array_index (has->ladders, i);
      g_autofree char *name = safeguard_differences_words (ladder->kind);
      SafeguardComparedRule rule = {"escalation", ladder->kind, SAFEGUARD_ASPECT_PROCEDURE, name};

      if (safeguard_escalation_find (lacks, ladder->kind, NULL) == NULL)
        safeguard_differences_add_only (out, &rule, side, ladder->citations);
    }
}

void
safeguard_escalation_diff (SafeguardEscalation *first,
                           SafeguardEscalation *second,
                           SafeguardDifferences *out)
{
  for (guint i = 0; i < first->ladders->len; i++)
    {
      const SafeguardLadder *one = g_ptr_array_index (first->ladders, i);
      const SafeguardLadder *two = safeguard_escalation_find (second, one->kind, NULL);

      if (two != NULL)
        compare_ladder (one, two, out);
    }
  add_only (first, second, 0, out);
  add_only (second, first, 1, out);
}
