/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* The checklist, without the cost of working out each item's outcomes. */
GListModel *safeguard_result_peek_checklist (SafeguardResult *self);
