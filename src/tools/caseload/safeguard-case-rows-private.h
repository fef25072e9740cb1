/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-coverage-private.h"
#include "safeguard-case-fields-private.h"
#include "safeguard-case-duties-private.h"
#include "safeguard-case-returns-private.h"

#include <gio/gio.h>

/* What happened to many children, as their files have it: a few numbers for each thing, so that a
 * million children are no burden. */

/* Is told how many bytes more have been read. FALSE ends the reading. */
typedef gboolean (*SafeguardCaseWatch) (gsize read, gpointer data);

typedef struct _SafeguardCareRecords SafeguardCareRecords;

/* Where in the files. */
typedef struct
{
  const char *file;
  guint line, row;
} SafeguardCaseSpot;

/* Where a row comes from: each of a table, and of a return those that can overlap. */
typedef struct
{
  guint place, line, row;
} SafeguardCaseMark;

/* What is known of a child itself; of two days that differ the later, by which less is over. */
typedef struct
{
  SafeguardDayNumber birth, death;   /* 0: no file has it */
  SafeguardDayNumber ended_by_death; /* a case or care did, which is then or later */
  guint16 authority;                 /* of the return that has it first; 0: no file says */
  guint16 told;                      /* the last financial year of which a file tells of it */
  guint16 referrals;                 /* how many of them were read ... */
  guint8 in_return;                  /* ... in the latest return that has it, from 1 */
  guint shares_id : 1;               /* with a child of another authority */
  guint has_two_births : 1;
  guint is_expected : 1; /* a file has the day on which it is to be born */
} SafeguardCaseChild;

/* Under the column by which children are put together. */
typedef struct
{
  const char *text; /* NULL: no file says it */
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
  GStringChunk *texts;
  GHashTable *places;           /* id -> place + 1 */
  GPtrArray *ids;               /* borrowed from the texts */
  GArray *children;             /* of SafeguardCaseChild, by the same places */
  GArray *rows;                 /* of SafeguardCaseRow */
  SafeguardCareRecords *care;   /* placements, health, missing incidents and visits */
  guint64 unreliable;           /* a bit for each measure that left out too many children */
  GArray *faults;               /* of SafeguardCaseFault: the first of them */
  guint64 n_told;               /* of faults, also those that are no longer kept */
  guint64 n_left_out;           /* rows that a fault costs */
  GPtrArray *files;             /* of SafeguardCaseFile */
  GHashTable *holders;          /* id -> SafeguardCaseHolder */
  SafeguardDayNumber today;     /* after which nothing has happened; 0: that is not known */
  gboolean has_later;           /* days after it were left out */
  SafeguardDayNumber first_day; /* before which nothing of these children has */
  /* What the file that is read calls each field; NULL: it has none. */
  const char *called[SAFEGUARD_CASE_N_FIELDS];
  guint64 fields;              /* a bit for each that a file has a place for */
  guint64 fields_of_file;      /* the same of the one that is read */
  guint64 filled_of_file;      /* those of its fields that have had a value */
  SafeguardDayNumber day_0;    /* of days that a spreadsheet saved as numbers */
  SafeguardDayNumber since;    /* the first day of the earliest return; 0: none has a year */
  SafeguardDayNumber year_end; /* as a file has it; 0: none does */
  guint n_returns;             /* that number the referrals of a child */
  guint need_year, care_year;  /* the latest of which there is a return; 0: there is none */
  guint n_lost;                /* children who are in an earlier return alone, with a case open */
  guint n_partly_lost;         /* others, of whom something open is in an earlier return alone */
  guint n_untold[SAFEGUARD_CASE_DUTY_N]; /* duties of which no file tells up to the last day */
  guint n_gaps[SAFEGUARD_CASE_GAP_N];
  GHashTable *dropped; /* see safeguard-case-dropped.c; NULL if no file replaces another */
  /* The files lack the looked-after reviews before this date. 0 if they lack none. */
  SafeguardDayNumber reviews_cut_off;
  guint return_years[SAFEGUARD_CASE_MAX_RETURNS]; /* by their numbers */
  guint
      kind_years[SAFEGUARD_CASE_VISIT + 1]; /* the latest of a file that has a place for the kind */
  GHashTable *lives; /* id -> SafeguardCaseChild, of lists that tell nothing else of a child */
  GPtrArray *broken; /* of SafeguardCaseBroken */
  guint32 current;   /* the child of whom is told */
  SafeguardCaseWatch watch; /* or NULL */
  gpointer watch_data;
  gsize untold;           /* bytes of the file that is read, of which the watch was not told */
  char *authority;        /* its number with the Department, as a file has it; or NULL */
  guint reading;          /* the number of the authority whose return is read; 0: nothing says */
  gboolean mixed;         /* there are returns of several authorities */
  char *by;               /* the column by which children are put together; NULL: none */
  gboolean has_by;        /* some file has it */
  GPtrArray *names;       /* of the columns that files have, for one that none has */
  GArray *marks;          /* of SafeguardCaseMark; NULL once all is checked */
  SafeguardCaseSpot spot; /* of the frame that was checked last */
  guint told_line;        /* of the file that is read: the last of which something was told */
  GArray *groups;         /* of SafeguardCaseGroup, by child */
  GHashTable *categories; /* the place of a plan among the rows -> its two categories of abuse */
};

/* Tells whoever watches that so many bytes more of the file were read; of no more than it has.
 * FALSE with STOPPED if they want no more. */
gboolean safeguard_case_rows_go_on (SafeguardCaseRows *self, gsize read, GError **error);

/* A file that was read. */
typedef struct
{
  char *name;
  char *kind;     /* "children in need census" */
  char *not_read; /* why it was not read, as a clause such as "is not supported"; or NULL */
  char **ignored; /* the XML blocks from which nothing was read; or NULL */
  guint n_children;
  GPtrArray *understood; /* pairs: a column, and what it was taken for */
  guint64 fields;        /* a bit for each that it has a place for */
  guint64 filled;        /* those that have a value in at least one row */
  guint64 linked;        /* and for each that another table of the same dataset has for its rows */
  guint first_row, end_row, first_mark, end_mark;
  guint year;         /* the financial one of which it tells; 0: it has no day */
  gboolean says_year; /* else that is the year of its days */
  gboolean is_return; /* of a year, to the Department; else a list, as of the day it was drawn */
  SafeguardCaseSource source;
  SafeguardDayNumber last_day; /* the latest date in an Annex A list */
  gboolean is_older;           /* that list was exported well before the latest files */
  SafeguardCaseCover covers[SAFEGUARD_CASE_EVENT_N];
} SafeguardCaseFile;

SafeguardCaseRows *safeguard_case_rows_new (const char *by);
void safeguard_case_rows_free (SafeguardCaseRows *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardCaseRows, safeguard_case_rows_free)
/* The place of a child, which is new if its id is. */
guint32 safeguard_case_rows_get_child (SafeguardCaseRows *self, const char *id);
/* Of several texts that of the highest @rank counts, in whichever order the files come. */
void safeguard_case_rows_set_group (SafeguardCaseRows *self,
                                    guint32 child,
                                    const char *text,
                                    guint32 rank);
/* The children that follow are of the authority that has this number. */
void safeguard_case_rows_take_authority (SafeguardCaseRows *self, const char *text);
/* Once all files are read: gives the children what other lists say of their birth and death, and
 * the number of its authority to each who shares an id. */
void safeguard_case_rows_end_children (SafeguardCaseRows *self);

/* --- faults of the files */

typedef enum
{
  SAFEGUARD_CASE_COSTS_NOTHING, /* it is counted as it stands */
  SAFEGUARD_CASE_COSTS_VALUE,
  SAFEGUARD_CASE_COSTS_ROW,
} SafeguardCaseCost;

typedef struct
{
  SafeguardIssue *issue; /* its path is what the file calls the field */
  guint row;             /* as a spreadsheet numbers them; 0: the file is no table */
  SafeguardCaseCost cost;
} SafeguardCaseFault;

/* A validation rule of the Department for Education, and who breaks it in one way. */
typedef struct
{
  char *rule;    /* "8606" */
  char *message; /* what was found, and what it costs */
  GHashTable *children;
} SafeguardCaseBroken;

void safeguard_case_broken_free (gpointer self);

/* What is wrong. The message never repeats what stands in the file. */
typedef struct
{
  const char *rule; /* the number that the Department for Education gives to it, or NULL */
  const char *message;
} SafeguardCaseWrong;

/* Adds to what is told. @field is N_FIELDS where it is of all that stands there. A rule is counted
 * for the child who was looked up last. */
void safeguard_case_rows_tell_wrong (SafeguardCaseRows *self,
                                     const SafeguardCaseSpot *spot,
                                     SafeguardCaseField field,
                                     SafeguardCaseCost cost,
                                     SafeguardError code,
                                     SafeguardCaseWrong wrong);
/* The same of what breaks no rule. */
void safeguard_case_rows_tell (SafeguardCaseRows *self,
                               const SafeguardCaseSpot *spot,
                               SafeguardCaseField field,
                               SafeguardCaseCost cost,
                               SafeguardError code,
                               const char *message);
/* That a value is nothing which its field can say. */
void safeguard_case_rows_tell_unread (SafeguardCaseRows *self,
                                      const SafeguardCaseSpot *spot,
                                      SafeguardCaseField field);
SafeguardCaseFile *
safeguard_case_rows_add_file (SafeguardCaseRows *self, const char *name, const char *kind);

/* Notes of which financial year the last file tells, and tells of what its children cannot have
 * twice at once. @year is 0 where the file does not say. */
void safeguard_case_rows_end_file (SafeguardCaseRows *self, guint year, gboolean is_return);
/* Sorts an array of SafeguardDayNumber. */
void safeguard_case_sort_days (GArray *days);
/* The last on which something happened, but for what was mistyped; 0: there is none. @slack: the
 * files were drawn within so many days of it; 0: they have too few days to show when. */
SafeguardDayNumber safeguard_case_rows_find_last_day (const SafeguardCaseRows *self, guint *slack);
/* For each kind of duty, the last date that its files cover if that is well before @until.
 * Otherwise 0. */
void safeguard_case_rows_find_reach (const SafeguardCaseRows *self,
                                     SafeguardDayNumber until,
                                     SafeguardDayNumber reach[SAFEGUARD_CASE_DUTY_N]);
void safeguard_case_rows_check_overlaps (SafeguardCaseRows *self, const SafeguardCaseFile *file);
/* Tells of what shows only when all files are read, and of days after @until, unless that is 0. */
void safeguard_case_rows_check_whole (SafeguardCaseRows *self, SafeguardDayNumber until);
/* Notes a column or an element; TRUE if children are put together by it. */
gboolean safeguard_case_rows_have_name (SafeguardCaseRows *self, const char *name);
/* FALSE if children are to be put together by something that no file has. */
gboolean safeguard_case_rows_check_by (const SafeguardCaseRows *self, GError **error);

/* --- what the files can tell of */

/* A column or an element of a file, ... */
void safeguard_case_rows_have_field (SafeguardCaseRows *self, SafeguardCaseField field);
/* ... and all that a children in need census would say if it had happened. */
void safeguard_case_rows_have_census (SafeguardCaseRows *self);
gboolean safeguard_case_rows_know (const SafeguardCaseRows *self, SafeguardCaseKnows what);
/* What it is called, if the files have what it follows upon and nothing of itself; else NULL. */
const char *safeguard_case_rows_get_unknown (const SafeguardCaseRows *self,
                                             SafeguardCaseKnows what);

/* --- one thing that a file says: what stands in a row, or in an element */

typedef struct
{
  guint64 has;    /* a bit for each field that is there, though it may be empty */
  guint64 unread; /* and for each yes/no answer that could not be read */
  guint64 blank;  /* and for each that is empty */
  SafeguardDayNumber days[SAFEGUARD_CASE_N_FIELDS]; /* or a count, or a yes */
  char codes[2][4];                                 /* why an episode of care began and ended */
} SafeguardCaseFrame;

static inline gboolean
safeguard_case_frame_has (const SafeguardCaseFrame *self, SafeguardCaseField field)
{
  return self != NULL && (self->has & SAFEGUARD_CASE_BIT (field)) != 0;
}

/* What stands under a field; 0 if nothing does. */
static inline SafeguardDayNumber
safeguard_case_frame_get (const SafeguardCaseFrame *self, SafeguardCaseField field)
{
  return safeguard_case_frame_has (self, field) ? self->days[field] : 0;
}

void safeguard_case_frame_clear (SafeguardCaseFrame *self);
/* FALSE if the text is nothing that the field can say. */
gboolean safeguard_case_frame_set (SafeguardCaseFrame *self,
                                   SafeguardCaseField field,
                                   const char *text,
                                   gsize length);
/* Tells of days that cannot be, and takes some of them out; and of days that cannot follow one
 * another as they do. @around is what the element has that holds this one; NULL: there is none. */
void safeguard_case_rows_check_frame (SafeguardCaseRows *self,
                                      SafeguardCaseFrame *frame,
                                      const SafeguardCaseFrame *around,
                                      const SafeguardCaseSpot *spot);
/* Tells that @field is missing, from which something is counted. */
void safeguard_case_rows_tell_missing (SafeguardCaseRows *self,
                                       const SafeguardCaseSpot *spot,
                                       SafeguardCaseField field);
/* Takes the days of birth and death; of a child of whom a list says no more, by its id. */
void safeguard_case_rows_take_life (SafeguardCaseRows *self,
                                    SafeguardCaseChild *child,
                                    const SafeguardCaseFrame *frame);
void safeguard_case_rows_keep_life (SafeguardCaseRows *self,
                                    const char *id,
                                    const SafeguardCaseFrame *frame);
/* Makes rows of it. */
void safeguard_case_rows_add_frame (SafeguardCaseRows *self,
                                    const SafeguardCaseFrame *frame,
                                    guint32 child,
                                    guint16 episode);

/* --- the categories of abuse of a plan */

/* Neglect, physical, sexual and emotional abuse, several of them; and none that is recorded. */
#define SAFEGUARD_CASE_N_CATEGORIES 6

/* By code or in words; from 1 in that order, or 0 if the text names none. */
guint safeguard_case_category_read (const char *text);
/* Those of the row that was added last. */
void safeguard_case_rows_take_categories (SafeguardCaseRows *self, const SafeguardCaseFrame *frame);
/* The initial or the latest; where a row has one alone, that stands for both. */
guint
safeguard_case_rows_get_category (const SafeguardCaseRows *self, guint place, gboolean latest);

/* --- who works with a child */

typedef struct
{
  const char *team, *worker; /* NULL: no file says it */
  guint32 rank_of_team, rank_of_worker;
} SafeguardCaseHolder;

/* Of two rows that of the higher rank says how things are now. */
guint32 safeguard_case_rows_rank (const SafeguardCaseRows *self, const SafeguardCaseFrame *frame);
/* Takes what a row says of it; NULL where it has no place for that. Of several rows the one of an
 * open case counts, and of these the latest. */
void safeguard_case_rows_take_holder (SafeguardCaseRows *self,
                                      const char *id,
                                      const SafeguardCaseFrame *frame,
                                      const char *team,
                                      const char *worker);
/* NULL if no file says anything of it. */
const SafeguardCaseHolder *safeguard_case_rows_get_holder (const SafeguardCaseRows *self,
                                                           const char *id);

/* --- the readers; FALSE if the file is none that they know, with an error */

gboolean safeguard_case_rows_read_xml (SafeguardCaseRows *self,
                                       const char *name,
                                       GInputStream *stream,
                                       GError **error);
/* Reads the tables of the Standard Safeguarding Dataset. Call it after the last file. */
gboolean safeguard_case_rows_read_dataset (SafeguardCaseRows *self, GError **error);
/* The cells of a sheet of a workbook; it may have no list of children. */
gboolean safeguard_case_rows_read_sheet (SafeguardCaseRows *self,
                                         const char *name,
                                         GBytes *cells,
                                         GError **error);
/* Each sheet that has a list of children, of a workbook of Excel. */
gboolean safeguard_case_rows_read_workbook (SafeguardCaseRows *self,
                                            const char *name,
                                            GBytes *bytes,
                                            GError **error);
gboolean safeguard_case_rows_read_table (SafeguardCaseRows *self,
                                         const char *name,
                                         GBytes *bytes,
                                         GError **error);
