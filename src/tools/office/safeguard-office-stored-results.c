/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Evaluates a stored record once all its events have happened. */
#include "safeguard-office-stored-private.h"

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/fund/safeguard-kind-fund-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-governance-private.h"

SafeguardResult *
safeguard_office_evaluate_stored (SafeguardAreaRecord *record, GError **error)
{
  const GPtrArray *events = safeguard_stored_get_events (record);
  SafeguardDayNumber last = 0;

  for (guint i = 0; i < events->len; i++)
    if (g_strcmp0 (safeguard_event_get_event_type (events->pdata[i]), record->kind->planned_type)
        != 0)
      last = MAX (last, safeguard_event_peek_moment (events->pdata[i])->day);

  SafeguardMoment end
      = last != 0 ? safeguard_moment_from_day (last) : safeguard_area_get_now (record->area);

  return safeguard_area_record_evaluate_at (
      record, safeguard_moment_from_instant (safeguard_moment_end (&end)), G_MAXINT64, error);
}

gboolean
safeguard_stored_has_rejected_rows (SafeguardAreaRecord *record)
{
  const GPtrArray *entries = safeguard_area_record_peek_entries (record);

  for (guint i = 0; i < entries->len; i++)
    if (safeguard_event_is_of_type (entries->pdata[i], SAFEGUARD_EVENT_ROW_REJECTED))
      return TRUE;

  return FALSE;
}

SafeguardFund *
safeguard_office_post_stored (SafeguardResult *result, GError **error)
{
  /* A result may keep only the totals, so the entries come from posting its events. */
  return safeguard_fund_post (&result->context, NULL, NULL, error);
}

SafeguardPolicy *
safeguard_stored_get_policy (SafeguardResult *result)
{
  return result->context.policy;
}

SafeguardGovernance *
safeguard_stored_get_governance (SafeguardResult *result)
{
  return safeguard_policy_get_governance (result->context.policy, NULL);
}

const GPtrArray *
safeguard_stored_get_events (SafeguardAreaRecord *record)
{
  return safeguard_history_get_events (safeguard_area_record_peek_history (record));
}
