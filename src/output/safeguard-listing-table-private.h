/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-listing-private.h"
#include "safeguard-workbook-writer-private.h"

/* Takes @listing. (transfer full) */
SafeguardTable *safeguard_listing_into_table (SafeguardListing *listing);
const SafeguardListing *safeguard_table_peek_listing (SafeguardTable *self);
/* (transfer full) */
SafeguardListing *safeguard_listing_copy (const SafeguardListing *self);
/* As safeguard_listing_write(), for a SafeguardTable. */
void safeguard_table_write (gpointer table, SafeguardJson *json);
/* Adds a sheet that is named after the id of the listing. */
void safeguard_listing_write_sheet (const SafeguardListing *self, SafeguardWorkbookWriter *writer);
