/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"
#include "safeguard-report-private.h"
#include "safeguard-string-chunk-printf-private.h"
#include "safeguard-year-rules-private.h"

/* A report that is being made. Every number is worked out into a cell of a table, and the members
 * of its JSON are read from there. */

typedef struct
{
  SafeguardYearlyReport *report;
  const SafeguardYearRecords *records;
  SafeguardYearAsked asked; /* on the last day of the year, or on a board paper's date */
  SafeguardDayNumber first, last;
  SafeguardCaseload *returns; /* may be NULL */
} SafeguardReportMaking;

typedef enum
{
  SAFEGUARD_REPORT_PUBLIC = 0,
  SAFEGUARD_REPORT_INTERNAL = 1 << 0,
  SAFEGUARD_REPORT_CHILDREN = 1 << 1,
  SAFEGUARD_REPORT_NO_SUMMARY = 1 << 2,
} SafeguardReportTableFlags;

#define SAFEGUARD_REPORT_TOTAL "Total"
#define SAFEGUARD_REPORT_OFFICE "The business unit"
#define SAFEGUARD_REPORT_NO_PRIORITY "No priority"
#define SAFEGUARD_REPORT_NO_GROUP "No group"
#define SAFEGUARD_REPORT_OTHER_AGENCIES "Others"
#define SAFEGUARD_REPORT_NOT_RECORDED "Not recorded"
#define SAFEGUARD_REPORT_NO_CHANGE "Nothing recorded"
#define SAFEGUARD_REPORT_AUDIT_NOT_DONE "not done"
#define SAFEGUARD_REPORT_YES "yes"
#define SAFEGUARD_REPORT_NO "no"

/* clang-format off */
#define SAFEGUARD_REPORT_COUNT(id, heading) {id, heading, SAFEGUARD_COLUMN_COUNT}
#define SAFEGUARD_REPORT_DAY(id, heading) {id, heading, SAFEGUARD_COLUMN_DAY}
#define SAFEGUARD_REPORT_PENCE(id, heading) {id, heading, SAFEGUARD_COLUMN_PENCE}
/* clang-format on */

/* The report keeps the text. */
#define safeguard_report_print(self, ...) safeguard_texts_print ((self)->texts, __VA_ARGS__)
/* An empty list of SafeguardReportSection. (transfer full) */
GArray *safeguard_report_sections_new (void);
/* Tables go into the section that was begun last. It is borrowed until the next is begun. */
SafeguardReportSection *
safeguard_report_begin_section (SafeguardYearlyReport *self, const char *id, const char *title);
/* Begins a section that someone must write, in the file ID.txt. */
void safeguard_report_add_written (SafeguardYearlyReport *self,
                                   const char *id,
                                   const char *title,
                                   const char *owed_by);
/* Returns NULL if there is no such section. The result is valid until the next is begun. */
SafeguardReportSection *safeguard_report_find_section (SafeguardYearlyReport *self, const char *id);
gboolean safeguard_report_section_has_rows (const SafeguardReportSection *self);
/* Tells the business unit that a file was left out. */
void safeguard_report_note (SafeguardYearlyReport *self, const char *file, const char *why);
/* The problem, then its own fix if it has one, with no final full stop. The report owns the text.
 */
const char *safeguard_report_explain_error (SafeguardYearlyReport *self, const GError *error);
/* Sets what the last section is missing, unless that is already set. */
void safeguard_report_miss (SafeguardYearlyReport *self, const char *what, const char *owed_by);
/* Borrowed. */
SafeguardListing *safeguard_report_begin_table (SafeguardYearlyReport *self,
                                                const char *id,
                                                const char *title,
                                                const SafeguardListingColumn *columns,
                                                SafeguardReportTableFlags flags);
/* Says whether a row of the section's first table counts something that cannot identify a child.
 * @label is its public label. It is exempt from suppression only if all rows with that label are.
 */
void
safeguard_report_classify_row (SafeguardYearlyReport *self, const char *label, gboolean is_safe);
/* Ends the table that was begun last with the sums of its counts and amounts, if it has rows. */
void safeguard_report_add_total (SafeguardYearlyReport *self);
/* NULL if there is none. Borrowed. */
const SafeguardReportTable *safeguard_report_find_table (const SafeguardYearlyReport *self,
                                                         const char *id);
/* Excludes the total. If @column is not NULL, counts only the rows with yes in it. */
guint
safeguard_report_count_rows (const SafeguardYearlyReport *self, const char *id, const char *column);
/* The listings that have rows. (transfer container) */
GPtrArray *safeguard_report_select_tables (const SafeguardYearlyReport *self,
                                           gboolean with_internal);
/* Puts @count, or leaves the cell empty if it is 0 only because the records do not say. */
void safeguard_report_put_found (SafeguardListing *listing, guint count, gboolean has_gaps);
/* Whether a table of the records of @kind has a column for none of these fields. */
#define safeguard_report_lacks_columns(making, kind, ...)                                          \
  safeguard_year_records_lack_columns ((making)->records, kind,                                    \
                                       (const char *const[]){__VA_ARGS__, NULL})
void safeguard_report_put_yes (SafeguardListing *listing, gboolean is_so);
gboolean safeguard_report_is_in_year (const SafeguardReportMaking *self, SafeguardDayNumber day);
/* Whether nearly all the records are for a year other than the report's. */
gboolean safeguard_report_has_other_records (const SafeguardYearlyReport *self);

/* Each adds the sections of its name. */
void safeguard_report_add_priorities (const SafeguardReportMaking *self);
/* FALSE if the dates that make an action overdue are withheld. */
gboolean safeguard_report_can_count_overdue (const SafeguardReportMaking *self);
void safeguard_report_add_recommendations (const SafeguardReportMaking *self);
void safeguard_report_add_reviews (const SafeguardReportMaking *self);
void safeguard_report_add_audits (const SafeguardReportMaking *self);
void safeguard_report_add_training (const SafeguardReportMaking *self);
void safeguard_report_add_feedback (const SafeguardReportMaking *self);
void safeguard_report_add_activity (const SafeguardReportMaking *self);
void safeguard_report_add_returns (const SafeguardReportMaking *self);
/* @number may be one of the caseload's marks for an unknown or suppressed count. */
void safeguard_report_put_suppressed (SafeguardListing *listing, gint64 number);
void safeguard_report_note_errors_in_returns (SafeguardYearlyReport *self,
                                              SafeguardCaseload *returns);
void safeguard_report_add_money (const SafeguardReportMaking *self);
void safeguard_report_add_meetings (const SafeguardReportMaking *self);
void safeguard_report_add_attendance (const SafeguardReportMaking *self);
/* Whether a meeting in the year has an attendee who could be from an agency that seems absent. */
gboolean safeguard_report_may_hide_absence (const SafeguardYearlyReport *self);
void safeguard_report_add_oversight (const SafeguardReportMaking *self);
/* Adds its tables to that section. */
void safeguard_report_add_ended_disputes (const SafeguardReportMaking *self);
void safeguard_report_add_agencies (const SafeguardReportMaking *self);
/* Adds the totals and lists of the packs' own fields to the sections that the packs name. */
void safeguard_report_add_findings (const SafeguardReportMaking *self);
/* Records who requires each section, adds missing required sections, and finds the due date. */
void safeguard_report_add_asked (const SafeguardReportMaking *self);

/* The records that include any guesses, and that have the questions. */
SafeguardYearRecords *safeguard_report_get_full_records (const SafeguardYearlyReport *self);

/* Compares the money with finance's totals, and withholds @fund if they disagree. Returns FALSE if
 * it does. */
gboolean safeguard_report_check_money (const SafeguardReportMaking *self, SafeguardYearFund *fund);
/* Marks the tables of the last section, and says what it still needs. Call it after its tables. */
void safeguard_report_mark_money (SafeguardYearlyReport *self, const SafeguardYearFund *fund);
/* Adds the summary's sentences about finance's totals. @lines frees them. */
void safeguard_report_describe_totals (const SafeguardYearlyReport *self, GPtrArray *lines);
/* Adds the member "wanted_totals". */
void safeguard_report_write_wanted_totals (const SafeguardYearlyReport *self,
                                           SafeguardJson *builder);

/* Marks each column that has a data error which could change a figure. Call it before the files are
 * read again without the columns that are in doubt. */
void safeguard_report_mark_errors (SafeguardYearlyReport *self);
/* Removes each indicator's figure that another row contradicts. Call it after that. */
void safeguard_report_blank_conflicts (SafeguardYearlyReport *self);
/* Whether a row with data was skipped in a table of @kind. */
gboolean safeguard_report_has_lost_row (const SafeguardYearlyReport *self, const char *kind);
/* Tells the business unit that figures are left out until it corrects @error. */
void safeguard_report_note_error (SafeguardYearlyReport *self, const SafeguardYearRemark *error);
/* Marks the sections that lack a guessed column, and lists the questions. Call it after all the
 * sections have been added. */
void safeguard_report_add_guesses (SafeguardYearlyReport *self);
/* Whether the list of records called @table is empty only because of a guessed column. */
gboolean safeguard_report_lacks_rows (const SafeguardYearlyReport *self, const char *table);

/* Reads JSON records, which end in NULL. Call it before any section is added. */
void safeguard_report_take_records (const SafeguardReportMaking *making,
                                    GBytes *const *files,
                                    const char *const *names);
/* @map may be NULL, or another kind of node. */
const SafeguardNode *safeguard_report_get_node (const SafeguardNode *map, const char *key);
const char *safeguard_report_get_text (const SafeguardNode *map, const char *key);

/* Takes a written section from a file, which is named without its folder. Call it once all sections
 * exist. @found_in is the folder of a SafeguardOfficeFile. */
void safeguard_report_take_writing (const SafeguardReportMaking *self,
                                    const char *name,
                                    const char *found_in,
                                    GBytes *bytes);
/* @text without the prompts of a template. NULL if only prompts and headings are left, or only
 * @title. (transfer full) */
char *safeguard_report_remove_prompts (const char *text, const char *title, gboolean *had_prompts);
/* The financial year that @text seems to be about, if that is not @year; otherwise 0. */
guint safeguard_report_find_other_year (const char *text, guint year, gboolean *names_own);
void safeguard_report_take_last_year (SafeguardYearlyReport *self, const char *name, GBytes *bytes);

/* Writes the year's numbers into the current object of @builder. */
void safeguard_report_write_numbers (const SafeguardYearlyReport *self, SafeguardJson *builder);
