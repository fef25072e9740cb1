/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the id of an entry that was copied from another record.
 *
 * A copy has the id RECORD~ENTRY~DIGEST~VERSION.COUNTER, and the first three parts are its origin.
 * Stored records depend on this layout. */
#pragma once

#include <glib.h>

#define SAFEGUARD_COPY_DIGEST_LENGTH 8

/* Returns NULL unless an update made @id. (transfer full) */
char *safeguard_copy_id_read_origin (const char *id, guint *version);
/* Whether an update made @id. */
gboolean safeguard_event_id_is_copy (const char *id);
