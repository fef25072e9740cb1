/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Files in the format `safeguard-record` among a business unit's files. */
#pragma once

#include "safeguard-year-records-private.h"

/* Fills in @incident from its record. */
gboolean safeguard_office_describe_incident (SafeguardYearIncident *incident, GError **error);
/* Whether @result has a local review that is decided on, and is still to be published. */
gboolean safeguard_stored_has_open_review (SafeguardResult *result);
/* Evaluates @record at the end of the date of its last event. (transfer full) */
SafeguardResult *safeguard_office_evaluate_stored (SafeguardAreaRecord *record, GError **error);
/* Whether it is fed, and a row from its source is rejected. */
gboolean safeguard_stored_has_rejected_rows (SafeguardAreaRecord *record);
/* The fund of a fund record's result, with every entry. (transfer full) */
SafeguardFund *safeguard_office_post_stored (SafeguardResult *result, GError **error);

/* A snapshot of each record, as a SafeguardInput. It ends in NULL. (transfer full) */
GPtrArray *safeguard_inputs_new_for_records (SafeguardAreaRecord *const *records, gsize n_records);

/* Evaluates each stored record at the end of @on. Adds its actions, risk, audit and decisions, and
 * its pledges for @fund_year. Call it once, and use a copy for each other date. */
void safeguard_year_records_add_results (SafeguardYearRecords *self,
                                         SafeguardDayNumber on,
                                         guint fund_year);
/* @self must have no results yet, and must outlive the copy. (transfer full) */
SafeguardYearRecords *safeguard_year_records_copy (const SafeguardYearRecords *self);
/* The business unit's name for an agency in a stored record, or otherwise @name. */
const char *safeguard_year_records_find_name (const SafeguardYearRecords *self, const char *name);
/* The same for each name in @owners. (transfer container) */
GPtrArray *safeguard_year_records_name_owners (const SafeguardYearRecords *self,
                                               const struct _SafeguardOwners *owners);
/* Adds the agency if it is not listed. */
SafeguardYearAgency *safeguard_year_records_ensure_agency (SafeguardYearRecords *self,
                                                           const char *name,
                                                           SafeguardCellPlace at);

SafeguardPolicy *safeguard_stored_get_policy (SafeguardResult *result);
/* NULL if the result's policy has no such rules. */
SafeguardGovernance *safeguard_stored_get_governance (SafeguardResult *result);
/* After corrections and retractions. */
const GPtrArray *safeguard_stored_get_events (SafeguardAreaRecord *record);

/* 0 if @table is NULL. */
guint safeguard_stored_count_rows (SafeguardTable *table);
/* A cell of a result's table, by the id of its column. NULL or 0 if it is empty. */
const char *safeguard_stored_get_text (SafeguardTable *table, guint row, const char *id);
SafeguardDayNumber safeguard_stored_get_day (SafeguardTable *table, guint row, const char *id);
