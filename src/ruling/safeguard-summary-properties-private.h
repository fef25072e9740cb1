/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard-summary.h>

void safeguard_summary_install_properties (GObjectClass *object_class);
