/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-extract-private.h"
#include "safeguard-holidays-private.h"

/* A line of a list of bank holidays that somebody brings. */
typedef struct
{
  char *name;
  SafeguardDayNumber day;
  gint64 published; /* G_MININT64: not known when */
  /* Of a pack's `moves`: which yearly holiday comes to that day; NULL: the line does not say. */
  char *holiday;
  SafeguardDayNumber from; /* the day that it moves away from; 0: the line does not say */
  /* The day that it is if the month stands before the day; 0: it can be read in one way only. */
  SafeguardDayNumber month_first;
  guint line; /* from 1 */
  /* What came of it, once a calendar has taken the list. */
  gboolean is_new;
  SafeguardDayNumber moved_from; /* 0: it did not move */
} SafeguardListedHoliday;

typedef struct
{
  char *source;        /* what errors call the text */
  GArray *holidays;    /* SafeguardListedHoliday, as they stand in the text */
  GPtrArray *not_ours; /* of texts: the nations whose holidays were left out */
  /* SafeguardListedHoliday: what the calendar has and the list lacks, though nothing stands in its
   * place. It stays. */
  GArray *lacking;
} SafeguardHolidayList;

SafeguardHolidayList *safeguard_holiday_list_new (const char *source);
void safeguard_holiday_list_free (SafeguardHolidayList *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardHolidayList, safeguard_holiday_list_free)

/* The bytes of a file as its owner saved it: the government's file or another in JSON or YAML, a
 * calendar file (.ics), a table (CSV). NULL with the errors of their readers. */
SafeguardHolidayList *
safeguard_holiday_list_read (const char *source, GBytes *bytes, GError **error);
/* What a request has of them: the same, read already. NULL with an error, or a complaint in @log.
 */
SafeguardHolidayList *safeguard_holiday_list_read_node (const SafeguardNode *root,
                                                        SafeguardIssueLog *log,
                                                        GError **error);

/* --- for the readers of one form */

/* What stands in one line, as it was written; NULL where it is missing. */
typedef struct
{
  const char *name;
  const char *nation; /* for which part of the kingdom it is */
  SafeguardDayNumber day;
  SafeguardDayNumber month_first;
  SafeguardDayNumber from; /* the day that it moves away from; 0: it does not say */
  gint64 published;
  guint line;
} SafeguardHolidayLine;

/* Whether @text names a part of the kingdom. @other gets its name if England and Wales are none of
 * those that it names, else NULL. */
gboolean safeguard_holiday_list_find_nation (const char *text, const char **other);
/* Takes the line in, unless it is of another nation. */
void safeguard_holiday_list_add (SafeguardHolidayList *self, const SafeguardHolidayLine *line);
/* FALSE with WRONG_VALUE if there is nothing of England and Wales in the list, or it may be that of
 * another nation. */
gboolean safeguard_holiday_list_check (SafeguardHolidayList *self, GError **error);
/* FALSE with OUTSIDE_CALENDAR. */
gboolean
safeguard_holiday_list_covers (SafeguardDayNumber day, const SafeguardPlace *place, GError **error);
gboolean safeguard_holiday_list_read_icalendar (SafeguardHolidayList *self,
                                                const char *text,
                                                GError **error);
gboolean safeguard_holiday_list_read_rows (SafeguardHolidayList *self,
                                           const SafeguardExtract *extract,
                                           GError **error);
gboolean safeguard_holiday_list_read_table (SafeguardHolidayList *self,
                                            const char *text,
                                            gsize length,
                                            GError **error);

/* --- taken into a calendar */

/* The law that this one becomes by a list; @known as for safeguard_holiday_law_list(). Says in the
 * list what came of each line. (transfer full): the same law if nothing is new; NULL with
 * WRONG_VALUE if a line cannot be right. */
SafeguardHolidayLaw *safeguard_holiday_law_with_list (const SafeguardHolidayLaw *self,
                                                      gint64 known,
                                                      SafeguardHolidayList *list,
                                                      GError **error);
