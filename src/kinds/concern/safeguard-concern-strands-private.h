/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A concern's stages, grouped into the episodes that journeys and councils' returns have. An
 * episode is called a strand, like the field that names one. */
#pragma once

#include "safeguard-case-duties-private.h"
#include "safeguard-concern-file-private.h"
#include "safeguard-journey-steps-private.h"

#define SAFEGUARD_TIMESCALE_MOVED_IN "transfer-in-conference"

typedef enum
{
  SAFEGUARD_STRAND_CONTACT,
  SAFEGUARD_STRAND_EARLY_HELP,
  SAFEGUARD_STRAND_PRIVATE_FOSTERING,
  SAFEGUARD_STRAND_MOVED_IN,
  SAFEGUARD_STRAND_REFERRAL, /* lasts until the case closes. It and the next four keep a case open
                              */
  SAFEGUARD_STRAND_NEED_PLAN,
  SAFEGUARD_STRAND_ENQUIRY, /* lasts until its conference */
  SAFEGUARD_STRAND_PLAN,
  SAFEGUARD_STRAND_CARE,
  SAFEGUARD_STRAND_PLACEMENT,
  SAFEGUARD_STRAND_POLICE_PROTECTION,
  SAFEGUARD_STRAND_PROTECTION_ORDER,
  SAFEGUARD_STRAND_N,
} SafeguardStrandKind;

typedef struct
{
  SafeguardStrandKind kind;
  char *label;
  guint16 number; /* among those of its kind, from 1 */
  const SafeguardCaseEntry *entry, *ended_by;
  SafeguardDayNumber from, to;       /* @to is 0 while it is open */
  SafeguardDayNumber assessed;       /* referral: when the first assessment was over, or 0 */
  gboolean in_need;                  /* referral: the child was already in need */
  const SafeguardCasePeriod *period; /* referral: the last stage that its entry opened, or NULL */
} SafeguardStrand;

typedef struct
{
  const SafeguardCasework *casework;
  GPtrArray *all; /* of SafeguardStrand, in the order in which they began */
  SafeguardStrand *latest[SAFEGUARD_STRAND_N];
  GHashTable *by_period;
  SafeguardStrand **referrals;    /* the one for the entry at each position, or NULL */
  const SafeguardCaseEntry *away; /* the move to another area, unless the child has come back */
} SafeguardStrands;

/* @is_partial means that the record covers only part of the case, so a closure that names its
 * referral is believed even if the end of some work is missing. */
SafeguardStrands *safeguard_strands_new (const SafeguardCasework *casework, gboolean is_partial);
void safeguard_strands_free (SafeguardStrands *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardStrands, safeguard_strands_free)

/* The latest strand of @kind if it is open, and otherwise NULL. */
SafeguardStrand *safeguard_strands_find_open (const SafeguardStrands *self,
                                              SafeguardStrandKind kind);
/* "Child protection plan" */
const char *safeguard_strand_kind_get_name (SafeguardStrandKind kind);

/* These two accept NULL for the entry. */
SafeguardStep safeguard_case_entry_get_step (const SafeguardCaseEntry *entry);
const char *safeguard_case_entry_get_field (const SafeguardCaseEntry *entry, const char *name);
/* The earliest open task of a step, or NULL. */
const SafeguardCaseTask *safeguard_casework_find_open (const SafeguardCasework *casework,
                                                       const char *step);

/* --- safeguard-concern-rows.c */

/* The case as a council's returns would have it. (transfer full) (element-type SafeguardCaseRow) */
GArray *safeguard_strands_list_rows (const SafeguardStrands *self);
