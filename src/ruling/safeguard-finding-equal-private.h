/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Whether two findings have the same code and arguments. */
gboolean safeguard_finding_equal (gconstpointer a, gconstpointer b);
