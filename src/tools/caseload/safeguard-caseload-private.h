/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-case-count-private.h"
#include "safeguard-json-private.h"
#include "safeguard-published-private.h"

typedef struct _SafeguardKeptBack SafeguardKeptBack;

struct _SafeguardCaseload
{
  GObject parent_instance;

  SafeguardCaseload
      *reader; /* which has read the files, and owns what is in the rows; NULL: this */
  SafeguardCaseRows *rows;
  SafeguardCaseRules *rules;
  SafeguardCaseYear year;
  gboolean year_is_guessed;     /* from the latest day in the files, ... */
  SafeguardDayNumber last_told; /* ... which is this */
  guint population;             /* the children of the area; 0: that is not known */
  gint population_year;         /* in the middle of which it was estimated; 0: it was not */
  char *edition;
  char *authority; /* of the files, else the one asked for; by its number, if it has one */
  GArray *duties;  /* of SafeguardCaseDuty, in the order of the children */
  GArray *tallies; /* of SafeguardTally: of all, then of each group */
  GPtrArray
      *published; /* of SafeguardPublished: of the authority, if it is known, and of England */
  SafeguardPublished *region;   /* the figures for the authority's region, or NULL */
  GPtrArray *groups;            /* their names, borrowed; the first is NULL: of all */
  SafeguardKeptBack *kept_back; /* NULL: it is published by itself */
};

/* @year is a financial one; @published, of SafeguardPublished, may be NULL. */
SafeguardMeasure *safeguard_measure_new (SafeguardMeasureKind kind,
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

/* How the files are to be looked at; each may be NULL. */
typedef struct
{
  const char *year, *by, *area;
  SafeguardCatalogue *catalogue;
  SafeguardDayNumber today; /* nothing is judged as of a later day; 0: that is not known */
  gboolean rolling;         /* the twelve months up to the last day are counted */
  guint population;         /* the children of the area; 0: as it is published */
  SafeguardCaseYear days;   /* in the place of a year, unless they are 0 */
  guint months;             /* if not 0, this many months up to the last day are counted */
} SafeguardCaseSaid;

/* As safeguard_caseload_read(); @watch is told of long files as they are read, and may have it end
 * with STOPPED. */
SafeguardCaseload *safeguard_caseload_read_watched (const char *const *paths,
                                                    const SafeguardCaseSaid *said,
                                                    SafeguardCaseWatch watch,
                                                    gpointer data,
                                                    GError **error);
/* The same of files in memory, which end in NULL. @names has one for each; NULL: they are called
 * "file 1", "file 2" and so on. */
SafeguardCaseload *safeguard_caseload_read_bytes_watched (GBytes *const *files,
                                                          const char *const *names,
                                                          const SafeguardCaseSaid *said,
                                                          SafeguardCaseWatch watch,
                                                          gpointer data,
                                                          GError **error);
/* The same for inputs, which end in NULL. A census in XML is read a part at a time. */
SafeguardCaseload *safeguard_caseload_read_inputs (SafeguardInput *const *inputs,
                                                   const SafeguardCaseSaid *said,
                                                   SafeguardCaseWatch watch,
                                                   gpointer data,
                                                   GError **error);

/* The files that @reader has read, in another period; its column and its day of today hold. NULL
 * with the errors of a year or a policy. (transfer full) */
SafeguardCaseload *safeguard_caseload_look_again (SafeguardCaseload *reader,
                                                  const SafeguardCaseSaid *said,
                                                  GError **error);
/* Its tallies of other days, by the same rules; (transfer full). */
GArray *safeguard_caseload_tally (const SafeguardCaseload *self, const SafeguardCaseYear *days);

/* Of a caseload that is counted by a column: what that says of a child. Borrowed. */
const char *safeguard_caseload_get_group_of (const SafeguardCaseload *self, guint32 child);

/* What the files say nothing of, in words, and is not judged therefore; (transfer full). */
GPtrArray *safeguard_caseload_list_unknown (const SafeguardCaseload *self);
/* Of that, what has no number of children in it, and may be published; (transfer full). */
GPtrArray *safeguard_caseload_list_uncovered (const SafeguardCaseload *self);

/* What "soon" is wherever it is not asked for, in working days. */
#define SAFEGUARD_CASE_SOON 10

/* The first @most of the duties that were @found, as SafeguardDeadline; (transfer full). */
GListModel *
safeguard_caseload_list_deadlines (SafeguardCaseload *self, const GPtrArray *found, guint most);
/* Of borrowed SafeguardCaseDuty, the earliest due first; (transfer container). */
GPtrArray *safeguard_caseload_find_overdue (SafeguardCaseload *self);
GPtrArray *safeguard_caseload_find_due_within (SafeguardCaseload *self, guint working_days);

/* Those that a measure counts, the latest first; (transfer full), of SafeguardCaseCounted. */
GArray *safeguard_caseload_find_counted (SafeguardCaseload *self, SafeguardMeasureKind kind);
/* The same of each measure for which @counting has an array: the children are judged once. */
void safeguard_caseload_fill_counting (SafeguardCaseload *self, SafeguardCaseCounting *counting);
/* How many days after it was due it was done, or is not yet at the end of the last day; 0: it is
 * not late. */
guint safeguard_caseload_count_days_late (const SafeguardCaseload *self,
                                          SafeguardDayNumber due,
                                          SafeguardDayNumber done);

/* Adds the members of safeguard_caseload_to_json() to an object. */
void safeguard_caseload_write_totals (SafeguardCaseload *self, SafeguardJson *builder);
