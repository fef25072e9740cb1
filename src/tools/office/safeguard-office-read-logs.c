/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Logs with a row for each record: audits, disputes, policies, feedback, decisions and
 * the forward plan. */
#include "safeguard-office-private.h"

#include <string.h>

/* A review more than this many days before the due date was the previous review. */
#define DAYS_OF_ONE_REVIEW 270

static gboolean
is_dropped (const SafeguardOfficeLine *line, const char *field)
{
  SafeguardDayNumber day;

  return safeguard_office_read_ending (safeguard_office_get (line, field), NULL, &line->days, &day)
         == SAFEGUARD_ENDING_DROPPED;
}

static gboolean
read_audit (SafeguardOfficeLine *line, gpointer data)
{
  SafeguardYearAudit audit
      = {safeguard_office_place (line, NULL),        safeguard_office_get_ref (line),
         safeguard_office_get_title (line),          safeguard_office_get_text (line, "kind"),
         safeguard_office_get_agency (line, "lead"), safeguard_office_get_group (line)};
  const char *both
      = safeguard_office_get (line, safeguard_office_has (line, "received") ? "received" : "asked");
  double received, asked;

  if (audit.theme == NULL && audit.ref == NULL)
    return safeguard_office_lacks (line, "title", "theme");
  audit.planned = safeguard_office_get_day (line, "planned", NULL);
  audit.done = safeguard_office_get_end (line, "done");

  SafeguardDayNumber ended;
  SafeguardEnding status = safeguard_office_get_status (line, &ended);

  if (audit.done <= SAFEGUARD_SOME_DAY
      && (status == SAFEGUARD_ENDING_DROPPED || is_dropped (line, "done")))
    {
      safeguard_office_remark (line->office, SAFEGUARD_YEAR_REMARK_READ_AS, audit.at,
                               "this audit is not going ahead, so it is left out");
      return FALSE;
    }
  if (audit.done == 0 && status == SAFEGUARD_ENDING_DONE)
    audit.done = MAX (ended, SAFEGUARD_SOME_DAY);
  audit.report_due = safeguard_office_get_day (line, "due", NULL);
  audit.reported = safeguard_office_get_end (line, "reported");
  audit.asked = safeguard_office_get_count (line, "asked");
  audit.received = safeguard_office_get_count (line, "received");
  audit.good = safeguard_office_get_count (line, "good");
  if (safeguard_office_read_part (both, &received, &asked))
    {
      audit.received = safeguard_office_to_count (received);
      audit.asked = safeguard_office_to_count (asked);
    }
  g_array_append_val (line->office->records->audits, audit);

  return TRUE;
}

static gboolean
read_dispute (SafeguardOfficeLine *line, gpointer data)
{
  SafeguardYearDispute dispute
      = {safeguard_office_place (line, NULL),      safeguard_office_get_ref (line),
         safeguard_office_get_agency (line, "by"), safeguard_office_get_agency (line, "with"),
         safeguard_office_get_title (line),        safeguard_office_get_text (line, "outcome"),
         safeguard_office_get_rank (line, "step"), safeguard_office_get_day (line, "raised", NULL)};
  const char **between
      = safeguard_office_name_agencies (line->office, safeguard_office_get (line, "between"));

  if (dispute.ref == NULL && dispute.about == NULL && dispute.raised == 0)
    return safeguard_office_lacks (line, "title", "dispute");
  if (dispute.by == NULL && between[0] != NULL)
    {
      dispute.by = between[0];
      dispute.with = between[1];
    }
  line->days.after = dispute.raised;

  SafeguardEnding ending;

  dispute.settled = safeguard_office_settle_end (line, "settled", NULL, &ending);
  /* Some logs have only an outcome, such as "Resolved 3/3/26". */
  if (dispute.settled == 0 && dispute.outcome != NULL && !safeguard_office_is_said_open (line)
      && (safeguard_office_begins ("done", dispute.outcome)
          || safeguard_office_begins ("dropped", dispute.outcome)))
    dispute.settled = safeguard_office_get_end (line, "outcome");
  dispute.is_withdrawn = dispute.settled != 0
                         && (ending == SAFEGUARD_ENDING_DROPPED || is_dropped (line, "outcome"));
  g_array_append_val (line->office->records->disputes, dispute);

  return TRUE;
}

static gboolean
read_policy (SafeguardOfficeLine *line, gpointer data)
{
  SafeguardYearPolicy policy = {safeguard_office_place (line, NULL),
                                safeguard_office_get_text (line, "title"),
                                safeguard_office_get_group (line),
                                safeguard_office_get_day (line, "agreed", NULL),
                                safeguard_office_get_day (line, "due", NULL),
                                safeguard_office_get_end (line, "reviewed")};

  if (policy.title == NULL)
    return safeguard_office_lacks (line, "title", "policy");
  if (policy.reviewed == 0)
    policy.reviewed = safeguard_office_get_noted_day (line, "looked-at");
  if (policy.reviewed > SAFEGUARD_SOME_DAY && policy.reviewed + DAYS_OF_ONE_REVIEW < policy.due)
    policy.reviewed = 0;
  g_array_append_val (line->office->records->policies, policy);

  return TRUE;
}

static gboolean
read_feedback (SafeguardOfficeLine *line, gpointer data)
{
  SafeguardYearFeedback feedback
      = {safeguard_office_place (line, NULL),         safeguard_office_get_text (line, "who"),
         safeguard_office_get_text (line, "how"),     safeguard_office_get_text (line, "said"),
         safeguard_office_get_text (line, "changed"), safeguard_office_get_day (line, "day", NULL)};

  g_array_append_val (line->office->records->feedback, feedback);

  return TRUE;
}

static const char **
read_voters (const SafeguardOfficeLine *line, const char *field)
{
  const char *text = safeguard_office_get (line, field);

  /* A number is a count of votes, and names nobody. */
  return *text != '\0' && !safeguard_office_is_number (text)
             ? safeguard_office_name_agencies (line->office, text)
             : NULL;
}

static gboolean
read_decision (SafeguardOfficeLine *line, gpointer data)
{
  SafeguardOffice *self = line->office;
  SafeguardYearDecision decision = {safeguard_office_place (line, NULL),
                                    safeguard_office_get_ref (line),
                                    safeguard_office_get_title (line),
                                    safeguard_office_get_group (line),
                                    safeguard_office_get_text (line, "by"),
                                    read_voters (line, "for"),
                                    read_voters (line, "against"),
                                    read_voters (line, "abstained"),
                                    safeguard_office_get_day (line, "day", NULL)};
  const SafeguardYearMeeting *meeting
      = safeguard_office_find_meeting (self, safeguard_office_get (line, "meeting"));

  if (decision.title == NULL && decision.ref == NULL)
    return safeguard_office_lacks (line, "title", "decision");
  if (decision.day == 0)
    decision.day = meeting != NULL ? meeting->day : safeguard_office_get_day_above (line);
  if (meeting == NULL)
    meeting = safeguard_office_find_meeting_on (self, decision.day);
  if (decision.group == NULL && meeting != NULL)
    decision.group = meeting->group;
  safeguard_office_use_meetings (line, decision.group);
  line->days.after = decision.day;
  decision.again = safeguard_office_get_day (line, "again", NULL);
  g_array_append_val (self->records->decisions, decision);

  return TRUE;
}

static gboolean
read_item (SafeguardOfficeLine *line, gpointer data)
{
  SafeguardYearItem item
      = {safeguard_office_place (line, NULL), safeguard_office_get_text (line, "title"),
         safeguard_office_get_group (line), safeguard_office_get_agency (line, "by"),
         safeguard_office_read_purpose (safeguard_office_get (line, "purpose"))};
  const char *when = safeguard_office_get (line, "day");
  const SafeguardYearMeeting *meeting = safeguard_office_find_meeting (line->office, when);

  if (item.title == NULL)
    return safeguard_office_lacks (line, "title", "item");
  if (item.purpose == NULL)
    item.purpose = safeguard_office_get_text (line, "purpose");
  if (item.group == NULL)
    item.group
        = meeting != NULL ? meeting->group : safeguard_office_find_group (line->office, when);
  safeguard_office_use_meetings (line, item.group);
  /* A month, in a forward plan, is the meeting of that month. */
  item.day
      = meeting != NULL || safeguard_office_get_held_day (line->days.held, when) != 0
                || !safeguard_office_is_day (line->days.held, when)
            ? safeguard_office_get_day (line, "day", NULL)
            : safeguard_office_read_day (safeguard_office_print (line->office, "%s meeting", when),
                                         &line->days, NULL);
  if (item.day == 0)
    item.day = safeguard_office_get_day_above (line);
  g_array_append_val (line->office->records->items, item);

  return TRUE;
}

static gboolean
read_about (SafeguardOfficeLine *line, gpointer data)
{
  if (safeguard_office_says ("partnership", safeguard_office_get (line, "item")))
    {
      line->office->records->partnership = safeguard_office_get_text (line, "value");
      line->office->records->partnership_file = safeguard_office_place (line, NULL).file;
    }

  return TRUE;
}

void
safeguard_office_read_logs (SafeguardOffice *self)
{
  static const struct
  {
    const char *kind;
    SafeguardOfficeRead read;
  } logs[] = {{"about", read_about},     {"audits", read_audit},      {"disputes", read_dispute},
              {"policies", read_policy}, {"feedback", read_feedback}, {"decisions", read_decision},
              {"forward", read_item}};

  for (guint i = 0; i < G_N_ELEMENTS (logs); i++)
    safeguard_office_each (self, logs[i].kind, logs[i].read, NULL);
  safeguard_office_read_incidents (self);
}
