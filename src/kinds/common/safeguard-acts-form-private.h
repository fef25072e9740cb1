/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-procedure-private.h"

/* The act whose form @type gets, or NULL. Unlike safeguard_acts_find(), it also finds the act that
 * @type is only a plan for, so that the error for a new entry can name it. @procedure may be NULL.
 */
const SafeguardActRule *safeguard_acts_find_for_form (const SafeguardProcedure *procedure,
                                                      const char *type);
