/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* The parts of a calendar file (RFC 5545) that any list of what is due has in common. Each writes
 * at the end of the file's text. */

GString *safeguard_icalendar_begin (void);
/* The whole text; (transfer full). */
char *safeguard_icalendar_end (GString *calendar, gboolean is_empty);

/* The same for the same @parts, which end in NULL, and telling none of them: an id of a child has
 * no place in a UID (RFC 7986, 5.3). (transfer full) */
char *safeguard_icalendar_make_uid (const char *const *parts);
/* The stamp is when the event was written, by which a later file replaces an earlier one. */
void safeguard_icalendar_begin_event (GString *calendar, const char *uid, gint64 stamp);
void safeguard_icalendar_end_event (GString *calendar);

/* Any text: what has a meaning in a calendar is escaped. */
void safeguard_icalendar_add_text (GString *calendar, const char *name, const char *text);
void safeguard_icalendar_add_instant (GString *calendar, const char *name, gint64 instant);
/* The whole of that day. */
void safeguard_icalendar_add_day (GString *calendar, SafeguardDayNumber day);
/* Something is due, and nobody is busy for it. */
void safeguard_icalendar_add_words (GString *calendar,
                                    const char *summary,
                                    const char *description,
                                    gboolean cancelled);
/* The day before, or two hours before what is due by the hour. */
void safeguard_icalendar_add_alarm (GString *calendar, const char *summary, gboolean by_the_hour);
