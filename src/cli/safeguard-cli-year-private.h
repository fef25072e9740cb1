/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"
#include "safeguard-moment-private.h"

/* What the commands year, report and report check share. */

/* Reads --on, which defaults to today. Returns the exit status, after reporting any mistake. */
int safeguard_cli_year_read_date (SafeguardCommand *command, SafeguardDayNumber *on);
/* Begins the command's request. An @on of 0 is left out. (transfer full) */
SafeguardJson *safeguard_cli_year_begin_request (SafeguardCommand *command, SafeguardDayNumber on);
/* The text in the column with this @id, or NULL. */
const char *safeguard_cli_get_cell (SafeguardTable *table, guint row, const char *id);
/* Prints the main columns, or with --explain every column. @page is for standard output. */
void safeguard_cli_print_table_rows (const SafeguardCommand *command,
                                     SafeguardTable *table,
                                     SafeguardPage *page);

/* The path that safeguard-year.txt has, or would have. (transfer full) */
char *safeguard_cli_year_find_mapping (SafeguardResponse *response);
/* Adds @line to the mapping at @path, and removes any line whose subject is @replaced. That may be
 * NULL. */
gboolean safeguard_cli_year_save_answer (const char *path,
                                         const char *line,
                                         const char *replaced,
                                         GError **error);
/* Asks at the terminal for finance's totals, and adds them to the mapping. Returns whether any was
 * saved. @asked remembers the questions between calls. */
gboolean safeguard_cli_report_ask_totals (SafeguardResponse *response, GHashTable *asked);
/* Prints the totals that the report needs, and the lines of the mapping that it ignored. */
void safeguard_cli_report_print_totals (SafeguardPage *page, SafeguardResponse *response);

/* Asks up to five questions at the terminal, and adds the answers to the mapping. Returns whether
 * any was saved. @asked remembers the questions between calls. @is_stopped is set if no further
 * round should follow. */
gboolean
safeguard_cli_year_ask_round (SafeguardResponse *response, GHashTable *asked, gboolean *is_stopped);
/* Prints the table "check", sheet by sheet. */
void safeguard_cli_year_print_check (SafeguardPage *page, SafeguardTable *check);
/* Prints every open question, with the line that would give each answer. */
void safeguard_cli_year_print_questions (SafeguardPage *page, SafeguardResponse *response);
void safeguard_cli_year_print_first_question (SafeguardPage *page, SafeguardResponse *response);

/* Whether --output names a folder: one that is there, or a name without an ending. */
gboolean safeguard_cli_year_is_folder (const char *path);
/* Whether --output names a page, a workbook or a folder. */
gboolean safeguard_cli_year_is_output (const char *path);
/* FALSE if @path is one of @inputs, or would be read with them next time. @inputs may be NULL. */
gboolean safeguard_cli_year_check_apart (const char *path, char **inputs, GError **error);
/* Saves the document "@stem.xlsx" or "@stem.html", whichever the ending of @path asks for. */
gboolean safeguard_cli_year_save_file (const SafeguardCommand *command,
                                       SafeguardResponse *response,
                                       const char *stem,
                                       const char *path,
                                       GError **error);
gboolean safeguard_cli_year_save_agenda (const SafeguardCommand *command,
                                         SafeguardResponse *response,
                                         const char *path,
                                         GError **error);
/* Saves the page of each group in @folder. */
gboolean safeguard_cli_year_save_pages (const SafeguardCommand *command,
                                        SafeguardResponse *response,
                                        const char *folder,
                                        GError **error);
