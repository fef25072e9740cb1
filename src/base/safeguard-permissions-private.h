/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives a draft the permissions of the file that it replaces, on Unix. */
#pragma once

#include <glib/gstdio.h>

/* Gives the open @file the access of @target, whose state is @old. Its owner and its group are kept
 * if possible. Otherwise the rules are in doc/reference/outputs.md. Returns FALSE if a group would
 * lose or gain access. */
gboolean safeguard_permissions_copy (const char *target, const GStatBuf *old, int file);
