/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Words the advice about an allegation that only an unconfirmed note suggests. */
#pragma once

#include "safeguard-level-ruling-private.h"

/* @advice is the cautious result. These do nothing unless it assumes such an allegation. */

/* Replaces a headline for the duty of @advice that would ask for a step against the accused. */
void safeguard_level_ruling_replace_accusing_headline (SafeguardLevelRuling *advice,
                                                       SafeguardSummaryParts *out);
/* Makes the steps of @out conditional, and asks the reader to check whether anyone is suspected. */
void safeguard_level_ruling_ask_about_allegation (SafeguardLevelRuling *advice,
                                                  SafeguardSummaryParts *out);
