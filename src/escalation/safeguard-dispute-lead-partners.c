/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-dispute-lead-partners-private.h"

#include "safeguard-event-private.h"
#include "safeguard-stage-words-private.h"

/* The kind of the first process in which the lead partners have a stage, or NULL. */
static const char *
find_kind_with_leads (const SafeguardEscalation *escalation)
{
  for (guint i = 0; i < escalation->ladders->len; i++)
    {
      const SafeguardLadder *ladder = escalation->ladders->pdata[i];

      if (safeguard_procedure_find_lead_partners (ladder->procedure) != SAFEGUARD_NO_STAGE)
        return ladder->kind;
    }

  return NULL;
}

static gboolean
has_named_leads (const SafeguardProceedingRuling *ruling, const SafeguardVisit *visit)
{
  const char *to
      = visit->event != NULL ? safeguard_event_peek_particular (visit->event, "to") : NULL;

  return to != NULL && !safeguard_procedure_is_split_stage (ruling->procedure, (int)visit->stage)
         && safeguard_procedure_lacks_named_leads (ruling->procedure, to);
}

/* The model's stages go on to the lead partners after a split. An area's own stages may not. */
static void
explain_split (const SafeguardProceedingRuling *ruling, SafeguardSummaryParts *out)
{
  const SafeguardProcedure *procedure = ruling->procedure;
  int split = safeguard_procedure_find_act (procedure, "partners-split", NULL);
  int last = (int)safeguard_procedure_get_n_stages (procedure) - 1;

  if (split < 0 || ruling->progress->counts[split] == 0
      || safeguard_procedure_is_split_stage (procedure, last))
    return;

  int leads = safeguard_procedure_find_lead_partners (procedure);
  g_autofree char *notice = NULL;

  if (leads == SAFEGUARD_NO_STAGE)
    notice
        = g_strdup ("The safeguarding partners disagree among themselves, and this process has no "
                    "stage for that. Ask the business unit who should decide.");
  else if (ruling->progress->stage < leads)
    notice = g_strdup_printf (
        "The safeguarding partners disagree among themselves, so this can be escalated to '%s'.",
        safeguard_procedure_get_stage (procedure, (guint)leads)->name);
  if (notice != NULL)
    safeguard_summary_add_notice (out, notice);
}

static void
explain_misread_stage (SafeguardDisputeRuling *self, SafeguardSummaryParts *out)
{
  const SafeguardProceedingRuling *ruling = SAFEGUARD_PROCEEDING_RULING (self);
  const GArray *visits = ruling->progress->visits;
  const SafeguardVisit *visit
      = visits->len > 0 ? &g_array_index (visits, SafeguardVisit, visits->len - 1) : NULL;

  if (visit == NULL || !has_named_leads (ruling, visit))
    return;

  const char *kind = find_kind_with_leads (self->escalation);
  g_autoptr (GString) notice = g_string_new (NULL);

  g_string_printf (notice,
                   "This process names no stage for the lead partners, so the escalation to them "
                   "was read as '%s'.",
                   safeguard_procedure_get_stage (ruling->procedure, visit->stage)->name);
  if (kind != NULL)
    g_string_append_printf (notice,
                            " To reach the lead partners, correct the 'kind' of the "
                            "disagreement to '%s'.",
                            kind);
  safeguard_summary_add_notice (out, notice->str);
}

void
safeguard_dispute_ruling_explain_lead_partners (SafeguardDisputeRuling *self,
                                                SafeguardSummaryParts *out)
{
  explain_misread_stage (self, out);
  explain_split (SAFEGUARD_PROCEEDING_RULING (self), out);
}
