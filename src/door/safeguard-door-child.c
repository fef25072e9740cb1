/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The journey of one child in a council's files. */
#include "safeguard-door-caseload-private.h"

#include "safeguard-json-summary-private.h"
#include "safeguard-result-details-private.h"
#include "safeguard-case-concerns-private.h"

/* The default is the end of the period. (transfer full) */
static GDateTime *
find_time (const SafeguardCaseloadRequest *request, const SafeguardCaseload *caseload)
{
  SafeguardMoment at
      = request->has_at ? request->at : safeguard_moment_from_day (caseload->year.to);

  if (!at.has_time)
    at = safeguard_moment_from_instant (safeguard_moment_end (&at));

  return safeguard_moment_to_date_time (&at);
}

static SafeguardRuling *
follow_child (const SafeguardCaseloadRequest *request, SafeguardCaseload *caseload, GError **error)
{
  const SafeguardCaseConcerns *concerns = caseload->rows->concerns;
  const char *area = request->said.area != NULL                   ? request->said.area
                     : concerns != NULL && concerns->area != NULL ? concerns->area
                                                                  : "england";
  g_autoptr (GDateTime) at = find_time (request, caseload);
  g_autoptr (GDate) day = safeguard_caseload_get_last_day (caseload);
  g_autoptr (SafeguardPolicy) policy
      = safeguard_catalogue_get_policy_or_lapsed (request->said.catalogue, area, day, error);
  SafeguardJourneys *journeys
      = policy != NULL ? safeguard_policy_get_journeys (policy, error) : NULL;
  g_autoptr (SafeguardJourney) journey
      = journeys != NULL
            ? safeguard_caseload_make_journey (caseload, request->child, journeys, error)
            : NULL;
  SafeguardRequest plain = {.catalogue = request->said.catalogue, .known = G_MAXINT64};
  SafeguardSubject subject = {.request = &plain, .policy = policy, .at = at};

  return journey != NULL ? safeguard_subject_evaluate_journey (&subject, journey, error) : NULL;
}

SafeguardResponse *
safeguard_door_answer_child (const SafeguardCaseloadRequest *request,
                             SafeguardCaseload *caseload,
                             GError **error)
{
  g_autoptr (SafeguardRuling) journey = follow_child (request, caseload, error);
  g_autoptr (SafeguardJson) json = safeguard_json_new ();

  if (journey == NULL)
    return NULL;
  safeguard_ruling_write (journey, json, FALSE);
  safeguard_door_add_version (request->said.catalogue, json);

  SafeguardSummary *summary = safeguard_json_peek_summary (json);

  return safeguard_response_new_for_json (safeguard_json_to_text (json), g_object_ref (summary));
}
