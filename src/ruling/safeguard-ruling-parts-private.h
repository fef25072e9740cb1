/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-ruling-private.h"

/* The lists of a result that combines others. Each has the items of every part, without those that
 * an earlier part has. (transfer full) */
GPtrArray *safeguard_ruling_combine_clocks (SafeguardRuling *self);
GPtrArray *safeguard_ruling_combine_decided (SafeguardRuling *self);
/* The result's own findings come last. */
GPtrArray *safeguard_ruling_combine_findings (SafeguardRuling *self);
GPtrArray *safeguard_ruling_combine_questions (SafeguardRuling *self);
GPtrArray *safeguard_ruling_combine_undecided (SafeguardRuling *self);
