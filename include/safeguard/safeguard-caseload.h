/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <safeguard/safeguard-catalogue.h>
#include <safeguard/safeguard-journey.h>
#include <safeguard/safeguard-input.h>

G_BEGIN_DECLS

#define SAFEGUARD_TYPE_MEASURE (safeguard_measure_get_type ())

SAFEGUARD_AVAILABLE_IN_1_1
G_DECLARE_FINAL_TYPE (SafeguardMeasure, safeguard_measure, SAFEGUARD, MEASURE, GObject)

SAFEGUARD_AVAILABLE_IN_1_1
const char *safeguard_measure_get_id (SafeguardMeasure *self);

SAFEGUARD_AVAILABLE_IN_1_1
const char *safeguard_measure_get_name (SafeguardMeasure *self);

SAFEGUARD_AVAILABLE_IN_1_1
const char *safeguard_measure_get_counted (SafeguardMeasure *self);

SAFEGUARD_AVAILABLE_IN_1_1
const char *safeguard_measure_get_group (SafeguardMeasure *self);

SAFEGUARD_AVAILABLE_IN_1_1
const char *safeguard_measure_get_year (SafeguardMeasure *self);

SAFEGUARD_AVAILABLE_IN_1_1
guint safeguard_measure_get_numerator (SafeguardMeasure *self);

SAFEGUARD_AVAILABLE_IN_1_1
guint safeguard_measure_get_denominator (SafeguardMeasure *self);

SAFEGUARD_AVAILABLE_IN_1_2
guint safeguard_measure_get_left_out (SafeguardMeasure *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_measure_get_left_out_reason (SafeguardMeasure *self);

SAFEGUARD_AVAILABLE_IN_1_1
gboolean safeguard_measure_is_published (SafeguardMeasure *self);

SAFEGUARD_AVAILABLE_IN_1_1
GListModel *safeguard_measure_get_readings (SafeguardMeasure *self);

SAFEGUARD_AVAILABLE_IN_1_1
GListModel *safeguard_measure_get_published_figures (SafeguardMeasure *self);

#define SAFEGUARD_TYPE_DEADLINE (safeguard_deadline_get_type ())

SAFEGUARD_AVAILABLE_IN_1_1
G_DECLARE_FINAL_TYPE (SafeguardDeadline, safeguard_deadline, SAFEGUARD, DEADLINE, GObject)

SAFEGUARD_AVAILABLE_IN_1_1
const char *safeguard_deadline_get_child (SafeguardDeadline *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_deadline_get_team (SafeguardDeadline *self);

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_deadline_get_worker (SafeguardDeadline *self);

SAFEGUARD_AVAILABLE_IN_1_1
const char *safeguard_deadline_get_id (SafeguardDeadline *self);

SAFEGUARD_AVAILABLE_IN_1_1
const char *safeguard_deadline_get_name (SafeguardDeadline *self);

SAFEGUARD_AVAILABLE_IN_1_1
const char *safeguard_deadline_get_state (SafeguardDeadline *self);

SAFEGUARD_AVAILABLE_IN_1_1
GDate *safeguard_deadline_get_started_day (SafeguardDeadline *self);

SAFEGUARD_AVAILABLE_IN_1_1
GDate *safeguard_deadline_get_due_day (SafeguardDeadline *self);

#define SAFEGUARD_TYPE_CASELOAD (safeguard_caseload_get_type ())

SAFEGUARD_AVAILABLE_IN_1_1
G_DECLARE_FINAL_TYPE (SafeguardCaseload, safeguard_caseload, SAFEGUARD, CASELOAD, GObject)

SAFEGUARD_AVAILABLE_IN_1_1
SafeguardCaseload *safeguard_caseload_read (const char *const *paths,
                                            const char *year,
                                            const char *by,
                                            const char *area,
                                            SafeguardCatalogue *catalogue,
                                            GError **error) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_1
SafeguardCaseload *safeguard_caseload_read_bytes (GBytes *const *files,
                                                  const char *year,
                                                  const char *by,
                                                  const char *area,
                                                  SafeguardCatalogue *catalogue,
                                                  GError **error) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
void safeguard_caseload_read_async (GFile *const *files,
                                    const char *year,
                                    const char *by,
                                    const char *area,
                                    SafeguardCatalogue *catalogue,
                                    GCancellable *cancellable,
                                    SafeguardProgressCallback progress,
                                    gpointer progress_data,
                                    GDestroyNotify progress_destroy,
                                    GAsyncReadyCallback callback,
                                    gpointer user_data);

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardCaseload *safeguard_caseload_read_finish (GAsyncResult *result,
                                                   GError **error) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_1
guint safeguard_caseload_get_n_children (SafeguardCaseload *self);

SAFEGUARD_AVAILABLE_IN_1_1
char **safeguard_caseload_get_children (SafeguardCaseload *self);

SAFEGUARD_AVAILABLE_IN_1_1
GDate *safeguard_caseload_get_first_day (SafeguardCaseload *self);

SAFEGUARD_AVAILABLE_IN_1_1
GDate *safeguard_caseload_get_last_day (SafeguardCaseload *self);

SAFEGUARD_AVAILABLE_IN_1_1
GListModel *safeguard_caseload_get_measures (SafeguardCaseload *self);

SAFEGUARD_AVAILABLE_IN_1_1
GListModel *safeguard_caseload_get_overdue (SafeguardCaseload *self);

SAFEGUARD_AVAILABLE_IN_1_1
GListModel *safeguard_caseload_get_due_within (SafeguardCaseload *self, guint working_days);

SAFEGUARD_AVAILABLE_IN_1_1
GBytes *safeguard_caseload_get_column (SafeguardCaseload *self,
                                       const char *name,
                                       GError **error) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_1
char **safeguard_caseload_get_categories (SafeguardCaseload *self,
                                          const char *name,
                                          GError **error) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_1
GListModel *safeguard_caseload_get_issues (SafeguardCaseload *self);

SAFEGUARD_AVAILABLE_IN_1_1
char *safeguard_caseload_to_json (SafeguardCaseload *self);

SAFEGUARD_AVAILABLE_IN_1_1
char *safeguard_caseload_to_svg (SafeguardCaseload *self,
                                 SafeguardCaseload *before) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_1
char *safeguard_caseload_publish (SafeguardCaseload *self, guint threshold);

SAFEGUARD_AVAILABLE_IN_1_2
GBytes *safeguard_caseload_to_workbook (SafeguardCaseload *self,
                                        SafeguardCaseload *before,
                                        guint threshold,
                                        GError **error) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_1
char *
safeguard_caseload_to_icalendar (SafeguardCaseload *self, guint working_days, GDateTime *stamp);

SAFEGUARD_AVAILABLE_IN_1_1
char *safeguard_caseload_child_to_json (SafeguardCaseload *self,
                                        const char *child,
                                        GError **error) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_1
SafeguardJourney *safeguard_caseload_make_journey (SafeguardCaseload *self,
                                                   const char *child,
                                                   SafeguardJourneys *journeys,
                                                   GError **error) G_GNUC_WARN_UNUSED_RESULT;

G_END_DECLS
