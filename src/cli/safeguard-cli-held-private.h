/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lets a request read a file that the command has locked. */
#pragma once

#include "safeguard-held-file-private.h"

/* Until this is called with NULL, a request that names the file at @path reads it from @file. */
void safeguard_cli_set_held_file (const char *path, SafeguardHeldFile *file);
