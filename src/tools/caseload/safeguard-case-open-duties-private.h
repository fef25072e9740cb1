/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"

/* If the files are all tables of the dataset, replaces the open duties with the tasks of the
 * records that a sync would make on the last day. The measures do not change. */
gboolean safeguard_caseload_take_open_duties (SafeguardCaseload *self,
                                              SafeguardCatalogue *catalogue,
                                              const char *area,
                                              GError **error);
