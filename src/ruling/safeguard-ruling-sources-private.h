/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-ruling-private.h"

/* Fills in only what a summary says about its sources and timescales. */
void safeguard_ruling_fill_sources (SafeguardRuling *self, SafeguardSummaryParts *parts);
