/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-timescales-private.h"
#include "safeguard-whom-to-ring-private.h"

/* The action that a child's safety needs now, whatever the due date. It also applies at night and
 * before a holiday. */
typedef struct
{
  SafeguardWhomToRing *ring;
  const char *when; /* "tonight" or "today"; borrowed */
  const char *act;  /* of the timescale; borrowed from the clock */
  const char *by;   /* who does that, in words; borrowed, or NULL */
  /* If the action waits, the child must be safe until this date: the due date, or the next working
   * day if that is sooner. 0 if the action cannot wait. */
  SafeguardDayNumber until;
} SafeguardAtOnce;

/* "today", "tonight", or "that night" for a past date. */
const char *safeguard_at_once_say_when (const SafeguardMoment *at, gboolean is_past);
/* NULL if the clock has ended, or no child's safety depends on it. The result must not outlive
 * @clock. (transfer full) */
SafeguardAtOnce *safeguard_at_once_new (const SafeguardLayers *layers,
                                        SafeguardCalendar *calendar,
                                        SafeguardClock *clock,
                                        const SafeguardMoment *at);
void safeguard_at_once_free (SafeguardAtOnce *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardAtOnce, safeguard_at_once_free)
/* Writes the member "at_once"; nothing if @self is NULL. */
void safeguard_at_once_write (const SafeguardAtOnce *self, SafeguardJson *builder);
