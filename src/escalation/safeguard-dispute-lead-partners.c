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

void
safeguard_dispute_ruling_explain_lead_partners (SafeguardDisputeRuling *self,
                                                SafeguardSummaryParts *out)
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
