/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-area-private.h"

SafeguardArea *
safeguard_year_open_local_area (const SafeguardYearAsked *asked,
                                SafeguardDayNumber day,
                                GError **error)
{
  SafeguardMoment date = safeguard_moment_from_day (day > SAFEGUARD_SOME_DAY ? day : asked->on);

  if (asked->area != NULL)
    return safeguard_area_new (asked->area, asked->catalogue,
                               safeguard_moment_from_instant (safeguard_moment_end (&date)), error);
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_AREA, NULL, NULL,
                       "this depends on local rules, and no area was given");

  return NULL;
}

SafeguardResult *
safeguard_year_evaluate_now (SafeguardAreaRecord *record, GError **error)
{
  return safeguard_area_record_evaluate_at (record, safeguard_area_get_now (record->area),
                                            G_MAXINT64, error);
}
