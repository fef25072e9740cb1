/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <safeguard/safeguard-version-macros.h>
#include <safeguard/safeguard-version-numbers.h>

G_BEGIN_DECLS

SAFEGUARD_AVAILABLE_IN_1_2
const char *safeguard_get_version (void);

G_END_DECLS
