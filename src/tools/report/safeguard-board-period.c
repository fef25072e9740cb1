/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The quarter or month of a board paper, and whether the records cover it. */
#include "safeguard-board-private.h"

#include "safeguard-case-periods-private.h"
#include "safeguard-error-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-ledger-private.h"

constexpr guint MONTHS_IN_QUARTER = 3;

/* @first is the 1st of a month. */
static SafeguardReportPeriod
make_period (SafeguardYearlyReport *report, SafeguardDayNumber first, guint n_months)
{
  SafeguardReportPeriod period = {first, safeguard_case_add_months (first, n_months) - 1};
  guint year, month, day;

  safeguard_day_number_to_ymd (first, &year, &month, &day);
  if (n_months == 1)
    {
      period.heading = safeguard_months[month - 1];
      period.name = safeguard_report_print (report, "%s %u", period.heading, year);
      return period;
    }

  SafeguardQuarter quarter = safeguard_quarter_from_day (first);
  g_autofree char *name = safeguard_quarter_to_text (quarter);

  period.heading = safeguard_report_print (report, "Q%u", quarter.number);
  period.name = safeguard_report_print (report, "%s", name);

  return period;
}

/* Returns 0 unless @days is one month or one quarter. */
static guint
count_months (SafeguardCaseYear days)
{
  guint year, month, day;

  safeguard_day_number_to_ymd (days.from, &year, &month, &day);
  if (day != 1)
    return 0;
  if (days.to + 1 == safeguard_case_add_months (days.from, 1))
    return 1;

  return month % MONTHS_IN_QUARTER == 1
                 && days.to + 1 == safeguard_case_add_months (days.from, MONTHS_IN_QUARTER)
             ? MONTHS_IN_QUARTER
             : 0;
}

gboolean
safeguard_board_set_period (SafeguardYearlyReport *report, const char *text, GError **error)
{
  SafeguardCaseOptions options = {};
  gboolean is_read = safeguard_case_periods_parse (text, &options) == NULL;
  guint n_months
      = is_read && !options.rolling && options.months == 0 ? count_months (options.days) : 0;

  if (n_months == 0)
    {
      safeguard_error_set_with_remedy (
          error, SAFEGUARD_ERROR_WRONG_VALUE, &(SafeguardPlace){.path = "period"},
          "Give a quarter, such as \"2025-26 Q3\", or a month, such as \"October 2025\". For the "
          "yearly report, give a year instead of a period.",
          is_read ? "the period is not a quarter or a month" : "the period is not recognised");
      return FALSE;
    }
  report->period = make_period (report, options.days.from, n_months);
  report->previous = make_period (
      report, safeguard_case_find_months_before (options.days.from, n_months), n_months);
  report->year = (guint)safeguard_day_number_get_financial_year (report->period.first);

  return TRUE;
}

gboolean
safeguard_board_is_so_far (const SafeguardYearlyReport *report)
{
  return report->period.first <= report->today && report->today <= report->period.last;
}

SafeguardDayNumber
safeguard_board_get_date (const SafeguardYearlyReport *report)
{
  return MIN (report->today, report->period.last);
}

gboolean
safeguard_board_is_too_short (const SafeguardYearlyReport *report)
{
  constexpr SafeguardDayNumber longest_month = 31;

  return safeguard_board_get_date (report) < report->period.first + longest_month;
}

char *
safeguard_board_make_title (const SafeguardYearlyReport *report)
{
  return g_strdup_printf ("Board paper for %s%s", report->period.name,
                          safeguard_board_is_so_far (report) ? " so far" : "");
}

/* Whether any of @records has a known date from @first to @last. */
static gboolean
has_date (const GArray *records, gsize offset, SafeguardDayNumber first, SafeguardDayNumber last)
{
  guint size = g_array_get_element_size ((GArray *)records);

  for (guint i = 0; i < records->len; i++)
    {
      SafeguardDayNumber day
          = G_STRUCT_MEMBER (SafeguardDayNumber, records->data + (gsize)i * size, offset);

      if (day > SAFEGUARD_SOME_DAY && day >= first && day <= last)
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_board_is_covered (const GArray *records,
                            gsize offset,
                            const SafeguardReportPeriod *period)
{
  gint year = safeguard_day_number_get_financial_year (period->first);

  /* A log may be kept for each year, so rows in other years do not show that this one was given. */
  return has_date (records, offset, safeguard_financial_year_begin (year), period->last)
         && has_date (records, offset, period->first, safeguard_financial_year_end (year));
}

static gboolean
has_figures (const SafeguardYearRecords *records, const SafeguardReportPeriod *period)
{
  SafeguardQuarter quarter = safeguard_quarter_from_day (period->last);

  if (safeguard_quarter_from_day (period->last + 1).number == quarter.number)
    return FALSE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearIndicator, indicator, records->indicators)
    if (safeguard_year_indicator_get_figure (indicator, quarter).state
        >= SAFEGUARD_FIGURE_TOO_SMALL)
      return TRUE;

  return FALSE;
}

gboolean
safeguard_board_has_records (const SafeguardYearlyReport *report)
{
  const SafeguardYearRecords *all = safeguard_report_get_full_records (report);
  const struct
  {
    const GArray *records;
    gsize offset;
  } dates[] = {
      {all->meetings, offsetof (SafeguardYearMeeting, day)},
      {all->courses, offsetof (SafeguardYearCourse, day)},
      {all->entries, offsetof (SafeguardYearEntry, day)},
      {all->decisions, offsetof (SafeguardYearDecision, day)},
      {all->actions, offsetof (SafeguardYearAction, raised)},
      {all->actions, offsetof (SafeguardYearAction, due)},
      {all->actions, offsetof (SafeguardYearAction, ended)},
      {all->risks, offsetof (SafeguardYearRisk, opened)},
      {all->risks, offsetof (SafeguardYearRisk, reviewed)},
      {all->risks, offsetof (SafeguardYearRisk, closed)},
      {all->audits, offsetof (SafeguardYearAudit, done)},
      {all->disputes, offsetof (SafeguardYearDispute, raised)},
      {all->disputes, offsetof (SafeguardYearDispute, settled)},
      {all->incidents, offsetof (SafeguardYearIncident, occurred)},
      {all->incidents, offsetof (SafeguardYearIncident, known)},
      {all->incidents, offsetof (SafeguardYearIncident, notified)},
      {all->incidents, offsetof (SafeguardYearIncident, rapid_review)},
      {all->incidents, offsetof (SafeguardYearIncident, published)},
      {all->counted, offsetof (SafeguardYearStored, first)},
      {all->counted, offsetof (SafeguardYearStored, last)},
  };

  for (guint i = 0; i < G_N_ELEMENTS (dates); i++)
    if (has_date (dates[i].records, dates[i].offset, report->period.first, report->period.last))
      return TRUE;

  return has_figures (all, &report->period);
}
