/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-casework-private.h"

/* A change that a pack makes to a child's case, which its author may not have meant. */
typedef struct
{
  char *name;   /* its key under `reasons`, such as "steps.refer.advice" */
  char *effect; /* such as "drops the national 'legal'" */
  const char *remedy;
  const char *reason;        /* NULL if the pack gives none */
  const SafeguardNode *node; /* where the pack makes it */
} SafeguardOverlayRisk;

/* The SafeguardOverlayRisks of every layer. They borrow from @thresholds. (transfer full) */
GPtrArray *safeguard_overlay_risks_list (SafeguardThresholds *thresholds);
/* Warns about each that has no reason. */
void safeguard_overlay_risks_check (SafeguardThresholds *thresholds, SafeguardIssueLog *log);
/* Whether a child's case usually has the event @type. The timescales of reviews and other processes
 * are steps too, but a case rarely has their events. */
gboolean safeguard_casework_rules_has_case_event (const SafeguardCaseworkRules *rules,
                                                  const char *type);
