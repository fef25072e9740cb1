/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A name such as "notification to be sent" fits an act, but says that it has not happened. Simple
 * files and handles accept such an event, and do not count it. */
#pragma once

#include "safeguard-procedure-private.h"

/* Whether @said, which fits @act, is only a plan to do it. */
gboolean safeguard_act_rule_is_planned_by (const SafeguardActRule *act, const char *said);
/* The act that @said is only a plan for, or NULL. */
const SafeguardActRule *safeguard_procedure_peek_planned_act (const SafeguardProcedure *self,
                                                              const char *said);
