/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "casework/safeguard-casework-private.h"
#include "safeguard-thresholds-private.h"

/* The rules for a child's case under @thresholds, which own them. They are compiled on first use.
 */
const SafeguardCaseworkRules *safeguard_thresholds_peek_casework (SafeguardThresholds *thresholds);
/* Returns FALSE if a layer's casework rules or patterns have an error, which is then in @log. */
gboolean safeguard_thresholds_check_casework (SafeguardThresholds *thresholds,
                                              SafeguardIssueLog *log);
/* Rules that also have the timescales of the @earlier councils' SafeguardThresholds. Returns NULL
 * if those add nothing. (transfer full) */
SafeguardCaseworkRules *safeguard_thresholds_extend_casework (SafeguardThresholds *thresholds,
                                                              const GPtrArray *earlier);
/* Whether events of @type belong to a dispute or the partnership, and not to a child's case. */
gboolean safeguard_event_type_belongs_elsewhere (const char *type);
/* Appends @node to @text on one line, as a pack would have it. */
void safeguard_casework_write_value (GString *text, const SafeguardNode *node);
