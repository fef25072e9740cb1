/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The order of the published report, and its fixed wording. */
#pragma once

#include <glib.h>

#define SAFEGUARD_REPORT_IN_BRIEF "The year in brief"
#define SAFEGUARD_REPORT_ABOUT "About the partnership"

typedef enum
{
  SAFEGUARD_OUTLINE_SECTION,
  SAFEGUARD_OUTLINE_OPTIONAL, /* a written section that exists only if there is a file for it */
  SAFEGUARD_OUTLINE_IN_BRIEF,
  SAFEGUARD_OUTLINE_MEMBERS,
  SAFEGUARD_OUTLINE_LOCAL, /* the sections that an area's arrangements add */
  SAFEGUARD_OUTLINE_AGENCIES,
} SafeguardOutlineKind;

typedef struct
{
  SafeguardOutlineKind kind;
  const char *chapter; /* NULL if it is a chapter by itself */
  const char *id;      /* of its section */
  const char *introduction;
  const char *author, *task; /* of the prompt. With no @author, it is whoever must provide it */
  const char *title;         /* only if it has no section, or an optional one */
} SafeguardOutlineEntry;

const SafeguardOutlineEntry *safeguard_report_get_outline (guint *n_entries);
/* NULL if the outline does not name that section. */
const SafeguardOutlineEntry *safeguard_report_find_outline_entry (const char *id);
