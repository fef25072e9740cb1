/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib-object.h>

/* An enum value's nick, such as "breach". Returns NULL if the value is not in the enum. */
const char *safeguard_nick (GType type, int value);
