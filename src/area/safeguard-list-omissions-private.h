/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* The stored records whose work may be missing from a list. Every list must say so, or it would
 * read as an all-clear. */
typedef struct
{
  guint n_unreadable, n_without_overlays;
} SafeguardListOmissions;

/* One or two sentences, or NULL if the list is complete. (transfer full) */
char *safeguard_list_omissions_describe (SafeguardListOmissions self);
