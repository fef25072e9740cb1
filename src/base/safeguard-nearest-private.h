/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* The name in @candidates that @name was most likely meant to be, or NULL if none is near.
 * Borrowed from @candidates, which ends in NULL. */
const char *safeguard_nearest (const char *name, const char *const *candidates);
/* Whether at most a third of @a differs from @b. */
gboolean safeguard_nearly_spelt (const char *a, const char *b);
/* Whether one could be a typo for the other. They can differ by at most two letters, and by no more
 * than a quarter of the longer name. Numbered names such as "standard-1" and "standard-2" are not
 * typos. */
gboolean safeguard_nearly_alike (const char *a, const char *b);
