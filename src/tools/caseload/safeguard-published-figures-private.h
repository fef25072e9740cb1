/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-measures-private.h"

/* The source and licence of the figures. */
#define SAFEGUARD_PUBLISHED_CREDIT                                                                 \
  "Department for Education, social care statistics, Open Government Licence v3.0"

#define SAFEGUARD_POPULATION_CREDIT "Office for National Statistics, Open Government Licence v3.0"

/* What was published for an authority, a region or England, for one year to 31 March. */
typedef struct
{
  gint year;            /* a financial year */
  char *name;           /* "Stockport" */
  char *region;         /* the ONS code of an authority's region; otherwise "" */
  SafeguardTally tally; /* a missing or suppressed figure has no denominator */
} SafeguardPublished;

/* @authority is the Department's number, such as "356", an area's id, or NULL for England. If @year
 * has no figures, the latest earlier year is used. (transfer full) (nullable) */
SafeguardPublished *safeguard_published_find (const char *authority, gint year);
/* The same for the region that contains @authority, which must not be NULL. */
SafeguardPublished *safeguard_published_find_region (const char *authority, gint year);
void safeguard_published_free (SafeguardPublished *self);
/* "England 2023-24"; (transfer full) */
char *safeguard_published_to_name (const SafeguardPublished *self);
/* The number of the authority that has this number or name; NULL if none has. (transfer full) */
char *safeguard_published_find_authority (const char *said);
/* The population aged 0 to 17 in the authority with this number, or 0 if it is not known. @year is
 * the financial year wanted, and is set to that of the latest estimate up to it. */
guint safeguard_published_find_population (const char *authority, gint *year);
