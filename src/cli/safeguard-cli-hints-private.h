/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The command's own words for the hints in the library's messages. They name the command or option
 * that helps. With --json, errors stay as the library gives them. */
#pragma once

#include "safeguard-cli-private.h"
#include "safeguard-hint-private.h"

/* A SafeguardWriteHint. */
void safeguard_cli_write_hint (GString *text, const char *id, const char *words);
/* Like safeguard_json_read_error(), but has the command's words even with --json. (transfer full)
 */
JsonNode *safeguard_json_read_error_with_hints (const GError *error);
