/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The stored records whose results say that a child is, or may be, in danger or at risk. */
#include "safeguard-year-area-records-private.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/common/safeguard-stored-note-private.h"
#include "safeguard-list-private.h"
#include "safeguard-summary-answer-private.h"
#include "safeguard-task-private.h"

typedef enum
{
  DANGER_IN_INCIDENT,
  DANGER_IN_DISPUTE,
  SUGGESTED_IN_DISPUTE,
  SUGGESTED,
  UNREADABLE,
  AT_RISK,
  IMMEDIATE_ACTIONS,
  PROCESS_STEPS,
  PROTECTIVE,
  NONE,
} Warning;

static const char *const headings[NONE] = {
    "Call 999 if nobody has. A child is at immediate risk in these incidents",
    "Call 999 if nobody has. A child is at immediate risk in these disputes",
    "Check now, and call 999 if a child is in danger. The words in these disputes suggest it",
    "Check now, and call 999 if a child is in danger. These records suggest it",
    "Call 999 if a child is in danger. These files cannot be read, but report it",
    "Escalate today. A child is at risk in these disputes",
    "Incidents with immediate actions still to do",
    "Processes with a step to do now",
    "Act today. These records have work to protect a child",
};

static Warning
find_danger (SafeguardResult *result)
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

static Warning
find_warning (SafeguardResult *result)
{
  const GPtrArray *items = safeguard_result_peek_plan (result)->ranked;
  Warning warning = find_danger (result);

  for (guint i = 0; warning == NONE && i < items->len; i++)
    if (safeguard_task_is_protective (result,
                                      safeguard_checklist_item_peek_parts (items->pdata[i])))
      warning = result->kind == &safeguard_kind_incident  ? IMMEDIATE_ACTIONS
                : result->kind == &safeguard_kind_process ? PROCESS_STEPS
                                                          : PROTECTIVE;

  return warning;
}

static void
add_ids (const SafeguardYearRecords *records, const GArray *list, GPtrArray *ids[NONE])
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, list)
    {
      const SafeguardYearStored *counted
          = g_hash_table_lookup (records->results, stored->counted_copy);
      Warning warning = stored->result != NULL ? find_warning (stored->result) : NONE;

      if (warning != NONE && (counted == NULL || find_warning (counted->result) != warning))
        g_ptr_array_add (ids[warning], (char *)stored->result->context.id);
    }
}

SafeguardSummary *
safeguard_year_summarise_danger (const GPtrArray *lines, gboolean is_provisional)
{
  SafeguardSummaryParts parts = safeguard_answer_summary_begin ();

  safeguard_answer_summary_take_answer (&parts, NULL, TRUE);
  g_free (parts.headline);
  parts.headline = g_strdup (lines->pdata[0]);
  parts.provisional = is_provisional;
  for (guint i = 1; i < lines->len; i++)
    g_ptr_array_add (parts.notices, g_strdup (lines->pdata[i]));

  return safeguard_summary_new_take (&parts, safeguard_list_new_empty (SAFEGUARD_TYPE_QUESTION));
}

gboolean
safeguard_year_report_dangers (const SafeguardYearAsked *asked,
                               GPtrArray *dangers,
                               GPtrArray *lines)
{
  GPtrArray *ids[NONE];
  gboolean has_danger = FALSE;

  for (Warning i = 0; i < NONE; i++)
    ids[i] = g_ptr_array_new ();
  add_ids (asked->records, asked->records->counted, ids);
  add_ids (asked->records, asked->records->diverged, ids);
  g_ptr_array_extend (ids[UNREADABLE], asked->records->unread_dangers, NULL, NULL);
  for (Warning i = 0; i < NONE; i++)
    {
      g_autofree char *all = safeguard_year_say_some (ids[i], G_MAXSIZE);

      if (ids[i]->len > 0)
        g_ptr_array_add (i < AT_RISK ? dangers : lines,
                         g_strdup_printf ("%s: %s.", headings[i], all));
      has_danger |= i < AT_RISK && ids[i]->len > 0;
      g_ptr_array_unref (ids[i]);
    }

  return has_danger;
}
