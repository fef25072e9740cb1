/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Finds a postcode in @text, whole or only its first half. Returns that half in capitals, such as
 * "SK1", or NULL. (transfer full) */
char *safeguard_postcode_find_district (const char *text);
