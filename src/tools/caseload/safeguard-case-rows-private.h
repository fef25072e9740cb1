/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The children's events, as the files have them. Each is only a few numbers, so that a million
 * children fit in memory. */
#pragma once

#include "loader/safeguard-loader-private.h"
#include "safeguard-case-coverage-private.h"
#include "safeguard-case-duties-private.h"
#include "safeguard-case-fields-private.h"
#include "safeguard-case-returns-private.h"
#include "safeguard-case-unknown-work-private.h"
#include "safeguard-not-used-private.h"

#include <gio/gio.h>

/* Gets the number of bytes read since the last call. Return FALSE to stop reading. */
typedef gboolean (*SafeguardCaseWatch) (gsize read, gpointer data);

typedef struct _SafeguardCareRecords SafeguardCareRecords;
typedef struct _SafeguardCaseHistory SafeguardCaseHistory;
typedef struct _SafeguardTableCodes SafeguardTableCodes;
void safeguard_table_codes_free (SafeguardTableCodes *self);

/* A location in the files. */
typedef struct
{
  const char *file;
  guint line, row;
} SafeguardCaseSpot;

/* The source of a row. It is kept for every row of a table, and for a return's rows that can
 * overlap. */
typedef struct
{
  guint place, line, row;
} SafeguardCaseMark;

/* A child's details. If two dates differ, the later is used, because it ends fewer duties. */
typedef struct
{
  SafeguardDayNumber birth, death;   /* 0 if no file has it */
  SafeguardDayNumber ended_by_death; /* when a case or care ended, on or after a death */
  guint16 authority;                 /* from the first return that has the child, or 0 */
  guint16 told;                      /* the last financial year in which a file has the child */
  guint16 referrals;                 /* the number read from @in_return */
  guint8 in_return;                  /* the latest return that has the child, from 1 */
  guint shares_id : 1;               /* with a child of another authority */
  guint has_two_births : 1;
  guint is_expected : 1; /* a file has an expected date of birth */
} SafeguardCaseChild;

/* A child's value in the column that is used for grouping. */
typedef struct
{
  const char *text; /* NULL if no file has it */
  guint32 rank;
} SafeguardCaseGroup;

typedef struct _SafeguardCaseDataset SafeguardCaseDataset;
void safeguard_case_dataset_free (SafeguardCaseDataset *self);

struct _SafeguardCaseRows
{
  SafeguardCaseDataset
      *dataset;             /* tables of the Standard Safeguarding Dataset, until they are read */
  GHashTable *unclear;      /* see safeguard-case-unclear-private.h; or NULL */
  gboolean has_every_visit; /* to looked-after children, not only the latest */
  struct _SafeguardCaseConcerns *concerns; /* or NULL if there are no stored records */
  SafeguardCaseHistory *history;           /* NULL unless there is a sync or a dataset */
  SafeguardTableCodes *codes;              /* NULL until they are needed */
  gboolean is_sync;                        /* the files are read only for their history */
  gboolean has_mixed_dates; /* some tables have the day first, and others the month */
  guint n_doubted;          /* open tasks whose status the dataset cannot show */
  guint n_too_large;        /* IDs that have too many rows for a record */
  SafeguardNotUsed *not_used;
  guint n_other_files;      /* in folders */
  char *lost_zeros;         /* a sentence about IDs that may have lost them, or NULL */
  GHashTable *faulty_files; /* the names of those with data errors */
  GStringChunk *texts;
  GHashTable *places;           /* id -> index + 1 */
  GPtrArray *ids;               /* borrowed from the texts */
  GArray *children;             /* of SafeguardCaseChild, with the same indexes */
  GArray *rows;                 /* of SafeguardCaseRow */
  SafeguardCareRecords *care;   /* placements, health, missing incidents and visits */
  guint64 unreliable;           /* a bit for each measure that left out too many children */
  GArray *faults;               /* of SafeguardCaseFault, up to a limit */
  guint64 n_told;               /* all data errors, including those not kept */
  guint64 n_left_out;           /* rows left out because of an error */
  guint n_unread_starts;        /* rows in which a date that starts a duty cannot be read */
  guint64 last_unread_start;    /* the line and row of the last of those */
  GArray *unknown_work;         /* of SafeguardUnknownWork: that which no period can show */
  GPtrArray *files;             /* of SafeguardCaseFile */
  GHashTable *holders;          /* id -> SafeguardCaseHolder */
  SafeguardDayNumber today;     /* the latest possible date, or 0 if not known */
  gboolean is_undated;          /* nobody said which period the files cover */
  gboolean has_later;           /* dates after today were left out */
  SafeguardDayNumber first_day; /* the earliest plausible date */
  /* The current file's name for each field, or NULL. */
  const char *called[SAFEGUARD_CASE_N_FIELDS];
  guint64 fields;              /* a bit for each field that any file has */
  guint64 fields_of_file;      /* the same for the current file */
  guint64 filled_of_file;      /* those of its fields that have had a value */
  SafeguardDayNumber day_0;    /* the epoch for dates saved as numbers */
  SafeguardDayNumber since;    /* the first day of the earliest return, or 0 */
  SafeguardDayNumber year_end; /* as a file gives it, or 0 */
  guint n_returns;             /* returns that number a child's referrals */
  guint need_year, care_year;  /* the year of the latest return, or 0 */
  guint n_lost;                /* children with an open case who are only in an earlier return */
  guint n_partly_lost;         /* other children with open work only in an earlier return */
  guint n_uncovered[SAFEGUARD_CASE_DUTY_N]; /* duties that the files do not cover to the end */
  guint n_gaps[SAFEGUARD_CASE_GAP_N];
  GHashTable *dropped; /* see safeguard-case-unlisted-records.c; NULL if no file replaces another */
  /* The files lack the looked-after reviews before this date. 0 if they lack none. */
  SafeguardDayNumber reviews_cut_off;
  guint return_years[SAFEGUARD_CASE_MAX_RETURNS]; /* by the return's number */
  guint kind_years[SAFEGUARD_CASE_VISIT + 1]; /* the latest year of a file with that kind of row */
  GHashTable *lives;        /* id -> SafeguardCaseChild, from lists with only births and deaths */
  GPtrArray *broken;        /* of SafeguardCaseBroken */
  guint32 current;          /* the child that errors are reported for, or G_MAXUINT32 */
  SafeguardCaseWatch watch; /* or NULL */
  gpointer watch_data;
  SafeguardCatalogue *catalogue;    /* borrowed while the files are read; or NULL */
  const SafeguardWalkReport *found; /* borrowed in the same way */
  gsize untold;                     /* bytes of the current file not yet reported to the watch */
  char *authority;                  /* its Department number, from a file; or NULL */
  guint reading;                    /* the authority number of the current return, or 0 */
  gboolean mixed;                   /* there are returns of several authorities */
  char *by;                         /* the column to group children by, or NULL */
  gboolean has_by;                  /* some file has it */
  GPtrArray *names;                 /* the files' columns, to suggest in an error */
  GArray *marks;                    /* of SafeguardCaseMark; NULL after the checks */
  SafeguardCaseSpot spot;           /* of the frame that was checked last */
  guint error_line;                 /* the line of the current file's last error */
  GArray *groups;                   /* of SafeguardCaseGroup, by child */
  GHashTable *categories;           /* a plan's row index -> its two categories of abuse */
};

/* Reports @read more bytes to the watch, up to the size of the file. Fails with STOPPED if the
 * watch asks to stop. */
gboolean safeguard_case_rows_report_progress (SafeguardCaseRows *self, gsize read, GError **error);

/* A file that was read. */
typedef struct
{
  char *name;
  char *kind;     /* "children in need census" */
  char *not_read; /* why it was not read, as a clause such as "is not supported"; or NULL */
  gboolean is_unsupported; /* that is the reason */
  char **ignored;          /* the XML blocks from which nothing was read; or NULL */
  guint n_children;
  GPtrArray *understood; /* pairs of a column and its meaning */
  guint64 fields;        /* a bit for each field that it has */
  guint64 filled;        /* those that have a value in at least one row */
  guint64 linked;        /* and for each that another table of the same dataset has for its rows */
  guint first_row, end_row, first_mark, end_mark;
  guint year;             /* its financial year, or 0 if it has no dates */
  gboolean says_year;     /* otherwise the year comes from its dates */
  gboolean is_return;     /* a yearly return; otherwise a list, as at its export date */
  gboolean has_padded_id; /* a table has an ID that starts with 0 */
  SafeguardCaseSource source;
  SafeguardDayNumber last_day; /* the latest date in an Annex A list */
  gboolean is_older;           /* that list was exported well before the latest files */
  SafeguardCaseCover covers[SAFEGUARD_CASE_EVENT_N];
} SafeguardCaseFile;

SafeguardCaseRows *safeguard_case_rows_new (const char *by);
void safeguard_case_rows_free (SafeguardCaseRows *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardCaseRows, safeguard_case_rows_free)
/* Returns the child's index, adding the child if the id is new. */
guint32 safeguard_case_rows_get_child (SafeguardCaseRows *self, const char *id);
/* The text with the highest @rank is used, whatever the order of the files. */
void safeguard_case_rows_set_group (SafeguardCaseRows *self,
                                    guint32 child,
                                    const char *text,
                                    guint32 rank);
/* Sets the number of the authority for the children that follow. */
void safeguard_case_rows_take_authority (SafeguardCaseRows *self, const char *text);
/* Call this after the last file. It adds births and deaths from other lists, and adds the
 * authority's number to any shared id. */
void safeguard_case_rows_end_children (SafeguardCaseRows *self);

/* --- data errors */

typedef enum
{
  SAFEGUARD_CASE_COSTS_NOTHING, /* the value is used as recorded */
  SAFEGUARD_CASE_COSTS_VALUE,
  SAFEGUARD_CASE_COSTS_ROW,
} SafeguardCaseCost;

typedef struct
{
  SafeguardIssue *issue; /* its path is what the file calls the field */
  guint row;             /* the spreadsheet row, or 0 if the file is not a table */
  SafeguardCaseCost cost;
} SafeguardCaseFault;

/* One way of failing a Department for Education validation rule, and the children affected. */
typedef struct
{
  char *rule;    /* "8606" */
  char *message; /* the problem and its effect */
  GHashTable *children;
} SafeguardCaseBroken;

void safeguard_case_broken_free (gpointer self);

/* A data error. The message never quotes the file. */
typedef struct
{
  const char *rule; /* the Department for Education's rule number, or NULL */
  const char *message;
} SafeguardCaseWrong;

/* Reports an error. @field is N_FIELDS if it is about the whole row or element. A rule is counted
 * against the child who was looked up last. */
void safeguard_case_rows_report_wrong (SafeguardCaseRows *self,
                                       const SafeguardCaseSpot *spot,
                                       SafeguardCaseField field,
                                       SafeguardCaseCost cost,
                                       SafeguardError code,
                                       SafeguardCaseWrong wrong);
/* The same for an error that has no rule. */
void safeguard_case_rows_report (SafeguardCaseRows *self,
                                 const SafeguardCaseSpot *spot,
                                 SafeguardCaseField field,
                                 SafeguardCaseCost cost,
                                 SafeguardError code,
                                 const char *message);
/* Such as "2 data errors in a.csv". (transfer full) */
char *safeguard_case_rows_count_errors (const SafeguardCaseRows *self);
/* Counts work whose status is not known, if the unusable date in @field would have started it. */
void safeguard_case_rows_count_unread_start (SafeguardCaseRows *self,
                                             const SafeguardCaseSpot *spot,
                                             SafeguardCaseField field);
/* Reports a value that is not valid for its field. */
void safeguard_case_rows_report_unread (SafeguardCaseRows *self,
                                        const SafeguardCaseSpot *spot,
                                        SafeguardCaseField field);
SafeguardCaseFile *
safeguard_case_rows_add_file (SafeguardCaseRows *self, const char *name, const char *kind);

/* Sets the last file's financial year, and reports overlapping records. @year is 0 if the file does
 * not give one. */
void safeguard_case_rows_end_file (SafeguardCaseRows *self, guint year, gboolean is_return);
/* Sorts an array of SafeguardDayNumber. */
void safeguard_case_sort_days (GArray *days);
/* The last date of any event, ignoring likely typos, or 0. The files were exported within @slack
 * days of it. @slack is 0 if they have too few dates to show that. */
SafeguardDayNumber safeguard_case_rows_find_last_day (const SafeguardCaseRows *self, guint *slack);
/* For each kind of duty, the last date that its files cover if that is well before @until.
 * Otherwise 0. A small list covers @until, unless @doubts_small_lists. */
void safeguard_case_rows_find_reach (const SafeguardCaseRows *self,
                                     SafeguardDayNumber until,
                                     gboolean doubts_small_lists,
                                     SafeguardDayNumber reach[SAFEGUARD_CASE_DUTY_N]);
void safeguard_case_rows_check_overlaps (SafeguardCaseRows *self, const SafeguardCaseFile *file);
/* Reports the errors that need all the files, and any dates after @until, unless that is 0. */
void safeguard_case_rows_check_whole (SafeguardCaseRows *self, SafeguardDayNumber until);
/* Notes a column or element. Returns TRUE if children are grouped by it. */
gboolean safeguard_case_rows_have_name (SafeguardCaseRows *self, const char *name);
/* Fails if no file has the column to group by. */
gboolean safeguard_case_rows_check_by (const SafeguardCaseRows *self, GError **error);

/* --- which fields the files have */

/* Notes that a file has a column or element for @field. */
void safeguard_case_rows_mark_field (SafeguardCaseRows *self, SafeguardCaseField field);
/* Notes every field that a children in need census would include if it had happened. */
void safeguard_case_rows_mark_census_fields (SafeguardCaseRows *self);
gboolean safeguard_case_rows_has_fields_for (const SafeguardCaseRows *self,
                                             SafeguardCaseKnows what);
/* The name of the work if the files have the event that starts it, but no field for the work
 * itself. Otherwise NULL. */
const char *safeguard_case_rows_get_unknown (const SafeguardCaseRows *self,
                                             SafeguardCaseKnows what);

/* --- frames: the values in one row or element */

typedef struct
{
  guint64 has;    /* a bit for each field that is there, though it may be empty */
  guint64 unread; /* and for each date or yes/no answer that could not be read */
  guint64 blank;  /* and for each that is empty */
  SafeguardDayNumber days[SAFEGUARD_CASE_N_FIELDS]; /* a date, a count or a yes/no answer */
  char codes[2][4];                                 /* why an episode of care began and ended */
} SafeguardCaseFrame;

static inline gboolean
safeguard_case_frame_has (const SafeguardCaseFrame *self, SafeguardCaseField field)
{
  return self != NULL && (self->has & SAFEGUARD_CASE_BIT (field)) != 0;
}

/* The value of a field, or 0. */
static inline SafeguardDayNumber
safeguard_case_frame_get (const SafeguardCaseFrame *self, SafeguardCaseField field)
{
  return safeguard_case_frame_has (self, field) ? self->days[field] : 0;
}

void safeguard_case_frame_clear (SafeguardCaseFrame *self);
/* Returns FALSE if the text is not valid for the field. */
gboolean safeguard_case_frame_set (SafeguardCaseFrame *self,
                                   SafeguardCaseField field,
                                   const char *text,
                                   gsize length);
/* Reports impossible dates, removing some of them, and dates in the wrong order. @around is the
 * frame of the parent element, or NULL. */
void safeguard_case_rows_check_frame (SafeguardCaseRows *self,
                                      SafeguardCaseFrame *frame,
                                      const SafeguardCaseFrame *around,
                                      const SafeguardCaseSpot *spot);
/* Reports that @field, which starts a timescale, is missing. */
void safeguard_case_rows_report_missing (SafeguardCaseRows *self,
                                         const SafeguardCaseSpot *spot,
                                         SafeguardCaseField field);
/* Stores the dates of birth and death. If the list has nothing else, they are kept by the child's
 * id. */
void safeguard_case_rows_take_life (SafeguardCaseRows *self,
                                    SafeguardCaseChild *child,
                                    const SafeguardCaseFrame *frame);
void safeguard_case_rows_keep_life (SafeguardCaseRows *self,
                                    const char *id,
                                    const SafeguardCaseFrame *frame);
/* Adds the rows that the frame describes. */
void safeguard_case_rows_add_frame (SafeguardCaseRows *self,
                                    const SafeguardCaseFrame *frame,
                                    guint32 child,
                                    guint16 episode);

/* --- the categories of abuse of a plan */

/* Neglect, physical abuse, sexual abuse, emotional abuse, multiple, and not recorded. */
#define SAFEGUARD_CASE_N_CATEGORIES 6

/* Reads a code or a name. Returns its position in that list, from 1, or 0 if there is none. */
guint safeguard_case_category_read (const char *text);
/* Stores the categories of the row that was added last. */
void safeguard_case_rows_take_categories (SafeguardCaseRows *self, const SafeguardCaseFrame *frame);
/* The initial or latest category. If a row has only one, it is used for both. */
guint
safeguard_case_rows_get_category (const SafeguardCaseRows *self, guint place, gboolean latest);

/* --- teams and workers */

typedef struct
{
  const char *team, *worker; /* NULL if no file has it */
  guint32 rank_of_team, rank_of_worker;
} SafeguardCaseHolder;

/* The row with the higher rank is more up to date. */
guint32 safeguard_case_rows_rank (const SafeguardCaseRows *self, const SafeguardCaseFrame *frame);
/* Stores a row's team and worker, each NULL if it has no such column. The latest open case takes
 * priority. */
void safeguard_case_rows_take_holder (SafeguardCaseRows *self,
                                      const char *id,
                                      const SafeguardCaseFrame *frame,
                                      const char *team,
                                      const char *worker);
/* Returns NULL if no file has the child's team or worker. */
const SafeguardCaseHolder *safeguard_case_rows_get_holder (const SafeguardCaseRows *self,
                                                           const char *id);

/* --- the readers, which fail if they do not recognise the file */

/* Reads a file in any format. */
gboolean safeguard_case_rows_read_bytes (SafeguardCaseRows *rows,
                                         const char *name,
                                         GBytes *bytes,
                                         GError **error);
gboolean safeguard_case_rows_read_xml (SafeguardCaseRows *self,
                                       const char *name,
                                       GInputStream *stream,
                                       GError **error);
/* Reads the tables of the Standard Safeguarding Dataset. Call it after the last file. */
gboolean safeguard_case_rows_read_dataset (SafeguardCaseRows *self, GError **error);
/* Reads one sheet. It is not an error if the sheet is not a list of children. */
gboolean safeguard_case_rows_read_sheet (SafeguardCaseRows *self,
                                         const char *name,
                                         GBytes *cells,
                                         GError **error);
/* Reads each sheet of a workbook that is a list of children. */
gboolean safeguard_case_rows_read_workbook (SafeguardCaseRows *self,
                                            const char *name,
                                            GBytes *bytes,
                                            GError **error);
gboolean safeguard_case_rows_read_table (SafeguardCaseRows *self,
                                         const char *name,
                                         GBytes *bytes,
                                         GError **error);
