/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Turns "immediateDanger" or "ImmediateDanger" into "immediate-danger". Returns NULL unless @name
 * is two or more words in camel case. (transfer full) */
char *safeguard_camel_case_to_id (const char *name);
