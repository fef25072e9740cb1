/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Whether `show` was given --events. */
gboolean safeguard_cli_wants_events (void);
