/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds what is wrong with a folder of standard tables, once the caseload's readers have read it.
 */
#pragma once

#include "night/safeguard-night-private.h"
#include "safeguard-case-history-private.h"

/* Fails unless the files are one Standard Safeguarding Dataset, or one year's returns. */
gboolean safeguard_export_check_files (const SafeguardCaseRows *rows,
                                       const char *folder,
                                       gboolean *is_dataset,
                                       GError **error);
/* Gives @source its tables, unread lines and data queries, and the reasons to hold the night. */
void safeguard_export_check_tables (const SafeguardCaseRows *rows,
                                    gboolean is_dataset,
                                    SafeguardSource *source);
