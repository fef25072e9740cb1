/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-step-private.h"

/* One step of the advice about a child, as a pack gives it. Refcounted, and immutable once shared.
 */
typedef struct _SafeguardDutyStep
{
  char *id;
  gboolean has_default_id; /* the pack gives none */
  char *act;
  char *after_headline; /* what @act adds to a headline that asks for it, or NULL */
  char *done;           /* the label once it is done, or NULL */
  char *who;
  char *by;
  SafeguardUrgency urgency;
  char *clock;         /* the timescale that gives its due date, or NULL */
  char *counts_from;   /* the fact whose date starts that timescale, or NULL */
  char *done_by;       /* a type of event, or NULL */
  char **ended_by;     /* the types of event that make it unnecessary, or NULL */
  gboolean contacts;   /* children's social care is contacted */
  gboolean to_officer; /* the designated officer is contacted */
  gboolean in_office_hours;
  gboolean outlasts_closure;
  gboolean anywhere; /* it applies outside England too */
  SafeguardAudience not_for;
  GListModel *citations; /* NULL if the step is only a suggestion */
} SafeguardDutyStep;

/* @node is a step, or the id of one of the SafeguardRules in @common. Returns NULL if it is
 * neither, and reports that in @log. @pack contains @node, or is NULL to skip its citations. */
SafeguardDutyStep *safeguard_duty_step_read (SafeguardPack *pack,
                                             const SafeguardNode *node,
                                             const GArray *common,
                                             SafeguardIssueLog *log);
void safeguard_duty_step_unref (gpointer self);
/* @by is used if neither the step nor @clock says when. (transfer full) */
SafeguardSummaryStep *safeguard_duty_step_show (const SafeguardDutyStep *self,
                                                gboolean is_past,
                                                const char *by,
                                                SafeguardClock *clock,
                                                const char *contact);

/* Returns NULL if there is no such step. */
SafeguardSummaryStep *safeguard_summary_find_step (const SafeguardSummaryParts *parts,
                                                   const char *rule);
