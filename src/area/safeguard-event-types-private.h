/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-record-private.h"

/* Every type of event that a record accepts. */

/* The SafeguardFields of each type, in alphabetical order. It takes the lock. (transfer full) */
GPtrArray *safeguard_area_record_list_fields (SafeguardAreaRecord *self, GError **error);

/* For the member add_types of each kind. */
void safeguard_concern_add_types (const SafeguardContext *context, GStrvBuilder *out);
void safeguard_incident_add_types (const SafeguardContext *context, GStrvBuilder *out);
void safeguard_dispute_add_types (const SafeguardContext *context, GStrvBuilder *out);
void safeguard_meeting_add_types (const SafeguardContext *context, GStrvBuilder *out);
void safeguard_fund_add_types (const SafeguardContext *context, GStrvBuilder *out);
