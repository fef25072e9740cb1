/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-chart-private.h"

/* The chart part of a Word file. Its workbook has the relationship "data". (transfer full) */
char *safeguard_chart_to_drawingml (const SafeguardChart *self);
/* The sheet of that workbook, which Word opens for "Edit Data". (transfer full) */
char *safeguard_chart_to_worksheet (const SafeguardChart *self);
/* Adds a <figure>. */
void safeguard_chart_append_html (const SafeguardChart *self, GString *page);
