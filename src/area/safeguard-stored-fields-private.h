/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives the fields that add() would have checked a stored event against. */
#pragma once

#include "safeguard-area-record-private.h"

/* The record must be locked for both. */

/* The policy that would check a new event, if @day were today. (transfer full) */
SafeguardPolicy *safeguard_area_record_find_policy (SafeguardAreaRecord *self,
                                                    SafeguardDayNumber day,
                                                    GError **error);
/* Returns NULL if @policy does not have the type of @event. (transfer full) */
SafeguardFields *safeguard_area_record_describe_stored (SafeguardAreaRecord *self,
                                                        SafeguardPolicy *policy,
                                                        SafeguardMoment now,
                                                        SafeguardEvent *event);
