/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"
#include "safeguard-vocabulary-private.h"

/* The facts that mean immediate danger in any pack of @catalogue. (transfer full) */
SafeguardVocabulary *safeguard_catalogue_list_dangers (SafeguardCatalogue *catalogue);
/* Whether text with no reliable date may be read for @area. If @area is NULL or unknown, any pack
 * that switches reading off counts. */
gboolean safeguard_catalogue_allows_reading (SafeguardCatalogue *catalogue, const char *area);
