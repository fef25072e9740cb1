/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-concern-file-private.h"

/* The table "stages". (transfer full) */
SafeguardListing *safeguard_concern_make_stages (SafeguardResult *result);
/* Adds the same rows to the brief JSON. */
void safeguard_concern_write_stages (SafeguardResult *result, SafeguardJson *json);
