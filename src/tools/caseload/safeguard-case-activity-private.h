/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"
#include "safeguard-listing-private.h"

/* Activity counts for a year, a quarter or twelve months, such as referrals and plans. */

/* --- as rows for a table */

/* Values that replace a number. */
#define SAFEGUARD_ACTIVITY_UNKNOWN (-1) /* the files do not cover it */
#define SAFEGUARD_ACTIVITY_SUPPRESSED (-2)

typedef struct
{
  const char *id, *name; /* "plans-begun", "Child protection plans begun" */
  const char *by;        /* "age" or "category"; NULL for the total */
  const char *group;     /* "5 to 9" or "Neglect"; NULL for the total */
  gint64 number;
  gint64 last_year; /* for the same dates a year earlier */
  double rate;      /* per 10,000 children, or one of the values above */
  gboolean in_part; /* the files may cover only part of the period */
  guint kind;       /* a SafeguardActivityKind */
} SafeguardActivityRow;

/* Each total that the files cover, followed by its groups. With a @threshold above 1, they are
 * suppressed as in safeguard_caseload_publish(). (transfer full): of SafeguardActivityRow */
GArray *safeguard_caseload_list_activity (const SafeguardCaseload *self, guint threshold);

/* Whether the change from last year is known. */
static inline gboolean
safeguard_activity_row_has_change (const SafeguardActivityRow *self)
{
  return self->number >= 0 && self->last_year >= 0 && !self->in_part;
}

/* Whether the change is suppressed. */
static inline gboolean
safeguard_activity_row_hides_change (const SafeguardActivityRow *self)
{
  return !safeguard_activity_row_has_change (self) && self->last_year != SAFEGUARD_ACTIVITY_UNKNOWN
         && !self->in_part;
}

/* The columns of the table. The last has no id. */
extern const SafeguardListingColumn safeguard_activity_columns[];

/* Where the population comes from, as a sentence; NULL unless it is a published one. (transfer
 * full) */
char *safeguard_caseload_tell_population (const SafeguardCaseload *self);

/* The member "activity". */
void safeguard_caseload_write_activity (const SafeguardCaseload *self,
                                        const GArray *rows,
                                        SafeguardJson *builder);

/* --- counting */

typedef enum
{
  SAFEGUARD_ACTIVITY_REFERRALS,
  SAFEGUARD_ACTIVITY_ASSESSMENTS,
  SAFEGUARD_ACTIVITY_ENQUIRIES,
  SAFEGUARD_ACTIVITY_CONFERENCES,
  SAFEGUARD_ACTIVITY_CARE_STARTED, /* children, so two periods do not add up */
  SAFEGUARD_ACTIVITY_CARE_ENDED,   /* likewise */
  SAFEGUARD_ACTIVITY_MISSING_INCIDENTS,
  SAFEGUARD_ACTIVITY_AWAY_INCIDENTS,
  SAFEGUARD_ACTIVITY_PLANS_BEGUN,
  SAFEGUARD_ACTIVITY_PLANS_ENDED,
  SAFEGUARD_ACTIVITY_PLANS_OPEN, /* this and the next two are counted on the last day */
  SAFEGUARD_ACTIVITY_IN_NEED,
  SAFEGUARD_ACTIVITY_LOOKED_AFTER,
  SAFEGUARD_ACTIVITY_N,
} SafeguardActivityKind;

/* The cells of a count: its total, its age bands and, for plans, the categories of abuse. */
enum
{
  SAFEGUARD_ACTIVITY_TOTAL,
  SAFEGUARD_ACTIVITY_AGES,
  SAFEGUARD_ACTIVITY_CATEGORIES = SAFEGUARD_ACTIVITY_AGES + 7,
  SAFEGUARD_ACTIVITY_N_CELLS = SAFEGUARD_ACTIVITY_CATEGORIES + SAFEGUARD_CASE_N_CATEGORIES,
};

typedef struct
{
  SafeguardCovered covered;
  guint32 cells[SAFEGUARD_ACTIVITY_N_CELLS];
  gboolean suppressed[SAFEGUARD_ACTIVITY_N_CELLS];
  guint32 n_children; /* who had the incidents; 0 for other counts */
} SafeguardActivityCount;

typedef struct
{
  SafeguardActivityCount now[SAFEGUARD_ACTIVITY_N], before[SAFEGUARD_ACTIVITY_N];
} SafeguardActivity;

void safeguard_activity_count (SafeguardActivity *self, const SafeguardCaseload *caseload);
/* Counts everything in @period, whether or not the files cover it. */
void safeguard_activity_count_all (SafeguardActivityCount counts[SAFEGUARD_ACTIVITY_N],
                                   const SafeguardCaseload *caseload,
                                   const SafeguardCaseYear *period);
/* Suppresses the numbers from 1 to @threshold - 1, and enough others that no suppressed number can
 * be worked out. It also protects a small number of plans that were open at the start. @is_year
 * means that the period is twelve months long. */
void safeguard_activity_suppress (SafeguardActivity *self, gboolean is_year, guint threshold);
/* (transfer full), of SafeguardActivityRow */
GArray *safeguard_activity_list (const SafeguardActivity *self, const SafeguardCaseload *caseload);

/* The events that the files must cover for a count to be known. */
SafeguardCaseEvent safeguard_activity_get_event (SafeguardActivityKind kind);
/* How much of @period the files cover for a count. */
SafeguardCovered safeguard_activity_cover (const SafeguardCaseRows *rows,
                                           SafeguardActivityKind kind,
                                           const SafeguardCaseYear *period);
const char *safeguard_activity_get_id (SafeguardActivityKind kind);
const char *safeguard_activity_get_name (SafeguardActivityKind kind);
