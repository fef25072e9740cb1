/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-rows-private.h"

/* Days that can be read and cannot be right. Of two that cannot both be, each is counted as it
 * stands: which is wrong, only the council knows. */

typedef struct
{
  SafeguardCaseField first, then;
  const char *rule; /* of the Department for Education; NULL: it has none */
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
tell (SafeguardCaseRows *self,
      const SafeguardCaseSpot *spot,
      SafeguardCaseField field,
      SafeguardCaseCost cost,
      const char *where)
{
  g_autofree char *message
      = g_strconcat (safeguard_case_field_get_name (field), " is ", where, NULL);

  safeguard_case_rows_tell (self, spot, field, cost, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, message);
}

/* --- one day */

/* Of these a day long ago is told: what follows is overdue for as long. */
static const guint64 beginnings = SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_REFERRAL)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_ASSESSMENT)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_NEED_PLAN)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_ENQUIRY)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_PLAN)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_CARE)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_CARE_EPISODE)
                                  | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_PLACEMENT);

/* An appointment may stand in a list before it is kept. */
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
      tell (self, spot, field, SAFEGUARD_CASE_COSTS_VALUE, "in the future, so it is ignored");
      self->has_later = TRUE;
      frame->days[field] = 0;
    }
  /* A return tells of one year, and a table of any. */
  else if (spot->row == 0 && self->year_end != 0 && day > self->year_end)
    tell (self, spot, field, SAFEGUARD_CASE_COSTS_VALUE,
          "after the end of the year that the file covers, so it is ignored");
  else if (day < self->first_day && (beginnings & SAFEGUARD_CASE_BIT (field)) != 0)
    tell (self, spot, field, SAFEGUARD_CASE_COSTS_NOTHING, "before 1980. It is used as recorded");
}

static void
check_days (SafeguardCaseRows *self, SafeguardCaseFrame *frame, const SafeguardCaseSpot *spot)
{
  guint64 left = frame->has & (SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_REFERENCE_DAY) - 1);

  /* It has few of them. */
  for (; left != 0; left &= left - 1)
    {
      SafeguardCaseField field = (SafeguardCaseField)__builtin_ctzll (left);

      if (safeguard_case_frame_get (frame, field) != 0
          && safeguard_case_field_says (field) == SAFEGUARD_CASE_SAYS_DAY)
        check_day (self, frame, spot, field);
    }
}

/* --- one after another */

/* @then comes before what it has to follow. Some systems write 1 January 1900 where they know no
 * day: what ended then has not ended. */
static void
tell_order (SafeguardCaseRows *self,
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
      safeguard_case_rows_tell_wrong (self, spot, order->then, SAFEGUARD_CASE_COSTS_NOTHING,
                                      SAFEGUARD_ERROR_IMPOSSIBLE_DATE,
                                      (SafeguardCaseWrong){order->rule, message});
      return;
    }
  tell (self, spot, order->then, SAFEGUARD_CASE_COSTS_VALUE,
        "before 1980, so it is treated as not recorded");
  frame->days[order->then] = 0;
}

/* Why an episode of care ended, without the day, or the day without the reason. */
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
  safeguard_case_rows_tell_wrong (self, spot, SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED,
                                  SAFEGUARD_CASE_COSTS_NOTHING, SAFEGUARD_ERROR_MISSING_KEY,
                                  (SafeguardCaseWrong){"148", message});
}

#define BIT(field) SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_##field)

/* A row of a table that has what follows upon a day, and an empty cell for that. */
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
        safeguard_case_rows_tell_missing (self, spot, starts[i].start);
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
  /* A day that cannot be was told of. */
  if (spot->row != 0 && self->told_line != spot->line)
    check_starts (self, frame, spot);
  check_end_of_episode (self, frame, spot);
  for (guint i = 0; i < G_N_ELEMENTS (orders); i++)
    {
      SafeguardDayNumber then = safeguard_case_frame_get (frame, orders[i].then);
      SafeguardDayNumber first = safeguard_case_frame_get (frame, orders[i].first);

      if (first == 0)
        first = safeguard_case_frame_get (around, orders[i].first);
      if (then != 0 && then < first)
        tell_order (self, frame, spot, &orders[i]);
    }
}
