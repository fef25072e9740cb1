/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The stored records whose results say that a child is, or may be, in danger or at risk. */
#include "safeguard-year-area-records-private.h"

#include "safeguard-text-danger-private.h"

typedef enum
{
  DANGER_IN_INCIDENT,
  DANGER_IN_DISPUTE,
  SUGGESTED_IN_DISPUTE,
  SUGGESTED,
  AT_RISK,
  NONE,
} Warning;

static const char *const headings[NONE] = {
    "Call 999 if nobody has. A child is at immediate risk in these incidents",
    "Call 999 if nobody has. A child is at immediate risk in these disputes",
    "Check now, and call 999 if a child is in danger. The words in these disputes suggest it",
    "Check now, and call 999 if a child is in danger. These records suggest it",
    "Escalate today. A child is at risk in these disputes",
};

static Warning
find_warning (SafeguardResult *result)
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  gboolean needs_check = safeguard_summary_get_urgency (summary) == SAFEGUARD_URGENCY_NOW
                         && safeguard_text_danger_is_unchecked (&result->context);

  if (result->kind == &safeguard_kind_incident && safeguard_summary_is_danger (summary))
    return DANGER_IN_INCIDENT;
  if (result->kind != &safeguard_kind_dispute)
    return needs_check || safeguard_summary_is_danger (summary) ? SUGGESTED : NONE;

  g_autoptr (SafeguardDisputeLog) log = safeguard_dispute_log_new (result);

  if (log->is_danger && !log->is_danger_suggested)
    return DANGER_IN_DISPUTE;

  return log->is_danger || needs_check ? SUGGESTED_IN_DISPUTE : log->is_at_risk ? AT_RISK : NONE;
}

gboolean
safeguard_year_tell_dangers (const SafeguardYearAsked *asked, GPtrArray *dangers, GPtrArray *lines)
{
  GPtrArray *ids[NONE];
  gboolean has_danger = FALSE;

  for (Warning i = 0; i < NONE; i++)
    ids[i] = g_ptr_array_new ();
  SAFEGUARD_OFFICE_FOREACH (SafeguardYearStored, stored, asked->records->counted)
    {
      Warning warning = stored->result != NULL ? find_warning (stored->result) : NONE;

      if (warning != NONE)
        g_ptr_array_add (ids[warning], (char *)stored->result->context.id);
    }
  for (Warning i = 0; i < NONE; i++)
    {
      safeguard_year_tell_some (i == AT_RISK ? lines : dangers, headings[i], ids[i]);
      has_danger |= i != AT_RISK && ids[i]->len > 0;
      g_ptr_array_unref (ids[i]);
    }

  return has_danger;
}
