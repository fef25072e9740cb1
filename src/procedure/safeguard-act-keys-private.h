/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-procedure-private.h"

/* The text of a key of @act, from the highest layer that has it; or NULL. @act may be NULL. */
const char *safeguard_act_rule_say (const SafeguardActRule *act,
                                    const SafeguardProcedure *procedure,
                                    const char *key);
/* Whether @act, which may be NULL, has `chased`. */
gboolean safeguard_act_rule_is_chased (const SafeguardActRule *act,
                                       const SafeguardProcedure *procedure);
