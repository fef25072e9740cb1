/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the files of this folder share. No other module includes it. */
#pragma once

#include <safeguard/safeguard.h>

#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-dispute-steps-private.h"
#include "safeguard-kind-dispute-private.h"

/* --- safeguard-dispute-log.c */

#define SAFEGUARD_FIELD_AGENCY_NAME "agency-name"
#define SAFEGUARD_FIELD_CHALLENGE "challenge"
#define SAFEGUARD_FIELD_WANTED "wanted"
#define SAFEGUARD_FIELD_RESPONSE "response"
#define SAFEGUARD_FIELD_OUTCOME "outcome"
#define SAFEGUARD_FIELD_DECISION "decision"

/* The texts of @entries, one per line. If there are several, each starts with who and when. NULL if
 * none has a text. (transfer full) */
char *safeguard_dispute_entries_join (const GArray *entries);

/* --- dispute progress */

#define SAFEGUARD_FIELD_RISK_NOT_KNOWN "risk-not-known"
#define SAFEGUARD_DISPUTE_ITEM_RISK_AFTER_CLOSURE "risk-after-closure"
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

/* Whether a child is at risk, or someone still has to find that out. */
gboolean safeguard_dispute_has_open_risk (const SafeguardDisputeLog *log);

/* These return NULL if there is no such item. The outcome is that of the last stage so far. */
SafeguardChecklistItem *safeguard_dispute_find_item (const SafeguardPlan *plan, const char *id);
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
