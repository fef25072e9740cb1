/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib/gstdio.h>

#include "safeguard-output-private.h"

/* The parts of writing a file that depend on the operating system. Both fail with
 * FILE_UNWRITABLE. */

/* Puts the content at @target, which is the path of @output after following symbolic links.
 * @checked is the state of the old file when it was checked, or NULL if there was none. */
gboolean safeguard_output_replace (const SafeguardOutput *output,
                                   const char *target,
                                   const GStatBuf *checked,
                                   GError **error);
/* Sends the content to a pipe or a device: to @descriptor, or to the path if that is -1. */
gboolean safeguard_output_send (const SafeguardOutput *output, int descriptor, GError **error);
