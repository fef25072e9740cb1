/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-report-sections-private.h"

#define SAFEGUARD_REPORT_AUDIT_GRADES "audit_grades"
#define SAFEGUARD_REPORT_POST_HOLDERS "post_holders"

/* Each adds a table to the last section, if the stored records have any rows for it. */
void safeguard_report_add_arrears (const SafeguardReportMaking *self);
/* @shows_zero: the records show that a partner without a payment has paid nothing. The table's data
 * has the names of the partners that have not paid all that they agreed. */
void safeguard_report_add_contributions (const SafeguardReportMaking *self,
                                         const SafeguardYearFund *fund,
                                         gboolean shows_zero);
void safeguard_report_add_grades (const SafeguardReportMaking *self,
                                  const SafeguardYearAudit *audit);
void safeguard_report_add_post_holders (const SafeguardReportMaking *self);
void safeguard_report_add_recommendation_progress (const SafeguardReportMaking *self);
/* The contributions that arrived during the year, or NAN if there is no statement. */
double safeguard_report_get_contributions_cash (const SafeguardYearlyReport *report);
