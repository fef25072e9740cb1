/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-danger-private.h"

/* Writes the advice to call 999 as one JSON value. */
void safeguard_danger_write (const SafeguardDanger *self, SafeguardJson *builder);
