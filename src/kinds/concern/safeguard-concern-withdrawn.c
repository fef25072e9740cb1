/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-concern-withdrawn-private.h"

#include "safeguard-concern-file-private.h"
#include "safeguard-history-index-private.h"
#include "safeguard-note-review-private.h"
#include "safeguard-plain-notes-private.h"
#include "safeguard-ruling-sources-private.h"
#include "safeguard-summary-notices-private.h"
#include "safeguard-summary-questions-private.h"
#include "safeguard-text-danger-private.h"

/* Whether @entry only described the child on the day that @note was typed, or only followed it up.
 */
static gboolean
came_with_note (const SafeguardConcernEntry *entry, SafeguardEvent *note, guint withdrawn)
{
  const SafeguardCaseEntry *base = &entry->entry;

  if (base->event == NULL || base->tick != NULL
      || g_str_equal (base->type, SAFEGUARD_EVENT_NOTE_REVIEWED))
    return TRUE;

  gint64 typed = safeguard_event_peek_recorded (note);

  return g_str_equal (base->type, SAFEGUARD_EVENT_FACTS) && entry->unknown == NULL
         && entry->seen == NULL && entry->not_understood == NULL && base->entered <= withdrawn
         && entry->recorded != G_MININT64 && typed != G_MININT64
         && safeguard_moment_from_instant (entry->recorded).day
                == safeguard_moment_from_instant (typed).day;
}

static gboolean
reports_something (const SafeguardWorry *worry)
{
  return (worry->report.signs != NULL && worry->report.signs->len > 0)
         || worry->report.meaning.severity != SAFEGUARD_SEVERITY_NONE || worry->details.nothing_fits
         || worry->details.is_unclear || safeguard_worry_is (worry, SAFEGUARD_REPORT_UNCHECKED);
}

/* Whether somebody has answered for the note's facts since it was withdrawn. */
static gboolean
is_reviewed_since (SafeguardHistory *history, const SafeguardRetraction *note)
{
  const GPtrArray *versions = safeguard_history_get_versions (history);

  for (guint i = note->n_versions; i < versions->len; i++)
    if (g_strcmp0 (safeguard_note_review_get_note (versions->pdata[i]),
                   safeguard_event_get_id (note->event))
        == 0)
      return TRUE;

  return FALSE;
}

/* A record with an earlier date may have had a reason of its own. */
static gboolean
began_before (const SafeguardConcernFile *file, SafeguardEvent *note)
{
  for (guint i = 0; i < file->n_entries; i++)
    if (file->entries[i].entry.at.day < safeguard_event_get_day_number (note))
      return TRUE;

  return FALSE;
}

static gboolean
is_withdrawn (const SafeguardConcernFile *file)
{
  const SafeguardRetraction *one;
  guint n = 0;

  while ((one = safeguard_history_get_retraction (file->result->context.history, n++)) != NULL
         && !safeguard_event_is_note (one->event))
    continue;
  if (one == NULL
      || (began_before (file, one->event)
          && !is_reviewed_since (file->result->context.history, one)))
    return FALSE;
  for (guint i = 0; i < file->n_entries; i++)
    if (!came_with_note (&file->entries[i], one->event, one->n_versions))
      return FALSE;
  for (guint i = 0; i < file->worries->len; i++)
    if (reports_something (file->worries->pdata[i]))
      return FALSE;
  return TRUE;
}

gboolean
safeguard_concern_propose_withdrawn (SafeguardPlan *plan)
{
  SafeguardResult *result = plan->result;
  SafeguardSummaryParts *answer = &plan->answer;

  if (!is_withdrawn (safeguard_concern_peek_file (result))
      || safeguard_text_danger_is_unchecked (&result->context))
    return FALSE;
  safeguard_ruling_fill_sources (SAFEGUARD_RULING (safeguard_result_get_concern (result)), answer);
  safeguard_ruling_omit_first_questions (SAFEGUARD_RULING (result));
  answer->headline = g_strdup ("The note was withdrawn, so there is nothing to do. If it was about "
                               "another child, add it to their record.");
  answer->brief = g_strdup ("Nothing is due");
  answer->urgency = SAFEGUARD_URGENCY_NEXT;
  safeguard_summary_add_notice (answer, "If you have a concern about this child, record it again.");
  plan->is_verdict = TRUE;
  plan->closes_when_done = TRUE;

  return TRUE;
}
