/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-private.h"

#define SAFEGUARD_EVENT_TEAM_ESTABLISHED "team-established"

/* The partners' duty to have a multi-agency child protection team, as at @day. It has a due date
 * only until the law starts. Returns NULL if there is no such duty. (transfer full) */
SafeguardTimescaleRule *safeguard_team_duty_new (SafeguardPolicy *policy, SafeguardDayNumber day);
