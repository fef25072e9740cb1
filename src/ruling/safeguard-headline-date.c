/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Describes the date that a summary's headline is about, and the time that is left. */
#include "safeguard-headline-date-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-list-private.h"
#include "safeguard-summary-step-private.h"

/* In the timescale's own days, which may be working days. */
#define MAX_DAYS_LEFT_IF_NEAR 2

void
safeguard_headline_date_set (SafeguardSummaryParts *summary,
                             SafeguardDayNumber day,
                             gboolean is_suggested,
                             const SafeguardClock *clock,
                             SafeguardDayNumber today)
{
  if (summary->steps->len == 0)
    return;

  SafeguardHeadlineDate *self = &SAFEGUARD_SUMMARY_STEP (summary->steps->pdata[0])->headline_date;

  self->day = day;
  self->is_suggested = is_suggested;
  self->has_passed = day < today;
  if (clock == NULL || clock->dates.due.day != day || clock->left == NULL)
    return;

  /* Any other text is complete, such as "due today" or "paused with 3 days left". */
  gboolean is_amount = clock->state == SAFEGUARD_CLOCK_STATE_RUNNING && clock->slack > 0;

  self->left = g_strconcat (clock->left, is_amount ? " left" : NULL, NULL);
  self->is_near = clock->dates.due.has_time || clock->slack <= MAX_DAYS_LEFT_IF_NEAR;
}

void
safeguard_headline_date_write (GListModel *steps, SafeguardJson *json)
{
  const SafeguardSummaryStep *first = safeguard_list_peek (steps, 0);

  if (first == NULL || first->headline_date.day == 0)
    return;

  const SafeguardHeadlineDate *self = &first->headline_date;
  g_autofree char *date = safeguard_day_number_to_iso (self->day);
  const char *state = self->has_passed ? "passed" : self->is_near ? "near" : "later";

  safeguard_json_set_name (json, "due");
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "date", date);
  safeguard_json_add_boolean (json, "suggested", self->is_suggested);
  safeguard_json_add_text (json, "state", state);
  safeguard_json_add_text (json, "left", self->left);
  safeguard_json_end_object (json);
}
