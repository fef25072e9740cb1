/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Locks a mutable object until the end of the block. Every public function must do this before it
 * reads or changes the object. The lock is recursive. Never run the caller's code while locked,
 * which dropping a last reference can do. Lock one object at a time, except that a partnership also
 * locks its meetings. */
#define SAFEGUARD_HOLD(lock)                                                                       \
  G_GNUC_UNUSED g_autoptr (GRecMutexLocker) held = g_rec_mutex_locker_new (lock)
