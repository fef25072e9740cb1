/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard-policy.h>

/* Whether @agency has a share in the work of @owner, which may name several agencies. */
gboolean
safeguard_task_owner_includes (SafeguardPolicy *policy, const char *owner, const char *agency);
/* The names of the safeguarding partners that have such a share. (transfer full) */
GStrv safeguard_task_owner_list_partners (SafeguardPolicy *policy, const char *owner);
/* The partners that would lose the task if the names in @shown replaced @owner. (transfer full) */
GStrv safeguard_task_owner_list_lost_partners (SafeguardPolicy *policy,
                                               const char *owner,
                                               const GPtrArray *shown);
/* Writes several owners as one, such as "police; health". (transfer full) */
char *safeguard_task_owners_join (const GPtrArray *owners);
