/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the two files that read a file of rows share. */
#pragma once

#include "safeguard-night-internal.h"

#include "safeguard-workbook-private.h"

#define TOO_MANY_CELLS                                                                             \
  "it has more cells than the headings. Put text that has commas in quotation marks"

typedef enum
{
  RECORD,
  ID,
  TYPE,
  AT,
  N_REQUIRED,
} SafeguardRowFileColumn;

/* The lines below one line of headings. */
typedef struct
{
  GPtrArray *names; /* of the columns, each empty if it has no heading. NULL before any headings */
  guint columns[N_REQUIRED];
  GHashTable *types;     /* from the text in the column `type` to its SafeguardRowFileType */
  guint *n_values;       /* for each column */
  guint n_lines;         /* of data, so far */
  guint n_short;         /* the lines that have fewer cells than the headings */
  guint width;           /* the most cells that a line of text can have */
  gboolean may_continue; /* the last line ended in a note, which may go on in the next */
} SafeguardRowFileTable;

/* How one table's cells are read for one type of event. */
typedef struct
{
  gboolean is_known;
  SafeguardRowCellUse uses[]; /* for each column */
} SafeguardRowFileType;

typedef struct
{
  SafeguardSource *source;
  SafeguardSourceTable *whole; /* all the file's tables count as one */
  SafeguardAreaRecord *trial;
  const char *name;
  SafeguardRowCells cells;
  GString *cell;
  SafeguardVocabulary *danger_words; /* NULL until they are needed */
  gboolean has_table;

  /* The text or sheet that is being read. */
  SafeguardExtract *extract;
  const SafeguardSheet *sheet; /* or NULL */
  gboolean has_open_end;       /* the text does not end with a line break */
  guint first_unread;          /* the first line that looks like a row but is not read; or 0 */
  SafeguardRowFileTable table;
} SafeguardRowFileReader;

/* --- safeguard-row-file.c */

const SafeguardRowFileType *safeguard_row_file_find_type (SafeguardRowFileReader *self,
                                                          const SafeguardExtractRow *row);
gboolean safeguard_row_file_has_date (const SafeguardExtractRow *row, guint column);

/* --- safeguard-row-strays.c */

/* (transfer full) */
char *safeguard_row_file_name_line (const SafeguardRowFileReader *self, guint line);
void safeguard_row_file_add_stray (SafeguardRowFileReader *self,
                                   const SafeguardExtractRow *row,
                                   const char *problem);
/* For a row in a hidden sheet, or with no headings. There may be many, so the fault stands for all
 * but those that report danger. */
void safeguard_row_file_add_unread (SafeguardRowFileReader *self, const SafeguardExtractRow *row);
/* An answer after a split may have moved by any number of the extra cells. That is only a guess, so
 * it can raise a warning but is never stored. */
void safeguard_row_file_check_moved_answers (SafeguardRowFileReader *self,
                                             const SafeguardExtractRow *row,
                                             const SafeguardRowFileType *type,
                                             guint split);
/* A note that opens a quotation mark, and does not close it, takes in the lines below. It ends
 * in the middle of another row, but a correctly quoted note ends with its own words. */
guint safeguard_row_file_count_swallowed (SafeguardRowFileReader *self,
                                          const SafeguardExtractRow *row);
/* Each of those lines is searched for danger under its own headings. */
void safeguard_row_file_add_swallowed (SafeguardRowFileReader *self,
                                       const SafeguardExtractRow *row);
