/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-private.h"

/* The id of the notice that the checklist has overdue work which the summary leaves out. */
#define SAFEGUARD_NOTICE_HIDDEN_OVERDUE "hidden-overdue"
/* The id of the notice that asks whether a child is safe until the offices open. */
#define SAFEGUARD_NOTICE_SAFE_UNTIL "safe-until"

/* Where a summary shows a notice. */
typedef struct
{
  gboolean is_about_safety;
  gboolean is_about_entry; /* it only helps whoever keeps the record to put an entry right */
  char *caveat;            /* its short form, if it is about a source; otherwise NULL */
  const char *id;          /* a static string, or NULL */
  gboolean is_about_age;   /* of a source */
  char *after_death;       /* the notice to show instead if the child has died, or NULL */
} SafeguardNoticeKind;

/* Adds @notice and removes any others with @id, a static string. Does nothing if @notice is NULL.
 */
void safeguard_summary_set_notice (SafeguardSummaryParts *self, const char *id, const char *notice);
/* Gives @id, a static string, to a @notice that has been added. Other notices may share it. */
void
safeguard_summary_identify_notice (SafeguardSummaryParts *self, const char *notice, const char *id);
/* Advice about an entry, which a picture leaves out. Never use it for a warning about a child. */
void safeguard_summary_add_entry_notice (SafeguardSummaryParts *self, const char *notice);
/* The same, but takes @notice. */
void safeguard_summary_take_entry_notice (SafeguardSummaryParts *self, char *notice);
/* Whether the notice at @position in safeguard_summary_get_notices() was added in that way. */
gboolean safeguard_summary_is_entry_notice (SafeguardSummary *self, guint position);
/* The notice's id is the finding's code. */
void safeguard_summary_add_finding_notice (SafeguardSummaryParts *self, SafeguardFinding *finding);
/* Asks whether the child is safe until @day. @ring says who to call if not. */
void safeguard_summary_ask_if_safe_until (SafeguardSummaryParts *self,
                                          const char *day,
                                          const char *ring);
/* Rewords the notices that are about a living child. */
void safeguard_summary_word_notices_after_death (SafeguardSummaryParts *self);
/* Removes every notice that has this id. */
void safeguard_summary_remove_notice (SafeguardSummaryParts *self, const char *id);
const SafeguardNoticeKind *safeguard_summary_peek_notice_kind (const SafeguardSummaryParts *self,
                                                               guint position);
