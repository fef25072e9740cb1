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
  int offset;       /* seconds east of Greenwich */
  gboolean has_end; /* it is the start of a range, such as "13:00-14:00" */
} SafeguardTimeOfDay;

/* How the date before a time is written. It shows whether a minus is likely to start a zone. */
typedef enum
{
  SAFEGUARD_TIME_AFTER_ANY,
  SAFEGUARD_TIME_AFTER_ISO_DATE, /* "2025-07-02 " */
  SAFEGUARD_TIME_AFTER_T,        /* "2025-07-02T" */
} SafeguardTimeContext;

/* HH:MM[:SS[.fraction]][zone], as ISO 8601 has it; a fraction of a second is read and dropped.
 */
gboolean safeguard_time_of_day_parse (const char *text,
                                      SafeguardTimeContext context,
                                      SafeguardTimeOfDay *out);
/* Reads whatever follows @time, and moves @at past it. That is the end of a range, a zone, or both.
 * A zone is such as "Z", "+01", " +0100", " GMT+1" or "+01:00[Europe/London]". Every reader of
 * times decides here whether there is one. */
void safeguard_time_of_day_take_suffix (const char **at,
                                        SafeguardTimeContext context,
                                        SafeguardTimeOfDay *time);
/* Reads a time such as "14:30", "2.30pm", "1430 hrs" or "noon", and advances @at. A bare "1430"
 * needs @after_day, because it could be a year. Returns FALSE if there is no time, and sets @fault
 * if it is ambiguous. */
gboolean safeguard_time_of_day_read (const char **at,
                                     gboolean after_day,
                                     SafeguardTimeOfDay *out,
                                     const char **fault);
/* Skips spaces and @word, in any case, if they are at @at. Returns whether it did. */
gboolean safeguard_written_take (const char **at, const char *word);
