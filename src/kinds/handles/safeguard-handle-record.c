/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Opens and evaluates the temporary record behind a subject handle's answer. */
#include "safeguard-handles-internal.h"

#include "area/safeguard-area-record-private.h"
#include "safeguard-policy-private.h"

/* With no time, it is the end of the last event's day, or otherwise of the policy's. */
static SafeguardMoment
find_now (SafeguardPolicy *policy, SafeguardRecord *input, SafeguardMoment at)
{
  SafeguardDayNumber day = 0;

  if (at.day != 0)
    return at;
  for (guint i = 0; i < input->events->len; i++)
    day = MAX (day, safeguard_event_peek_moment (input->events->pdata[i])->day);

  SafeguardMoment last = safeguard_moment_from_day (
      day != 0 ? day : safeguard_layers_get_on (safeguard_policy_peek_layers (policy)));

  return safeguard_moment_from_instant (safeguard_moment_end (&last));
}

SafeguardArea *
safeguard_handle_open_area (SafeguardPolicy *policy,
                            SafeguardRecord *input,
                            SafeguardMoment at,
                            GError **error)
{
  /* A handle accepts more events than a record does. */
  if (input->events->len > SAFEGUARD_CASE_MAX_EVENTS)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                           "a record can have at most %d events", SAFEGUARD_CASE_MAX_EVENTS);
      return NULL;
    }

  SafeguardArea *area = safeguard_area_new_with_policy (NULL, policy, find_now (policy, input, at));

  safeguard_area_set_for_handle (area);
  /* A question about the past does not make the later events typos. */
  safeguard_area_set_today (area, G_MAXINT32);

  return area;
}

SafeguardResult *
safeguard_handle_evaluate (SafeguardAreaRecord *record, SafeguardMoment at, GError **error)
{
  return at.day != 0 ? safeguard_area_record_evaluate_at (record, at, G_MAXINT64, error)
                     : safeguard_area_record_evaluate_untimed (record, G_MAXINT64, error);
}

char *
safeguard_handle_describe_failure (const GError *error)
{
  gboolean is_too_large = g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE);

  return g_strdup_printf (
      "%s, so this answer may leave out a risk or a due date. To follow a case, use a record.",
      is_too_large ? "The input is too large to check in full"
                   : "The input could not be checked in full");
}
