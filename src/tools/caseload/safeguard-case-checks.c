/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks for dates that are readable but cannot be right. If two dates conflict, both are used as
 * recorded, because only the council knows which is wrong. */
#include "safeguard-case-rows-private.h"

typedef struct
{
  SafeguardCaseField first, then;
  const char *rule; /* the Department for Education's number, or NULL */
} Order;

static const Order orders[] = {
    {SAFEGUARD_CASE_FIELD_REFERRAL, SAFEGUARD_CASE_FIELD_CLOSURE, "8630"},
    {SAFEGUARD_CASE_FIELD_REFERRAL, SAFEGUARD_CASE_FIELD_ASSESSMENT, "1103"},
    {SAFEGUARD_CASE_FIELD_REFERRAL, SAFEGUARD_CASE_FIELD_ENQUIRY, "2889"},
    {SAFEGUARD_CASE_FIELD_REFERRAL, SAFEGUARD_CASE_FIELD_CONFERENCE, "1104"},
    {SAFEGUARD_CASE_FIELD_REFERRAL, SAFEGUARD_CASE_FIELD_PLAN, "1105"},
    {SAFEGUARD_CASE_FIELD_ASSESSMENT, SAFEGUARD_CASE_FIELD_ASSESSMENT_COMPLETED, "8608"},
    {SAFEGUARD_CASE_FIELD_NEED_PLAN, SAFEGUARD_CASE_FIELD_NEED_PLAN_ENDED, "4011"},
    {SAFEGUARD_CASE_FIELD_ENQUIRY, SAFEGUARD_CASE_FIELD_CONFERENCE, "8615"},
    {SAFEGUARD_CASE_FIELD_PLAN, SAFEGUARD_CASE_FIELD_PLAN_REVIEW, "8841"},
    {SAFEGUARD_CASE_FIELD_PLAN, SAFEGUARD_CASE_FIELD_PLAN_ENDED, "8925"},
    {SAFEGUARD_CASE_FIELD_CARE, SAFEGUARD_CASE_FIELD_CARE_ENDED, NULL},
    {SAFEGUARD_CASE_FIELD_CARE_EPISODE, SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED, "356"},
    {SAFEGUARD_CASE_FIELD_REFERRAL, SAFEGUARD_CASE_FIELD_NEED_PLAN, "4015"},
};

static void
report (SafeguardCaseRows *self,
        const SafeguardCaseSpot *spot,
        SafeguardCaseField field,
        SafeguardCaseCost cost,
        const char *where)
{
  g_autofree char *message
      = g_strconcat (safeguard_case_field_get_name (field), " is ", where, NULL);

  safeguard_case_rows_report (self, spot, field, cost, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, message);
}

/* --- one date */

/* A very old date in these fields is reported, because it would make later work long overdue. */
static const guint64 beginnings = SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_REFERRAL)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_ASSESSMENT)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_NEED_PLAN)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_ENQUIRY)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_PLAN)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_CARE)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_CARE_EPISODE)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_PLACEMENT);

/* A list may include an appointment that has not happened yet. */
#define DAYS_AHEAD 366

static gboolean
is_appointment (SafeguardCaseField field)
{
  return field == SAFEGUARD_CASE_FIELD_CONFERENCE || field == SAFEGUARD_CASE_FIELD_PLAN_REVIEW
         || field == SAFEGUARD_CASE_FIELD_CARE_REVIEW;
}

static void
check_day (SafeguardCaseRows *self,
           SafeguardCaseFrame *frame,
           const SafeguardCaseSpot *spot,
           SafeguardCaseField field)
{
  SafeguardDayNumber day = frame->days[field];
  SafeguardDayNumber last = self->today + (is_appointment (field) ? DAYS_AHEAD : 0);

  if (self->today != 0 && day > last)
    {
      report (self, spot, field, SAFEGUARD_CASE_COSTS_VALUE, "in the future, so it is ignored");
      safeguard_case_rows_count_unread_start (self, spot, field);
      self->has_later = TRUE;
      frame->days[field] = 0;
    }
  /* A return covers one year, but a table can cover any. */
  else if (spot->row == 0 && self->year_end != 0 && day > self->year_end)
    report (self, spot, field, SAFEGUARD_CASE_COSTS_VALUE,
            "after the end of the year that the file covers, so it is ignored");
  else if (day < self->first_day && (beginnings & SAFEGUARD_CASE_BIT (field)) != 0)
    report (self, spot, field, SAFEGUARD_CASE_COSTS_NOTHING, "before 1980. It is used as recorded");
}

static void
check_days (SafeguardCaseRows *self, SafeguardCaseFrame *frame, const SafeguardCaseSpot *spot)
{
  guint64 left = frame->has & (SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_REFERENCE_DAY) - 1);

  /* A frame has few fields, so visit only the bits that are set. */
  for (; left != 0; left &= left - 1)
    {
      SafeguardCaseField field = (SafeguardCaseField)__builtin_ctzll (left);

      if (safeguard_case_frame_get (frame, field) != 0
          && safeguard_case_field_says (field) == SAFEGUARD_CASE_SAYS_DAY)
        check_day (self, frame, spot, field);
    }
}

/* --- the order of dates */

/* Reports that @then is before the date that it must follow. Some systems write 1 January 1900 for
 * a missing date, so such an end date is ignored. */
static void
report_order (SafeguardCaseRows *self,
              SafeguardCaseFrame *frame,
              const SafeguardCaseSpot *spot,
              const Order *order)
{
  g_autofree char *message = g_strdup_printf ("%s is before %s. It is used as recorded",
                                              safeguard_case_field_get_name (order->then),
                                              safeguard_case_field_get_name (order->first));

  if (frame->days[order->then] >= self->first_day
      || (beginnings & SAFEGUARD_CASE_BIT (order->then)) != 0)
    {
      safeguard_case_rows_report_wrong (self, spot, order->then, SAFEGUARD_CASE_COSTS_NOTHING,
                                        SAFEGUARD_ERROR_IMPOSSIBLE_DATE,
                                        (SafeguardCaseWrong){order->rule, message});
      return;
    }
  report (self, spot, order->then, SAFEGUARD_CASE_COSTS_VALUE,
          "before 1980, so it is treated as not recorded");
  frame->days[order->then] = 0;
}

/* Reports an episode of care that has a reason for ending but no date, or a date but no reason. */
static void
check_end_of_episode (SafeguardCaseRows *self,
                      const SafeguardCaseFrame *frame,
                      const SafeguardCaseSpot *spot)
{
  const guint64 both = SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED)
                       | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED_WITH);
  gboolean has_reason = (frame->has & both) == both && frame->codes[1][0] != '\0';
  const char *message = has_reason ? "an episode of care has a reason for ending but no end date, "
                                     "so it is treated as ongoing"
                                   : "an episode of care has an end date but no reason for ending, "
                                     "so the child is treated as still looked after";

  if ((frame->has & both) != both
      || has_reason
             == (safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED) != 0))
    return;
  safeguard_case_rows_report_wrong (self, spot, SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED,
                                    SAFEGUARD_CASE_COSTS_NOTHING, SAFEGUARD_ERROR_MISSING_KEY,
                                    (SafeguardCaseWrong){"148", message});
}

#define BIT(field) SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_##field)

/* Reports a row that has later events but an empty start date. */
static void
check_starts (SafeguardCaseRows *self,
              const SafeguardCaseFrame *frame,
              const SafeguardCaseSpot *spot)
{
  static const struct
  {
    SafeguardCaseField start;
    guint64 follows;
  } starts[] = {
      {SAFEGUARD_CASE_FIELD_PLAN, BIT (PLAN_REVIEW) | BIT (LATEST_PLAN_REVIEW) | BIT (PLAN_ENDED)},
      {SAFEGUARD_CASE_FIELD_CARE, BIT (CARE_REVIEW) | BIT (LATEST_CARE_REVIEW) | BIT (LATEST_VISIT)
                                      | BIT (PLACEMENT) | BIT (CARE_ENDED)},
      {SAFEGUARD_CASE_FIELD_CARE_EPISODE, BIT (CARE_EPISODE_ENDED)},
  };

  for (guint i = 0; i < G_N_ELEMENTS (starts); i++)
    {
      gboolean follows = FALSE;

      if (!safeguard_case_frame_has (frame, starts[i].start) || frame->days[starts[i].start] != 0)
        continue;
      for (guint j = 0; j < SAFEGUARD_CASE_N_FIELDS; j++)
        follows |= (starts[i].follows & SAFEGUARD_CASE_BIT (j)) != 0
                   && safeguard_case_frame_get (frame, j) != 0;
      if (follows)
        safeguard_case_rows_report_missing (self, spot, starts[i].start);
    }
}

void
safeguard_case_rows_check_frame (SafeguardCaseRows *self,
                                 SafeguardCaseFrame *frame,
                                 const SafeguardCaseFrame *around,
                                 const SafeguardCaseSpot *spot)
{
  self->spot = *spot;
  check_days (self, frame, spot);
  /* An impossible date has already been reported. */
  if (spot->row != 0 && self->error_line != spot->line)
    check_starts (self, frame, spot);
  check_end_of_episode (self, frame, spot);
  for (guint i = 0; i < G_N_ELEMENTS (orders); i++)
    {
      SafeguardDayNumber then = safeguard_case_frame_get (frame, orders[i].then);
      SafeguardDayNumber first = safeguard_case_frame_get (frame, orders[i].first);

      if (first == 0)
        first = safeguard_case_frame_get (around, orders[i].first);
      if (then != 0 && then < first)
        report_order (self, frame, spot, &orders[i]);
    }
}
