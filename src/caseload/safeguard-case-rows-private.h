/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-fields-private.h"
#include "safeguard-case-row-private.h"

#include <gio/gio.h>

/* What happened to many children, as their files have it: a few numbers for each thing, so that a
 * million children are no burden. */

/* Is told how many bytes more have been read. FALSE ends the reading. */
typedef gboolean (*SafeguardCaseWatch) (gsize read, gpointer data);

/* Where in the files. */
typedef struct
{
  const char *file;
  guint line, row;
} SafeguardCaseSpot;

/* Where a row comes from that a child cannot have twice at once. */
typedef struct
{
  guint place, line, row;
} SafeguardCaseMark;

/* What is known of a child itself; of two days that differ the later, by which less is over. */
typedef struct
{
  SafeguardDayNumber birth, death; /* 0: no file has it */
  guint16 authority;               /* of the return that has it first; 0: no file says */
  guint16 told;                    /* the last financial year of which a file tells of it */
  guint16 in_return;               /* the latest return that has it, from 1, ... */
  guint16 referrals;               /* ... and how many of its referrals were read there */
} SafeguardCaseChild;

typedef struct
{
  GStringChunk *texts;
  GHashTable *places;           /* id -> place + 1 */
  GPtrArray *ids;               /* borrowed from the texts */
  GArray *children;             /* of SafeguardCaseChild, by the same places */
  GArray *rows;                 /* of SafeguardCaseRow */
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
  SafeguardDayNumber day_0;    /* of days that a spreadsheet saved as numbers */
  SafeguardDayNumber since;    /* the first day of the earliest return; 0: none has a year */
  SafeguardDayNumber year_end; /* as a file has it; 0: none does */
  guint n_returns;             /* that number the referrals of a child */
  guint need_year, care_year;  /* the latest of which there is a return; 0: there is none */
  gboolean is_snapshot;     /* a list has the latest review or visit, as of the day it was drawn */
  guint n_lost;             /* children who are in an earlier return alone, with a case open */
  SafeguardCaseWatch watch; /* or NULL */
  gpointer watch_data;
  gsize untold;           /* bytes of the file that is read, of which the watch was not told */
  char *authority;        /* its number with the Department, as a file has it; or NULL */
  guint reading;          /* the number of the authority whose return is read; 0: nothing says */
  gboolean mixed;         /* there are returns of several authorities */
  char *by;               /* the column by which children are put together; NULL: none */
  gboolean has_by;        /* some file has it */
  GPtrArray *names;       /* of the columns that files have, for one that none has */
  GArray *marks;          /* of SafeguardCaseMark, in the file that is read */
  SafeguardCaseSpot spot; /* of the frame that was checked last */
  guint told_line;        /* of the file that is read: the last of which something was told */
  GArray *groups;         /* by child: the text under that column, or NULL */
} SafeguardCaseRows;

/* Tells whoever watches that so many bytes more of the file were read; of no more than it has.
 * FALSE with STOPPED if they want no more. */
gboolean safeguard_case_rows_go_on (SafeguardCaseRows *self, gsize read, GError **error);

/* A file that was read. */
typedef struct
{
  char *name;
  char *kind; /* "children in need census" */
  guint n_children;
  GPtrArray *understood; /* pairs: a column, and what it was taken for */
} SafeguardCaseFile;

SafeguardCaseRows *safeguard_case_rows_new (const char *by);
void safeguard_case_rows_free (SafeguardCaseRows *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardCaseRows, safeguard_case_rows_free)
/* The place of a child, which is new if its id is. */
guint32 safeguard_case_rows_get_child (SafeguardCaseRows *self, const char *id);
void safeguard_case_rows_set_group (SafeguardCaseRows *self, guint32 child, const char *text);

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

/* Adds to what is told. @field is N_FIELDS where it is of all that stands there. The message never
 * repeats what does. */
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

/* Notes of which financial year a file tells, whose rows begin at the place @first, and tells of
 * what its children cannot have twice at once. @year is 0 where the file does not say. */
void safeguard_case_rows_end_file (SafeguardCaseRows *self, guint first, guint year);
/* The last on which something happened, but for what was mistyped; 0: there is none. */
SafeguardDayNumber safeguard_case_rows_find_last_day (const SafeguardCaseRows *self);
void safeguard_case_rows_check_overlaps (SafeguardCaseRows *self, guint first);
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
  guint64 has; /* a bit for each field that is there, though it may be empty */
  SafeguardDayNumber days[SAFEGUARD_CASE_N_FIELDS]; /* or a count, or a yes */
  char codes[2][4];                                 /* why an episode of care began and ended */
} SafeguardCaseFrame;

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
/* Makes rows of it. */
void safeguard_case_rows_add_frame (SafeguardCaseRows *self,
                                    const SafeguardCaseFrame *frame,
                                    guint32 child,
                                    guint16 episode);

/* --- who works with a child */

typedef struct
{
  const char *team, *worker; /* NULL: no file says it */
  guint32 rank_of_team, rank_of_worker;
} SafeguardCaseHolder;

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
/* A sheet of a workbook, as CSV with commas; it may have no list of children. */
gboolean safeguard_case_rows_read_sheet (SafeguardCaseRows *self,
                                         const char *name,
                                         GBytes *csv,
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
