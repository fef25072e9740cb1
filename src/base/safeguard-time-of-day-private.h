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
/* A time as people write it, which begins at @at and past which @at goes: "14:30", "2.30pm",
 * "1430 hrs", "noon"; "1430" only where @after_day, as it may be a year. FALSE if none begins
 * there, with why in @fault if one does that is not clear. */
gboolean safeguard_time_of_day_read (const char **at,
                                     gboolean after_day,
                                     SafeguardTimeOfDay *out,
                                     const char **fault);
/* Whether @word, which people write in any case, stands at @at or after blanks; @at goes past it.
 */
gboolean safeguard_written_take (const char **at, const char *word);
