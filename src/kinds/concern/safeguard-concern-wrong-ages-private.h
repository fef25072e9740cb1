/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-concern-file-private.h"

/* An age covers a year of birthdays, and people can be a year out. */
#define SAFEGUARD_MAX_AGE_DISAGREEMENT_DAYS (2 * 366)

/* Checks a record's ages in the order of entry. Set @file, and zero the rest. */
typedef struct
{
  SafeguardConcernFile *file;
  SafeguardDayNumber date_of_birth; /* the caller sets this once one has been accepted */
  SafeguardDayNumber youngest;      /* the latest birth that has been accepted, or 0 */

  /* The earliest entry to match each list under `shows-a-child` in the rules, or NULL. */
  gboolean has_evidence;
  const SafeguardCaseEntry *unborn, *field, *event, *earlier_event, *import;
} SafeguardAgeChecker;

/* Returns the end of a sentence that says why the child cannot have been born on @born, as @entry
 * claims. Returns NULL if they can. */
const char *safeguard_age_checker_check (SafeguardAgeChecker *self,
                                         const SafeguardCaseEntry *entry,
                                         SafeguardDayNumber born);

/* The latest date of birth for someone who is @age on @day. */
SafeguardDayNumber safeguard_concern_count_back (SafeguardDayNumber day, guint age);
