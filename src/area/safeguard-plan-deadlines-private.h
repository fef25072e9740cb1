/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What both the ranking and the summary need to know about an item's timing. */
#pragma once

#include "safeguard-plan-private.h"

gboolean safeguard_item_has_deadline (const SafeguardItemParts *item);
/* An area's own timescale counts if it shortens or replaces a national one. */
gboolean safeguard_item_has_national_deadline (const SafeguardItemParts *item);
/* Whether its due date has passed, and nobody has put the work off. */
gboolean safeguard_item_is_late (const SafeguardItemParts *item);
gboolean safeguard_item_has_missed_national_deadline (const SafeguardItemParts *item);
/* Whether it is for now, but is a standing rule or may not apply. */
gboolean safeguard_plan_is_precaution (const SafeguardPlan *self, const SafeguardItemParts *item);
