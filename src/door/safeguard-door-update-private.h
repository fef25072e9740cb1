/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The parts of the request record-update. */
#pragma once

#include "safeguard-request-private.h"

/* Updates @record from the request's "source". (transfer full) */
SafeguardTable *safeguard_request_update_record (SafeguardRequest *request,
                                                 SafeguardAreaRecord *record,
                                                 GError **error);
/* Adds the member "updates", or if @is_whole the table's attributes as "value". */
void safeguard_updates_write (SafeguardTable *table, gboolean is_whole, SafeguardJson *json);
/* Writes the answer for the request's "inputs". @area gives the packs and the time. */
gboolean safeguard_request_update_inputs (SafeguardRequest *request,
                                          SafeguardArea *area,
                                          SafeguardJson *json,
                                          GError **error);
