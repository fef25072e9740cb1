/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The key `responds` of a stage: who answers a challenge there. */
#pragma once

#include "safeguard-procedure-private.h"

void safeguard_stage_rule_check_responder (const SafeguardStageRule *self, SafeguardIssueLog *log);
/* TRUE if the stage's holder hears both sides, and FALSE if the other agencies respond. */
gboolean safeguard_stage_rule_holder_responds (const SafeguardStageRule *self);
