/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-year-records-private.h"

/* Files that stand among an office's records and hold no tables. */

/* By its ending: Word, PDF and the like. */
gboolean safeguard_office_is_document (const char *name);
/* Named after a part that every report has in words alone. */
gboolean safeguard_office_is_always_written (const char *name);
/* A document, or a text file in sentences, such as foreword.txt. */
gboolean safeguard_office_is_writing (const char *name, GBytes *bytes);
gboolean safeguard_office_is_json (const char *name);
/* JSON under a name such as report.json or report-2024-25.json. */
gboolean safeguard_office_is_report (const char *name);
/* Such a report, or something that people wrote. */
gboolean safeguard_office_is_beside (const char *name, GBytes *bytes);
gboolean safeguard_office_is_mapping (const char *name);
/* By its ending: a council's census, which belongs with the returns. */
gboolean safeguard_office_is_census (const char *name);
