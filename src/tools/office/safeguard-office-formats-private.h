/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-office-private.h"
#include "safeguard-text-tables-private.h"

/* What a file's format adds to its cells: merges, struck-out text, colours, symbols and minutes. */

/* The format of the cell in @column, counted from 0. */
static inline SafeguardCellFormat
safeguard_office_get_format (const SafeguardOfficeSheet *sheet,
                             const SafeguardOfficeRow *row,
                             guint column)
{
  return sheet->formatting != NULL
             ? safeguard_formatting_get (sheet->formatting, row->number, column + 1)
             : (SafeguardCellFormat){0};
}

/* safeguard-office-sheets.c */
/* Adds a sheet without rows. */
SafeguardOfficeSheet *
safeguard_office_new_sheet (SafeguardOffice *self, SafeguardCellPlace at, gboolean is_alone);
/* Adds a sheet whose cells have been read. Returns NULL after reporting a failure. */
SafeguardOfficeSheet *safeguard_office_add_packed_sheet (SafeguardOffice *self,
                                                         const char *file,
                                                         const SafeguardSheet *from,
                                                         GBytes *cells,
                                                         gboolean is_alone);

/* safeguard-office-file-types.c */
gboolean safeguard_office_is_word_file (const char *name);
/* Whether @name has the ending of a file that records are read from, other than Word. */
gboolean safeguard_office_is_table_file (const char *name);
/* Such as a lock that a program keeps while it has a file open. */
gboolean safeguard_office_is_temporary_file (const char *name);
/* Why a file that was found is not read, and what to do about it. A folder's name ends in "/". */
const char *safeguard_office_explain_unread (const char *name);
/* FALSE for a picture or another file that cannot contain an action. */
gboolean safeguard_office_may_have_actions (const char *name);

/* safeguard-office-formatting.c */
/* Leaves out each row that is struck out in full and shares no cell with another row. */
void safeguard_office_leave_out_struck_rows (SafeguardOffice *self, SafeguardOfficeSheet *sheet);
/* Fills merged cells and leaves out the other struck-out rows. Call it before the rows are tidied.
 */
void safeguard_office_apply_formatting (SafeguardOffice *self, SafeguardOfficeTable *table);

/* safeguard-office-ticks.c */
/* Gives every tick and cross in a cell of its own the same spelling. */
void safeguard_office_unify_ticks (SafeguardOffice *self, SafeguardOfficeSheet *sheet);
/* Handles ticks in a status column, and letters that may be ticks whose font was lost. */
void safeguard_office_check_ticks (SafeguardOffice *self, SafeguardOfficeTable *table);

/* safeguard-office-colours.c */
/* Returns @ended, or SOME_DAY if that is 0 and the row's colour is known to mean closed. Asks about
 * a colour that might mean closed. */
SafeguardDayNumber safeguard_office_close_by_colour (const SafeguardOfficeLine *line,
                                                     SafeguardDayNumber ended);

/* safeguard-office-colour-key.c */
typedef enum
{
  SAFEGUARD_COLOUR_MEANS_UNKNOWN = 0,
  SAFEGUARD_COLOUR_MEANS_OPEN = 1 << 0,
  SAFEGUARD_COLOUR_MEANS_CLOSED = 1 << 1,
  SAFEGUARD_COLOUR_MEANS_EITHER = SAFEGUARD_COLOUR_MEANS_OPEN | SAFEGUARD_COLOUR_MEANS_CLOSED,
} SafeguardColourMeaning;

/* "Complete" in a key above a table is not its title, and does not close its rows. */
void safeguard_office_remove_key_titles (SafeguardOffice *self, SafeguardOfficeTable *table);
const char *safeguard_office_name_colour (SafeguardColour colour);
/* Sets @meanings, by SafeguardColour, from the key on @sheet or on a key sheet in its file. */
void safeguard_office_read_colour_key (SafeguardOffice *self,
                                       const SafeguardOfficeSheet *sheet,
                                       guint8 *meanings);

/* safeguard-office-minutes.c */
struct _SafeguardOfficeMinutes
{
  const SafeguardOfficeSheet *whole; /* has no rows. Its notes are the opening lines */
  guint n_action_lines;              /* as in SafeguardTextTables */
  gboolean mentions_action;
  SafeguardDayNumber day; /* of the meeting, or 0 */
  guint n_tables, n_rows; /* that list actions */
};

void
safeguard_office_add_minutes (SafeguardOffice *self, const char *name, SafeguardTextTables *tables);
/* Keeps only the action tables of Word documents, and dates them. Call it once tables are found. */
void safeguard_office_select_minutes (SafeguardOffice *self);
/* Gives those tables their group, and reports documents that were not read in full. Call it once
 * agencies and groups are known. */
void safeguard_office_finish_minutes (SafeguardOffice *self);

/* safeguard-office-minutes-copies.c */
/* Leaves out each action in minutes that a tracker, or later minutes, also has. */
void safeguard_office_leave_out_minuted_copies (SafeguardOffice *self);
