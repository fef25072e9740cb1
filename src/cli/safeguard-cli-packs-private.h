/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Loads the packs for a command, and prints their version. */
#pragma once

#include "safeguard-cli-private.h"

/* Those that were read last, borrowed; NULL if none were, or they could not be. */
SafeguardCatalogue *safeguard_cli_peek_packs (void);
/* The lines of --version that are about packs. */
void safeguard_cli_print_packs_version (void);
