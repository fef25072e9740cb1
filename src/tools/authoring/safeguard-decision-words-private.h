/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* Describes the rows of the quorum or vote at @section, such as "governance.votes.decision", with a
 * sentence for each. The list is empty if there are no rows. (transfer full) */
char **safeguard_decision_describe (SafeguardLayers *layers, const char *section);
