/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-difference-private.h"
#include "safeguard-procedure-private.h"

/* Compares the stages and acts of two procedures, with their holders, routes, conditions and
 * limits. @room is their module. A change of only the name or id is ignored. */
void safeguard_procedures_compare (const SafeguardProcedure *first,
                                   const SafeguardProcedure *second,
                                   const char *room,
                                   SafeguardDifferences *out);
/* Compares two lists of SafeguardProcedure, matching them by id. */
void safeguard_procedure_lists_compare (const GPtrArray *first,
                                        const GPtrArray *second,
                                        const char *room,
                                        SafeguardDifferences *out);
/* A procedure that only one of the policies (0 or 1) has. */
void safeguard_procedure_add_only (const SafeguardProcedure *self,
                                   const char *room,
                                   guint side,
                                   SafeguardDifferences *out);
