/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Makes and evaluates the record for a request whose input is a simple file. */
#include "safeguard-request-record-private.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-result-details-private.h"

/* With no time, anything undated happened on the date of the policy. */
static SafeguardMoment
find_now (const SafeguardSubject *subject)
{
  if (subject->at != NULL)
    return safeguard_moment_from_date_time (subject->at);

  SafeguardMoment day = safeguard_moment_from_day (
      safeguard_layers_get_on (safeguard_policy_peek_layers (subject->policy)));

  return safeguard_moment_from_instant (safeguard_moment_end (&day));
}

SafeguardDayNumber
safeguard_subject_find_facts_day (const SafeguardSubject *subject)
{
  const char *text = safeguard_node_say (subject->record, "date");
  SafeguardMoment date, now = find_now (subject);

  return text != NULL && safeguard_moment_parse (text, NULL, &date, NULL) ? MIN (date.day, now.day)
                                                                          : now.day;
}

SafeguardArea *
safeguard_subject_new_area (const SafeguardSubject *subject)
{
  SafeguardArea *area = safeguard_area_new_with_policy (subject->request->catalogue,
                                                        subject->policy, find_now (subject));

  safeguard_area_set_today (area, subject->request->today);

  return area;
}

SafeguardAreaRecord *
safeguard_subject_new_record (const SafeguardSubject *subject, const char *kind)
{
  g_autoptr (SafeguardArea) area = safeguard_subject_new_area (subject);
  SafeguardAreaRecord *record = safeguard_area_create (area, kind, kind, NULL);
  const char *id = safeguard_node_say (subject->record, "id");

  /* A request accepts ids that a stored record does not. */
  if (id != NULL && *id != '\0')
    {
      g_free (record->id);
      record->id = g_strdup (id);
    }

  return record;
}

gboolean
safeguard_request_is_now (const SafeguardRequest *request, const SafeguardMoment *at)
{
  const char *today = safeguard_node_say (request->root, "today");
  SafeguardMoment now;

  return today != NULL && safeguard_moment_parse (today, NULL, &now, NULL) && at->day == now.day
         && (request->at_is_default || at->instant >= safeguard_moment_end (&now));
}

SafeguardResult *
safeguard_request_evaluate (const SafeguardRequest *request,
                            SafeguardAreaRecord *record,
                            SafeguardMoment at,
                            GError **error)
{
  if (request->lacks_overlay != NULL && safeguard_record_overlays_find_missing (record) != NULL)
    *request->lacks_overlay = TRUE;
  if (request->is_fed != NULL && safeguard_area_record_is_fed (record))
    *request->is_fed = TRUE;

  return safeguard_request_is_now (request, &at)
             ? safeguard_area_record_evaluate_now (record, at, request->known, error)
             : safeguard_area_record_evaluate_at (record, at, request->known, error);
}

SafeguardRuling *
safeguard_subject_evaluate (const SafeguardSubject *subject,
                            SafeguardAreaRecord *record,
                            GType shown,
                            GError **error)
{
  SafeguardResult *result
      = subject->at != NULL
            ? safeguard_request_evaluate (subject->request, record, find_now (subject), error)
            : safeguard_area_record_evaluate_untimed (record, subject->request->known, error);

  if (result == NULL)
    return NULL;

  const GPtrArray *parts = SAFEGUARD_RULING (result)->parts;

  for (guint i = 0; i < parts->len; i++)
    if (G_OBJECT_TYPE (parts->pdata[i]) == shown)
      result->shown = parts->pdata[i];

  return SAFEGUARD_RULING (result);
}

SafeguardRuling *
safeguard_ruling_peek_shown (SafeguardRuling *ruling)
{
  return SAFEGUARD_IS_RESULT (ruling) && SAFEGUARD_RESULT (ruling)->shown != NULL
             ? SAFEGUARD_RESULT (ruling)->shown
             : ruling;
}

static void
take_list (GListModel **place, GListModel *list)
{
  g_clear_object (place);
  *place = list;
}

void
safeguard_result_show_only (SafeguardResult *self, SafeguardRuling *part)
{
  SafeguardRuling *ruling = SAFEGUARD_RULING (self);

  /* It is not one of the parts, because the checklist must not depend on it. */
  g_set_object (&self->own_shown, part);
  self->shown = part;
  take_list (&ruling->clocks, safeguard_ruling_get_clocks (part));
  take_list (&ruling->findings, safeguard_ruling_get_findings (part));
  take_list (&ruling->questions, safeguard_ruling_get_questions (part));
  take_list (&ruling->undecided, safeguard_ruling_get_undecided (part));
}
