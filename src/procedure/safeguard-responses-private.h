/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-procedure-private.h"

/* @record without the responses that must not meet a timescale. (transfer full) */
SafeguardRecord *safeguard_responses_filter (SafeguardProcedure *procedure,
                                             const SafeguardParties *parties,
                                             SafeguardRecord *record);
