/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-finding-private.h"

/* Gives a new finding a more exact @message than its code's template does, and returns it. */
SafeguardFinding *safeguard_finding_take_message (SafeguardFinding *self, char *message);
