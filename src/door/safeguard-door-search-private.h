/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-request-private.h"

gboolean safeguard_door_search (SafeguardRequest *request, SafeguardJson *builder, GError **error);
