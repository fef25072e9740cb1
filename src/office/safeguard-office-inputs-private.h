/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-monitor-private.h"
#include "safeguard-year-records-private.h"

/* Reads inputs that all have names. If they are all paths and @follow_paths is set, folders and the
 * mapping beside the files are read too. (transfer full) */
SafeguardYearRecords *safeguard_year_records_read_inputs (SafeguardInput *const *inputs,
                                                          gboolean follow_paths,
                                                          SafeguardMonitor *monitor,
                                                          GError **error);
