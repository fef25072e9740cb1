/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-rows-private.h"

/* The entries of safeguard-case-sources.def, which describes their members. */

typedef enum
{
  SAFEGUARD_CASE_REACH_YEAR,
  SAFEGUARD_CASE_REACH_MONTHS,
  SAFEGUARD_CASE_REACH_DATES,
} SafeguardCaseReach;

enum
{
  SAFEGUARD_CASE_KEEPS_OPEN = 1 << 0,
  SAFEGUARD_CASE_KEEPS_LATEST = 1 << 1,
};

typedef struct
{
  const char *name, *population;
  SafeguardCaseReach reach;
  guint months;
  guint keeps;
  const char *heading;
} SafeguardCaseSourceEntry;

const SafeguardCaseSourceEntry *safeguard_case_file_get_source (const SafeguardCaseFile *self);
/* Whether it has headings for events, but no rows. Such a file covers nothing. */
gboolean safeguard_case_file_is_empty (const SafeguardCaseFile *self);
/* Sets the file's source from its headings, unless its reader has already set it. */
void safeguard_case_file_identify (SafeguardCaseFile *self);
