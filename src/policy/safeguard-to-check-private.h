/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"
#include "safeguard-json-private.h"

/* The list "to_check": the documents on which the answers of @day rest and which nobody has read,
 * read whole, or read for a year; the most used first. */
gboolean safeguard_to_check_write (SafeguardCatalogue *catalogue,
                                   SafeguardDayNumber day,
                                   SafeguardJson *builder,
                                   GError **error);
