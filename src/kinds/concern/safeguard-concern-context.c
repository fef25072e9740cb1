/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Fills in the parts of advice and notices that depend on the area or on the child's history. */
#include "safeguard-concern-internal.h"

#include "safeguard-escalation-private.h"

/* Returns NULL if the area has no process for this. */
static const SafeguardProcedure *
find_process (SafeguardPolicy *policy)
{
  static const char *const council[] = {"local-authority", NULL};
  static const SafeguardParties parties = {.known = TRUE, .ids = council, .n = 2, .n_partners = 1};
  SafeguardEscalation *escalation = safeguard_policy_get_escalation (policy, NULL);

  if (escalation == NULL)
    return NULL;

  const char *matter = safeguard_escalation_understand_matter (escalation, "threshold-decision");
  const SafeguardLadder *ladder
      = safeguard_escalation_choose (escalation, matter, TRUE, &parties, NULL);

  /* This advice has no room to say that a process was assumed. */
  if (ladder == NULL
      || (!ladder->otherwise
          && safeguard_escalation_find_passed_over (escalation, ladder, matter, &parties) != NULL))
    ladder = safeguard_escalation_find (escalation, "between-practitioners", NULL);

  return ladder != NULL ? ladder->procedure : NULL;
}

/* Suggested, unconfirmed or expired stages are never given as the area's own. (transfer full) */
static char *
describe_escalation (const SafeguardConcernItems *self)
{
  const SafeguardProcedure *process = find_process (self->file->result->context.policy);
  g_autofree char *whose = safeguard_summary_say_whose (self->layers);

  if (process == NULL || safeguard_procedure_get_n_stages (process) == 0)
    return g_strdup_printf ("Check %s escalation process.", whose);

  GString *text = g_string_new (NULL);
  const SafeguardStageRule *stage = safeguard_procedure_get_stage (process, 0);
  gboolean is_own = safeguard_citations_get_basis (stage->citations, SAFEGUARD_BASIS_LOCAL)
                    == SAFEGUARD_BASIS_LOCAL;

  g_string_printf (text,
                   is_own ? "In %s process, start with '%s'"
                          : "Check %s own process. The suggested first stage is '%s'",
                   whose, stage->name);
  if (stage->leads_to->len > 0)
    g_string_append_printf (
        text, ", then '%s'",
        safeguard_procedure_get_stage (process, g_array_index (stage->leads_to, guint, 0))->name);

  return g_string_free (g_string_append_c (text, '.'), FALSE);
}

/* (transfer full) */
static char *
describe_history (const SafeguardCasework *casework)
{
  const GPtrArray *states
      = safeguard_casework_rules_list (casework->rules, SAFEGUARD_CASEWORK_STATES);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < states->len; i++)
    {
      const char *part = safeguard_casework_rule_get_text (states->pdata[i], "history");

      if (part == NULL || !safeguard_casework_has_state (casework, states->pdata[i]))
        continue;

      g_autofree char *count = g_strdup_printf ("%u", casework->states[i].n);
      g_autofree char *date = safeguard_day_number_to_text (casework->states[i].set_by->at.day);

      g_string_append (g_string_append (text, text->len > 0 ? ", " : ""), part);
      g_string_replace (text, "{count}", count, 0);
      g_string_replace (text, "{date}", date, 0);
    }

  return g_string_free (text, FALSE);
}

gboolean
safeguard_concern_is_with_social_care (const SafeguardConcernFile *file, gboolean is_for_report)
{
  return safeguard_casework_is (file->casework, SAFEGUARD_TERM_SOCIAL_CARE_TOLD)
         || (!is_for_report && safeguard_casework_is (file->casework, SAFEGUARD_TERM_HELD));
}

const char *
safeguard_concern_say_awaited (SafeguardConcernItems *self,
                               const char *step,
                               gboolean is_for_report)
{
  gboolean is_with_social_care = safeguard_concern_is_with_social_care (self->file, is_for_report);
  /* Someone who reads that they are waiting may think that the referral has been made. */
  const char *start = is_with_social_care ? "Waiting for children's social care: "
                                          : "For children's social care, once you tell them: ";

  return safeguard_concern_items_keep (self, g_strconcat (start, step, NULL));
}

const char *
safeguard_concern_fill_context (SafeguardConcernItems *self, const char *text)
{
  if (text == NULL || strchr (text, '{') == NULL)
    return text;

  g_autofree char *escalation = describe_escalation (self);
  g_autofree char *history = describe_history (self->file->casework);
  GString *filled = g_string_new (text);

  g_string_replace (filled, "{escalation}", escalation, 0);
  g_string_replace (filled, "{history}", history, 0);

  return safeguard_concern_items_keep (self, g_string_free (filled, FALSE));
}
