/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Meson precompiles this header. Reading these headers is otherwise half of the time that a file
 * takes to compile. Each file still includes what it uses, so -Db_pch=false works too. */
#include <gio/gio.h>
#include <safeguard/safeguard.h>
