/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-fields-private.h"
#include "safeguard-procedure-private.h"

/* The fields that packs give to the act that opens a process. The form is drawn before the process
 * is chosen, so it has the fields of every process, and requires none of them. */

void safeguard_opening_add_fields (SafeguardFields *fields, const GPtrArray *procedures);
/* Checks that @opened has the required fields of @procedure, and no field of another process in
 * @procedures. */
gboolean safeguard_opening_check (const SafeguardProcedure *procedure,
                                  const GPtrArray *procedures,
                                  SafeguardEvent *opened,
                                  GError **error);
