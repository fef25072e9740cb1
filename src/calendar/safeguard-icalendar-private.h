/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The parts of a calendar file (RFC 5545) that all lists of due dates share. Each function appends
 * to the text. */
#pragma once

#include "safeguard-moment-private.h"

/* A calendar's times are in the years 1 to 9999, in UTC. These are seconds since 1970. */
#define SAFEGUARD_ICALENDAR_FIRST_SECOND G_GINT64_CONSTANT (-62135596800)
#define SAFEGUARD_ICALENDAR_LAST_SECOND G_GINT64_CONSTANT (253402300799)

GString *safeguard_icalendar_begin (void);
/* The whole text; (transfer full). */
char *safeguard_icalendar_end (GString *calendar, gboolean is_empty);

/* A stable UID from @parts, which ends in NULL. It hides them, because a UID must not contain a
 * child's id (RFC 7986, 5.3). (transfer full) */
char *safeguard_icalendar_make_uid (const char *const *parts);
/* The stamp is when the event was written, by which a later file replaces an earlier one. */
void safeguard_icalendar_begin_event (GString *calendar, const char *uid, gint64 stamp);
void safeguard_icalendar_end_event (GString *calendar);

/* Adds any text, with special characters escaped. */
void safeguard_icalendar_add_text (GString *calendar, const char *name, const char *text);
void safeguard_icalendar_add_instant (GString *calendar, const char *name, gint64 instant);
/* Makes it an all-day event. */
void safeguard_icalendar_add_day (GString *calendar, SafeguardDayNumber day);
/* A due date does not mark anyone as busy. */
void safeguard_icalendar_add_words (GString *calendar,
                                    const char *summary,
                                    const char *description,
                                    gboolean cancelled);
/* A reminder one day before, or two hours before a due time. */
void safeguard_icalendar_add_alarm (GString *calendar, const char *summary, gboolean by_the_hour);
