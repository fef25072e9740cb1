/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* Whether the stage, or a risk to a child, was only guessed from a note. */
gboolean safeguard_dispute_ruling_is_provisional (SafeguardDisputeRuling *self);
