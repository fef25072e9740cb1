/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* What stands in a cell of a table, whichever program saved it. */

typedef enum
{
  SAFEGUARD_CELL_SAYS,           /* a text, which may be empty */
  SAFEGUARD_CELL_IS_ERROR,       /* of a formula: #REF! */
  SAFEGUARD_CELL_NOT_CALCULATED, /* a formula of which there is no value */
} SafeguardCellKind;

/* A part of a text of somebody else. */
typedef struct
{
  SafeguardCellKind kind;
  const char *text;
  gsize length;
} SafeguardCell;

/* Without what programs put around the text: blanks, and the signs by which a spreadsheet keeps it
 * as it is, as in ="0012345". #N/A, NULL and the like are empty. */
SafeguardCell safeguard_cell_read (const char *field);

/* Without spaces at its ends or in a row, and small and capital letters alike; as is a letter with
 * its accent, however it is put together. (transfer full) */
char *safeguard_text_fold (const char *text);
/* The same but for accents. */
char *safeguard_text_fold_spaces (const char *text);
/* "yes", "a) Yes", "N", "1", "false". FALSE if it says neither. */
gboolean safeguard_cell_read_yes (const char *text, gboolean *yes);

/* In numbers the day comes before the month, unless @month_first. A time of day behind it does not
 * matter, but for one with an offset, which may be of the day before or behind in London. FALSE if
 * it is no day. */
gboolean safeguard_cell_read_day (const char *text,
                                  gsize length,
                                  gboolean month_first,
                                  SafeguardDayNumber *out);
/* From which a spreadsheet counts its days; old ones of the Mac do so from 1904. */
SafeguardDayNumber safeguard_cell_find_day_0 (gboolean from_1904);
/* A day without its look: 45327 is 5 February 2024 where @day_0 is 30 December 1899. */
gboolean safeguard_cell_read_number_of_day (const char *text,
                                            gsize length,
                                            SafeguardDayNumber day_0,
                                            SafeguardDayNumber *out);
/* Which of two numbers with which a day begins cannot be a month: 1, 2, or 0 if each can or it is
 * no such day. */
guint safeguard_cell_find_day (const char *text, gsize length);

/* How much of it is a whole number, or an id, that a program wrote as one with a fraction: 6 of
 * "100001.0". */
gsize safeguard_cell_measure_whole (const char *text, gsize length);
/* "2" or "2.0". FALSE if it is no whole number from 0 to @most. */
gboolean safeguard_cell_read_count (const char *text, gsize length, guint most, guint *out);
/* An id, whole where a program took it for a number: "100,001" and "1.00001E+05" are 100001.
 * @is_shortened: only its first digits are left, as in "1.23457E+11". (transfer full) */
char *safeguard_cell_to_id (const SafeguardCell *self, gboolean *is_shortened);
