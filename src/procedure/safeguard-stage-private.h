/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"
#include "safeguard-progress-private.h"

SafeguardStageVisit *safeguard_stage_visit_new (const SafeguardProcedure *procedure,
                                                const SafeguardVisit *visit);
void safeguard_stage_visit_write (gpointer visit, SafeguardJson *builder);

/* @to may be NULL; then @holders is empty. Everything is copied. */
SafeguardNextStep *safeguard_next_step_new (const SafeguardProcedure *procedure,
                                            const SafeguardActRule *act,
                                            const SafeguardStageRule *to,
                                            const char *const *holders,
                                            SafeguardDayNumber day,
                                            SafeguardStepAnswer answer);
void safeguard_next_step_write (gpointer step, SafeguardJson *builder);
/* Adds a SafeguardNextStep for each act that is possible on @day. */
void safeguard_progress_add_next (const SafeguardProgress *self,
                                  const SafeguardProcedure *procedure,
                                  const SafeguardParties *parties,
                                  SafeguardDayNumber day,
                                  GPtrArray *out);
/* What people see and type for @stage: its id, or its name if it is from the model. */
const char *safeguard_procedure_label_stage (const SafeguardProcedure *self,
                                             const SafeguardStageRule *stage);
