/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-private.h"

/* What the packs call the first day of the area's own edition. */
#define SAFEGUARD_EVENT_IN_FORCE "arrangements-in-force"

/* The SafeguardTimescaleRules of the partnership's own duties, and of those that follow from them.
 * (transfer container) */
GPtrArray *safeguard_policy_list_duties (SafeguardPolicy *self);
/* Those duties for a record that starts on @since. Recurring ones are counted from that date. */
SafeguardDutiesRuling *safeguard_policy_assess_duties_since (SafeguardPolicy *self,
                                                             SafeguardRecord *record,
                                                             SafeguardDayNumber since,
                                                             SafeguardMoment at);
/* The rules of the listed duties that have no clock there, such as meetings, which have their own
 * records. Borrowed. */
const GPtrArray *safeguard_duties_ruling_peek_untimed (SafeguardDutiesRuling *self);
/* Whether the duty @id is that of a group to meet. */
gboolean safeguard_policy_is_meeting (SafeguardPolicy *self, const char *id);
/* One of the model's meetings uses the name that the partnership has given the group. Returns NULL
 * for any other duty. (transfer full) */
char *safeguard_policy_name_meeting (SafeguardPolicy *self, const SafeguardTimescaleRule *rule);
/* Fails with UNKNOWN_EVENT unless safeguard_policy_assess_duties() can use an event of @type. */
gboolean
safeguard_policy_check_duty_event (SafeguardPolicy *self, const char *type, GError **error);
/* The ids of the suggested duties that the timescale @id hides, and that no other pack does.
 * (transfer container) */
GPtrArray *safeguard_policy_list_hidden_duties (SafeguardPolicy *self, const char *id);
