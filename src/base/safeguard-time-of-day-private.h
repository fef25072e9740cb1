/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

typedef struct
{
  guint hour;
  guint minute;
  guint second;
  gboolean has_second;
  gboolean has_offset;
  int offset; /* seconds east of Greenwich */
} SafeguardTimeOfDay;

/* HH:MM[:SS[.fraction]][zone], as ISO 8601 has it; a fraction of a second is read and dropped.
 */
gboolean safeguard_time_of_day_parse (const char *text, SafeguardTimeOfDay *out);
/* Reads the zone that follows @time, and moves @at past it: "Z", "+01", " +0100", " BST" or
 * "+01:00[Europe/London]". Returns FALSE if there is none. */
gboolean safeguard_time_of_day_take_zone (const char **at, SafeguardTimeOfDay *time);
/* Reads a time such as "14:30", "2.30pm", "1430 hrs" or "noon", and advances @at. A bare "1430"
 * needs @after_day, because it could be a year. Returns FALSE if there is no time, and sets @fault
 * if it is ambiguous. */
gboolean safeguard_time_of_day_read (const char **at,
                                     gboolean after_day,
                                     SafeguardTimeOfDay *out,
                                     const char **fault);
/* Skips spaces and @word, in any case, if they are at @at. Returns whether it did. */
gboolean safeguard_written_take (const char **at, const char *word);
