/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"

/* Writes the members "stages" and "agency_groups". @events has a SafeguardFields for each type. */
void safeguard_form_groups_write (const char *kind, GPtrArray *events, SafeguardJson *json);
