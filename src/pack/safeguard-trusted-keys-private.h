/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* As safeguard_trusted_keys_check_file(), for @text that was read from @path. The bytes that are
 * checked are then those that are used, even if the file changes. */
char *safeguard_trusted_keys_check_text (SafeguardTrustedKeys *self,
                                         const char *path,
                                         GBytes *text,
                                         GError **error);

/* As safeguard_sign_file(), but without @force it replaces only a signature. */
char *safeguard_sign_file_full (const char *path, const char *key, gboolean force, GError **error);
