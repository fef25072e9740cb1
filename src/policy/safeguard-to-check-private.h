/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"
#include "safeguard-json-private.h"

/* Writes "to_check": the documents behind the answers on @day that are unread, partly read or were
 * last read over a year ago. The most used come first. */
gboolean safeguard_to_check_write (SafeguardCatalogue *catalogue,
                                   SafeguardDayNumber day,
                                   SafeguardJson *builder,
                                   GError **error);
