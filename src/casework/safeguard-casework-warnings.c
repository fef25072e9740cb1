/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* When a warning against telling the family applies, ends and returns. */
#include "safeguard-casework-internal.h"

/* A step down is often entered as a closure, followed within this time by the start of other help.
 */
#define RETURN_MONTHS 1

/* Whether the entry being read meets @term for a report that has been answered. */
static gboolean
applies (const SafeguardCasework *self,
         const SafeguardCaseReport *report,
         SafeguardCaseworkTerm term)
{
  return report->n_responses == 0 && safeguard_case_entry_covers (self->entry, report)
         && safeguard_casework_report_is (self, report, term);
}

/* --- the warnings that have returned */

static void
share_warning (SafeguardCasework *self, SafeguardCaseReport *report)
{
  SafeguardReturnedWarnings *returned = &self->returned;
  GSList *link = safeguard_casework_allocate (self, sizeof (GSList));

  *link = (GSList){report, returned->reports};
  returned->reports = link;
  returned->n_reports++;
  returned->last_entered = MAX (returned->last_entered, report->entered);
  returned->last_day = MAX (returned->last_day, report->entry->at.day);
  report->shares_warning = TRUE;
  report->returns_before = 0;
}

void
safeguard_casework_separate_warning (SafeguardCasework *self, SafeguardCaseReport *report)
{
  self->returned.n_reports--;
  report->shares_warning = FALSE;
  report->is_lifted = self->returned.is_lifted;
  report->returns_before = self->returned.returns_before;
  g_ptr_array_add (report->is_lifted ? self->lifted : self->unlifted, report);
}

static void
separate_all (SafeguardCasework *self)
{
  for (const GSList *link = self->returned.reports; link != NULL; link = link->next)
    if (((SafeguardCaseReport *)link->data)->shares_warning)
      safeguard_casework_separate_warning (self, link->data);
  self->returned = (SafeguardReturnedWarnings){NULL};
}

/* The day from which a warning that is lifted now cannot return, or 0 if it never can. */
static SafeguardDayNumber
find_end_of_return (const SafeguardCasework *self)
{
  return self->closure != NULL ? safeguard_casework_add_months (self->at.day, RETURN_MONTHS) : 0;
}

/* If the entry being read may treat them differently, this separates them instead. */
static void
lift_returned (SafeguardCasework *self)
{
  SafeguardReturnedWarnings *returned = &self->returned;

  if (returned->n_reports == 0 || returned->is_lifted)
    return;
  if (self->entry->entered <= returned->last_entered || self->entry->at.day <= returned->last_day
      || safeguard_casework_find_extent (self, self->rules->terms[SAFEGUARD_TERM_WARNING_ENDS],
                                         NULL)
             != SAFEGUARD_FOR_ALL)
    {
      separate_all (self);
      return;
    }
  returned->is_lifted = self->entry->has_effect = TRUE;
  returned->returns_before = find_end_of_return (self);
}

/* --- lifting and restoring */

static void
lift_warnings (SafeguardCasework *self)
{
  SafeguardDayNumber returns_before = find_end_of_return (self);
  guint n = 0;

  lift_returned (self);
  for (guint i = 0; i < self->unlifted->len; i++)
    {
      SafeguardCaseReport *report = self->unlifted->pdata[i];

      if (!applies (self, report, SAFEGUARD_TERM_WARNING_ENDS))
        {
          self->unlifted->pdata[n++] = report;
          continue;
        }
      report->is_lifted = self->entry->has_effect = TRUE;
      if (returns_before == 0)
        continue;
      report->returns_before = returns_before;
      g_ptr_array_add (self->lifted, report);
    }
  g_ptr_array_set_size (self->unlifted, (int)n);
}

static void
clear_family (SafeguardCasework *self)
{
  for (guint i = 0; i < self->reports->len; i++)
    {
      SafeguardCaseReport *report = self->reports->pdata[i];

      if (!report->is_cleared)
        report->is_cleared = applies (self, report, SAFEGUARD_TERM_FAMILY_CLEARED);
      if (report->is_cleared && report->shares_warning)
        safeguard_casework_separate_warning (self, report);
    }
}

void
safeguard_casework_restore_warning (SafeguardCasework *self, SafeguardCaseReport *report)
{
  if (report->is_lifted)
    g_ptr_array_add (self->unlifted, report);
  report->is_lifted = report->is_cleared = FALSE;
  report->returns_before = 0;
}

static void
restore_recent_warnings (SafeguardCasework *self)
{
  if (self->returned.is_lifted && self->at.day >= self->returned.returns_before)
    separate_all (self);
  self->returned.is_lifted = FALSE;
  self->returned.returns_before = 0;
  for (guint i = 0; i < self->lifted->len; i++)
    {
      SafeguardCaseReport *report = self->lifted->pdata[i];

      if (report->is_cleared || self->at.day >= report->returns_before)
        continue;
      /* An entry on the report's own day may not cover it. */
      if (report->n_responses == 0 && report->entry->at.day < self->at.day)
        share_warning (self, report);
      else
        safeguard_casework_restore_warning (self, report);
    }
  /* The others are cleared or too old, and cannot return later either. */
  g_ptr_array_set_size (self->lifted, 0);
}

void
safeguard_casework_update_warnings (SafeguardCasework *self)
{
  if (safeguard_casework_is (self, SAFEGUARD_TERM_FAMILY_CLEARED))
    clear_family (self);
  if (safeguard_casework_is (self, SAFEGUARD_TERM_WARNING_RETURNS))
    restore_recent_warnings (self);
  if (safeguard_casework_is (self, SAFEGUARD_TERM_WARNING_ENDS))
    lift_warnings (self);
}

static gboolean
warns (const SafeguardCasework *self, const SafeguardCaseReport *report)
{
  const SafeguardReportMeaning *meaning = &report->meaning;
  gboolean is_lifted = report->shares_warning ? self->returned.is_lifted : report->is_lifted;
  SafeguardDayNumber returns_before
      = report->shares_warning ? self->returned.returns_before : report->returns_before;

  if (meaning->answer->tell_family <= SAFEGUARD_TELL_FAMILY_YES)
    return FALSE;
  if (report->n_responses > 0)
    return TRUE;
  if (report->is_dismissed)
    return FALSE;
  /* Work that outlasts a closure still needs the warning. */
  if (is_lifted
      && (report->is_cleared || returns_before == 0 || !safeguard_casework_has_work (self, report)))
    return FALSE;
  return (meaning->answer->names_warning
          || safeguard_casework_report_is (self, report, SAFEGUARD_TERM_WARNING_LASTS))
         && ((meaning->flags & SAFEGUARD_REPORT_CONFIRMED) != 0
             || meaning->severity >= SAFEGUARD_SEVERITY_POSSIBLE_HARM);
}

const SafeguardCaseReport *
safeguard_casework_find_warning (const SafeguardCasework *self)
{
  const SafeguardCaseReport *found = NULL;

  for (guint i = 0; i < self->reports->len; i++)
    {
      const SafeguardCaseReport *report = self->reports->pdata[i];

      if ((found == NULL
           || report->meaning.answer->tell_family > found->meaning.answer->tell_family)
          && warns (self, report))
        found = report;
    }
  return found;
}

gboolean
safeguard_casework_is_warned (const SafeguardCasework *self)
{
  return self->warning != NULL || safeguard_casework_is (self, SAFEGUARD_TERM_UNSAFE_TO_TELL);
}

SafeguardTellFamily
safeguard_casework_rate_warning (const SafeguardCasework *self)
{
  for (guint i = 0; i < self->queues->len; i++)
    {
      const SafeguardCaseQueue *queue = self->queues->pdata[i];

      if (queue->step->warns && queue->tasks.length > 0
          && !safeguard_casework_is_awaited (self, queue->tasks.head->data))
        return SAFEGUARD_TELL_FAMILY_NOT_FIRST;
    }

  const SafeguardCaseReport *report = safeguard_casework_find_warning (self);

  return report != NULL ? report->meaning.answer->tell_family : SAFEGUARD_TELL_FAMILY_YES;
}
