/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* Reports that the event @said was not counted, because it is only a plan for the event @id. */
void
safeguard_ruling_report_planned_event (SafeguardRuling *self, const char *said, const char *id);
