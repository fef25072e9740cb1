/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* A random UUID that does not repeat after fork() or g_random_set_seed(). (transfer full) */
char *safeguard_make_random_id (void);
