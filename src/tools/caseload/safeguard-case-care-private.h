/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-count-private.h"

/* The measures of looked-after children, and the time since a child on a plan was visited.
 * doc/reference/looked-after.md has the definitions. Their data creates no duties, so it is kept
 * apart from the rows, and costs nothing if the files do not have it. */

/* --- the records (safeguard-case-care-records.c) */

typedef enum
{
  SAFEGUARD_CARE_PLACEMENT, /* or an episode of care */
  SAFEGUARD_CARE_HEALTH,
  SAFEGUARD_CARE_DENTAL,
  SAFEGUARD_CARE_MISSING,
  SAFEGUARD_CARE_AWAY,
  SAFEGUARD_CARE_PLAN_VISIT,
  SAFEGUARD_CARE_NEED_VISIT,
  SAFEGUARD_CARE_CASE_STATUS,
  SAFEGUARD_CARE_N_TOPICS,
} SafeguardCareTopic;

/* How a file records a topic. */
typedef enum
{
  SAFEGUARD_CARE_EVERY,  /* the date of every event */
  SAFEGUARD_CARE_LATEST, /* the latest date at the time of the export, or 0 if there is none */
  SAFEGUARD_CARE_TOTAL,  /* a number, or 1 for yes, for the 12 months to the date of the file */
  SAFEGUARD_CARE_N_FORMS,
} SafeguardCareForm;

/* The value of a placement's record. */
enum
{
  SAFEGUARD_CARE_NEW_CARER = 1 << 0,
  SAFEGUARD_CARE_FOR_ADOPTION = 1 << 1,
  SAFEGUARD_CARE_SAME_CARER = 1 << 2,
  SAFEGUARD_CARE_NO_REASON = 1 << 3, /* an episode that does not say why it began */
};

/* The value of a case status. */
enum
{
  SAFEGUARD_CARE_STATUS_BLANK,
  SAFEGUARD_CARE_STATUS_NEED_PLAN,
  SAFEGUARD_CARE_STATUS_OTHER,
};

typedef struct
{
  guint32 child;
  guint32 file;
  guint8 topic, form;
  guint16 value;
  SafeguardDayNumber from, to;
} SafeguardCareRecord;

typedef struct
{
  const SafeguardCareRecord *first, *end;
} SafeguardCareRange;

#define SAFEGUARD_FOREACH_CARE_RECORD(record, range)                                               \
  for (const SafeguardCareRecord *record = (range).first; record != (range).end; record++)

SafeguardCareRecords *safeguard_care_records_new (void);
void safeguard_care_records_free (SafeguardCareRecords *self);

/* Whether safeguard_care_read_code() reads this field. */
gboolean safeguard_care_is_code (SafeguardCaseField field);
/* @text is not empty. Returns FALSE if it is not valid for the field. */
gboolean safeguard_care_read_code (SafeguardCaseField field,
                                   const char *text,
                                   gsize length,
                                   SafeguardDayNumber *value);
void
safeguard_care_take_frame (SafeguardCaseRows *rows, const SafeguardCaseFrame *frame, guint32 child);
/* Call this when a file has been read and identified. */
void safeguard_care_end_file (SafeguardCaseRows *rows);
/* Appends the dates of the visits in @file to @days. Returns TRUE if there are any. */
gboolean safeguard_care_add_visit_dates (const SafeguardCaseRows *rows,
                                         const SafeguardCaseFile *file,
                                         GArray *days);
/* Call this once, after safeguard_case_rows_find_coverage(). The functions below need it. */
void safeguard_care_finish (SafeguardCaseRows *rows);

/* A child's records, in date order. */
SafeguardCareRange safeguard_care_get_records (const SafeguardCaseRows *rows,
                                               guint32 child,
                                               SafeguardCareTopic topic,
                                               SafeguardCareForm form);
/* Whether a record's file shows the position on @date. */
gboolean safeguard_care_is_current (const SafeguardCaseRows *rows,
                                    const SafeguardCareRecord *record,
                                    SafeguardDayNumber date);
/* The first date from which the files cover a topic without a gap up to @date, or 0 if they do not
 * cover @date. */
SafeguardDayNumber safeguard_care_covered_since (const SafeguardCaseRows *rows,
                                                 SafeguardCareTopic topic,
                                                 SafeguardCareForm form,
                                                 SafeguardDayNumber date);
/* Whether any file has records in this form, for any date. */
gboolean safeguard_care_has_form (const SafeguardCaseRows *rows,
                                  SafeguardCareTopic topic,
                                  SafeguardCareForm form);

/* --- what the files can show (safeguard-case-care-scope.c) */

static inline gboolean
safeguard_care_is_measure (SafeguardMeasureKind kind)
{
  return kind >= SAFEGUARD_MEASURE_THREE_PLACEMENTS && kind <= SAFEGUARD_MEASURE_CARE_ENDED;
}

/* Whether a measure only lists the children in an activity count, and has no figure of its own. */
static inline gboolean
safeguard_care_is_list (SafeguardMeasureKind kind)
{
  return kind == SAFEGUARD_MEASURE_CARE_STARTED || kind == SAFEGUARD_MEASURE_CARE_ENDED;
}

static inline gboolean
safeguard_care_is_visits (SafeguardMeasureKind kind)
{
  return kind == SAFEGUARD_MEASURE_PLAN_VISITS || kind == SAFEGUARD_MEASURE_NEED_VISITS;
}

/* Each measure of visits is followed by this many bands. The last is for no recorded visit. */
#define SAFEGUARD_CARE_N_BANDS 6

static inline gboolean
safeguard_care_is_band (SafeguardMeasureKind kind)
{
  return safeguard_care_is_measure (kind) && safeguard_measure_entries[kind].is_reading;
}

SafeguardMeasureScope safeguard_care_find_scope (const SafeguardCaseRows *rows,
                                                 SafeguardMeasureKind kind,
                                                 const SafeguardCaseYear *period);
/* How much of @period the files cover for the count of missing or away incidents. */
SafeguardCovered safeguard_care_cover_incidents (const SafeguardCaseRows *rows,
                                                 SafeguardCareTopic topic,
                                                 const SafeguardCaseYear *period);
/* Empties each measure that leaves out so many children that its figure would mislead. Returns a
 * bit for each of them. @counting may be NULL. */
guint64 safeguard_care_clear_unreliable (GArray *tallies, SafeguardCaseCounting *counting);
/* The scope of such a measure. */
SafeguardMeasureScope safeguard_care_describe_unreliable (SafeguardMeasureKind kind);

/* --- counting one child (safeguard-case-care-count.c and safeguard-case-visits.c) */

typedef struct
{
  const SafeguardCaseRows *all;
  SafeguardCaseYear period;
  SafeguardCaseYear year; /* the 12 months to the end of the period */
  SafeguardDayNumber
      since[SAFEGUARD_CARE_N_TOPICS]; /* the files have every event from then; or 0 */
  guint64 known;                      /* a bit for each measure to count */
  SafeguardCaseCounting *counting;    /* or NULL */

  /* The caller sets these for each child. */
  guint32 child;
  const GArray *rows; /* from safeguard_case_rows_gather() */
  gboolean is_lost;   /* it returned SAFEGUARD_CASE_LOST_WHOLLY */
  SafeguardTally *tally;
  SafeguardCaseEvaluator *evaluator; /* takes the next visit under a plan; or NULL */
} SafeguardCareCounter;

/* Whether a file other than stored concerns shows the child's latest such event. */
gboolean safeguard_care_is_listed (const SafeguardCareCounter *self, SafeguardCareTopic topic);

void safeguard_care_counter_init (SafeguardCareCounter *self,
                                  const SafeguardCaseRows *all,
                                  const SafeguardCaseYear *period,
                                  SafeguardCaseCounting *counting);
void safeguard_care_count_child (SafeguardCareCounter *self);
void safeguard_care_count_visits (SafeguardCareCounter *self);

static inline gboolean
safeguard_care_counts (const SafeguardCareCounter *self, SafeguardMeasureKind kind)
{
  return (self->known >> kind & 1) != 0;
}

/* Adds the child to a measure, and to its list if that was requested. */
void safeguard_care_add (SafeguardCareCounter *self,
                         SafeguardMeasureKind kind,
                         SafeguardCaseCounted counted);
/* The row of this kind that is open at the end of the period, or NULL. Short breaks are ignored. */
const SafeguardCaseRow *safeguard_care_find_open (const SafeguardCareCounter *self,
                                                  SafeguardCaseKind kind);
/* Finds the child's latest event up to the end of the period, or 0 if there was none. A file with
 * every event must reach back to @since. Returns FALSE if the files cannot show it. */
gboolean safeguard_care_find_latest (const SafeguardCareCounter *self,
                                     SafeguardCareTopic topic,
                                     SafeguardDayNumber since,
                                     SafeguardDayNumber *latest);
/* The child's first period of care that started in the period, or NULL. */
const SafeguardCaseRow *safeguard_care_find_started (const SafeguardCareCounter *self);
/* The child's last period of care that ended in the period, or NULL. */
const SafeguardCaseRow *safeguard_care_find_ended (const SafeguardCareCounter *self);
/* The number of the child's missing or away incidents in the period. */
guint safeguard_care_count_incidents (const SafeguardCareCounter *self, SafeguardCareTopic topic);
