/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Which packs answer the command, and how it says so. */
#pragma once

#include "safeguard-cli-private.h"

/* Those that were read last, borrowed; NULL if none were, or they could not be. */
SafeguardCatalogue *safeguard_cli_peek_packs (void);
/* The lines of --version that are about packs. */
void safeguard_cli_print_packs_version (void);
