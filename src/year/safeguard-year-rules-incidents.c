/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-rules-private.h"

#include "safeguard-list-private.h"

/* Serious incidents, as the reviews room follows them. */

#define PUBLISH "Publish the local review"

static SafeguardDayNumber
day_by (SafeguardDayNumber day, SafeguardDayNumber on)
{
  return day > SAFEGUARD_SOME_DAY && day <= on ? day : 0;
}

/* The national duties hold where what is named, such as a region, has no rules of reviews. */
static SafeguardPolicy *
find_policy (const SafeguardYearAsked *asked, SafeguardDayNumber day, GError **error)
{
  g_autoptr (SafeguardPolicy) policy = safeguard_year_get_policy (asked, day, NULL);
  SafeguardYearAsked national = *asked;

  if (policy != NULL && safeguard_policy_get_reviews (policy, NULL) != NULL)
    return g_steal_pointer (&policy);
  national.area = NULL;

  return safeguard_year_get_policy (&national, day, error);
}

/* A rapid review that is finished has been sent, and has decided on the local review. */
static SafeguardRuling *
follow (const SafeguardYearAsked *asked,
        SafeguardPolicy *policy,
        const SafeguardYearIncident *incident,
        GError **error)
{
  const struct
  {
    const char *type;
    SafeguardDayNumber day;
  } events[] = {
      {"authority-aware", incident->known},
      {"notification-sent", incident->notified},
      {"rapid-review-sent", incident->rapid_review},
      {"local-review-decided", incident->has_local_review ? incident->rapid_review : 0},
      {"local-review-published", incident->published},
  };
  SafeguardReviews *reviews = safeguard_policy_get_reviews (policy, error);
  g_autoptr (SafeguardReview) review
      = reviews != NULL ? safeguard_review_new (reviews, "incident", NULL, error) : NULL;
  g_autoptr (GDateTime) at = safeguard_year_get_moment (asked);

  if (review == NULL)
    return NULL;
  for (guint i = 0; i < G_N_ELEMENTS (events); i++)
    if (day_by (events[i].day, asked->on) != 0
        && !safeguard_year_append_event (review, events[i].type, events[i].day, NULL, NULL, error))
      return NULL;

  return (SafeguardRuling *)safeguard_reviews_follow_at (reviews, review, at, error);
}

/* @went_on: the sheet tells of something later, so an empty cell is a day that nobody wrote down.
 */
static SafeguardYearStep
read_step (SafeguardRuling *ruling,
           const char *id,
           SafeguardDayNumber done,
           gboolean went_on,
           SafeguardDayNumber on)
{
  g_autoptr (GListModel) clocks = ruling != NULL ? safeguard_ruling_get_clocks (ruling) : NULL;
  SafeguardYearStep step = {SAFEGUARD_YEAR_TIMING_NONE};

  for (guint i = 0; clocks != NULL && i < g_list_model_get_n_items (clocks); i++)
    if (strcmp (safeguard_clock_get_id (safeguard_list_peek (clocks, i)), id) == 0)
      step = safeguard_year_step_of_clock (safeguard_list_peek (clocks, i));
  step.done = day_by (done, on);
  if (ruling == NULL || done == SAFEGUARD_SOME_DAY || (done == 0 && went_on)
      || (step.done != 0 && step.due == 0))
    step.timing = SAFEGUARD_YEAR_TIMING_NOT_KNOWN;

  return step;
}

/* The office's own day stands. The rules count from the decision, whose day no sheet has: it may
 * have come after the rapid review, so their day alone makes nobody late. (transfer full): a note
 */
static char *
settle_local_review (const SafeguardYearIncident *incident,
                     SafeguardDayNumber on,
                     SafeguardYearStep *step)
{
  SafeguardDayNumber by_rules = step->due, own = incident->review_due;
  g_autofree char *day = by_rules != 0 ? safeguard_day_number_to_text (by_rules) : NULL;

  if (own <= SAFEGUARD_SOME_DAY)
    {
      if (step->timing == SAFEGUARD_YEAR_TIMING_LATE
          || step->timing == SAFEGUARD_YEAR_TIMING_DONE_LATE || by_rules == 0)
        step->timing = SAFEGUARD_YEAR_TIMING_NOT_KNOWN;
      return day != NULL ? g_strdup ("the due date of the local review is counted from the rapid "
                                     "review, because the date of the decision is not recorded")
                         : NULL;
    }
  step->due = own;
  if (step->done != 0)
    step->timing
        = step->done <= own ? SAFEGUARD_YEAR_TIMING_IN_TIME : SAFEGUARD_YEAR_TIMING_DONE_LATE;
  else if (incident->published != SAFEGUARD_SOME_DAY)
    step->timing = own < on ? SAFEGUARD_YEAR_TIMING_LATE : SAFEGUARD_YEAR_TIMING_DUE;

  return day != NULL && by_rules < own
             ? g_strdup_printf ("if the decision was made at the rapid review, the local review is "
                                "due on %s under the rules",
                                day)
             : NULL;
}

gboolean
safeguard_year_judge_incident (const SafeguardYearAsked *asked,
                               const SafeguardYearIncident *incident,
                               SafeguardYearIncidentJudged *out)
{
  SafeguardDayNumber on = asked->on;
  SafeguardDayNumber first = incident->known > SAFEGUARD_SOME_DAY      ? incident->known
                             : incident->notified > SAFEGUARD_SOME_DAY ? incident->notified
                                                                       : incident->rapid_review;

  if (first > on)
    return FALSE;

  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) policy = find_policy (asked, first, &error);
  g_autoptr (SafeguardRuling) ruling
      = policy != NULL ? follow (asked, policy, incident, &error) : NULL;
  gboolean has_review
      = incident->has_local_review || incident->published != 0 || incident->review_due != 0;
  gboolean is_decided = has_review || g_strcmp0 (incident->decision, "No further review") == 0;

  *out = (SafeguardYearIncidentJudged){
      .notification = read_step (ruling, "notify-panel", incident->notified,
                                 is_decided || incident->rapid_review != 0 || first == 0, on),
      .rapid_review = read_step (ruling, "rapid-review", incident->rapid_review, is_decided, on),
  };
  out->days_to_notify
      = safeguard_year_count_working_days (policy, incident->known, out->notification.done);
  out->days_to_review
      = safeguard_year_count_working_days (policy, incident->notified, out->rapid_review.done);
  if (has_review && incident->rapid_review <= on)
    {
      out->local_review
          = read_step (ruling, "publish-local-review", incident->published, FALSE, on);
      out->note = settle_local_review (incident, on, &out->local_review);
    }
  if (error != NULL)
    {
      g_free (out->note);
      out->note = g_strdup (safeguard_year_say_why (error));
    }

  return TRUE;
}

/* They are the business of the three safeguarding partners. */
static gboolean
is_asked_for (const SafeguardYearAsked *asked)
{
  return safeguard_year_asks_for_partnership (asked)
         && (asked->owner == NULL || safeguard_year_is_statutory (asked->records, asked->owner));
}

static void
put_step (SafeguardListing *listing, const SafeguardYearStep *step)
{
  safeguard_listing_put_day (listing, step->due);
  safeguard_listing_put_day (listing, step->done);
  safeguard_listing_put_text (listing, safeguard_year_timing_to_text (step->timing));
}

SafeguardListing *
safeguard_year_list_incidents (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"ref", "Ref", SAFEGUARD_COLUMN_TEXT},
      {"known", "Became known", SAFEGUARD_COLUMN_DAY},
      {"notification_due", "Notify by", SAFEGUARD_COLUMN_DAY},
      {"notified", "Notified", SAFEGUARD_COLUMN_DAY},
      {"notification", "Notification", SAFEGUARD_COLUMN_TEXT},
      {"rapid_review_due", "Rapid review by", SAFEGUARD_COLUMN_DAY},
      {"rapid_review_finished", "Finished", SAFEGUARD_COLUMN_DAY},
      {"rapid_review", "Rapid review", SAFEGUARD_COLUMN_TEXT},
      {"local_review_due", "Publish by", SAFEGUARD_COLUMN_DAY},
      {"published", "Published", SAFEGUARD_COLUMN_DAY},
      {"local_review", "Local review", SAFEGUARD_COLUMN_TEXT},
      {"note", "Note", SAFEGUARD_COLUMN_TEXT},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new ("incidents", "Serious incidents", columns);
  const GArray *incidents = asked->records->incidents;
  guint n = is_asked_for (asked) ? incidents->len : 0;

  for (guint i = 0; i < n; i++)
    {
      const SafeguardYearIncident *incident = &g_array_index (incidents, SafeguardYearIncident, i);
      SafeguardYearIncidentJudged judged;

      if (!safeguard_year_judge_incident (asked, incident, &judged))
        continue;
      safeguard_listing_put_text (listing, incident->ref);
      safeguard_listing_put_day (listing, day_by (incident->known, asked->on));
      put_step (listing, &judged.notification);
      put_step (listing, &judged.rapid_review);
      put_step (listing, &judged.local_review);
      safeguard_listing_put_text (listing, judged.note);
      safeguard_year_put_place (listing, &incident->at);
      g_free (judged.note);
    }

  return listing;
}

void
safeguard_year_owe_incidents (const SafeguardYearAsked *asked, GArray *owed)
{
  const GArray *incidents = asked->records->incidents;
  guint n = is_asked_for (asked) ? incidents->len : 0;

  for (guint i = 0; i < n; i++)
    {
      const SafeguardYearIncident *incident = &g_array_index (incidents, SafeguardYearIncident, i);
      SafeguardYearIncidentJudged judged;

      if (!safeguard_year_judge_incident (asked, incident, &judged))
        continue;
      safeguard_year_owe (owed,
                          (SafeguardYearOwed){"incident", incident->ref,
                                              "Notify the national panel", "Local authority",
                                              &incident->at, .is_urgent = TRUE},
                          &judged.notification);
      safeguard_year_owe (owed,
                          (SafeguardYearOwed){"incident", incident->ref, "Send the rapid review",
                                              "Safeguarding partners", &incident->at,
                                              .is_urgent = TRUE},
                          &judged.rapid_review);
      safeguard_year_owe (owed,
                          (SafeguardYearOwed){"incident", incident->ref, PUBLISH,
                                              "Safeguarding partners", &incident->at},
                          &judged.local_review);
      g_free (judged.note);
    }
}
