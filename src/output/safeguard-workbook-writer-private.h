/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a workbook (.xlsx) in order of sheet, row and column. Errors are reported at the end. */
#pragma once

#include "safeguard-moment-private.h"

typedef struct _SafeguardWorkbookWriter SafeguardWorkbookWriter;

typedef struct
{
  const char *name;        /* NULL ends the list */
  double width;            /* in characters */
  SafeguardDayNumber date; /* if it is not 0, the cell has this date instead of the name */
} SafeguardWorkbookHeading;

/* How a number is shown. */
typedef enum
{
  SAFEGUARD_SHOWN_PLAIN,
  SAFEGUARD_SHOWN_TENTHS, /* 41.5 */
  SAFEGUARD_SHOWN_SHARE,  /* 0.845 as 84.5% */
  SAFEGUARD_SHOWN_PENCE,  /* 125000 as £1,250.00; the cell holds pounds */
  SAFEGUARD_SHOWN_N,
} SafeguardShown;

/* NULL with FILE_UNWRITABLE, also where the library is built without libxlsxwriter. */
SafeguardWorkbookWriter *safeguard_workbook_writer_new (GError **error);
/* Records in its seal that it is for the public. */
void safeguard_workbook_mark_public (SafeguardWorkbookWriter *self);
/* Frees @self, and returns the workbook, verified and sealed. NULL with TOO_LARGE or
 * FILE_UNWRITABLE. (transfer full) */
GBytes *safeguard_workbook_writer_finish (SafeguardWorkbookWriter *self, GError **error);

/* The headings stay in sight, and are repeated on each printed page. The sheet prints one A4 page
 * wide, so the widest columns may be made narrower, and their text wraps. @name has 31 characters
 * at most, and is not "Choices". */
void safeguard_workbook_begin_sheet (SafeguardWorkbookWriter *self,
                                     const char *name,
                                     const SafeguardWorkbookHeading *headings);
/* Gives @column, from 0, a drop-down list of @choices, which ends in NULL. */
void safeguard_workbook_offer_choices (SafeguardWorkbookWriter *self,
                                       guint column,
                                       const char *const *choices);
/* Adds filters to a sheet's headings. Call it after the last row. */
void safeguard_workbook_add_filter (SafeguardWorkbookWriter *self);

/* Adds users' text, which stays text even if the cell is edited. NULL is an empty cell. */
void safeguard_workbook_put_text (SafeguardWorkbookWriter *self, const char *text);
/* The same for a word of the library's own, such as "yes", which takes less room. */
void safeguard_workbook_put_word (SafeguardWorkbookWriter *self, const char *word);
/* A text that leads to another sheet. */
void
safeguard_workbook_put_link (SafeguardWorkbookWriter *self, const char *text, const char *sheet);
/* NAN: an empty cell. */
void
safeguard_workbook_put_number (SafeguardWorkbookWriter *self, double number, SafeguardShown shown);
/* 0: an empty cell. */
void safeguard_workbook_put_day (SafeguardWorkbookWriter *self, SafeguardDayNumber day);
void safeguard_workbook_end_row (SafeguardWorkbookWriter *self);
