/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-year-answers-private.h"
#include "safeguard-year-guesses-private.h"
#include "safeguard-year-standing-private.h"

/* What the year is asked about. Each subject is one entry in safeguard-year-tables.def,
 * from which follow its table in JSON, its sheet and its part of the page. */

/* What is due within so many days is told beside what is late. */
#define SAFEGUARD_YEAR_SOON 28

typedef struct
{
  const char *name; /* of the table */
  /* (transfer full). Its last column is SAFEGUARD_YEAR_PLACE. */
  SafeguardListing *(*list) (const SafeguardYearAsked *asked);
  /* Its members of the answer, beside "tables"; or NULL. */
  void (*write) (const SafeguardYearAsked *asked, SafeguardJson *builder);
  /* Adds its sentences of the first screen, which @lines frees; or NULL. */
  void (*tell) (const SafeguardYearAsked *asked, GPtrArray *lines);
  /* The ids of columns for which a terminal and a printed page have no room, with blanks between;
   * or NULL. The place is one of them in any case. */
  const char *details;
  gboolean is_on_page; /* of a group */
  /* The kinds of table that its rows come from, and the kinds that all its rows depend on. Each has
   * spaces between the kinds, or is NULL. A guess in them makes the table provisional. */
  const char *rows, *totals;
} SafeguardYearSubject;

/* It ends in one without a name. */
const SafeguardYearSubject *safeguard_year_get_subjects (void);
/* NULL, with the nearest name, if there is no such table. */
const SafeguardYearSubject *safeguard_year_find_subject (const char *name, GError **error);
gboolean safeguard_year_subject_is_provisional (const SafeguardYearSubject *subject,
                                                const SafeguardYearRecords *records);
gboolean safeguard_year_table_is_provisional (const SafeguardListing *listing,
                                              const SafeguardYearSubject *subject,
                                              const SafeguardYearRecords *records);
gboolean safeguard_year_is_detail (const SafeguardYearSubject *subject, const char *column);
/* Its table. If any row depends on a guess, it also has the columns "provisional" and "depends_on".
 * (transfer full) */
SafeguardListing *safeguard_year_make_table (const SafeguardYearAsked *asked,
                                             const SafeguardYearSubject *subject);
/* Its table without the details. (transfer full) */
SafeguardListing *safeguard_year_list_briefly (const SafeguardYearAsked *asked,
                                               const SafeguardYearSubject *subject);

/* --- tables that are not subjects; all are (transfer full) */

/* One row: what the answer covers, and the path of the @mapping, which may be NULL. */
SafeguardListing *safeguard_year_list_about (const SafeguardYearAsked *asked, const char *mapping);
SafeguardListing *safeguard_year_list_sources (const SafeguardYearRecords *records);
/* One row for each choice of each question. */
SafeguardListing *safeguard_year_list_questions (const SafeguardYearRecords *records);

/* A file name for the page of each of @groups. No two are the same. (transfer full) */
GPtrArray *safeguard_year_name_pages (const GPtrArray *groups);

/* --- what subjects have in common */

/* clang-format off */
#define SAFEGUARD_YEAR_PLACE {"place", "Location", SAFEGUARD_COLUMN_TEXT}
/* clang-format on */
/* The place also shows whether the row depends on a guess. */
void safeguard_year_put_place (SafeguardListing *listing, const SafeguardCellPlace *at);
/* For a table that knows more than the place shows. @doubt is a static string such as "may be
 * overdue", or NULL if no guess decides the row. Call it before the row's last cell. */
void safeguard_year_set_row_doubt (SafeguardListing *listing, const char *doubt);
/* Of a day that may be SAFEGUARD_SOME_DAY, or lie after @on: empty then. */
void safeguard_year_put_past_day (SafeguardListing *listing,
                                  SafeguardDayNumber day,
                                  SafeguardDayNumber on);

/* Whether what belongs to @owner, or to @group, is asked for. */
gboolean safeguard_year_asks_owner (const SafeguardYearAsked *asked, const char *owner);
gboolean safeguard_year_asks_group (const SafeguardYearAsked *asked, const char *group);
/* What a record goes by; never NULL. */
const char *safeguard_year_name (const char *ref, const char *title);
/* "22 Jan 2026"; (transfer full) */
char *safeguard_year_say_day (SafeguardDayNumber day);
/* "A, B and 3 more", in about @most letters; the first is cut if it is longer. (transfer full) */
char *safeguard_year_say_some (const GPtrArray *texts, gsize most);
/* Adds "@before: A, B." to @lines, unless there are no @texts. */
void safeguard_year_tell_some (GPtrArray *lines, const char *before, const GPtrArray *texts);

/* References under names, such as those of their owners; all texts are borrowed. */
typedef GTree SafeguardYearGrouped;
SafeguardYearGrouped *safeguard_year_grouped_new (void);
void safeguard_year_grouped_add (SafeguardYearGrouped *self, const char *name, const char *ref);
/* {NAME: [REF]}, names sorted. */
void
safeguard_year_add_grouped (SafeguardJson *builder, const char *name, SafeguardYearGrouped *of);
void safeguard_year_sort_refs (GPtrArray *refs);

/* --- the subjects */

#define SAFEGUARD_YEAR_NO_OWNER "No owner"
#define SAFEGUARD_YEAR_NOT_SAID "Not said"

/* Those that are asked for, by reference. It includes those that only a guess closes.
 * (transfer container) */
GPtrArray *safeguard_year_select_open_actions (const SafeguardYearAsked *asked);
/* It ends in NULL, and has SAFEGUARD_YEAR_NO_OWNER if nobody else. */
const char *const *safeguard_year_action_get_owners (const SafeguardYearAction *self);
/* (transfer full) */
char *safeguard_year_action_say_owners (const SafeguardYearAction *self);
/* Adds the cell for the days that an item is overdue, and the row's doubt. */
void safeguard_year_put_days_late (SafeguardListing *listing,
                                   SafeguardDayNumber due,
                                   SafeguardDayNumber on,
                                   gboolean is_uncertain);
SafeguardListing *safeguard_year_list_actions (const SafeguardYearAsked *asked);
void safeguard_year_write_actions (const SafeguardYearAsked *asked, SafeguardJson *builder);

SafeguardListing *safeguard_year_list_late (const SafeguardYearAsked *asked);
/* Adds a sentence about serious incidents to @urgent, and the others to @lines. Returns the start
 * of the headline if a notification or a rapid review is overdue, or NULL. (transfer full) */
char *
safeguard_year_tell_late (const SafeguardYearAsked *asked, GPtrArray *urgent, GPtrArray *lines);

/* The highest score that @group keeps, or NOT_COUNTED; and who takes what is above it, borrowed, or
 * NULL. No limit of a risk is looked up anywhere else. */
int safeguard_year_find_limit (const SafeguardYearAsked *asked,
                               const char *group,
                               const char **passes_to);

typedef struct
{
  const SafeguardYearRisk *risk;
  int score, limit;
  const char *passes_to;
  gboolean is_above;
} SafeguardYearScored;

/* The open risks that are asked for, the highest first. (transfer full): of SafeguardYearScored */
GArray *safeguard_year_score_risks (const SafeguardYearAsked *asked);
SafeguardListing *safeguard_year_list_risks (const SafeguardYearAsked *asked);
void safeguard_year_write_risks (const SafeguardYearAsked *asked, SafeguardJson *builder);
void safeguard_year_tell_risks (const SafeguardYearAsked *asked, GPtrArray *lines);

SafeguardListing *safeguard_year_list_figures (const SafeguardYearAsked *asked);
void safeguard_year_write_figures (const SafeguardYearAsked *asked, SafeguardJson *builder);
/* Of these "quarter" and "missing_from" alone. */
void safeguard_year_write_missing_figures (const SafeguardYearAsked *asked, SafeguardJson *builder);
void safeguard_year_tell_figures (const SafeguardYearAsked *asked, GPtrArray *lines);

SafeguardListing *safeguard_year_list_attendance (const SafeguardYearAsked *asked);
void safeguard_year_write_attendance (const SafeguardYearAsked *asked, SafeguardJson *builder);

SafeguardListing *safeguard_year_list_training (const SafeguardYearAsked *asked);
SafeguardListing *safeguard_year_list_audits (const SafeguardYearAsked *asked);

SafeguardListing *safeguard_year_list_agenda (const SafeguardYearAsked *asked);
void safeguard_year_write_agenda (const SafeguardYearAsked *asked, SafeguardJson *builder);
void safeguard_year_tell_next_meeting (const SafeguardYearAsked *asked, GPtrArray *lines);

SafeguardListing *safeguard_year_list_faults (const SafeguardYearAsked *asked);
void safeguard_year_write_faults (const SafeguardYearAsked *asked, SafeguardJson *builder);
void safeguard_year_tell_faults (const SafeguardYearAsked *asked, GPtrArray *lines);

SafeguardListing *safeguard_year_list_check (const SafeguardYearAsked *asked);
/* Sentences that name the unread data, in at most @rows of a terminal. (transfer full) */
GPtrArray *safeguard_year_describe_omissions (const SafeguardYearRecords *records, guint rows);
/* How many rows of a terminal @text takes. */
guint safeguard_year_count_rows (const char *text);

/* Whose records, and of which day: the second line of the first screen. (transfer full) */
char *safeguard_year_say_scope (const SafeguardYearAsked *asked);
/* The first screen: the headline, and then its lines. (transfer full) */
GPtrArray *safeguard_year_summarise (const SafeguardYearAsked *asked);
/* (transfer full) */
SafeguardSummary *safeguard_year_make_summary (const SafeguardYearAsked *asked);
