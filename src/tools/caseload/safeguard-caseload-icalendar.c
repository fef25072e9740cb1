/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a caseload's overdue and upcoming duties as an iCalendar file. */
#include "safeguard-caseload-icalendar-private.h"

#include <string.h>

#include "safeguard-case-concerns-private.h"
#include "safeguard-icalendar-private.h"

/* How far back to cancel events that an earlier calendar file may have had. */
#define DAYS_BACK 92

typedef struct
{
  SafeguardCaseload *caseload;
  GString *text;
  GHashTable *uids; /* those written so far */
  gint64 stamp;
  GOutputStream *stream; /* takes the text after each event; or NULL */
  GCancellable *cancellable;
  GError *error; /* of the first write that failed */
} Calendar;

/* A child has only one recurring duty of a kind at a time, and a list has only the latest. */
static gboolean
is_recurring (const SafeguardCaseDuty *duty)
{
  return duty->kind == SAFEGUARD_CASE_DUTY_PLAN_REVIEW
         || duty->kind == SAFEGUARD_CASE_DUTY_CARE_REVIEW
         || duty->kind >= SAFEGUARD_CASE_DUTY_CARE_VISIT;
}

/* A child's duty has the same UID in every export from an authority, so the next review replaces
 * the last. */
static char *
make_uid (const SafeguardCaseload *self, const SafeguardCaseDuty *duty)
{
  g_autofree char *from = is_recurring (duty) ? NULL : safeguard_day_number_to_iso (duty->from);

  return safeguard_icalendar_make_uid (
      (const char *const[]){self->authority, g_ptr_array_index (self->rows->ids, duty->child),
                            safeguard_case_duty_get_id (duty->kind), from, NULL});
}

/* A calendar is copied to phones, so it does not say that a child has a plan or is looked after. */
static const char *
name_work (SafeguardCaseDutyKind kind)
{
  if (kind >= SAFEGUARD_CASE_DUTY_CARE_VISIT)
    return "Visit";
  if (kind == SAFEGUARD_CASE_DUTY_CARE_REVIEW)
    return "Review";

  return kind == SAFEGUARD_CASE_DUTY_ASSESSMENT || kind == SAFEGUARD_CASE_DUTY_REASSESSMENT
             ? "Assessment"
             : "Meeting";
}

static void
add_event (Calendar *self, const SafeguardCaseDuty *duty, const char *before, gboolean cancelled)
{
  if (self->error != NULL)
    return;

  char *uid = make_uid (self->caseload, duty);

  if (!g_hash_table_add (self->uids, uid))
    return;

  g_autofree char *from = safeguard_day_number_to_text (duty->from);
  g_autofree char *summary
      = g_strdup_printf ("%s%s (child %s)", before, name_work (duty->kind),
                         (const char *)g_ptr_array_index (self->caseload->rows->ids, duty->child));
  g_autofree char *description = g_strdup_printf ("Counted from: %s\n", from);

  safeguard_icalendar_begin_event (self->text, uid, self->stamp);
  safeguard_icalendar_add_day (self->text, duty->due);
  safeguard_icalendar_add_words (self->text, summary, description, cancelled);
  if (!cancelled && duty->state == SAFEGUARD_CASE_STATE_RUNNING)
    safeguard_icalendar_add_alarm (self->text, summary, FALSE);
  safeguard_icalendar_end_event (self->text);
  if (self->stream == NULL)
    return;
  g_output_stream_write_all (self->stream, self->text->str, self->text->len, NULL,
                             self->cancellable, &self->error);
  g_string_truncate (self->text, 0);
}

/* Cancels a finished duty that an earlier file may have had, because it was due within
 * @working_days. Some programs ignore the cancelled status, so the title says it too. */
static void
add_cancellation (Calendar *self, const SafeguardCaseDuty *duty, guint working_days)
{
  SafeguardDayNumber last = self->caseload->year.to;

  if (duty->due == 0)
    return;
  if (duty->done != 0)
    {
      if (duty->done + DAYS_BACK >= last
          && safeguard_case_rules_add_working_days (self->caseload->rules, duty->done,
                                                    (int)MIN (working_days, 2500))
                 >= duty->due)
        add_event (self, duty, "Done: ", TRUE);
    }
  /* The record's local rules are not loaded, and the duty may still be due under them. */
  else if (safeguard_case_concerns_lack_overlay (self->caseload->rows->concerns, duty->child))
    return;
  else if (duty->state == SAFEGUARD_CASE_STATE_RUNNING)
    {
      /* The open duty counts from the previous one, which may no longer be in the files. */
      SafeguardCaseDuty before = *duty;

      before.due = duty->from;
      if (is_recurring (duty) && duty->from + DAYS_BACK >= last)
        add_event (self, &before, "No longer due: ", TRUE);
    }
  /* No file says when the duty ended, and it may have been overdue for a long time. */
  else if (duty->state == SAFEGUARD_CASE_STATE_MISSED || duty->due + DAYS_BACK >= last)
    add_event (self, duty, "No longer due: ", TRUE);
}

static void
add_omissions (Calendar *self)
{
  g_autofree char *omissions = safeguard_caseload_describe_missing_work (self->caseload);

  if (omissions == NULL)
    return;

  g_autofree char *day = safeguard_day_number_to_iso (self->caseload->year.to);
  char *uid = safeguard_icalendar_make_uid (
      (const char *const[]){self->caseload->authority, "incomplete", day, NULL});

  g_hash_table_add (self->uids, uid);
  safeguard_icalendar_begin_event (self->text, uid, self->stamp);
  safeguard_icalendar_add_day (self->text, self->caseload->year.to);
  safeguard_icalendar_add_words (self->text, "Check the caseload: this calendar is incomplete",
                                 omissions, FALSE);
  safeguard_icalendar_end_event (self->text);
}

/* Returns the text that was not written to the stream. (transfer full) */
static char *
write_calendar (Calendar *self, guint working_days)
{
  g_autoptr (GPtrArray) overdue = safeguard_caseload_find_overdue (self->caseload);
  g_autoptr (GPtrArray) soon = safeguard_caseload_find_due_within (self->caseload, working_days);
  g_autoptr (GHashTable) uids = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  const GArray *duties = self->caseload->duties;

  self->text = safeguard_icalendar_begin ();
  self->uids = uids;
  add_omissions (self);
  for (guint i = 0; i < overdue->len; i++)
    add_event (self, g_ptr_array_index (overdue, i), "Overdue: ", FALSE);
  for (guint i = 0; i < soon->len; i++)
    add_event (self, g_ptr_array_index (soon, i), "", FALSE);
  for (guint i = 0; i < duties->len; i++)
    add_cancellation (self, &g_array_index (duties, SafeguardCaseDuty, i), working_days);
  self->uids = NULL;

  return safeguard_icalendar_end (self->text, g_hash_table_size (uids) == 0);
}

gboolean
safeguard_caseload_write_icalendar (SafeguardCaseload *self,
                                    gint64 stamp,
                                    GOutputStream *stream,
                                    GCancellable *cancellable,
                                    GError **error)
{
  Calendar calendar = {self, .stamp = stamp, .stream = stream, .cancellable = cancellable};
  g_autofree char *rest = write_calendar (&calendar, SAFEGUARD_CASE_SOON);

  if (calendar.error == NULL)
    return g_output_stream_write_all (stream, rest, strlen (rest), NULL, cancellable, error);
  g_propagate_error (error, calendar.error);

  return FALSE;
}

/**
 * safeguard_caseload_to_icalendar:
 * @self: a caseload
 * @working_days: how many working days to look ahead from the end of the period
 * @stamp: the creation time to record in each event. One after the year 9999 is recorded as the end
 *   of that year
 *
 * Exports the deadlines from [method@Caseload.get_overdue] and [method@Caseload.get_due_within] as
 * an iCalendar file (RFC 5545).
 *
 * Each deadline is an event on its due date. Deadlines that are not yet overdue have an alarm one
 * day before. Events give only the kind of work and the child's ID. UIDs do not contain the ID.
 *
 * Deadlines that an export in the previous three months could have included, and that are now met
 * or no longer due, are added as cancelled events.
 *
 * Returns: (transfer full): the iCalendar text
 *
 * Since: 1.1
 */
char *
safeguard_caseload_to_icalendar (SafeguardCaseload *self, guint working_days, GDateTime *stamp)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);
  g_return_val_if_fail (stamp != NULL, NULL);

  Calendar calendar = {self, .stamp = safeguard_moment_from_date_time (stamp).instant};

  return write_calendar (&calendar, working_days);
}
