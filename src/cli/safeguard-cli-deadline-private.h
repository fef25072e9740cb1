/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"

/* The finding with that code, or NULL. */
JsonObject *safeguard_cli_find_finding (JsonObject *answer, const char *code);
/* Text output is as at now by default, because "late" needs a time. Programs must give their
 * own. */
void safeguard_cli_speak_for_now (SafeguardCommand *command);
