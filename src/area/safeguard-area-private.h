/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"

/* As safeguard_area_open_full(). @now has a time, or no day for the real time. */
SafeguardArea *safeguard_area_new (const char *name,
                                   SafeguardCatalogue *catalogue,
                                   SafeguardMoment now,
                                   GError **error);
SafeguardCatalogue *safeguard_area_peek_catalogue (SafeguardArea *self);
/* The name that the area was opened with, such as a district. */
const char *safeguard_area_get_opened_name (SafeguardArea *self);
/* The area's current date and time. */
SafeguardMoment safeguard_area_get_now (SafeguardArea *self);
/* The policy on @day, with the model arrangements. (transfer full) */
SafeguardPolicy *
safeguard_area_get_policy (SafeguardArea *self, SafeguardDayNumber day, GError **error);
