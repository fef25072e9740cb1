/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-listing-private.h"

/* Takes @listing. Include this header before safeguard-table-private.h, if you need both.
 * (transfer full) */
SafeguardTable *safeguard_listing_into_table (SafeguardListing *listing);
/* (transfer full) */
SafeguardListing *safeguard_listing_copy (const SafeguardListing *self);
/* As safeguard_listing_write(), for a SafeguardTable. */
void safeguard_table_write (gpointer table, SafeguardJson *json);
