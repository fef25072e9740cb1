/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-private.h"

/* Finds where an overlay does more, or less, than its author is likely to expect. Each function
 * takes the overlay as it was written. */

/* --- safeguard-policy.c */

/* Expands the short forms and adds the model, as compiling does. */
void safeguard_policy_complete_layers (SafeguardLayers *layers, SafeguardIssueLog *log);
/* The SafeguardProcedures of every module. (transfer container) */
GPtrArray *safeguard_policy_list_procedures (const SafeguardPolicy *self);

/* --- safeguard-overlay-check.c */

/* Checks @overlay as people would use it. @layers have it, and are not yet completed. */
void safeguard_overlay_check (SafeguardPack *overlay,
                              const SafeguardLayers *layers,
                              SafeguardIssueLog *log);

/* If @issue is in the model, returns a copy at the nearest line of @overlay, which must have caused
 * it. Otherwise returns a new reference. */
SafeguardIssue *safeguard_overlay_claim_issue (const SafeguardPack *overlay, SafeguardIssue *issue);

typedef struct
{
  const SafeguardNode *node; /* in the overlay */
  const char *name;          /* its key under `reasons` */
  SafeguardError code;
  SafeguardIssueSeverity severity;
  const char *message;
  const char *remedy; /* may have lines of YAML, which are indented */
} SafeguardOverlayNote;

/* Reports @note, unless the overlay gives a reason for it. */
void safeguard_overlay_report (const SafeguardOverlayNote *note, SafeguardIssueLog *log);
/* The reason that the pack of @node gives under @name; or NULL. */
const char *safeguard_overlay_find_reason (const SafeguardNode *node, const char *name);

/* --- the checks */

/* Reports the rules in @before that are not in @after. Both are complete, and @before has only the
 * heading of the overlay. */
void safeguard_overlay_check_losses (const SafeguardPack *overlay,
                                     const SafeguardLayers *before,
                                     const SafeguardLayers *after,
                                     SafeguardIssueLog *log);
/* Reports the lines that have no effect. */
void safeguard_overlay_check_unused (const SafeguardPack *overlay,
                                     SafeguardPolicy *policy,
                                     SafeguardIssueLog *log);
/* Says whether each one-off day is a bank holiday or a closure. */
void safeguard_overlay_check_holidays (const SafeguardPack *overlay, SafeguardIssueLog *log);
/* Reports a review's steps that are due in the wrong order. */
void safeguard_overlay_check_review_steps (const SafeguardPack *overlay,
                                           SafeguardPolicy *policy,
                                           SafeguardIssueLog *log);
/* Reports a boundary between risk scores that an earlier row overrides. */
void safeguard_overlay_check_scores (const SafeguardPack *overlay,
                                     SafeguardPolicy *policy,
                                     SafeguardIssueLog *log);
/* Lists the national tasks that each of the overlay's own events can end. */
void safeguard_overlay_check_endings (const SafeguardPack *overlay,
                                      SafeguardThresholds *thresholds,
                                      SafeguardIssueLog *log);

/* --- safeguard-overlay-lines.c. Each returns indented lines of YAML. (transfer full) */

#define SAFEGUARD_OVERLAY_USE_ADD "To keep them, write this part with 'add':\n"

/* @written, which is the unit at @path, under `add`. The members whose ids are in @joining, which
 * may be NULL, keep their other groups. */
char *safeguard_overlay_write_addition (const char *path,
                                        const SafeguardNode *written,
                                        GPtrArray *joining);
/* The SafeguardNodes in @rules, without their citations, under @path. */
char *safeguard_overlay_write_rules (const char *path, const GPtrArray *rules);
