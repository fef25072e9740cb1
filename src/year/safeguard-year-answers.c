/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-rules-private.h"

#include <string.h>

#include "safeguard-ledger-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-summary-lines-private.h"

/* In the order of the first screen and of the page. */
static const SafeguardYearSubject subjects[] = {
    {"late", safeguard_year_list_late, NULL, safeguard_year_tell_late, "kind group", FALSE},
    {"agenda", safeguard_year_list_agenda, safeguard_year_write_agenda,
     safeguard_year_tell_next_meeting, NULL, TRUE},
    {"actions", safeguard_year_list_actions, safeguard_year_write_actions, NULL,
     "group source priority raised", TRUE},
    {"figures", safeguard_year_list_figures, safeguard_year_write_figures,
     safeguard_year_tell_figures, "agency quarter kind last_quarter last_year", TRUE},
    {"risks", safeguard_year_list_risks, safeguard_year_write_risks, safeguard_year_tell_risks,
     "owner likelihood impact typed_score score_before mitigation reviewed", TRUE},
    {"attendance", safeguard_year_list_attendance, safeguard_year_write_attendance, NULL,
     "deputies apologies", TRUE},
    {"training", safeguard_year_list_training, NULL, NULL,
     "booked learners confidence_before confidence_after asked_later answered changed", FALSE},
    {"audits", safeguard_year_list_audits, NULL, NULL, "kind group done report_due reported asked",
     TRUE},
    {"incidents", safeguard_year_list_incidents, NULL, NULL,
     "known notified rapid_review_finished published note", TRUE},
    {"disputes", safeguard_year_list_disputes, NULL, NULL, "stage settled note", TRUE},
    {"meetings", safeguard_year_list_meetings, NULL, NULL, "ref present expected", FALSE},
    {"decisions", safeguard_year_list_decisions, NULL, NULL, "group again", FALSE},
    {"fund", safeguard_year_list_fund, NULL, NULL, NULL, TRUE},
    {"statement", safeguard_year_list_statement, NULL, NULL, "note", FALSE},
    {"limits", safeguard_year_list_limits, NULL, safeguard_year_tell_limits, NULL, FALSE},
    {"expected-attendance", safeguard_year_list_expected_attendance, NULL,
     safeguard_year_tell_expected_attendance, NULL, TRUE},
    {"duties", safeguard_year_list_duties, NULL, NULL, NULL, FALSE},
    {"faults", safeguard_year_list_faults, safeguard_year_write_faults, safeguard_year_tell_faults,
     NULL, FALSE},
    {NULL},
};

const SafeguardYearSubject *
safeguard_year_get_subjects (void)
{
  return subjects;
}

const char *const *
safeguard_year_get_table_names (void)
{
  static const char *names[G_N_ELEMENTS (subjects)];
  static gsize is_filled = 0;

  if (g_once_init_enter (&is_filled))
    {
      for (guint i = 0; i < G_N_ELEMENTS (subjects); i++)
        names[i] = subjects[i].name;
      g_once_init_leave (&is_filled, 1);
    }

  return names;
}

const SafeguardYearSubject *
safeguard_year_find_subject (const char *name, GError **error)
{
  for (const SafeguardYearSubject *subject = subjects; subject->name != NULL; subject++)
    if (g_ascii_strcasecmp (subject->name, name) == 0)
      return subject;

  g_autofree char *all = g_strjoinv (", ", (char **)safeguard_year_get_table_names ());

  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_KEY, NULL,
                       safeguard_nearest (name, safeguard_year_get_table_names ()),
                       "a year has no table of that name; it has %s", all);

  return NULL;
}

SafeguardListing *
safeguard_year_list (const SafeguardYearAsked *asked, const char *name, GError **error)
{
  const SafeguardYearSubject *subject = safeguard_year_find_subject (name, error);

  return subject != NULL ? subject->list (asked) : NULL;
}

SafeguardListing *
safeguard_year_list_briefly (const SafeguardYearAsked *asked, const SafeguardYearSubject *subject)
{
  SafeguardListing *listing = subject->list (asked);
  g_auto (GStrv) details = g_strsplit (subject->details != NULL ? subject->details : "", " ", -1);

  for (guint i = 0; details[i] != NULL; i++)
    safeguard_listing_leave_out (listing, details[i]);
  safeguard_listing_leave_out (listing, "place");

  return listing;
}

void
safeguard_year_write (const SafeguardYearAsked *asked, SafeguardJson *builder)
{
  g_autofree char *year = asked->records->year != 0
                              ? safeguard_financial_year_to_text ((gint)asked->records->year)
                              : NULL;
  g_autoptr (GPtrArray) lines = safeguard_year_summarise (asked);

  safeguard_json_neutralise (builder);
  safeguard_summary_add_lines_to_json (lines, builder);
  safeguard_json_add_text (builder, "partnership", asked->records->partnership);
  safeguard_json_add_text (builder, "year", year);
  safeguard_json_add_day (builder, "on", asked->on);
  safeguard_json_add_text (builder, "owner", asked->owner);
  safeguard_json_add_text (builder, "group", asked->group);
  for (const SafeguardYearSubject *subject = subjects; subject->name != NULL; subject++)
    if (subject->write != NULL)
      subject->write (asked, builder);
  safeguard_json_set_name (builder, "tables");
  safeguard_json_begin_object (builder);
  for (const SafeguardYearSubject *subject = subjects; subject->name != NULL; subject++)
    {
      g_autoptr (SafeguardListing) listing = subject->list (asked);

      safeguard_json_set_name (builder, subject->name);
      safeguard_listing_write (listing, builder);
    }
  safeguard_json_end_object (builder);
}
