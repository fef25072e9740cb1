/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-timescales-private.h"

/* One difference between two timescales. */
typedef struct
{
  const char *term; /* "limit": the phrase "term-limit"; static */
  char *texts[2];   /* NULL: the source does not say */
} SafeguardTimescaleChange;

/* A timescale that differs between two policies, or is in only one. */
typedef struct
{
  const SafeguardTimescaleRule *rules[2]; /* one of them is NULL where only one has it */
  GArray *changes;                        /* of SafeguardTimescaleChange */
  /* An example whose due day moves: "authority-aware on Mon 7 Oct 2019"; NULL if there is none. */
  char *begun;
  char *due[2]; /* "nothing" where no day is due */
} SafeguardTimescaleDifference;

void safeguard_timescale_difference_free (SafeguardTimescaleDifference *self);

/* The differences between @first and @second, with an example from the year after @day in which a
 * due date moves. Returns NULL if they are equivalent, as one week and seven days are.
 * (transfer full) */
SafeguardTimescaleDifference *safeguard_timescale_rules_compare (SafeguardTimescales *first,
                                                                 const SafeguardTimescaleRule *one,
                                                                 SafeguardTimescales *second,
                                                                 const SafeguardTimescaleRule *two,
                                                                 SafeguardDayNumber day);
/* A list of SafeguardTimescaleDifference in pack order. A change of only the id is ignored.
 * (transfer full) */
GPtrArray *safeguard_timescales_compare (SafeguardTimescales *first,
                                         SafeguardTimescales *second,
                                         SafeguardDayNumber day);
