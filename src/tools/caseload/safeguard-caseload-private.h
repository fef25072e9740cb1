/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "loader/safeguard-loader-private.h"
#include "safeguard-case-count-private.h"
#include "safeguard-json-private.h"
#include "safeguard-layers-private.h"
#include "safeguard-published-figures-private.h"

typedef struct _SafeguardSuppressedFigures SafeguardSuppressedFigures;

struct _SafeguardCaseload
{
  GObject parent_instance;

  SafeguardCaseload *reader; /* the caseload that owns the rows' data, or NULL for this one */
  SafeguardCaseRows *rows;
  SafeguardCaseRules *rules;
  char *timed_names[SAFEGUARD_MEASURE_N]; /* NULL for a measure whose name has no time limit */
  SafeguardCaseYear year;
  gboolean year_is_guessed;     /* from the latest date in the files */
  SafeguardDayNumber last_told; /* that date */
  gboolean is_small;            /* the files have too few dates to show when they were exported */
  guint population;             /* the area's child population, or 0 */
  gint population_year;         /* the year of the mid-year estimate, or 0 */
  SafeguardLayers *layers;      /* of the rules for the end of the period */
  char *edition;
  char *authority;            /* from the files or the request; its number if it has one */
  GArray *duties;             /* of SafeguardCaseDuty, in the order of the children */
  GArray *unknown_work;       /* of SafeguardUnknownWork, in the same order */
  GArray *tallies;            /* of SafeguardTally: all children, then each group */
  GPtrArray *published;       /* of SafeguardPublished: the authority, if known, and England */
  SafeguardPublished *region; /* the figures for the authority's region, or NULL */
  GPtrArray *groups;          /* their names, borrowed; the first is NULL, for all children */
  SafeguardSuppressedFigures *kept_back; /* NULL unless it is published with other periods */
};

/* @year is a financial year. @published is of SafeguardPublished, and may be NULL. */
SafeguardMeasure *safeguard_measure_new (SafeguardMeasureKind kind,
                                         const char *name,
                                         const char *group,
                                         gint year,
                                         const SafeguardTally *tally,
                                         const GPtrArray *published);
/* Gives new measures of @caseload their scopes, before they are shared. */
void safeguard_measures_set_scopes (GPtrArray *measures, const SafeguardCaseload *caseload);
/* Its dates are 0 if the measure is known. */
const SafeguardMeasureScope *safeguard_measure_peek_scope (SafeguardMeasure *self);
/* @holder may be NULL. */
SafeguardDeadline *safeguard_deadline_new (const char *child,
                                           const SafeguardCaseHolder *holder,
                                           const SafeguardCaseDuty *duty);

/* Options for reading the files. Each may be NULL. */
typedef struct
{
  const char *year, *by, *area;
  SafeguardCatalogue *catalogue;
  SafeguardDayNumber today;  /* the latest date to evaluate at, or 0 if not known */
  gboolean rolling;          /* the twelve months up to the last day are counted */
  guint population;          /* the area's child population, or 0 for the published one */
  SafeguardCaseYear days;    /* used instead of a year, unless they are 0 */
  guint months;              /* if not 0, this many months up to the last day are counted */
  SafeguardWalkReport found; /* if the caller has searched folders */
} SafeguardCaseOptions;

/* Like safeguard_caseload_read(). @watch gets the progress, and can make it fail with STOPPED. */
SafeguardCaseload *safeguard_caseload_read_watched (const char *const *paths,
                                                    const SafeguardCaseOptions *said,
                                                    SafeguardCaseWatch watch,
                                                    gpointer data,
                                                    GError **error);
/* The same for files in memory, which end in NULL. If @names is NULL, they are called "file 1",
 * "file 2" and so on. */
SafeguardCaseload *safeguard_caseload_read_bytes_watched (GBytes *const *files,
                                                          const char *const *names,
                                                          const SafeguardCaseOptions *said,
                                                          SafeguardCaseWatch watch,
                                                          gpointer data,
                                                          GError **error);
/* The same for inputs, which end in NULL. A census in XML is read a part at a time. */
SafeguardCaseload *safeguard_caseload_read_inputs (SafeguardInput *const *inputs,
                                                   const SafeguardCaseOptions *said,
                                                   SafeguardCaseWatch watch,
                                                   gpointer data,
                                                   GError **error);

/* Evaluates @reader's files for another period, with the same grouping and current date. Fails if
 * the year or the policy is not valid. (transfer full) */
SafeguardCaseload *safeguard_caseload_for_period (SafeguardCaseload *reader,
                                                  const SafeguardCaseOptions *said,
                                                  GError **error);
/* The same, for a period that is only compared with another. It has its measures and activity, but
 * no duties, so it makes no records. (transfer full) */
SafeguardCaseload *safeguard_caseload_count_period (SafeguardCaseload *reader,
                                                    const SafeguardCaseOptions *said,
                                                    GError **error);
/* Counts other dates under the same rules. (transfer full) */
GArray *safeguard_caseload_tally (const SafeguardCaseload *self, const SafeguardCaseYear *days);

/* A child's group, in a caseload that is grouped by a column. Borrowed. */
const char *safeguard_caseload_get_group_of (const SafeguardCaseload *self, guint32 child);

/* How many duties, open cases and unread rows the files cannot show the status of. */
guint safeguard_caseload_count_unknown_work (const SafeguardCaseload *self);
/* Whether the date of the export would settle any of that work. */
gboolean safeguard_caseload_needs_export_date (const SafeguardCaseload *self);
/* Why a list of overdue work may be too short, for a file that has no summary. NULL if it is
 * complete. (transfer full) */
char *safeguard_caseload_describe_missing_work (const SafeguardCaseload *self);
/* Describes the work that was not checked because the files do not cover it. (transfer full) */
GPtrArray *safeguard_caseload_list_unknown (const SafeguardCaseload *self);
/* The kinds of work that no file could show to be overdue. (transfer container) */
GPtrArray *safeguard_caseload_list_unchecked (const SafeguardCaseload *self);
/* The part of that list that has no numbers of children, and can be published. (transfer full) */
GPtrArray *safeguard_caseload_list_uncovered (const SafeguardCaseload *self);

/* The default meaning of "soon", in working days. */
#define SAFEGUARD_CASE_SOON 10

/* The first @most of the duties that were @found, as SafeguardDeadline; (transfer full). */
GListModel *
safeguard_caseload_list_deadlines (SafeguardCaseload *self, const GPtrArray *found, guint most);
/* Of borrowed SafeguardCaseDuty, the earliest due first; (transfer container). */
GPtrArray *safeguard_caseload_find_overdue (SafeguardCaseload *self);
GPtrArray *safeguard_caseload_find_due_within (SafeguardCaseload *self, guint working_days);

/* Those that a measure counts, the latest first; (transfer full), of SafeguardCaseCounted. */
GArray *safeguard_caseload_find_counted (SafeguardCaseload *self, SafeguardMeasureKind kind);
/* The same for each measure that has an array in @counting, evaluating the children only once. */
void safeguard_caseload_fill_counting (SafeguardCaseload *self, SafeguardCaseCounting *counting);
/* The days from the due date to completion, or to the end of the period. Returns 0 if it is not
 * late. */
guint safeguard_caseload_count_days_late (const SafeguardCaseload *self,
                                          SafeguardDayNumber due,
                                          SafeguardDayNumber done);

/* Adds the members of safeguard_caseload_to_json() to an object. */
void safeguard_caseload_write_totals (SafeguardCaseload *self, SafeguardJson *builder);

/* --- safeguard-measure-names.c */

/* Call it once, when the caseload has its rules. */
void safeguard_caseload_name_measures (SafeguardCaseload *self);
/* Such as "Assessments within 45 working days". */
const char *safeguard_caseload_get_measure_name (const SafeguardCaseload *self,
                                                 SafeguardMeasureKind kind);
/* Such as "Assessments in 45 days". @periods are the caseloads that share the sheet. (transfer
 * full) */
char *safeguard_measure_name_sheet (SafeguardMeasureKind kind, const GPtrArray *periods);
/* The name of the Department for Education's own figure. (transfer full) */
char *safeguard_measure_name_published (SafeguardMeasureKind kind);
/* Adds a sentence for each measure whose time limit differs from the published figures'. */
void safeguard_caseload_describe_other_limits (const SafeguardCaseload *self, GPtrArray *sentences);
