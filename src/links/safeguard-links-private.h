/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What other modules may call to update one record from another, and to read records together. */
#pragma once

#include "safeguard-node-private.h"

/* --- safeguard-link-matters-arising.c */

/* The id of the record that a matter arising is about, or NULL for any other event. */
const char *safeguard_matter_get_record (SafeguardEvent *event);
gboolean safeguard_event_completes_action (SafeguardEvent *event);

/* --- safeguard-update.c */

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

/* A meeting that a business unit's table shows as held. */
typedef struct
{
  const char *group; /* as the table names it */
  SafeguardDayNumber day;
} SafeguardHeldMeeting;

/* Updates a copy of a partnership's @record from @meetings, as it would be from their records. */
gboolean safeguard_partnership_add_held_meetings (SafeguardAreaRecord *record,
                                                  const GArray *meetings,
                                                  GError **error);

/* Quick tests of stored records. If all of them fail, safeguard_records_update_all() would change
 * nothing. */
gboolean safeguard_bytes_may_have_links (GBytes *bytes);
gboolean safeguard_record_may_have_links (SafeguardAreaRecord *record);
gboolean safeguard_node_may_have_links (const SafeguardNode *node);
