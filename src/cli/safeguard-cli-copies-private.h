/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Prints the copies of a record's file that an erasure cannot reach. */
#pragma once

#include <glib/gstdio.h>

/* Names each on standard error, and returns whether there are any. @before is the state of the file
 * at @path before the erasure replaced it. */
gboolean safeguard_cli_report_copies (const char *path, const GStatBuf *before);
