/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-timescales-private.h"

/* A due date that people set themselves, so no pack has a timescale for it. The strings are
 * borrowed, and the date 0 means none. */
typedef struct
{
  const char *id;
  const char *name;            /* it appears in calendars, so it must not describe the case */
  const char *starts, *met_by; /* types of event */
  const char *owner;           /* or NULL */
  SafeguardDayNumber agreed, due, done;
  gboolean has_lapsed;   /* it is no longer needed, and was not recorded as done */
  GListModel *citations; /* or NULL */
} SafeguardAgreedDate;

/* @at is in microseconds since 1970. (transfer full) */
SafeguardClock *safeguard_agreed_date_start_clock (const SafeguardAgreedDate *self,
                                                   SafeguardTimescales *timescales,
                                                   gint64 at);
/* The clock that @lapsed would be if it were still needed, or NULL. (transfer full) */
SafeguardClock *safeguard_agreed_date_restart_clock (SafeguardClock *lapsed);
