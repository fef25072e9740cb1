/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The types of event that each kind of record might accept. */
#include "safeguard-event-types-private.h"

#include "safeguard-concern-case-private.h"
#include "safeguard-concern-events-private.h"
#include "safeguard-escalation-private.h"
#include "safeguard-kind-fund-private.h"
#include "safeguard-kind-meeting-private.h"
#include "safeguard-local-events-private.h"
#include "safeguard-rapid-review-private.h"
#include "safeguard-timescale-events-private.h"

static void
add_all (GStrvBuilder *out, const char *const *types)
{
  for (; *types != NULL; types++)
    g_strv_builder_add (out, *types);
}

static void
add_case_types (GStrvBuilder *out)
{
  add_all (out, (const char *const[]){SAFEGUARD_EVENT_FACTS, SAFEGUARD_EVENT_NOTE,
                                      SAFEGUARD_EVENT_NOTE_REVIEWED, NULL});
}

/* @procedure may be NULL. */
static void
add_acts (GStrvBuilder *out, const SafeguardProcedure *procedure)
{
  for (guint i = 0; procedure != NULL && i < safeguard_procedure_get_n_acts (procedure); i++)
    g_strv_builder_add (out, safeguard_procedure_get_act (procedure, i)->id);
}

void
safeguard_concern_add_types (const SafeguardContext *context, GStrvBuilder *out)
{
  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (context->policy, NULL);

  add_case_types (out);
  if (thresholds == NULL)
    return;
  g_strv_builder_add (out, SAFEGUARD_EVENT_JUDGEMENT);
  safeguard_concern_case_add_types (thresholds, out);
  for (const char *const *id = safeguard_vocabulary_get_ids (thresholds->vocabulary); *id != NULL;
       id++)
    if (safeguard_thresholds_is_sign (thresholds, *id))
      g_strv_builder_add (out, *id);
}

void
safeguard_incident_add_types (const SafeguardContext *context, GStrvBuilder *out)
{
  SafeguardReviews *reviews = safeguard_policy_get_reviews (context->policy, NULL);

  if (reviews == NULL)
    return;

  g_autofree const char **events = safeguard_reviews_list_incident_events (reviews);

  add_case_types (out);
  g_strv_builder_add (out, SAFEGUARD_EVENT_VOTE);
  add_all (out, events);
  add_acts (out, reviews->procedure);
  safeguard_local_events_add_types (out);
  add_all (out, safeguard_rapid_review_types);
}

void
safeguard_dispute_add_types (const SafeguardContext *context, GStrvBuilder *out)
{
  SafeguardEscalation *escalation = safeguard_policy_get_escalation (context->policy, NULL);

  if (escalation == NULL)
    return;
  add_acts (out, escalation->no_ladder->procedure);
  for (guint i = 0; i < escalation->ladders->len; i++)
    add_acts (out, ((const SafeguardLadder *)escalation->ladders->pdata[i])->procedure);
}

void
safeguard_meeting_add_types (const SafeguardContext *context, GStrvBuilder *out)
{
  add_all (out, safeguard_meeting_event_types);
}

void
safeguard_fund_add_types (const SafeguardContext *context, GStrvBuilder *out)
{
  for (int type = 0; type < SAFEGUARD_FUND_N_TYPES; type++)
    g_strv_builder_add (out, safeguard_fund_type_text ((SafeguardFundType)type));
}
