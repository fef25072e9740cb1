/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Serious incidents in the tables and the summary. */
#include "safeguard-year-area-records-private.h"
#include "safeguard-year-missed-private.h"

gboolean
safeguard_year_asks_for_incidents (const SafeguardYearAsked *asked)
{
  return safeguard_year_asks_for_partnership (asked)
         && (asked->owner == NULL || safeguard_year_asks_for_partner (asked));
}

static void
put_step (SafeguardListing *listing, const SafeguardYearStep *step)
{
  const char *timing = safeguard_year_timing_to_text (step->timing);
  /* The short table leaves out the note. */
  g_autofree char *text = g_strconcat (timing != NULL ? timing : "",
                                       step->is_assumed ? " (due date assumed)" : NULL, NULL);

  safeguard_listing_put_day (listing, step->due);
  safeguard_listing_put_day (listing, step->done);
  safeguard_listing_put_text (listing, timing != NULL ? text : NULL);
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
      {"occurred", "Date of incident", SAFEGUARD_COLUMN_DAY},
      {"rapid_review_meeting", "Rapid review meeting", SAFEGUARD_COLUMN_DAY},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new ("incidents", "Serious incidents", columns);
  const GArray *incidents = asked->records->incidents;
  guint n = safeguard_year_asks_for_incidents (asked) ? incidents->len : 0;

  for (guint i = 0; i < n; i++)
    {
      const SafeguardYearIncident *incident = &g_array_index (incidents, SafeguardYearIncident, i);
      SafeguardYearIncidentJudged judged;

      if (!safeguard_year_judge_incident (asked, incident, &judged))
        continue;
      safeguard_listing_put_text (listing, incident->ref);
      safeguard_year_put_past_day (listing, incident->known, asked->on);
      put_step (listing, &judged.notification);
      put_step (listing, &judged.rapid_review);
      put_step (listing, &judged.local_review);
      safeguard_listing_put_text (listing, judged.note);
      safeguard_listing_put_day (listing, incident->occurred);
      safeguard_listing_put_day (listing, incident->meeting);
      safeguard_year_put_place (listing, &incident->at);
      g_free (judged.note);
    }

  return listing;
}

gboolean
safeguard_year_incident_is_finished (const SafeguardYearIncident *incident, SafeguardDayNumber on)
{
  return safeguard_year_has_come (incident->notified, on)
         && safeguard_year_has_come (incident->rapid_review, on)
         && (safeguard_year_has_come (incident->published, on)
             || (!incident->has_local_review && incident->review_due == 0));
}

void
safeguard_year_add_due_incidents (const SafeguardYearAsked *asked, GArray *owed)
{
  const GArray *incidents = asked->records->incidents;
  guint n = safeguard_year_asks_for_incidents (asked) ? incidents->len : 0;

  for (guint i = 0; i < n; i++)
    {
      const SafeguardYearIncident *incident = &g_array_index (incidents, SafeguardYearIncident, i);
      SafeguardYearIncidentJudged judged;

      if (incident->record != NULL || safeguard_year_incident_is_finished (incident, asked->on)
          || !safeguard_year_judge_incident (asked, incident, &judged))
        continue;

      const SafeguardYearStep *steps[]
          = {&judged.notification, &judged.rapid_review, &judged.local_review};

      for (guint step = 0; step < G_N_ELEMENTS (steps); step++)
        safeguard_year_add_due_step (owed, safeguard_year_describe_incident_step (incident, step),
                                     steps[step]);
      g_free (judged.note);
    }
}

void
safeguard_year_report_incident_gaps (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);
  const GArray *incidents = asked->records->incidents;
  guint n = safeguard_year_asks_for_incidents (asked) ? incidents->len : 0;

  for (guint i = 0; i < n; i++)
    {
      const SafeguardYearIncident *incident = &g_array_index (incidents, SafeguardYearIncident, i);
      SafeguardYearIncidentJudged judged;

      if (incident->record != NULL || safeguard_year_incident_is_finished (incident, asked->on)
          || !safeguard_year_judge_incident (asked, incident, &judged))
        continue;

      const SafeguardYearStep *steps[]
          = {&judged.notification, &judged.rapid_review, &judged.local_review};

      for (guint step = 0; step < G_N_ELEMENTS (steps); step++)
        if (steps[step]->may_be_overdue)
          g_ptr_array_add (texts, g_strdup_printf ("%s of %s", safeguard_timed_step_get_name (step),
                                                   safeguard_year_name (incident->ref, NULL)));
      g_free (judged.note);
    }
  safeguard_year_report_some (lines, "May be overdue, but a date is not recorded", texts);
}
