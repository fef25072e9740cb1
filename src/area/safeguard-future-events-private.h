/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-record-private.h"

/* One evaluation of a record. Everything is borrowed. */
typedef struct
{
  SafeguardAreaRecord *record;
  SafeguardArea *area;
  SafeguardMoment at;
  gint64 known;
  gboolean is_now;
  const GPtrArray *stored; /* the events that were known when it began, as the rules read them */
  gboolean is_untimed;     /* nobody gave a time, so @at is that of the last event */
  GPtrArray *log;          /* the same events as they were stored */
} SafeguardEvaluation;

/* Applies the rules to the events of @history that had happened by the time of @self. */
typedef SafeguardResult *(*SafeguardEvaluateFunc) (const SafeguardEvaluation *self,
                                                   SafeguardHistory *history,
                                                   GError **error);

/* Calls @evaluate, more than once if a wrong clock or date may have put an event of @history in the
 * future. The result has a notice for each event that is moved or left out. (transfer full) */
SafeguardResult *safeguard_future_events_evaluate (SafeguardEvaluation evaluation,
                                                   SafeguardHistory *history,
                                                   SafeguardEvaluateFunc evaluate,
                                                   GError **error);
