/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-proceeding-private.h"

/* Yes if the event @type reports an immediate risk to a child, and no if it ends one. @type may be
 * NULL. */
SafeguardAnswer safeguard_procedure_read_danger (const SafeguardProcedure *self, const char *type);
