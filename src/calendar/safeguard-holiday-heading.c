/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises the column headings and keys in a list of bank holidays. */
#include "safeguard-holiday-heading-private.h"

/* For each heading, an earlier word is a better match. */
static const char *const words[SAFEGUARD_HOLIDAY_N_HEADINGS][12] = {
    [SAFEGUARD_HOLIDAY_HEADING_DATE] = {"date", "holiday date", "start date", "start", "day", NULL},
    [SAFEGUARD_HOLIDAY_HEADING_FROM]
    = {"moved from", "old date", "old day", "original date", "original day", "usual date",
       "usual day", "previous date", "instead of", "from", "was", NULL},
    [SAFEGUARD_HOLIDAY_HEADING_TO] = {"moved to", "new date", "new day", "revised date",
                                      "revised day", "replacement date", "to", "now", NULL},
    [SAFEGUARD_HOLIDAY_HEADING_NAME] = {"name", "title", "bank holiday", "holiday", "summary",
                                        "subject", "description", "event", "occasion", NULL},
    [SAFEGUARD_HOLIDAY_HEADING_PUBLISHED] = {"published", "first published", "announced", NULL},
    [SAFEGUARD_HOLIDAY_HEADING_NATION]
    = {"division", "nation", "region", "country", "applies to", "counties", NULL},
    [SAFEGUARD_HOLIDAY_HEADING_YEAR] = {"year", NULL},
};

int
safeguard_holiday_heading_rank (SafeguardHolidayHeading heading, const char *text)
{
  g_autofree char *word = g_strstrip (g_strdup (text));

  g_strdelimit (word, "_-", ' ');
  for (int i = 0; words[heading][i] != NULL; i++)
    if (g_ascii_strcasecmp (word, words[heading][i]) == 0)
      return i;

  return -1;
}
