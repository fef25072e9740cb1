/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Meson precompiles this header for all the C tests. Each test still includes what it uses, so
 * -Db_pch=false works too. */

/* It would be too late for a test to define this itself. */
#define _GNU_SOURCE

#include <gio/gio.h>
#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>
