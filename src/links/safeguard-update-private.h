/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* As safeguard_area_record_update_from(). @fields is a map, or NULL. (transfer full) */
SafeguardTable *safeguard_area_record_update_from_node (SafeguardAreaRecord *self,
                                                        SafeguardAreaRecord *source,
                                                        const char *relation,
                                                        const SafeguardNode *fields,
                                                        GError **error);

/* @text is about the record at @position, and has no full stop. */
typedef void (*SafeguardUpdateFaultFunc) (guint position, const char *text, gpointer data);

/* Updates the partnership's own records from each other, so give it copies that nobody will save.
 * Concerns and NULLs are skipped. So is progress that was reported after @until. @until and
 * @add_fault may be NULL. */
void safeguard_records_update_all (const GPtrArray *records,
                                   const SafeguardMoment *until,
                                   SafeguardUpdateFaultFunc add_fault,
                                   gpointer data);
/* Quick tests of stored records. If all of them fail, that function would change nothing. */
gboolean safeguard_bytes_may_have_links (GBytes *bytes);
gboolean safeguard_record_may_have_links (SafeguardAreaRecord *record);
gboolean safeguard_node_may_have_links (const SafeguardNode *node);
