/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Whether @said could be read as @name, which is one of an act's names. */
gboolean safeguard_act_name_fits (const char *said, const char *name);
