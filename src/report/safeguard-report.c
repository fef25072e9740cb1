/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* From an office's files to its yearly report. */
#include "safeguard-report-making-private.h"

#include "safeguard-ledger-private.h"

static void
clear_section (gpointer section)
{
  g_array_unref (((SafeguardReportSection *)section)->tables);
}

void
safeguard_report_free (SafeguardReport *self)
{
  g_array_unref (self->sections);
  g_array_unref (self->faults);
  g_string_chunk_free (self->texts);
  g_clear_pointer (&self->records, safeguard_year_records_free);
  g_free (self);
}

static SafeguardReport *
report_new (void)
{
  SafeguardReport *self = g_new0 (SafeguardReport, 1);

  self->texts = g_string_chunk_new (4096);
  self->sections = g_array_new (FALSE, FALSE, sizeof (SafeguardReportSection));
  self->faults = g_array_new (FALSE, FALSE, sizeof (SafeguardYearRemark));
  g_array_set_clear_func (self->sections, clear_section);

  return self;
}

static gboolean
settle_year (SafeguardReport *self, const SafeguardReportAsked *asked, GError **error)
{
  gint year = (gint)self->records->year;

  if (asked->year != NULL && !safeguard_financial_year_parse (asked->year, &year, error))
    return FALSE;
  if (year == 0)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, NULL,
                           "the records tell no year: name one, such as 2025-26");
      return FALSE;
    }
  self->year = (guint)year;
  self->today = asked->today != 0 ? asked->today : safeguard_financial_year_end (year) + 1;

  return TRUE;
}

static gboolean
make (SafeguardReport *self, const SafeguardReportAsked *asked, GError **error)
{
  if (self->records == NULL || !settle_year (self, asked, error))
    return FALSE;

  SafeguardDayNumber last = safeguard_financial_year_end ((gint)self->year);
  SafeguardReportMaking making = {
      .report = self,
      .records = self->records,
      .asked = {self->records, last, asked->catalogue, asked->area},
      .first = safeguard_financial_year_begin ((gint)self->year),
      .last = last,
  };

  if (!safeguard_year_asked_settle (&making.asked, error))
    return FALSE;
  safeguard_report_add_priorities (&making);
  safeguard_report_add_reviews (&making);
  safeguard_report_add_recommendations (&making);
  safeguard_report_add_audits (&making);
  safeguard_report_add_training (&making);
  safeguard_report_add_activity (&making);
  safeguard_report_add_meetings (&making);
  safeguard_report_add_attendance (&making);
  safeguard_report_add_oversight (&making);
  safeguard_report_add_money (&making);
  safeguard_report_add_feedback (&making);

  return TRUE;
}

SafeguardReport *
safeguard_report_read (GBytes *const *files,
                       const char *const *names,
                       const SafeguardReportAsked *asked,
                       GError **error)
{
  g_autoptr (SafeguardReport) self = report_new ();

  self->records = safeguard_year_records_read_named (files, names, error);

  return make (self, asked, error) ? g_steal_pointer (&self) : NULL;
}

SafeguardReport *
safeguard_report_read_paths (const char *const *paths,
                             const SafeguardReportAsked *asked,
                             GError **error)
{
  g_autoptr (SafeguardReport) self = report_new ();

  self->records = safeguard_year_records_read_paths (paths, error);

  return make (self, asked, error) ? g_steal_pointer (&self) : NULL;
}
