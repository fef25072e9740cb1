/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-dispute-log-private.h"
#include "safeguard-dispute-steps-private.h"
#include "safeguard-worded-item-private.h"
#include "safeguard-new-date-private.h"

#define SAFEGUARD_FIELD_RISK_NOT_KNOWN "risk-not-known"
#define SAFEGUARD_DISPUTE_ITEM_RISK_AFTER_CLOSURE "risk-after-closure"
#define SAFEGUARD_DISPUTE_ITEM_ESCALATE_RISK "escalate-for-risk"
#define SAFEGUARD_DISPUTE_IS_CLOSED "The disagreement is closed."
#define SAFEGUARD_DISPUTE_STAGE_ENDED "The stage has ended."

/* The packs' text for @key of @step, under `record-steps`. Borrowed. */
const char *
safeguard_dispute_say (const SafeguardDisputeLog *log, const char *step, const char *key);

/* The parts of propose(), in order. Only add_process() takes a record with no events. @date may
 * be NULL. */
void safeguard_dispute_add_risks (const SafeguardDisputeLog *log, SafeguardPlan *plan);
void safeguard_dispute_add_process (const SafeguardDisputeLog *log,
                                    const SafeguardNewDate *date,
                                    SafeguardPlan *plan);
void safeguard_dispute_use_advice (const SafeguardDisputeLog *log, SafeguardPlan *plan);
void safeguard_dispute_summarise_new_date (const SafeguardDisputeLog *log,
                                           const SafeguardNewDate *date,
                                           SafeguardPlan *plan);
void safeguard_dispute_ask_about_old_risk (const SafeguardDisputeLog *log, SafeguardPlan *plan);
void safeguard_dispute_warn_of_early_entry (const SafeguardDisputeLog *log, SafeguardPlan *plan);

/* The date that was agreed for the current stage. (transfer full) (nullable) */
SafeguardNewDate *safeguard_dispute_find_new_date (const SafeguardDisputeLog *log);
/* Whether a child is at risk, or someone still has to find that out. */
gboolean safeguard_dispute_has_open_risk (const SafeguardDisputeLog *log);
/* The events that report the risks that are still open, in order. (transfer container) */
GPtrArray *safeguard_dispute_list_risk_reports (const SafeguardDisputeLog *log);

/* These return NULL if there is no such item. The outcome is that of the last stage so far. */
SafeguardChecklistItem *safeguard_dispute_find_item (const SafeguardPlan *plan, const char *id);
SafeguardChecklistItem *safeguard_dispute_find_outcome (const SafeguardDisputeLog *log,
                                                        const SafeguardPlan *plan);
/* The advice with the id @rule, since the dispute was last raised. */
SafeguardChecklistItem *safeguard_dispute_find_advice (const SafeguardDisputeLog *log,
                                                       const SafeguardPlan *plan,
                                                       const char *rule);
/* The id of the item for @step of @stage, such as "outcome/2". (transfer full) */
char *safeguard_dispute_make_id (const char *step, const SafeguardDisputeStage *stage);

/* The hooks add_findings() and add_tables() of a dispute. */

void safeguard_dispute_add_date_findings (const SafeguardContext *context,
                                          SafeguardResult *result,
                                          GPtrArray *out);
void safeguard_dispute_add_tables (const SafeguardContext *context,
                                   SafeguardResult *result,
                                   GPtrArray *out);
