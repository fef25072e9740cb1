/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-extract-private.h"
#include "safeguard-holidays-private.h"

/* One line in a user's list of bank holidays. */
typedef struct
{
  char *name;
  SafeguardDayNumber day;
  gint64 published; /* G_MININT64: not known when */
  /* The yearly holiday that moves to this date, as in a pack's `moves`, or NULL. */
  char *holiday;
  SafeguardDayNumber from; /* the day that it moves away from; 0: the line does not say */
  /* The date if the month comes first, or 0 if it is not ambiguous. */
  SafeguardDayNumber month_first;
  guint line; /* from 1 */
  /* Its effect, once the list has been applied. */
  gboolean is_new;
  SafeguardDayNumber moved_from; /* 0: it did not move */
} SafeguardListedHoliday;

typedef struct
{
  char *source;        /* the file's name, for errors */
  GArray *holidays;    /* SafeguardListedHoliday, in the file's order */
  GPtrArray *not_ours; /* of texts: the nations whose holidays were left out */
  /* SafeguardListedHoliday items that the list omits without a replacement. They remain
   * holidays. */
  GArray *lacking;
} SafeguardHolidayList;

SafeguardHolidayList *safeguard_holiday_list_new (const char *source);
void safeguard_holiday_list_free (SafeguardHolidayList *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardHolidayList, safeguard_holiday_list_free)

/* Reads JSON, YAML, a calendar file or a table, including the government's file. Returns NULL with
 * the parser's error. */
SafeguardHolidayList *
safeguard_holiday_list_read (const char *source, GBytes *bytes, GError **error);
/* The same for a parsed list in a request. Returns NULL with an error, or with one in @log. */
SafeguardHolidayList *safeguard_holiday_list_read_node (const SafeguardNode *root,
                                                        SafeguardIssueLog *log,
                                                        GError **error);

/* --- for the readers of one form */

/* One line's values as written. Each is NULL if it is missing. */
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

/* Whether @text names a UK nation. @other gets the nation's name, or NULL if the text names
 * England, Wales or no nation. */
gboolean safeguard_holiday_list_find_nation (const char *text, const char **other);
/* Adds the line, unless it is for another nation. */
void safeguard_holiday_list_add (SafeguardHolidayList *self, const SafeguardHolidayLine *line);
/* Fails with WRONG_VALUE if the list has nothing for England and Wales, or may be another
 * nation's. */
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

/* Applies a list, and updates each line with its effect. For @known, see
 * safeguard_holiday_law_list(). Returns a copy with the changes, or NULL with WRONG_VALUE for an
 * impossible line. (transfer full) */
SafeguardHolidayLaw *safeguard_holiday_law_with_list (const SafeguardHolidayLaw *self,
                                                      gint64 known,
                                                      SafeguardHolidayList *list,
                                                      GError **error);
