/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-measures-private.h"

/* Who publishes the figures, and on which terms. */
#define SAFEGUARD_PUBLISHED_CREDIT                                                                 \
  "Department for Education, social care statistics, Open Government Licence v3.0"

#define SAFEGUARD_POPULATION_CREDIT "Office for National Statistics, Open Government Licence v3.0"

/* What was published for an authority, a region or England, for one year to 31 March. */
typedef struct
{
  gint year;            /* a financial year */
  char *name;           /* "Stockport" */
  char *region;         /* the ONS code of an authority's region; otherwise "" */
  SafeguardTally tally; /* what was not published, or suppressed, has no denominator */
} SafeguardPublished;

/* @authority: the number by which the Department knows it, such as "356", or the id of its area;
 * NULL for England. Of years without figures the latest before @year answers. (transfer full); NULL
 * if there is none. */
SafeguardPublished *safeguard_published_find (const char *authority, gint year);
/* The same for the region that contains @authority, which must not be NULL. */
SafeguardPublished *safeguard_published_find_region (const char *authority, gint year);
void safeguard_published_free (SafeguardPublished *self);
/* "England 2023-24"; (transfer full) */
char *safeguard_published_to_name (const SafeguardPublished *self);
/* The number of the authority that has this number or name; NULL if none has. (transfer full) */
char *safeguard_published_find_authority (const char *said);
/* The children aged 0 to 17 who live in the authority of this number; 0 if that is not known. @year
 * is a financial one, in which the estimate is to lie, and becomes that of the latest up to it. */
guint safeguard_published_find_population (const char *authority, gint *year);
