/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A record that was started for a note which has been withdrawn, such as one on the wrong pupil. */
#pragma once

#include "safeguard-plan-private.h"

/* If the record reports nothing else, answers that there is nothing to do and returns TRUE. */
gboolean safeguard_concern_propose_withdrawn (SafeguardPlan *plan);
