/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"

/* The library's errors never mention the command. These add the command or the option that helps,
 * for people. With --json, errors stay as the library gives them.
 */

/* (transfer full) */
char *safeguard_cli_with_hints (const char *text);
/* Changes the message and the remedy of @issue, which may be NULL. */
void safeguard_cli_add_hints (JsonObject *issue);
