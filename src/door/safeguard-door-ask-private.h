/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the files of a request, and makes its response. */
#pragma once

#include "safeguard-monitor-private.h"

/* Answers the "diary" @request with its list. If the request is rejected, any advice about danger
 * is the first line of the error. (transfer full) */
SafeguardDueList *safeguard_door_list_due (SafeguardDoor *self,
                                           const char *request,
                                           SafeguardInput *const *inputs,
                                           SafeguardMonitor *monitor,
                                           GError **error);
