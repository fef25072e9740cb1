/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-concern-file-private.h"
#include "safeguard-journey-private.h"

/* Limits the timescales of a request's concern to those of @journey. @area keeps a reference. */
void safeguard_concern_set_coverage (SafeguardArea *area, SafeguardJourneyRuling *journey);
void safeguard_concern_apply_coverage (SafeguardConcernFile *file);
