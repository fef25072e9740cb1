/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Quotes a value for a command that people copy into Bash, or into cmd on Windows. */
#pragma once

#include <glib.h>

/* It uses double quotes, because such a command is printed in single quotes. (transfer full) */
char *safeguard_cli_quote (const char *value);
