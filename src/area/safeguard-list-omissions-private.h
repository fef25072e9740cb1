/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* The stored records whose work may be missing from a list. Every list must say so, or it would
 * read as an all-clear. */
typedef struct
{
  guint n_unreadable, n_without_overlays, n_diverged;
  guint n_unstored; /* those with rows that the last sync did not store */
} SafeguardListOmissions;

/* One or two sentences, or NULL if the list is complete. (transfer full) */
char *safeguard_list_omissions_describe (SafeguardListOmissions self);

/* Such as "a.csv, b.csv and 3 more". (transfer full) */
char *safeguard_list_omissions_name (const GPtrArray *names);
/* A sentence about the @copies that were not used, and the other files in the folder. Neither makes
 * a list incomplete. Returns NULL if there are none. (transfer full) */
char *safeguard_list_omissions_describe_spare (const GPtrArray *copies, guint n_other_files);
