/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The note for a date that is after the end of the list of bank holidays. */
#pragma once

#include <safeguard/safeguard.h>

/* (transfer full) */
char *safeguard_calendar_describe_horizon (SafeguardCalendar *self);
/* Returns NULL if the due date does not depend on holidays after that. (transfer full) */
char *safeguard_clock_describe_horizon (SafeguardClock *self);
