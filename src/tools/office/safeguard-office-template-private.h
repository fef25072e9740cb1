/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* The sheets of the blank workbook, which `year --new` writes and the reader recognises. */

#define SAFEGUARD_TEMPLATE_MAX_COLUMNS 20
#define SAFEGUARD_TEMPLATE_N_EXAMPLES 2
/* A cell in each example row starts with this. */
#define SAFEGUARD_TEMPLATE_MARKER "Example"

/* A heading or an example is text, a number ("#12"), an amount ("£500") or a date in the financial
 * year ("@24/4"). "{}" in text is replaced by the year, such as 2025-26. */
typedef struct
{
  const char *heading;
  const char *examples[SAFEGUARD_TEMPLATE_N_EXAMPLES];
  const char *const *choices;
} SafeguardTemplateColumn;

typedef struct
{
  const char *name;
  SafeguardTemplateColumn columns[SAFEGUARD_TEMPLATE_MAX_COLUMNS];
  gboolean is_grid; /* people add more columns like its last */
} SafeguardTemplateSheet;

/* It ends in a sheet with no name. */
const SafeguardTemplateSheet *safeguard_template_get_sheets (void);
/* The examples that had no marker in earlier versions of the workbook. */
const SafeguardTemplateSheet *safeguard_template_get_unmarked_sheets (void);
/* Returns 0 if @cell is not a date. */
SafeguardDayNumber safeguard_template_read_date (const char *cell, guint financial_year);
/* Returns FALSE if @cell is not a number or an amount. An amount is in pounds. */
gboolean safeguard_template_read_number (const char *cell, double *number);
