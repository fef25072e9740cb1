/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Ids for the rows of tables that have our own labels, so that nothing depends on a row's label or
 * position. report.json uses those of the fund statement and the reserve as names. */
#pragma once

#include "safeguard-listing-private.h"

#define SAFEGUARD_REPORT_NO_ROW G_MAXUINT
/* The id of every row of the returns that covers only part of the year. */
#define SAFEGUARD_REPORT_ROW_PART_OF_YEAR "part_of_year"

/* Gives @id, a static string, to the next row. Every row needs one. It uses @listing's data. */
void safeguard_report_add_row_id (SafeguardListing *listing, const char *id);
/* The id of each row, or NULL if the rows have none. */
const GPtrArray *safeguard_report_peek_row_ids (const SafeguardListing *listing);
/* Returns SAFEGUARD_REPORT_NO_ROW if @ids is NULL or does not include @id. */
guint safeguard_report_find_row (const GPtrArray *ids, const char *id);
