/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"

/* If the files include the dataset, replaces the open duties with the tasks of the records that a
 * sync would make on the last day. The measures do not change. */
gboolean safeguard_caseload_take_open_duties (SafeguardCaseload *self,
                                              SafeguardCatalogue *catalogue,
                                              const char *area,
                                              GError **error);
/* For each child, a bit for each SafeguardCaseDutyKind for which the dataset lacks something that
 * the other files may have. Returns NULL if no other file has any work. The history must be sorted.
 * (transfer full) */
guint16 *safeguard_case_rows_find_other_duties (const SafeguardCaseRows *rows);
