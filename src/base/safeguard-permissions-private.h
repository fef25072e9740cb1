/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives a draft the permissions of the file that it replaces, on Unix. */
#pragma once

#include <glib/gstdio.h>

/* Everyone who could read or write @target, whose state is @old, can do the same with the open
 * @file. Its owner and its group are kept if possible. Returns FALSE if a group would lose or gain
 * access. */
gboolean safeguard_permissions_copy (const char *target, const GStatBuf *old, int file);
