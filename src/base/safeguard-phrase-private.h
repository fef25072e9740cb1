/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* The text of a phrase of the registry. */
const char *safeguard_phrase (const char *id);
/* Its text, filled in: pairs of name and text, and NULL. (transfer full) */
char *safeguard_phrase_fill (const char *id, ...) G_GNUC_NULL_TERMINATED;
/* Fills each {placeholder} from @arguments, which alternates names and values. (transfer full) */
char *safeguard_template_fill (const char *template_text, const char *const *arguments);
/* Collects alternating names and values, ending in NULL. A NULL value becomes empty.
 * (transfer full) */
char **safeguard_template_arguments (const char *name, va_list rest);
