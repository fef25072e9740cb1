/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* As safeguard-pch.h, with the private headers that most of the library reads. */
#include <gio/gio.h>
#include <safeguard/safeguard.h>

#include "safeguard-policy-private.h"
