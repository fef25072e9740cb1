/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-private.h"

/* The id of the general reminder to call 999, which a more specific notice can replace. */
#define SAFEGUARD_NOTICE_DANGER_REMINDER "danger-reminder"

void safeguard_summary_add_danger_reminder (SafeguardSummaryParts *self);

/* Adds a safety notice in front of all the other notices. */
static inline void
safeguard_summary_put_safety_notice_first (SafeguardSummaryParts *self, const char *notice)
{
  guint place = self->notices->len;

  safeguard_summary_add_safety_notice (self, notice);
  if (self->notices->len > place)
    g_ptr_array_insert (self->notices, 0, g_ptr_array_steal_index (self->notices, place));
}
