/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-history-private.h"

/* The first @n events of a history from safeguard_history_until(). (transfer full) */
SafeguardHistory *safeguard_history_head (SafeguardHistory *self, guint n);
