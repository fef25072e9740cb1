/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* Whether two findings have the same code and arguments. */
gboolean safeguard_finding_equal (gconstpointer a, gconstpointer b);
/* Whether it says that a child is in immediate danger. */
gboolean safeguard_finding_is_danger (SafeguardFinding *self);
