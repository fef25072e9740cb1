/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives the headings and cells for a list of the children in a measure. */
#include "safeguard-case-listed-children-private.h"

#include "safeguard-caseload-care-private.h"

const char *
safeguard_measure_name_hit (SafeguardMeasureKind kind)
{
  if (safeguard_care_get_headings (kind) != NULL)
    return safeguard_care_get_headings (kind)->hit;
  switch (kind)
    {
    case SAFEGUARD_MEASURE_SECOND_PLANS:
      return "Second or later";
    case SAFEGUARD_MEASURE_ENDED_LONG_PLANS:
    case SAFEGUARD_MEASURE_OPEN_LONG_PLANS:
      return "Two years or more";
    case SAFEGUARD_MEASURE_RE_REFERRALS:
      return "Referred again";
    case SAFEGUARD_MEASURE_NO_FURTHER_ACTION:
      return "No further action";
    default:
      return "Within timescale";
    }
}

SafeguardListedChild
safeguard_caseload_get_listed (const SafeguardCaseload *caseload,
                               const SafeguardCaseCounted *counted)
{
  const char *id = g_ptr_array_index (caseload->rows->ids, counted->child);
  const SafeguardCaseHolder *holder = safeguard_case_rows_get_holder (caseload->rows, id);

  return (SafeguardListedChild){
      id, holder != NULL ? holder->team : NULL, holder != NULL ? holder->worker : NULL,
      counted->hit ? 0
                   : safeguard_caseload_count_days_late (caseload, counted->due, counted->done)};
}
