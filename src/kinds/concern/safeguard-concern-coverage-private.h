/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-concern-file-private.h"
#include "safeguard-journey-private.h"

/* Limits the timescales of a request's concern to those that its journey covers. */
void safeguard_concern_apply_coverage (SafeguardConcernFile *file);
