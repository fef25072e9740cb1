/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-overview-private.h"

/* A Word document for a practitioner to check libsafeguard's advice. After the @overview, its rows
 * are real answers, made by evaluating records. @with_rules adds the indicators and every rule.
 * (transfer full) */
GBytes *safeguard_advice_review_write (SafeguardCatalogue *catalogue,
                                       SafeguardPolicy *policy,
                                       const SafeguardOverview *overview,
                                       gboolean with_rules,
                                       GError **error);
