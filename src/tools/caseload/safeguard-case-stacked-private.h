/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Several years of the SSDA903 return in one table, under a column such as YEAR. */
#pragma once

#include "safeguard-extract-private.h"

typedef struct
{
  int column;        /* -1 if the table has no such column */
  GArray *years;     /* of guint: each financial year that it has, by its start, in order */
  gboolean is_start; /* 2024 means 2024-25. Usually it means 2023-24 */
} SafeguardCaseStack;

/* Returns the column with the year, or -1. */
int safeguard_case_stack_find_column (const SafeguardExtractRow *headings);
/* Finds the years in @self->column, and leaves @extract at its first rows. The dates in
 * @date_column, unless it is -1, show what a year such as 2024 means. Fails with TOO_LARGE. */
gboolean safeguard_case_stack_find_years (SafeguardCaseStack *self,
                                          SafeguardExtract *extract,
                                          int date_column,
                                          gboolean month_first,
                                          GError **error);
/* Returns the financial year of a row, or 0 if it cannot be read. */
guint safeguard_case_stack_read_year (const SafeguardCaseStack *self,
                                      const SafeguardExtractRow *row);
