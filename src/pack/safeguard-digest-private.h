/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* "sha256:" and the hexadecimal digest of a pack's bytes, which identifies it in results. The
 * caller owns it. */
char *safeguard_digest_of (const char *text, gsize length);
