/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-procedure-private.h"

/* @record without the responses that must not meet a stage's "respond within". (transfer full) */
SafeguardRecord *safeguard_responses_filter (SafeguardProcedure *procedure,
                                             SafeguardRecord *record);
