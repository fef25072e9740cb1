/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-json-private.h"

/* The checklist as the table "checklist", with a column for each property. (transfer full) */
GObject *safeguard_result_make_checklist_table (SafeguardResult *self);
/* Each adds a member to the object that is being written. */
void safeguard_result_write_checklist (SafeguardResult *self, SafeguardJson *json);
void safeguard_result_write_tables (SafeguardResult *self, SafeguardJson *json);
