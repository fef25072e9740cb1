/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-year-records-private.h"

/* Files among a business unit's records that have no tables. */

/* Whether the extension is that of Word, PDF or similar. */
gboolean safeguard_office_is_document (const char *name);
/* Whether it is named after a text-only section that every report has. */
gboolean safeguard_office_is_always_written (const char *name);
/* A document, or a text file in sentences, such as foreword.txt. */
gboolean safeguard_office_is_writing (const char *name, GBytes *bytes);
gboolean safeguard_office_is_json (const char *name);
/* JSON under a name such as report.json or report-2024-25.json. */
gboolean safeguard_office_is_report (const char *name);
/* Whether it is an earlier report or a written section. */
gboolean safeguard_office_is_beside (const char *name, GBytes *bytes);
gboolean safeguard_office_is_mapping (const char *name);
/* Whether the extension is that of a council's census, which belongs with the returns. */
gboolean safeguard_office_is_census (const char *name);
