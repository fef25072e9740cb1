/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Stored concerns as a source for a caseload. Their events become rows, so the measures are counted
 * as for a census. Their open duties are the records' own tasks. */
#pragma once

#include "area/safeguard-area-private.h"
#include "loader/safeguard-loader-private.h"
#include "safeguard-case-rows-private.h"

typedef struct _SafeguardCaseConcerns
{
  SafeguardCatalogue *catalogue;
  SafeguardLoader *loader; /* until the records are loaded */
  gsize n_bytes;           /* that it has */
  GPtrArray *copies;       /* the sources of those that were not needed */
  GPtrArray *children;     /* at each child's index, their record or NULL */
  char *name;              /* of the first file */
  guint n_files;
  const char *area;          /* the records' council, if they have one in common */
  SafeguardDayNumber as_at;  /* today */
  SafeguardCaseYear dates;   /* that they are taken to cover */
  gboolean has_every_review; /* no record was imported during care */
  SafeguardListOmissions omissions;
  SafeguardWalkReport nights; /* the last syncs of the folders whose files the library opened */
  char *unsynced;             /* see safeguard_unsynced_describe() */
  /* What the records need today, apart from the duties that a caseload lists. */
  guint n_in_danger, n_to_protect, n_other_overdue;
  guint n_unknown; /* tasks that a source does not record, and its rejected rows */
} SafeguardCaseConcerns;

/* --- safeguard-case-concerns-read.c */

gboolean safeguard_case_rows_add_record_file (
    SafeguardCaseRows *rows, const char *name, GBytes *bytes, gboolean is_misnamed, GError **error);
/* Call it after reading the file at @path, which may be in a fed folder. */
void safeguard_case_rows_find_nights (SafeguardCaseRows *rows, const char *path);
/* Call it after the last file. A record that cannot be used is a data error. */
gboolean safeguard_case_rows_load_concerns (SafeguardCaseRows *rows, GError **error);

/* --- safeguard-case-concerns.c */

/* Takes @catalogue. */
SafeguardCaseConcerns *safeguard_case_concerns_new (SafeguardCatalogue *catalogue,
                                                    const char *name);
void safeguard_case_concerns_free (SafeguardCaseConcerns *self);
/* Evaluates the record, and keeps what the caseload needs. */
gboolean safeguard_case_rows_keep_concern (SafeguardCaseRows *rows,
                                           const SafeguardLoaded *loaded,
                                           GError **error);
/* Adds all the records as one file. Call it after loading them. Fails if there is nothing to use.
 */
gboolean safeguard_case_rows_add_concerns (SafeguardCaseRows *rows, GError **error);
/* Says which records' work may be missing, or returns NULL. (transfer full) */
char *safeguard_case_rows_describe_omissions (const SafeguardCaseRows *rows);
/* @self may be NULL. */
gboolean safeguard_case_concerns_have_child (const SafeguardCaseConcerns *self, guint32 child);
/* Whether the child has a record that needs local rules that are not loaded. @self may be NULL. */
gboolean safeguard_case_concerns_lack_overlay (const SafeguardCaseConcerns *self, guint32 child);
/* Copies the events of the child's record. Returns FALSE if they have no record. */
gboolean safeguard_case_concerns_fill_journey (const SafeguardCaseConcerns *self,
                                               guint32 child,
                                               SafeguardJourney *journey);

/* Whether the child has a record that shows when they were last seen, as at @day. */
gboolean safeguard_case_concerns_know_visits (const SafeguardCaseConcerns *self,
                                              guint32 child,
                                              SafeguardDayNumber day);
/* Whether the child's record has the work in @row, which may come from another file. The row's
 * duties start at index @first. The child must have a record. */
gboolean safeguard_case_concerns_have_row (const SafeguardCaseConcerns *self,
                                           const SafeguardCaseRow *row,
                                           const SafeguardCaseEvaluator *evaluator,
                                           guint first);

/* Adds a SafeguardCaseDuty to @duties for each open task that a caseload lists. If it only may be
 * late, its state is NO_START. @doubts is a record's `may_be_due`, or NULL. */
void safeguard_case_list_open_duties (SafeguardResult *result,
                                      const SafeguardNode *doubts,
                                      guint32 child,
                                      GArray *duties);
/* Returns NULL if the child has no record. Free it with safeguard_case_tasks_finish(). */
GArray *safeguard_case_concerns_dup_tasks (const SafeguardCaseConcerns *self, guint32 child);
/* Gives the open duties from index @first the dates of their tasks, and removes any that has no
 * task. Returns FALSE if a review is not known. */
gboolean safeguard_case_tasks_apply (GArray *tasks,
                                     SafeguardCaseEvaluator *evaluator,
                                     guint first,
                                     guint n_unknown[SAFEGUARD_CASE_DUTY_N]);
/* Adds a duty for each open task that is left. */
void safeguard_case_tasks_finish (GArray *tasks, SafeguardCaseEvaluator *evaluator);
