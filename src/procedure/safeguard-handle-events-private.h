/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-proceeding-private.h"

/* Yes if the event @type reports an immediate risk to a child, and no if it ends one. @type may be
 * NULL. */
SafeguardAnswer safeguard_procedure_read_danger (const SafeguardProcedure *self, const char *type);
/* Before @self is shared: says so if @proceeding has an agreed date or a joint escalation, which
 * only a record follows. */
void safeguard_proceeding_ruling_note_left_out (SafeguardProceedingRuling *self,
                                                SafeguardProceeding *proceeding);
