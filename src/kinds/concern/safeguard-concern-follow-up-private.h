/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether a "no" to another question answers an earlier report of harm. */
#pragma once

#include "safeguard-concern-file-private.h"

/* Whether @entry answers the questions about @worry, and is not a form about some later time. */
gboolean safeguard_concern_is_follow_up (const SafeguardConcernFile *file,
                                         const SafeguardConcernEntry *entry,
                                         const SafeguardWorry *worry);
