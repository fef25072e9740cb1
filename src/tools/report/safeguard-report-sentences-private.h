/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-chart-private.h"
#include "safeguard-listing-private.h"

/* The sentences and charts of the published report. They are made from public tables and
 * nothing else, so they cannot reveal anything that the tables do not. */

typedef struct
{
  const SafeguardListing *listing; /* from safeguard_report_list_public() */
  gboolean has_total;
  gboolean has_every_row;       /* no rows were added together or left out */
  gboolean has_undated_actions; /* so its counts of completed and raised actions may be too low */
  gboolean is_mid_year;
  const GPtrArray *row_ids; /* or NULL */
  double cash;              /* the contributions in the public table "statement", or NAN */
  const char *notified_in_time, *reviewed_in_time; /* as in the table "reviews" */
  gboolean may_hide_absence;                       /* so its attendance may be too high */
  gboolean is_unchecked; /* its money is not checked against finance's total */
} SafeguardPublicTable;

/* The number of rows, without any total. */
guint safeguard_public_table_count_rows (const SafeguardPublicTable *self);
/* NAN if the cell is blank or suppressed, or if there is no such column. */
double
safeguard_public_table_get_figure (const SafeguardPublicTable *self, guint row, const char *column);
/* Never NULL. */
const char *safeguard_public_table_get_label (const SafeguardPublicTable *self, guint row);
/* Whether the row is "Other", or another that has no name of its own. */
gboolean safeguard_public_table_is_unnamed (const SafeguardPublicTable *self, guint row);
/* From last year to this one, as a percentage. NAN if the two cannot be compared. */
double safeguard_public_table_get_change (const SafeguardPublicTable *self, guint row);

/* Factual sentences about the table, or none if it has too few figures. The first makes sense
 * without the table. (transfer full) */
GStrv safeguard_public_table_describe (const SafeguardPublicTable *self);
/* NULL if a chart would not help the reader. (transfer full) */
SafeguardChart *safeguard_public_table_draw (const SafeguardPublicTable *self);
